package scriptpool

import (
	"bufio"
	"bytes"
	"io"
	"log/slog"
	"strings"
	"sync/atomic"
	"time"
	"unicode"
)

const (
	maxLogLine     = 4 << 10 // bytes; a longer line is logged in pieces
	linesPerSecond = 100     // most lines logged per worker
	tailLines      = 30      // kept to explain a failed start
)

// logOutput logs what a worker prints until the pipe closes, and returns the last lines. The log's handler escapes them.
func logOutput(pipe io.Reader, log *slog.Logger, dropped *atomic.Uint64) (tail []string) {
	in := bufio.NewReaderSize(pipe, maxLogLine)
	var window time.Time
	var lines int
	for {
		line, err := in.ReadSlice('\n')
		if line = bytes.TrimRight(line, "\r\n"); len(line) > 0 {
			if now := time.Now(); now.Sub(window) > time.Second {
				window, lines = now, 0
			}
			text := string(line)
			tail = append(tail[max(0, len(tail)+1-tailLines):], text)
			if lines++; lines <= linesPerSecond {
				log.Info("game worker output", "text", text)
			} else {
				dropped.Add(1)
			}
			if lines == linesPerSecond+1 {
				log.Warn("game worker prints too much; dropping lines")
			}
		}
		if err != nil && err != bufio.ErrBufferFull {
			return tail
		}
	}
}

// indented makes a script's text safe for a terminal, and starts each of its lines on a new, indented one.
func indented(text string) string {
	var out strings.Builder
	for line := range strings.Lines(text) {
		out.WriteString("\n    " + Printable(strings.TrimRight(line, "\r\n")))
	}
	return out.String()
}

// Printable makes one line of a script's text safe for a terminal.
func Printable(line string) string {
	return strings.Map(func(c rune) rune {
		if c == '\t' || unicode.IsGraphic(c) {
			return c
		}
		return unicode.ReplacementChar
	}, line)
}
