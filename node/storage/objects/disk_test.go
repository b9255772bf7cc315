package objects

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/folder"
)

const cluster = "0123456789abcdef"

type node struct {
	t      *testing.T
	data   string
	places []string
	log    bytes.Buffer
}

func (n *node) must(err error) {
	n.t.Helper()
	if err != nil {
		n.t.Fatal(err)
	}
}

func (n *node) ring() string { return filepath.Join(n.data, RingDir) }

// start opens the store in dir and checks that it holds exactly these objects.
func (n *node) start(dir string, want ...string) *folder.Store {
	n.t.Helper()
	disk, err := OpenDisk(n.t.Context(), folder.Config{Dir: dir}, Earlier{
		Data: n.data, Cluster: cluster, Logger: slog.New(slog.NewTextHandler(&n.log, nil)),
		Places: func(context.Context) ([]string, error) { return n.places, nil },
	})
	n.must(err)
	for _, text := range want {
		if got, err := blobstore.Read(n.t.Context(), disk, id(text), 99); err != nil || string(got) != text {
			n.t.Errorf("%s: read %q, %v", text, got, err)
		}
	}
	reopened, err := folder.Open(folder.Config{Dir: dir})
	n.must(err)
	if usage := disk.Usage(); usage.Objects != int64(len(want)) || usage != reopened.Usage() {
		n.t.Errorf("the store counts %+v and holds %+v, want %d objects", usage, reopened.Usage(), len(want))
	}
	return disk
}

// put stores an object as an earlier release does, and returns its file.
func (n *node) put(dir, text string) string {
	disk, err := folder.Open(folder.Config{Dir: dir})
	n.must(err)
	n.must(disk.Put(n.t.Context(), id(text), int64(len(text)), strings.NewReader(text)))
	return filepath.Join(dir, id(text).String()[:2], id(text).String())
}

func id(text string) blobstore.ID { return blobstore.Sum([]byte(text)) }

func TestRestoredIntoTheRing(t *testing.T) {
	n := &node{t: t, data: t.TempDir()}
	nested := filepath.Join(n.ring(), cluster)
	n.put(nested, "replay")
	n.put(nested, "a clip that was cut off")
	n.must(os.Truncate(n.put(n.ring(), "a clip that was cut off"), 9))
	n.put(filepath.Join(n.ring(), "fedcba9876543210"), "of another cluster")
	n.start(n.ring(), "replay", "a clip that was cut off")
	if _, err := os.Stat(nested); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the restored directory is left: %v", err)
	}
	n.put(nested, "restored later")
	n.start(n.ring(), "replay", "a clip that was cut off", "restored later")
}

func TestFolderThatTheDatabaseNames(t *testing.T) {
	old := t.TempDir()
	n := &node{t: t, data: t.TempDir(), places: []string{"ring:", "folder:" + old, "folder:" + old + "/gone"}}
	original := n.put(filepath.Join(old, cluster), "replay")
	n.must(n.start(n.ring(), "replay").Delete(t.Context(), id("replay")))
	n.start(n.ring()) // a deleted object stays deleted
	if _, err := os.Stat(original); err != nil || strings.Contains(n.log.String(), "ERROR") {
		t.Errorf("the original: %v\n%s", err, &n.log)
	}
}

func TestChangingBackAndForth(t *testing.T) {
	n := &node{t: t, data: t.TempDir()}
	old := t.TempDir()
	dir := filepath.Join(old, cluster)
	n.must(os.Chmod(old, 0o700))
	n.put(old, "a ring's backup")
	n.start(dir, "a ring's backup")
	n.put(dir, "clip") // the database does not say where clips are
	n.start(n.ring(), "a ring's backup", "clip")
	n.put(n.ring(), "second")
	n.start(dir, "a ring's backup", "clip", "second")
	n.put(dir, "third")
	n.start(n.ring(), "a ring's backup", "clip", "second", "third")
}

func TestFolderInsideTheDataDirectory(t *testing.T) {
	n := &node{t: t, data: t.TempDir()}
	alias := filepath.Join(t.TempDir(), "alias")
	n.put(filepath.Join(n.ring(), cluster), "replay")
	n.must(os.Symlink(n.ring(), alias))
	n.start(filepath.Join(alias, cluster), "replay") // the same directory under another path: its objects must stay
	n.start(n.ring(), "replay")
}

func TestFailureIsLoggedAndRetried(t *testing.T) {
	old := t.TempDir()
	n := &node{t: t, data: t.TempDir(), places: []string{"folder:" + old}}
	dir := filepath.Join(old, cluster)
	n.put(dir, "replay")
	obstacle := filepath.Join(dir, "00")
	n.must(errors.Join(os.Remove(obstacle), os.WriteFile(obstacle, nil, 0o600)))
	n.start(n.ring())
	if !strings.Contains(n.log.String(), "cannot adopt") {
		t.Errorf("the log is %q", &n.log)
	}
	n.must(os.Remove(obstacle))
	n.start(n.ring(), "replay")
}
