package gormstore_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/ncruces/go-sqlite3"

	"teahouse/pkg/store/gormstore"
)

// checkPlans fails the test if s runs a statement whose cost on SQLite grows with a table. The store never runs ANALYZE,
// so SQLite plans a statement for an empty table as it does for millions of rows.
func checkPlans(t *testing.T, s *gormstore.Store) {
	err := s.AfterStatement(func(query string, args []any) {
		if err := plans.checkOnce(statement{query, args}); err != nil {
			t.Error(err)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
}

// boundedScans are the steps that may read more rows than a statement returns: a part of the statement, a part of the step,
// and what bounds it.
var boundedScans = []struct{ query, step, bound string }{
	{"", "SCAN births", "one row"},
	{"FROM births b", "SCAN b", "one row"},
	{") AS times", "", "once per restore"},
	{"type <> ?", "webhooks_by_state", "only the events of restores are skipped"},
	{"FROM marks", "(name>? AND name<?)", "a row for each disk, node or stop that the cluster has had"},
	{"LIMIT 1) AS newest", "SCAN newest", "one row"},
	{"", "SCAN announcements", "operators write few"},
	{"outcome = 'OK'", "deeds_by_action", "the sanctions of one player"},
	{"i.uncredited", "_ms>? AND", "one batch of retention"},
	{"say_key > ?", "SEARCH erasures", "one pass a day"},
	{"SELECT banned", "rungs_order", "only banned bots are skipped"},
	{"packs.id LIMIT 1)", "", "a page of packs, and one record of each"},
	{"bans.player)", "bans_by_name (name>? AND name<?)", "the subquery's condition filters no ban"},
	{"chat_talks.other LIMIT 1)", "(low=? AND high=?)", "the subquery reads one message"},
	{"hidden = ?", "AND number", "only a blocked player's messages are skipped"},
	{"high = -1", "(low=? AND high=?", "a match keeps 100 messages of each player"},
	{"upload > ", "AND upload>?", "a bucket's unfinished uploads"},
	{"gone", "objects_by_end", "only expired rows, which a sweep removes"},
	{"count(*)", "SEARCH webhooks", "--webhook-backlog"},
	{") AS dropped", "", "maxDroppedCounted"},
	{"", "(event_id>? AND event_id<?)", "the events of one table"},
	{"player < other", "chat_talks_age", "one batch of retention"},
	{"DELETE", "(ended_ms>? AND ended_ms<?)", "one batch of retention"},
	{"+cluster = ?", "id>?", "only the rows of earlier clusters are skipped"},
	{"cluster = ?", "(ended_ms=? AND match_id>?)", "only the rows of earlier clusters are skipped"},
}

// broadColumns have the same value in most rows of their table. The lobby's messages all have low and high 0.
var broadColumns = []string{"cluster", "low", "high", "state", "resolved", "ranked", "bucket", "upload", "pack", "ended_ms"}

var (
	// tableStep matches a step of a plan that reads a table. Its group is the constraints that the index serves.
	tableStep = regexp.MustCompile(`^(?:SCAN|SEARCH) [a-z][^(]*(?:\((.*)\))?`)
	equality  = regexp.MustCompile(`(\w+)=\?`)
	// condition matches a comparison in a WHERE clause. Its group is the column.
	condition = regexp.MustCompile(`(\w+)\x60? (?:[<>=]+|IN|BETWEEN|LIKE) `)
)

// unbounded reports whether a step of a query's plan may read any number of rows that the query does not need. A step is bounded
// if it looks up a selective column, or if it walks an index that serves all conditions and the order, up to a limit or through a range.
func unbounded(query, step string, sorts bool) bool {
	found := tableStep.FindStringSubmatch(step)
	if found == nil {
		return false
	}
	for _, b := range boundedScans {
		if strings.Contains(query, b.query) && strings.Contains(step, b.step) {
			return false
		}
	}
	served := found[1]
	for _, column := range equality.FindAllStringSubmatch(served, -1) {
		if !slices.Contains(broadColumns, column[1]) {
			return false
		}
	}
	limited := strings.Contains(query, " LIMIT ") && !strings.Contains(query, " LIMIT -1")
	if !limited && !strings.ContainsAny(served, "<>") {
		return true
	}
	if strings.Contains(served, "rowid") {
		served += " id player settlement_id" // the columns that are aliases of rowid
	}
	columns := strings.FieldsFunc(served, func(r rune) bool { return strings.ContainsRune(" <>=?", r) })
	_, where, _ := strings.Cut(query, " WHERE ")
	filters := slices.ContainsFunc(condition.FindAllStringSubmatch(where, -1), func(c []string) bool { return !slices.Contains(columns, c[1]) })
	return sorts || filters
}

func TestPlanCheckFindsScans(t *testing.T) {
	var p planner
	for query, bounded := range map[string]bool{
		"SELECT * FROM chat_lines WHERE player IN (?) AND say_key IN (?)":                          true,
		"SELECT * FROM chat_lines WHERE player IN (?) AND say_key IN (?) AND low = ? AND high = ?": false, // unbounded once the IN lists have two or more values
		"SELECT * FROM chat_lines WHERE at_ms > ? ORDER BY at_ms LIMIT 9":                          true,
		"SELECT * FROM chat_lines WHERE at_ms > ? AND emote = ? ORDER BY at_ms LIMIT 9":            false,
		"SELECT * FROM chat_lines WHERE low = ? AND high = ? ORDER BY text LIMIT 9":                false,
		"DELETE FROM chat_lines WHERE text = ?":                                                    false,
	} {
		err := p.check(statement{query, make([]any, strings.Count(query, "?"))})
		if (err == nil) != bounded {
			t.Errorf("%s: %v", query, err)
		}
	}
}

// listLengths are tried for every IN list, because SQLite chooses an index by the length of the list.
var listLengths = []int{1, 2, 3, 5, 10, 50, 500}

// inList matches a list of values or of tuples. Its group is the first element.
var inList = regexp.MustCompile(`IN \((\?|\(\?(?:,\?)*\))(?:,\?|,\(\?(?:,\?)*\))*\)`)

// statement is a query with its arguments.
type statement struct {
	query string
	args  []any
}

// withLists repeats the first element of each list until list i has length(i) elements.
func (s statement) withLists(length func(i int) int) (out statement) {
	done, arg := 0, 0
	for i, at := range inList.FindAllStringSubmatchIndex(s.query, -1) {
		before, list, element := s.query[done:at[0]], s.query[at[0]:at[1]], s.query[at[2]:at[3]]
		first := arg + strings.Count(before, "?")
		out.query += before + "IN (" + element + strings.Repeat(","+element, length(i)-1) + ")"
		out.args = slices.Concat(out.args, s.args[arg:first], slices.Repeat(s.args[first:first+strings.Count(element, "?")], length(i)))
		done, arg = at[1], first+strings.Count(list, "?")
	}
	return statement{out.query + s.query[done:], append(out.args, s.args[arg:]...)}
}

// variants returns the statement with all lists at each length, and with each list alone at that length.
func (s statement) variants() []statement {
	lists := len(inList.FindAllString(s.query, -1))
	var all []statement
	for _, n := range listLengths {
		all = append(all, s.withLists(func(int) int { return n }))
		for long := range lists {
			all = append(all, s.withLists(func(i int) int {
				if i == long {
					return n
				}
				return 1
			}))
		}
	}
	return slices.CompactFunc(all, func(a, b statement) bool { return a.query == b.query })
}

// planner explains statements in an empty database in memory.
type planner struct {
	mu      sync.Mutex
	db      *sqlite3.Conn
	checked map[string]bool // the statement forms that have been checked
}

var plans = planner{checked: make(map[string]bool)}

// checkOnce checks all variants of a statement, unless it has checked one of the same form.
func (p *planner) checkOnce(s statement) error {
	if strings.Contains(s.query, versions) {
		return nil
	}
	form := literal.ReplaceAllString(inList.ReplaceAllString(s.query, "IN ($1)"), "?")
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.checked[form] {
		return nil
	}
	p.checked[form] = true
	return p.check(s)
}

func (p *planner) check(s statement) error {
	for _, v := range s.variants() {
		steps, err := p.explain(v)
		if err != nil {
			return fmt.Errorf("%s: %w", s.query, err)
		}
		sorts := slices.Contains(steps, "USE TEMP B-TREE FOR ORDER BY")
		for _, step := range steps {
			if unbounded(v.query, step, sorts) {
				return fmt.Errorf("%s\n\twith %d arguments, its cost grows with the table: %s\n\tuse an index, or name its bound in boundedScans", s.query, len(v.args), step)
			}
		}
	}
	return nil
}

func (p *planner) explain(s statement) (steps []string, err error) {
	if p.db == nil {
		if p.db, err = emptySQLite(); err != nil {
			return nil, err
		}
	}
	plan, _, err := p.db.Prepare("EXPLAIN QUERY PLAN " + s.query)
	if err != nil {
		return nil, err
	}
	defer plan.Close()
	for i, arg := range s.args {
		if pattern, ok := arg.(string); ok { // only the value of a LIKE pattern affects a plan
			if err := plan.BindText(i+1, pattern); err != nil {
				return nil, err
			}
		}
	}
	for plan.Step() {
		steps = append(steps, plan.ColumnText(3))
	}
	return steps, plan.Err()
}

func emptySQLite() (*sqlite3.Conn, error) {
	files, err := filepath.Glob("migrations/sqlite/*.sql")
	if err != nil {
		return nil, err
	}
	db, err := sqlite3.Open(":memory:")
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		up, _, _ := strings.Cut(string(text), "-- +goose Down")
		if err := db.Exec(up); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
	}
	return db, nil
}
