package systest

import (
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// impure lists the packages that a pure package may not import, including their subpackages.
var impure = []string{"sync", "os", "net/http", "context", "log"}

// unrepeatable matches the calls that a pure package may not make: clocks and unseeded randomness.
var unrepeatable = regexp.MustCompile(`^time\.(Now|Since|Until|After|AfterFunc|Sleep|Tick|NewTimer|NewTicker)$|^rand\.(Int|Uint|Float|Norm|Exp|Perm|Shuffle|N$|Read|Text|Seed)`)

// pure lists the packages that DESIGN.md names as pure. .ci/run tests them without the slow race detector, which is safe only if they
// really are.
func pure(t *testing.T) []string {
	t.Helper()
	design, err := os.ReadFile("../../DESIGN.md")
	if err != nil {
		t.Fatal(err)
	}
	line := regexp.MustCompile(`(?m)^Pure packages.*$`).Find(design)
	var dirs []string
	for _, name := range regexp.MustCompile("`([a-z/]+)`").FindAllSubmatch(line, -1) {
		dirs = append(dirs, string(name[1]))
	}
	return dirs
}

// impurities lists a package's uses of concurrency, clocks and unseeded randomness, and its writes to package-level variables.
func impurities(t *testing.T, dir string) []string {
	t.Helper()
	pkg, err := build.ImportDir(dir, 0)
	if err != nil {
		t.Fatal(err)
	}
	fset := token.NewFileSet()
	var files []*ast.File
	for _, name := range pkg.GoFiles {
		file, err := parser.ParseFile(fset, filepath.Join(dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	// Only the package's own names matter, so type errors from unresolved imports are ignored.
	info := types.Info{Uses: make(map[*ast.Ident]types.Object)}
	checked, _ := (&types.Config{Error: func(error) {}}).Check(dir, fset, files, &info)

	var found []string
	add := func(at ast.Node, format string, args ...any) {
		p := fset.Position(at.Pos())
		found = append(found, fmt.Sprintf("%s:%d %s", p.Filename, p.Line, fmt.Sprintf(format, args...)))
	}
	change := func(to ast.Expr) {
		if v, ok := info.Uses[root(to)].(*types.Var); ok && v.Parent() == checked.Scope() {
			add(to, "changes %s, which all callers share", v.Name())
		}
	}
	for _, file := range files {
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.ImportSpec:
				path := strings.Trim(n.Path.Value, `"`)
				if slices.ContainsFunc(impure, func(dir string) bool { return under(path, dir) }) {
					add(n, "imports %s", path)
				}
			case *ast.GoStmt:
				add(n, "starts a goroutine")
			case *ast.ChanType:
				add(n, "has a channel")
			case *ast.SelectorExpr:
				if name := types.ExprString(n); unrepeatable.MatchString(name) {
					add(n, "uses %s", name)
				}
			case *ast.AssignStmt:
				for _, to := range n.Lhs {
					change(to)
				}
			case *ast.IncDecStmt:
				change(n.X)
			}
			return true
		})
	}
	return found
}

// root is the variable that an assignment to e changes, or nil.
func root(e ast.Expr) *ast.Ident {
	switch e := e.(type) {
	case *ast.Ident:
		return e
	case *ast.SelectorExpr:
		return root(e.X)
	case *ast.IndexExpr:
		return root(e.X)
	case *ast.StarExpr:
		return root(e.X)
	case *ast.ParenExpr:
		return root(e.X)
	}
	return nil
}

func TestPurePackages(t *testing.T) {
	dirs := pure(t)
	if len(dirs) < 5 {
		t.Fatalf("DESIGN.md names only %q", dirs)
	}
	parts, err := os.ReadDir("../../node/coordinator/state/internal")
	if err != nil {
		t.Fatal(err)
	}
	for _, part := range parts {
		dirs = append(dirs, "node/coordinator/state/internal/"+part.Name())
	}
	for _, dir := range dirs {
		for _, what := range impurities(t, filepath.Join("../..", dir)) {
			t.Error(what)
		}
	}
}

func TestPurePackagesCanFail(t *testing.T) {
	found := impurities(t, "testdata/impure")
	for i, want := range []string{"imports sync/atomic", "has a channel", "changes count", "changes seen", "uses time.Now", "starts a goroutine", "uses rand.IntN"} {
		if i >= len(found) || !strings.Contains(found[i], want) {
			t.Fatalf("found %q, want as number %d: %s", found, i, want)
		}
	}
}
