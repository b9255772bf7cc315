package host

import (
	"context"
	"testing"

	"teahouse/node/load/measure"
	"teahouse/pkg/game/script"
)

type failingWorker struct{ err error }

func (failingWorker) Describe() *script.Description { return &script.Description{Name: "quiz"} }

func (w failingWorker) Call(context.Context, *script.Request) (*script.Reply, error) {
	return nil, w.err
}

func TestWhichScriptFailuresCountAgainstTheNode(t *testing.T) {
	two := []string{"1-1", "1-2"}
	for name, c := range map[string]struct {
		err           error
		tables        []string
		trial, counts bool
	}{
		"hangs":                    {script.ErrFailed, two, false, true},
		"exceptions":               {script.ErrException, two, false, false},
		"busy workers":             {script.ErrUnavailable, two, false, false},
		"trials":                   {script.ErrFailed, two, true, false},
		"a request outside tables": {script.ErrFailed, []string{""}, false, false},
	} {
		w := watchedWorker{failingWorker{c.err}, &node{meter: measure.New(measure.Config{})}}
		for _, table := range c.tables {
			if _, err := w.Call(t.Context(), &script.Request{Op: script.Move, Table: table, Trial: c.trial}); err != c.err {
				t.Errorf("%s: the caller gets %v", name, err)
			}
		}
		if _, err := w.node.scriptCalls.Failure("quiz.move"); (err != nil) != c.counts {
			t.Errorf("%s: %v", name, err)
		}
	}
}
