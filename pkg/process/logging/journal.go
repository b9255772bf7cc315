package logging

import (
	"bytes"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"
)

// Prefixes that give a line its priority in systemd's journal; see sd-daemon(3).
const (
	priorityError   = "<3>"
	priorityWarning = "<4>"
	priorityInfo    = "<6>"
	priorityDebug   = "<7>"
)

// journal is a stream that systemd's journal reads.
type journal struct{ *stream }

func (j journal) write(line []byte) error {
	return j.stream.write(append([]byte(priority(line)), line...))
}

// priority returns the prefix for a line of slog's handlers. In both formats only the time precedes the level.
func priority(line []byte) string {
	_, level, _ := bytes.Cut(line, []byte(slog.LevelKey))
	level = bytes.TrimLeft(level, `=":`)
	switch {
	case bytes.HasPrefix(level, []byte("ERROR")):
		return priorityError
	case bytes.HasPrefix(level, []byte("WARN")):
		return priorityWarning
	case bytes.HasPrefix(level, []byte("DEBUG")):
		return priorityDebug
	}
	return priorityInfo
}

// newStream returns the target for a writer that is not a log file.
func newStream(w io.Writer) target {
	if isJournal(w) {
		return journal{&stream{out: w}}
	}
	return &stream{out: w}
}

// isJournal reports whether w is the stream that systemd has connected to the journal. The variable alone does not tell,
// because a child with a redirected standard error inherits it.
func isJournal(w io.Writer) bool {
	file, ok := w.(*os.File)
	if !ok {
		return false
	}
	id, ok := fileID(file)
	return ok && id == os.Getenv("JOURNAL_STREAM")
}

// PrintError writes the error with which a program exits. In the journal, each of its lines has the priority of an error.
func PrintError(w io.Writer, err error) {
	text := fmt.Sprint("error: ", err)
	if isJournal(w) {
		text = priorityError + strings.ReplaceAll(text, "\n", "\n"+priorityError)
	}
	fmt.Fprintln(w, text)
}
