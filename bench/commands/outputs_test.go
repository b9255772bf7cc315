package commands

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/pkg/process"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// asBench is set in the environment to make the test binary the program itself.
const asBench = "BENCH_TEST_MAIN"

func TestMain(m *testing.M) {
	if os.Getenv(asBench) != "" {
		cluster.Main(Root)
	}
	m.Run()
}

// runBench runs a command that needs no logger, and returns what it has printed.
func runBench(args ...string) (string, error) {
	var out strings.Builder
	root := Root(new(process.Process))
	root.SetOut(&out)
	root.SetErr(&out)
	root.SetArgs(args)
	err := root.ExecuteContext(context.Background())
	return out.String(), err
}

func writeFile(t *testing.T, name, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// greeter returns the address of a gateway that only says Welcome.
func greeter(t *testing.T) string {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ln.Close() })
	welcome, _ := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Welcome{Welcome: &wirepb.Welcome{}}})
	go func() {
		for conn, err := ln.Accept(); err == nil; conn, err = ln.Accept() {
			conn.Write(welcome)
			io.Copy(io.Discard, conn)
			conn.Close()
		}
	}()
	return ln.Addr().String()
}

func TestRunThatNeverStartsKeepsEarlierResults(t *testing.T) {
	down := httptest.NewServer(http.NotFoundHandler())
	defer down.Close()
	state := writeFile(t, "state.json", `{"address": "`+greeter(t)+`", "control": "`+down.Listener.Addr().String()+`"}`)
	for command, outputs := range map[string]string{"swarm --status " + down.URL: "json html csv moves proofs profile", "failover": "json html csv moves"} {
		args, files := append(strings.Fields(command), "--state", state), map[string]string{}
		for flag := range strings.FieldsSeq(outputs) {
			files[flag] = writeFile(t, flag, "earlier")
			args = append(args, "--"+flag, files[flag])
		}
		run := exec.Command(os.Args[0], args...)
		run.Env = append(os.Environ(), asBench+"=1")
		if out, err := run.CombinedOutput(); err == nil || !strings.Contains(string(out), "404") {
			t.Fatalf("%s: %v\n%s", command, err, out)
		}
		for flag, file := range files {
			if text, _ := os.ReadFile(file); string(text) != "earlier" {
				t.Errorf("%s has overwritten --%s with %.40q", command, flag, text)
			}
		}
	}
}

func TestStartedRunReplacesItsRecording(t *testing.T) {
	for _, c := range []struct{ file, text string }{{writeFile(t, "a", "earlier"), "new"}, {writeFile(t, "b", "earlier"), ""}, {os.DevNull, ""}} {
		r, err := record(c.file, 0o600)
		if err != nil {
			t.Fatal(err)
		}
		if c.text != "" {
			io.WriteString(r, c.text)
		}
		err = r.finish(true)
		if text, _ := os.ReadFile(c.file); err != nil || string(text) != c.text {
			t.Errorf("%s has %q, want %q: %v", c.file, text, c.text, err)
		}
	}
}
