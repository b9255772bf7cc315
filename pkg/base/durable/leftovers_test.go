//go:build unix

package durable_test

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"teahouse/pkg/base/durable"
)

const writerDir = "DURABLE_TEST_WRITER_DIR"

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func count(t *testing.T, dir string) int {
	t.Helper()
	entries, err := os.ReadDir(dir)
	must(t, err)
	return len(entries)
}

// The test runs itself as the writer, which stops in the middle of a file while it has a temporary directory.
func TestLeftoversGoOnceTheirProcessIsKilled(t *testing.T) {
	if dir := os.Getenv(writerDir); dir != "" {
		scratch, remove, err := durable.TempDir("test")
		must(t, err)
		defer remove()
		must(t, os.WriteFile(filepath.Join(scratch, "data"), nil, 0o600))
		must(t, durable.Put(filepath.Join(dir, "a"), 0o600, os.Rename, func(io.Writer) error {
			fmt.Println("writing")
			_, err := io.ReadAll(os.Stdin)
			return err
		}))
		return
	}
	dir, tmp := t.TempDir(), t.TempDir()
	t.Setenv("TMPDIR", tmp)
	writer := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	writer.Env = append(os.Environ(), writerDir+"="+dir)
	in, err := writer.StdinPipe()
	must(t, err)
	defer in.Close()
	out, err := writer.StdoutPipe()
	must(t, err)
	must(t, writer.Start())
	_, err = bufio.NewReader(out).ReadString('\n')
	must(t, err)

	startAgain := func() {
		must(t, durable.Replace(filepath.Join(dir, "a"), nil, 0o600))
		_, remove, err := durable.TempDir("other")
		must(t, err)
		must(t, remove())
	}
	startAgain()
	if count(t, dir) != 2 || count(t, tmp) != 1 {
		t.Errorf("while the writer runs, there are %d files and %d directories; want 2 and 1", count(t, dir), count(t, tmp))
	}
	must(t, writer.Process.Kill())
	writer.Wait()
	startAgain()
	alone(t, dir, "a")
	alone(t, tmp)
}

func TestSweepLeavesOtherFiles(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"a.1.tmp", "a.old.tmp", "a.tmp", "b.2.tmp", "teahouse-c.3.tmp"} {
		must(t, os.WriteFile(filepath.Join(dir, name), nil, 0o400))
	}
	for _, name := range []string{"a.4.tmp", "teahouse-5"} {
		must(t, os.Mkdir(filepath.Join(dir, name), 0o700))
	}
	must(t, os.Symlink("teahouse-5", filepath.Join(dir, "teahouse-d.6.tmp")))

	t.Setenv("TMPDIR", dir)
	_, remove, err := durable.TempDir("test")
	must(t, err)
	must(t, remove())
	must(t, durable.Create(filepath.Join(dir, "a"), nil, 0o600))
	alone(t, dir, "a", "a.4.tmp", "a.old.tmp", "a.tmp", "b.2.tmp", "teahouse-5", "teahouse-c.3.tmp", "teahouse-d.6.tmp")
	durable.Sweep(dir, "")
	alone(t, dir, "a", "a.4.tmp", "a.old.tmp", "a.tmp", "teahouse-5", "teahouse-d.6.tmp")
}

// A sweep may find a directory between its creation and its lock.
func TestConcurrentSweepsSpareNewDirectories(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	var all sync.WaitGroup
	for range 4 {
		all.Go(func() {
			for range 100 {
				dir, remove, err := durable.TempDir("test")
				if err == nil {
					err = os.WriteFile(filepath.Join(dir, "data"), nil, 0o600)
					remove()
				}
				if err != nil {
					t.Error(err)
				}
			}
		})
	}
	all.Wait()
}
