package health

import (
	"slices"
	"time"
)

// A process keeps pausing if it has had manyPauses within pauseWindow that are each long, or take a fifth of that time together.
const pauseWindow, manyPauses, longPause = 30 * time.Second, 3, 750 * time.Millisecond

// keepsPausing has no figures, so that the processes of one overloaded machine share one problem.
const keepsPausing = "keeps being paused, or gets no CPU for long stretches"

// pausing judges the lengths of the process's pauses within pauseWindow. A process that was pausing still is until they take less
// than a tenth of that time, so that the problem does not come and go.
func pausing(was bool, lengths []time.Duration) bool {
	var total time.Duration
	long := 0
	for _, length := range lengths {
		total += length
		if length >= longPause {
			long++
		}
	}
	limit := pauseWindow / 5
	if was {
		limit /= 2
	}
	often := len(lengths) >= manyPauses && total >= limit
	return often || long >= manyPauses
}

// notePauses updates whether the process keeps pausing, and logs it when that begins.
func (m *Monitor) notePauses(lengths []time.Duration) {
	was := m.pausing
	m.pausing = pausing(was, lengths)
	if m.pausing && !was {
		m.cfg.Logger.Warn("this process keeps being paused, or gets no CPU for long stretches", "pauses", len(lengths), "longest", slices.Max(lengths).Round(time.Millisecond))
	}
}
