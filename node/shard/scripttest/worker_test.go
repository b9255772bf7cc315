package scripttest

import (
	"log"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"teahouse/node/shard/scriptpool"
)

// built holds the bundles and the compiled Python library, which hundreds of worker processes share.
var built string

func TestMain(m *testing.M) {
	var err error
	built, err = os.MkdirTemp("", "scripttest")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(built)
	m.Run()
}

// worker returns the pool configuration for a script, or skips the test if the interpreter is missing.
func worker(t *testing.T, interpreter string, arguments ...string) scriptpool.Config {
	t.Helper()
	if _, err := exec.LookPath(interpreter); err != nil {
		t.Skipf("SKIPPED: this library is NOT tested: %v", err)
	}
	if interpreter == "node" {
		arguments[0] = bundle(t, arguments[0])
	} else {
		path, err := preparePython()
		if err != nil {
			t.Fatalf("compiling the Python library: %v", err)
		}
		interpreter = string(path)
	}
	c := scriptpool.Command{Env: []string{"PYTHONPATH=" + built, "PYTHONDONTWRITEBYTECODE=1"}, Args: append([]string{interpreter}, arguments...)}
	return scriptpool.Config{Command: c, Workers: 1, Timeout: time.Minute, Memory: 1 << 30, Logger: slog.New(slog.DiscardHandler)}
}

// preparePython compiles the library, and returns the path of the interpreter itself, which starts faster than a version manager's shim.
var preparePython = sync.OnceValues(func() ([]byte, error) {
	source, err := os.ReadFile("../../../deploy/example/scripts/teahouse_worker.py")
	if err != nil {
		return nil, err
	}
	library := filepath.Join(built, "teahouse_worker.py")
	if err := os.WriteFile(library, source, 0o600); err != nil {
		return nil, err
	}
	const compile = "import py_compile, sys; py_compile.compile(sys.argv[1]); print(sys.executable, end='')"
	return exec.Command("python3", "-c", compile, library).Output()
})

// bundle returns a file that holds a script and the JavaScript library.
func bundle(t *testing.T, script string) string {
	t.Helper()
	const bundler = "../../../gateway/web/node_modules/.bin/rolldown"
	if _, err := os.Stat(bundler); err != nil {
		t.Skip("SKIPPED: this library is NOT tested without npm ci in gateway/web")
	}
	file := filepath.Join(built, filepath.Base(script)+".mjs")
	if _, err := os.Stat(file); err == nil {
		return file
	}
	if out, err := exec.Command(bundler, script, "--platform", "node", "--file", file).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return file
}
