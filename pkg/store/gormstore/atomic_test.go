package gormstore_test

import (
	"context"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"teahouse/pkg/store/gormstore"
)

// methodOf finds a method of s or of one of its subject stores. It returns the zero value if there is none.
func methodOf(s *gormstore.Store, name string) reflect.Value {
	stores := []reflect.Value{reflect.ValueOf(s)}
	for field, value := range reflect.ValueOf(s).Elem().Fields() {
		if field.IsExported() {
			stores = append(stores, value)
		}
	}
	for _, store := range stores {
		if method := store.MethodByName(name); method.IsValid() {
			return method
		}
	}
	return reflect.Value{}
}

// isStore reports whether an expression is a method's receiver s, or a store that it holds, such as s.webhooks.
func isStore(e ast.Expr) bool {
	if field, is := e.(*ast.SelectorExpr); is && field.Sel.Name != "cfg" {
		e = field.X
	}
	receiver, is := e.(*ast.Ident)
	return is && receiver.Name == "s"
}

// writingMethods returns the exported methods of the stores that can reach a transaction, except through readPrimary.
func writingMethods(t *testing.T) (methods []string) {
	callers := make(map[string][]string)
	files, _ := filepath.Glob("*.go")
	for _, name := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		must(t, err)
		var caller string
		ast.Inspect(file, func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.FuncDecl:
				caller = node.Name.Name
			case *ast.SelectorExpr:
				if isStore(node.X) {
					callers[node.Sel.Name] = append(callers[node.Sel.Name], caller)
				}
			case *ast.CallExpr:
				if function, is := node.Fun.(*ast.Ident); is {
					callers[function.Name] = append(callers[function.Name], caller)
				}
			}
			return true
		})
	}
	seen := map[string]bool{"readPrimary": true}
	for todo := []string{"inTransaction"}; len(todo) > 0; todo = todo[1:] {
		name := todo[0]
		if seen[name] {
			continue
		}
		seen[name] = true
		todo = append(todo, callers[name]...)
		if methodOf(new(gormstore.Store), name).IsValid() {
			methods = append(methods, name)
		}
	}
	return methods
}

// call is the name of a store's method, followed by its arguments after the context. An argument of type lookUp stands for its result.
type call []any

type lookUp func(context.Context, *gormstore.Store) any

// varying matches what differs between two runs: times, random numbers, addresses, and the events that were recent at a restore.
var varying = regexp.MustCompile(`[0-9a-f]{10,}|"To\\":[^}]*`)

// bind returns a function that makes the call, and describes its results.
func (c call) bind(t *testing.T, s *gormstore.Store) func() (string, error) {
	method := methodOf(s, c[0].(string))
	if !method.IsValid() || method.Type().NumIn() != len(c) {
		t.Fatalf("no store has a method %s with these arguments; correct writes", c[0])
	}
	ctx := t.Context()
	args := []reflect.Value{reflect.ValueOf(ctx)}
	for i, arg := range c[1:] {
		if f, is := arg.(lookUp); is {
			arg = f(ctx, s)
		}
		args = append(args, reflect.ValueOf(arg).Convert(method.Type().In(i+1)))
	}
	invoke := method.Call
	if method.Type().IsVariadic() {
		invoke = method.CallSlice
	}
	return func() (described string, err error) {
		results := invoke(args)
		for _, r := range results[:len(results)-1] {
			described += fmt.Sprintf("%+v ", r)
		}
		err, _ = results[len(results)-1].Interface().(error)
		return varying.ReplaceAllString(described, "…"), err
	}
}

// TestFailedCallChangesNothing fails each call of writes at each of its statements and rows in turn, until it succeeds. On a twin
// database, each transaction is a deadlock's victim once, which must make no difference.
func TestFailedCallChangesNothing(t *testing.T) {
	t.Parallel()
	ctx, migrated := t.Context(), migratedSQLite(t)
	with := func(f *faults) (*gormstore.Store, database) {
		dsn := migrated(t)
		s, err := gormstore.Open(ctx, gormstore.Config{DSN: dsn, Pool: patient, Driver: f.wrap})
		must(t, err)
		t.Cleanup(func() { s.Close() })
		s.RetryDeadlocks()
		s.Webhooks.EnableWebhooks()
		db := look(t, dsn)
		db.SetMaxOpenConns(1) // data_version belongs to a connection
		return s, db
	}
	failing := new(faults)
	s, db := with(failing)
	twin, twinDB := with(&faults{deadlocks: true})
	commits := func() string { return db.strings(t, "PRAGMA data_version")[0][0] } // changes with every commit that has written

	wrote := maps.Clone(neverCommit)
	for i, c := range writes() {
		method, run, before := c[0].(string), c.bind(t, s), commits()
		var result string
		for n, err := 1, errInjected; err != nil; n++ {
			failing.countdown = n
			result, err = run()
			switch {
			case err != nil && !errors.Is(err, errInjected):
				t.Fatalf("call %d, %s, with operation %d failing: %v", i, method, n, err)
			case err != nil && commits() != before && !stepwise[method]:
				t.Fatalf("call %d, %s, has failed at operation %d and changed the database", i, method, n)
			case err == nil && failing.countdown == 0 && method != "RollCall": // goose repeats its query for the version
				t.Fatalf("call %d, %s, ignores the failure of operation %d", i, method, n)
			}
		}
		failing.countdown = 0
		wrote[method] = wrote[method] || commits() != before

		retried, err := c.bind(t, twin)()
		if retried != result || err != nil {
			t.Fatalf("call %d, %s, returns %s, %v after a deadlock; want %s", i, method, retried, err, result)
		}
		if got, want := twinDB.masked(t), db.masked(t); !maps.Equal(got, want) {
			maps.DeleteFunc(got, func(table, rows string) bool { return want[table] == rows })
			maps.DeleteFunc(want, func(table, _ string) bool { return got[table] == "" })
			t.Fatalf("call %d, %s, leaves\n%v\nafter a deadlock; want\n%v", i, method, got, want)
		}
	}
	methods := writingMethods(t)
	for _, method := range methods {
		if !wrote[method] {
			t.Errorf("add a call of %s that changes the database to writes", method)
		}
	}
	for method := range wrote {
		if !slices.Contains(methods, method) {
			t.Errorf("writingMethods overlooks %s", method)
		}
	}
}

// masked returns the rows of each table, without what varies between runs.
func (d database) masked(t *testing.T) map[string]string {
	all := make(map[string]string)
	for table, rows := range d.rows(t) {
		all[table] = varying.ReplaceAllString(fmt.Sprintf("%q", rows), "…")
	}
	return all
}
