package placement

import (
	"testing"
	"time"
)

// TestLost: a member is evicted only if it has been gone for the whole time that this leader has observed, and one at a time.
func TestLost(t *testing.T) {
	const after = time.Minute
	type look struct {
		at    time.Duration
		looks string // one character per member: . answers, x is gone, s reads a snapshot or is in the registry, d is gone and draining
	}
	always := func(looks string, until time.Duration) (all []look) {
		for at := time.Duration(0); at <= until; at += time.Second {
			all = append(all, look{at, looks})
		}
		return all
	}
	for name, test := range map[string]struct {
		looks []look
		want  string
	}{
		"gone for long":                           {always("..x.", after), "c"},
		"gone for less":                           {always("..x.", after-time.Second), ""},
		"gone for long, and back":                 {append(always("..x.", after), look{after + time.Second, "...."}), ""},
		"back for a moment":                       {append(always("..x.", after), look{after + time.Second, "...."}, look{after + 2*time.Second, "..x."}), ""},
		"a joiner that still reads its snapshot":  {always("...s", after), ""},
		"while a joiner reads its snapshot":       {always("..xs", after), "c"},
		"two at once":                             {always(".xx.", after), "b"},
		"while another one is being emptied":      {always(".dx.", after), ""},
		"being emptied already":                   {always("..d.", after), ""},
		"everybody, for a leader that is cut off": {always("xxxx", after), ""},
		"a leader that was paused meanwhile":      {[]look{{0, "..x."}, {10 * after, "..x."}}, ""},
		"and has listened for long since":         {append([]look{{-10 * after, "..x."}}, always("..x.", after)...), "c"},
	} {
		var h Health
		begin := time.Unix(1e9, 0)
		var now time.Time
		for _, l := range test.looks {
			now = begin.Add(l.at)
			var members []Sight
			for i, how := range l.looks {
				members = append(members, Sight{
					Name: string(rune('a' + i)), Answers: how == '.', Gone: how == 'x' || how == 'd', Draining: how == 'd',
				})
			}
			h.Look(now, members)
		}
		if got := h.Lost(now, after); got != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}

// TestFit: a member becomes fit only after answering for fitAfter, at first and after each outage.
func TestFit(t *testing.T) {
	var h Health
	begin := time.Unix(1e9, 0)
	for i, answers := range []bool{true, true, true, false, true, true, true} {
		now := begin.Add(time.Duration(i) * time.Second)
		h.Look(now, []Sight{{Name: "a", Answers: answers}})
		if got, want := h.Fit(now, "a"), i == 2 || i == 6; got != want {
			t.Errorf("second %d: %v", i, got)
		}
		if knows := h.Knows(now); knows != (i >= 2) { // no member can be fit earlier
			t.Errorf("second %d: knows %v", i, knows)
		}
	}
}
