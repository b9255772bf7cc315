package gormstore

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"
)

// A half-restored MySQL database has no lasting changes left. So the restore continues only where it began, also if it has replaced
// nothing there, or if the operator gives those changes up.
func TestUnfinishedRestoreContinuesOnlyWhereItBegan(t *testing.T) {
	for _, c := range []struct{ beganHere, undoAll bool }{{false, false}, {true, false}, {false, true}} {
		home := t.TempDir()
		if c.beganHere {
			if err := os.WriteFile(filepath.Join(home, unfinishedNote), nil, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		r := &Replacement{unfinished: true, UndoAll: c.undoAll}
		file, err := r.secureReplaced(t.Context(), filepath.Join(home, "aside"), t.TempDir(), io.Discard)
		if continues := err == nil; continues != (c.beganHere || c.undoAll) || file != "" {
			t.Errorf("%+v: the replaced database is %q: %v", c, file, err)
		}
	}
}

// An empty note says that the first attempt has replaced nothing. An unreadable one may name the only copy of the lasting changes.
func TestNoteOfAnEarlierAttempt(t *testing.T) {
	home := t.TempDir()
	note, file := filepath.Join(home, unfinishedNote), filepath.Join(home, "teahouse.db")
	r := &Replacement{Used: true, file: file, dsn: "sqlite:" + file}
	secure := func() (string, error) {
		return r.secureReplaced(t.Context(), filepath.Join(home, "aside"), t.TempDir(), io.Discard)
	}
	if err := errors.Join(os.WriteFile(note, nil, 0o600), os.WriteFile(file, []byte("damaged"), 0o600)); err != nil {
		t.Fatal(err)
	}
	if replaced, err := secure(); replaced != file || err != nil {
		t.Errorf("after an empty note, the replaced database is %q: %v", replaced, err)
	}
	if err := errors.Join(os.Remove(note), os.Symlink(note, note)); err != nil {
		t.Fatal(err)
	}
	if _, err := secure(); err == nil {
		t.Error("an unreadable note is ignored")
	}
}
