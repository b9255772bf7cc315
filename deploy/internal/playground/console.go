package playground

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
)

// maxLines bounds the lines of each kind, so that a script's output does not displace its warnings.
const maxLines = 100

// kind is the kind of a console line. The page has a style for each.
type kind string

const (
	printed kind = "printed" // output of the game's code
	status  kind = "status"
	warning kind = "warning"
	failure kind = "failure"

	signalled kind = "signal"
)

type line struct {
	Number int    `json:"number"` // from 1
	Kind   kind   `json:"kind"`
	Text   string `json:"text"`
}

// console collects the output, warnings and exceptions of the rules. It is the slog.Handler of the script workers.
type console struct {
	mu    sync.Mutex
	lines []line
	last  int // the number of the newest line
}

func (c *console) add(k kind, text string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.last++
	c.lines = append(c.lines, line{c.last, k, fmt.Sprintf("%.8000s", text)})
	count := 0
	for i, l := range slices.Backward(c.lines) {
		if l.Kind == k {
			count++
		}
		if count > maxLines {
			c.lines = slices.Delete(c.lines, i, i+1)
			return
		}
	}
}

// drop removes the lines of a kind.
func (c *console) drop(k kind) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.lines = slices.DeleteFunc(c.lines, func(l line) bool { return l.Kind == k })
}

// mark returns the number of the newest line.
func (c *console) mark() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.last
}

// since returns the lines after a mark.
func (c *console) since(mark int) []line {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.DeleteFunc(append([]line{}, c.lines...), func(l line) bool { return l.Number <= mark })
}

// explain returns the details of a failed call into the rules, and makes sure that the console shows them. It prefers a failure logged
// after the console line mark to err, because a script's worker logs its exception and returns only a general error.
func (c *console) explain(mark int, err error) string {
	for _, l := range c.since(mark) {
		if l.Kind == failure {
			return l.Text
		}
	}
	text := strings.Replace(err.Error(), "gamepipe: ", "", 1) // the author does not know that package
	c.add(failure, text)
	return text
}

func (c *console) Enabled(_ context.Context, level slog.Level) bool { return level >= slog.LevelInfo }
func (c *console) WithAttrs([]slog.Attr) slog.Handler               { return c }
func (c *console) WithGroup(string) slog.Handler                    { return c }

func (c *console) Handle(_ context.Context, r slog.Record) error {
	var detail string
	for a := range r.Attrs {
		if a.Key == "text" || a.Key == "error" {
			detail = a.Value.String()
		}
	}
	switch {
	case r.Level >= slog.LevelError:
		c.add(failure, r.Message+": "+detail)
	case r.Level >= slog.LevelWarn:
		c.add(warning, r.Message+": "+detail)
	case detail != "":
		c.add(printed, detail)
	}
	return nil
}

// Write adds what a Go game prints.
func (c *console) Write(text []byte) (int, error) {
	c.add(printed, string(text))
	return len(text), nil
}
