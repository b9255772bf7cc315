package systest

import (
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
)

// built has the programs that tests share, in a directory for each tree. TestMain removes it.
var built struct {
	sync.Mutex
	dir string
}

// thisTree puts programs of this tree into a directory.
func thisTree(t *testing.T, into string, programs ...string) {
	t.Helper()
	compileOnce(t, "tree", "../..", into, programs...)
}

// compileOnce is compile for the tree of that name. Builds take turns, and go build leaves a program alone that is up to date.
func compileOnce(t *testing.T, name, source, into string, programs ...string) {
	t.Helper()
	built.Lock()
	defer built.Unlock()
	if built.dir == "" {
		dir, err := os.MkdirTemp("", "teahouse-programs-")
		must(t, err)
		built.dir = dir
	}
	shared := filepath.Join(built.dir, name)
	compile(t, source, shared, programs...)
	for _, program := range programs {
		file := filepath.Base(program)
		must(t, os.Link(filepath.Join(shared, file), filepath.Join(into, file)))
	}
}

// compile builds programs of the tree at source into a folder. The settings are those of deploy/tools/build.sh, whose work it shares through Go's cache.
func compile(t *testing.T, source, into string, programs ...string) {
	t.Helper()
	cmd := exec.Command("go", append([]string{"build", "-trimpath", "-buildvcs=false", "-ldflags=-s", "-o", into + "/"}, programs...)...)
	cmd.Dir, cmd.Env = source, append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}

// writeProgram writes an executable file, and returns its path.
func writeProgram(t *testing.T, name, content string) string {
	t.Helper()
	syscall.ForkLock.RLock() // a process that another test starts meanwhile would hold the file open, so that it could not run
	defer syscall.ForkLock.RUnlock()
	path := filepath.Join(t.TempDir(), name)
	must(t, os.WriteFile(path, []byte(content), 0o700))
	return path
}
