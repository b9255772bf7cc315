package gormstore_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"teahouse/pkg/store/gormstore"
)

// recorded turns on the server's general query log.
func recorded(t *testing.T, db database) {
	for _, statement := range []string{"SET GLOBAL log_output = 'TABLE'", "SET GLOBAL general_log = 1"} {
		if _, err := db.Exec(statement); err != nil {
			t.Fatal(err)
		}
	}
}

// literal matches an SQL literal or placeholder, or a list of them, so that queries can be grouped by their form.
var literal = regexp.MustCompile(`(-?\b\d+\b|'(?:[^'\\]|\\.|'')*'|\?)(\s*,\s*(-?\b\d+\b|'(?:[^'\\]|\\.|'')*'|\?))*`)

// queries turns off the query log, and returns the service account's logged statements, the first few of each form.
func queries(t *testing.T, db database) (all []string) {
	if _, err := db.Exec("SET GLOBAL general_log = 0"); err != nil {
		t.Fatal(err)
	}
	const examples = 3
	seen := make(map[string]int)
	for _, row := range db.strings(t, `SELECT CONVERT(argument USING utf8mb4) FROM mysql.general_log
		WHERE command_type IN ('Query', 'Execute') AND user_host LIKE '%\_service[%'`) {
		form := literal.ReplaceAllString(row[0], "?")
		if seen[form]++; seen[form] <= examples {
			all = append(all, row[0])
		}
	}
	return all
}

// many is the number of rows in a table. A query without an index examines at least half of them, five times what testExplain allows.
const many = 20_000

// crowd makes a database in which each table has many rows, all of one cluster.
func crowd(t *testing.T, dsn string) database {
	if err := open(t, dsn).Schema.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	db := look(t, dsn)
	for name, table := range db.schema(t) {
		if name == "births" || name == "retention" || name == "dailies" || name == versions { // these tables stay small
			continue
		}
		var columns, values []string
		for _, c := range table.columns {
			value := "seq"
			switch {
			case c.name == "cluster":
				value = "'c1'"
			case c.name == "banned": // not all ranked bots
				value = "seq % 3 = 0"
			case strings.HasPrefix(c.kind, "tinyint"):
				value = "seq % 2"
			case !strings.Contains(c.kind, "int") && c.kind != "double":
				value = "CONCAT('x', seq)"
			case strings.HasSuffix(c.name, "_ms"): // keep the rows newer than the suites' retention cutoffs, because expiry deletes only a batch at a time
				value = "1800000000000 + seq * 1000"
			case c.name == "day":
				value = "20000 + seq % 400"
			}
			columns, values = append(columns, c.name), append(values, value)
		}
		_, err := db.Exec(fmt.Sprintf("INSERT INTO %s (%s) SELECT %s FROM seq_1_to_%d", name, strings.Join(columns, ", "), strings.Join(values, ", "), many))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		db.strings(t, "ANALYZE TABLE "+name)
	}
	return db
}

// testExplain asks the server how it would answer each query of the suites if its tables were large.
func testExplain(t *testing.T, db database, asked []string) {
	const most = 2000 // rows that one step of a query's plan may examine
	explained := 0
	for _, query := range asked {
		if verb, _, _ := strings.Cut(query, " "); !slices.Contains([]string{"SELECT", "UPDATE", "DELETE"}, verb) || !strings.Contains(query, "FROM") && verb == "SELECT" {
			continue
		}
		if strings.Contains(query, "information_schema") || strings.Contains(query, versions) {
			continue
		}
		explained++
		// ANALYZE runs the query, because the estimate alone ignores a LIMIT. Its columns are id, select type, table, type,
		// possible keys, key, key length, ref, estimated rows, actual rows and so on.
		for _, step := range db.strings(t, "ANALYZE "+query) {
			expected, _ := strconv.Atoi(step[8])
			seen, _ := strconv.ParseFloat(step[9], 64)
			if seen > most || expected > most && !strings.Contains(query, " LIMIT ") {
				t.Errorf("%s\n\tlooks at %v rows of %s, and expects %d (%s, key %q)", query, seen, step[2], expected, step[3], step[5])
			}
		}
	}
	if explained < 30 {
		t.Errorf("only %d queries were recorded", explained)
	}
	t.Logf("%d queries, none looks at more than %d of %d rows", explained, most, many)
}

// testRights finds database privileges that nodes have and do not use.
func testRights(t *testing.T, asked []string) {
	used := make(map[string]bool)
	form := regexp.MustCompile("^(INSERT|UPDATE|DELETE)(?: IGNORE)?(?: INTO| FROM)? `?([a-z_]+)")
	for _, query := range asked {
		if found := form.FindStringSubmatch(query); found != nil {
			used[found[2]+" "+found[1]] = true
			if strings.Contains(query, "ON DUPLICATE KEY UPDATE") {
				used[found[2]+" UPDATE"] = true
			}
		}
	}
	for _, table := range gormstore.Tables() {
		for right := range strings.SplitSeq(table.Service, ", ") {
			if right != "" && !used[table.Name+" "+right] {
				t.Errorf("nodes may %s %s, and do not", right, table.Name)
			}
		}
	}
}

// TestSuitesAskEverything finds methods of the stores that no test calls, whose query plans would go unchecked.
func TestSuitesAskEverything(t *testing.T) {
	files, err := filepath.Glob("*.go")
	must(t, err)
	var tests strings.Builder
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") {
			text, err := os.ReadFile(name)
			must(t, err)
			tests.Write(text)
		}
	}
	methods := 0
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range file.Decls {
			f, ok := d.(*ast.FuncDecl)
			if !ok || f.Recv == nil || !f.Name.IsExported() {
				continue
			}
			of, ok := f.Recv.List[0].Type.(*ast.StarExpr)
			if !ok || !strings.HasSuffix(fmt.Sprint(of.X), "Store") {
				continue
			}
			methods++
			if !strings.Contains(tests.String(), "."+f.Name.Name+"(") {
				t.Errorf("no test calls %s.%s", of.X, f.Name.Name)
			}
		}
	}
	if methods < 100 {
		t.Errorf("found %d methods only", methods)
	}
}
