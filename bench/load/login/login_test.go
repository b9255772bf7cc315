package login

import (
	"testing"
	"time"
)

func TestMoveThatOutlastsTheLoadCounts(t *testing.T) {
	var w window
	sent := time.Unix(1000, 0)
	before := w.overlaps(sent)
	w.open.Store(true)
	during := w.overlaps(sent)
	w.end.Store(new(sent.Add(time.Second)))
	outlasting, after := w.overlaps(sent), w.overlaps(sent.Add(2*time.Second))
	if before || !during || !outlasting || after {
		t.Errorf("before %v, during %v, outlasting %v, after %v", before, during, outlasting, after)
	}
}
