package host

import (
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/services/wordlist"
)

// A file system may give two writes the same time, and two lists may have the same size.
func TestBlocklistIsReloadedAfterEachChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "words")
		write := func(text string, modified int64) {
			if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
			if err := os.Chtimes(path, time.Time{}, time.Unix(modified, 0)); err != nil {
				t.Fatal(err)
			}
		}
		write("apple\n", 1)
		var list wordlist.List
		if err := list.Open(path, slog.New(slog.DiscardHandler)); err != nil {
			t.Fatal(err)
		}
		go func() { _ = list.Run(t.Context()) }()
		for _, step := range []struct {
			text     string
			modified int64
			reloaded bool
		}{{"apple\n", 1, false}, {"banana\n", 1, true}, {"cherry\n", 2, true}} {
			before := list.Words()
			write(step.text, step.modified)
			time.Sleep(3 * time.Second)
			synctest.Wait()
			if reloaded := list.Words() != before; reloaded != step.reloaded {
				t.Errorf("%+v: reloaded %t", step, reloaded)
			}
		}
	})
}
