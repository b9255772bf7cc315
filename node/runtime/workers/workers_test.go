package workers

import (
	"go/ast"
	"go/parser"
	"go/token"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func TestFullPoolTakesNothingOfOthers(t *testing.T) {
	log := slog.New(slog.DiscardHandler)
	for _, wrong := range []map[string]int{{"login": 1}, {"logins": 0}} {
		if _, err := New(wrong, log); err == nil {
			t.Errorf("%v is taken", wrong)
		}
	}
	all, err := New(map[string]int{"logins": 2}, log)
	if err != nil {
		t.Fatal(err)
	}
	defer all.Close()
	hang := func() { <-t.Context().Done() }
	const holds = 2 + 2*queuePerWorker
	var ran sync.WaitGroup
	release := make(chan struct{})
	for range holds + 3 {
		ran.Add(1)
		if all["logins"].Submit(func() { <-release; ran.Done() }) != nil {
			ran.Done()
		}
	}
	defer ran.Wait() // each accepted job runs
	defer close(release)
	if err := all["tables"].Submit(hang); err != nil || !slices.Contains(all.Status(), Status{Name: "logins", Size: 2, Workers: 2, Jobs: holds, Refused: 3, Queued: holds - 2}) {
		t.Errorf("%+v, %v", all.Status(), err)
	}
}

// Behind a worker that hangs, requests expire and no further backlog builds up.
func TestStalledPool(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all, err := New(map[string]int{"lookups": 1}, slog.New(slog.DiscardHandler))
		if err != nil {
			t.Fatal(err)
		}
		defer all.Close()
		pool, answers := all["lookups"], make(chan wirepb.Code, 1)
		ask := func() error {
			return pool.Answer(func(r *linkpb.Response) { answers <- r.Code }, func(reply func(*linkpb.Response)) { reply(new(linkpb.Response)) })
		}
		pool.Submit(func() { time.Sleep(2 * stalledAfter) })
		if err := ask(); err != nil {
			t.Fatal(err)
		}
		time.Sleep(stalledAfter + time.Millisecond)
		if ask() == nil {
			t.Fatal("a stalled queue accepts more")
		}
		if code := <-answers; code != wirepb.Code_BUSY {
			t.Errorf("an expired request: %v", code)
		}
		if err := ask(); err != nil || <-answers != wirepb.Code_OK {
			t.Errorf("after the stall: %v", err)
		}
	})
}

// lines is a log whose lines the test waits for.
type lines chan string

func (l lines) Write(p []byte) (int, error) {
	l <- string(p)
	return len(p), nil
}

// A panic that was not recovered ends only its job, and its value is not logged.
func TestPoolPanics(t *testing.T) {
	said := make(lines, 1)
	all, err := New(map[string]int{"tables": 1}, slog.New(slog.NewTextHandler(said, nil)))
	if err != nil {
		t.Fatal(err)
	}
	defer all.Close()
	pool := all["tables"]
	if err := pool.Submit(func() { panic("tiles 9m9m9m") }); err != nil {
		t.Fatal(err)
	}
	if text := <-said; strings.Contains(text, "9m") || !strings.Contains(text, "a job panicked") || !strings.Contains(text, "a string") || !strings.Contains(text, "TestPoolPanics") {
		t.Errorf("the log says: %s", text)
	}
	done := make(chan struct{})
	for pool.Submit(func() { close(done) }) != nil { // until the panicked job's worker has ended
	}
	<-done
}

// A request gets exactly one answer, whether its job panics before or after it replies.
func TestAnswer(t *testing.T) {
	said := make(lines, 1)
	all, err := New(nil, slog.New(slog.NewTextHandler(said, nil)))
	if err != nil {
		t.Fatal(err)
	}
	defer all.Close()
	answers := make(chan *linkpb.Response, 2)
	submit := func(job func(reply func(*linkpb.Response))) {
		if err := all["lookups"].Answer(func(r *linkpb.Response) { answers <- r }, job); err != nil {
			t.Fatal(err)
		}
	}
	for _, want := range []wirepb.Code{wirepb.Code_INTERNAL, wirepb.Code_NOT_FOUND} {
		submit(func(reply func(*linkpb.Response)) {
			if want != wirepb.Code_INTERNAL {
				reply(&linkpb.Response{Code: want})
			}
			panic("tiles 9m9m9m")
		})
		if text := <-said; strings.Contains(text, "9m") || !strings.Contains(text, "TestAnswer") || len(answers) != 1 {
			t.Fatalf("%d answers, and the log says: %s", len(answers), text)
		}
		if r := <-answers; r.Code != want || r.Detail != "" {
			t.Errorf("%v, want %v alone", r, want)
		}
	}
}

// This test scans the source: a job that sends a reply must use Pool.Answer instead of Submit, unless it handles its own panic,
// directly or in a method named run.
func TestJobsOweNoReply(t *testing.T) {
	files, _ := filepath.Glob("../../*/*/*.go")
	upper, _ := filepath.Glob("../../*/*.go")
	files = slices.DeleteFunc(append(files, upper...), func(name string) bool { return filepath.Base(name) == "workers.go" })
	set, jobs := token.NewFileSet(), 0
	for _, name := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		file, err := parser.ParseFile(set, name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			call, ok := node.(*ast.CallExpr)
			if !ok || !mentions(call.Fun, "Submit") {
				continue
			}
			jobs++
			recovers := mentions(call, "Try") || mentions(call, "run") && mentions(file, "Try")
			if mentions(call, "reply") && !recovers {
				t.Errorf("%v: use Pool.Answer", set.Position(call.Pos()))
			}
		}
	}
	if jobs == 0 {
		t.Error("no job is found")
	}
}

// mentions reports whether code uses an identifier outside defer statements.
func mentions(code ast.Node, name string) (found bool) {
	ast.Inspect(code, func(node ast.Node) bool {
		if id, ok := node.(*ast.Ident); ok && id.Name == name {
			found = true
		}
		_, deferred := node.(*ast.DeferStmt)
		return !deferred
	})
	return found
}
