package logging

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
)

func TestJournalPriorities(t *testing.T) {
	for _, format := range []string{Text, JSON} {
		for _, connected := range []bool{true, false} {
			out, err := os.Create(filepath.Join(t.TempDir(), "stderr"))
			if err != nil {
				t.Fatal(err)
			}
			defer out.Close()
			var stat syscall.Stat_t
			if err := syscall.Stat(out.Name(), &stat); err != nil {
				t.Fatal(err)
			}
			want := []string{"<7>", "<6>", "<4>", "<3>", "<3>", "<3>"}
			if !connected { // the variable is inherited, and the stream redirected
				stat.Ino++
				want = nil
			}
			t.Setenv("JOURNAL_STREAM", fmt.Sprintf("%d:%d", stat.Dev, stat.Ino))

			log, err := Open(Config{Level: slog.LevelDebug, Format: format, Out: out})
			if err != nil {
				t.Fatal(err)
			}
			log.Debug("a")
			log.Info("level=ERROR\n<0>forged", "level", "ERROR")
			log.With("level", "INFO").Warn("c")
			log.Error("d")
			log.Close()
			<-log.queue.done
			PrintError(out, errors.Join(errors.New("e"), errors.New("f")))

			text, err := os.ReadFile(out.Name())
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for line := range strings.Lines(string(text)) {
				if line[0] == '<' {
					got = append(got, line[:3])
				}
			}
			if !slices.Equal(got, want) || !strings.Contains(string(text), "error: e\n") {
				t.Errorf("%s, connected %v: priorities %v, want %v:\n%s", format, connected, got, want, text)
			}
		}
	}
}
