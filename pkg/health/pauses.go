package health

import "time"

// A process keeps pausing if it has had manyPauses within pauseWindow that are each long, or take a fifth of that time together.
const pauseWindow, manyPauses, longPause = 30 * time.Second, 3, 750 * time.Millisecond

// keepsPausing has no figures, so that the processes of one overloaded machine share one problem.
const keepsPausing = "keeps being paused, or gets no CPU for long stretches"

// addPauses judges the lengths of the process's pauses within pauseWindow.
func (c *Conditions) addPauses(lengths []time.Duration) {
	var total time.Duration
	long := 0
	for _, length := range lengths {
		total += length
		if length >= longPause {
			long++
		}
	}
	often := len(lengths) >= manyPauses && total >= pauseWindow/5
	c.When(often || long >= manyPauses, ProcessPausing, keepsPausing)
}
