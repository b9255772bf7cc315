package dashboard

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"teahouse/gateway/upstream"
	"teahouse/pkg/game"
)

// Kinds of a Happening, beside those of upstream.Turn.
const (
	killed    = "killed" // by an operator, as the next two
	started   = "started"
	added     = "added"
	stopped   = "stopped"   // the link has ended with a graceful shutdown
	restarted = "restarted" // the link is back, to a new process
	settled   = "settled"   // every group has a leader again
)

// removalLag is how much later than the end of its link the gateway may learn that a drained node has left.
const removalLag = 2 * time.Second

// Happening is a line of what happened.
type Happening struct {
	Number uint64       `json:"number"`
	AtMS   int64        `json:"at_ms"` // Unix time
	Kind   string       `json:"kind"`
	Node   string       `json:"node"`
	Group  game.GroupID `json:"group"`
	Term   uint64       `json:"term"`
	Groups int          `json:"groups"` // without a leader, from now on
	// TookUS is, for a lost link, how long after the kill it was found; for a new leader, for how long the group had none; when all is settled, the
	// longest of these times, or the time since the kill if there was one; when a process was started or added, how long that took. 0 = not known.
	TookUS  int64  `json:"took_us"`
	Resent  uint64 `json:"resent"`  // when all is settled: calls that were sent again since the fault began
	Unknown uint64 `json:"unknown"` // the same, that nobody answered
}

// kept is how many lines are remembered, shown how many pages get.
const kept, shown = 200, 50

// story makes lines of turns. Its owner locks.
type story struct {
	read   uint64 // number of the last turn
	number uint64
	lines  []Happening       // oldest first
	kills  map[string]onset  // by node, until its link is found lost
	exits  map[string]string // by node: stopped or upstream.Left, until the node returns

	// The fault that is not over yet.
	began   onset
	without map[game.GroupID]bool
	longest time.Duration
}

// onset is the beginning of a fault.
type onset struct {
	killed          time.Time // zero = not by an operator, so nobody knows when
	resent, unknown uint64    // until then
}

func (s *story) add(at time.Time, h Happening) {
	s.number++
	h.Number, h.AtMS = s.number, at.UnixMilli()
	if len(s.lines) == kept {
		s.lines = slices.Delete(s.lines, 0, 1)
	}
	s.lines = append(s.lines, h)
}

// killing remembers when an operator has killed a process.
func (s *story) killing(at time.Time, name string, own Own) {
	if s.kills == nil || len(s.kills) >= kept {
		s.kills = make(map[string]onset)
	}
	s.kills[name] = onset{at, own.Resent, own.Unknown}
	s.add(at, Happening{Kind: killed, Node: name})
}

// killedAt knows the moment better, or that there was none.
func (s *story) killedAt(at time.Time, name string) {
	i := len(s.lines) - 1
	for i >= 0 && (s.lines[i].Kind != killed || s.lines[i].Node != name) {
		i--
	}
	kill, open := s.kills[name]
	switch {
	case i < 0:
	case at.IsZero():
		s.lines = slices.Delete(s.lines, i, i+1)
		delete(s.kills, name)
	case open:
		kill.killed = at
		s.lines[i].AtMS, s.kills[name] = at.UnixMilli(), kill
	}
}

// closed forgets groups that nobody will ever lead again.
func (s *story) closed(leads []upstream.Lead) {
	maps.DeleteFunc(s.without, func(group game.GroupID, _ bool) bool {
		return !slices.ContainsFunc(leads, func(l upstream.Lead) bool { return l.Group == group })
	})
}

func (s *story) follow(turns []upstream.Turn) {
	for _, t := range turns {
		s.read = t.Number
		h := Happening{Kind: t.Kind, Node: t.Node, Group: t.Group, Term: t.Term, Groups: len(t.Without), TookUS: t.Gap.Microseconds()}
		var ends bool // the fault, if no group is left without a leader
		switch t.Kind {
		case upstream.Joined:
			delete(s.exits, t.Node)
		case upstream.Left:
			s.left(t)
		case upstream.LinkBack:
			delete(s.exits, t.Node)
			if t.Restarted {
				h.Kind = restarted
			}
		case upstream.LinkLost:
			hasLeft := s.exits[t.Node] == upstream.Left
			if hasLeft && len(t.Without) == 0 {
				continue
			}
			if t.Planned {
				h.Kind = stopped
				s.exit(t.Node, stopped)
			}
			began := onset{resent: t.Resent, unknown: t.Expired}
			if kill, ok := s.kills[t.Node]; ok {
				// A kill is told to its end even if no group is missed: a busy gateway reads of the successors first.
				began, ends = kill, true
				h.TookUS = max(t.At.Sub(kill.killed).Microseconds(), 1)
				delete(s.kills, t.Node)
			}
			if len(s.without) == 0 {
				s.began, s.without, s.longest = began, make(map[game.GroupID]bool), 0
			}
			for _, group := range t.Without {
				s.without[group] = true
			}
		case upstream.NewLead:
			s.longest, ends = max(s.longest, t.Gap), s.without[t.Group]
			delete(s.without, t.Group)
		}
		s.add(t.At, h)
		if ends && len(s.without) == 0 {
			s.settle(t)
		}
	}
}

// exit records why a node is expected to have no link.
func (s *story) exit(node, kind string) {
	if s.exits == nil || len(s.exits) >= kept {
		s.exits = make(map[string]string)
	}
	s.exits[node] = kind
}

// left records that a node is no longer a member. A drained node stops by itself, which is no lost link in either order of the two turns.
func (s *story) left(t upstream.Turn) {
	s.exit(t.Node, upstream.Left)
	s.lines = slices.DeleteFunc(s.lines, func(h Happening) bool {
		harmless := h.Groups == 0 && h.TookUS == 0 // a kill has a time
		return h.Kind == upstream.LinkLost && h.Node == t.Node && harmless && t.At.UnixMilli()-h.AtMS <= removalLag.Milliseconds()
	})
}

// settle tells what the fault has cost that ends with t.
func (s *story) settle(t upstream.Turn) {
	took := s.longest
	if !s.began.killed.IsZero() { // players wait from then on, not from when the gateway has noticed
		took = max(took, t.At.Sub(s.began.killed))
	}
	s.add(t.At, Happening{Kind: settled, TookUS: took.Microseconds(), Resent: t.Resent - s.began.resent, Unknown: t.Expired - s.began.unknown})
}

// newest returns the lines that pages show.
func (s *story) newest() []Happening {
	all := append([]Happening{}, s.lines[max(0, len(s.lines)-shown):]...)
	slices.SortFunc(all, func(a, c Happening) int { return cmp.Or(cmp.Compare(c.AtMS, a.AtMS), cmp.Compare(c.Number, a.Number)) }) // turns are read a little later
	return all
}
