package dashboard

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"teahouse/gateway/upstream"
	"teahouse/pkg/game"
)

// The kinds of Happening, in addition to the kinds of upstream.Turn.
const (
	killed    = "killed" // killed, started and added are an operator's demo actions
	started   = "started"
	added     = "added"
	stopped   = "stopped"   // the link has ended with a graceful shutdown
	restarted = "restarted" // the link is back, to a new process
	settled   = "settled"   // every group has a leader again
)

// removalLag is how long after losing its link to a drained node the gateway may take to learn that the node has left the cluster.
const removalLag = 2 * time.Second

// Happening is one entry of the dashboard's event list.
type Happening struct {
	Number uint64       `json:"number"`
	AtMS   int64        `json:"at_ms"` // Unix time
	Kind   string       `json:"kind"`
	Node   string       `json:"node"`
	Group  game.GroupID `json:"group"`
	Term   uint64       `json:"term"`
	Groups int          `json:"groups"`           // number of groups that lost their leader in this event
	Reason string       `json:"reason,omitempty"` // for a new leader: as in upstream.Turn
	// TookUS is a duration in microseconds, or 0 if unknown. Its meaning depends on Kind:
	//  - lost link: the time from the kill until the gateway noticed;
	//  - new leader: how long the group had no leader;
	//  - settled: the longest time that a group had no leader, or the time since the kill if that is longer;
	//  - started or added: how long the action took.
	TookUS  int64  `json:"took_us"`
	Resent  uint64 `json:"resent"`  // for settled: calls resent since the fault began
	Unknown uint64 `json:"unknown"` // for settled: calls that timed out since the fault began
}

// kept is the number of events that are remembered, and shown the number that the dashboard displays.
const kept, shown = 200, 50

// story builds the event list from the upstream's events (upstream.Turn). Its owner must hold a lock.
type story struct {
	read   uint64 // number of the last upstream.Turn processed
	number uint64
	lines  []Happening       // oldest first
	kills  map[string]onset  // operator's kills by node, each kept until the node's link is lost
	exits  map[string]string // by node: stopped or upstream.Left, until the node returns

	// The current fault: its start, the groups that still lack a leader, and the longest leaderless time so far.
	began   onset
	without map[game.GroupID]bool
	longest time.Duration
}

// onset is the beginning of a fault.
type onset struct {
	killed          time.Time // time of the operator's kill; zero = no kill, so the start is unknown
	resent, unknown uint64    // counts of resent and timed-out calls at the start
}

func (s *story) add(at time.Time, h Happening) {
	s.number++
	h.Number, h.AtMS = s.number, at.UnixMilli()
	if len(s.lines) == kept {
		s.lines = slices.Delete(s.lines, 0, 1)
	}
	s.lines = append(s.lines, h)
}

// killing records that an operator is killing a process.
func (s *story) killing(at time.Time, name string, own Own) {
	if s.kills == nil || len(s.kills) >= kept {
		s.kills = make(map[string]onset)
	}
	s.kills[name] = onset{at, own.Resent, own.Unknown}
	s.add(at, Happening{Kind: killed, Node: name})
}

// killedAt corrects the time of a recorded kill. A zero time means that the kill did not happen, and removes the event.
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

// closed stops waiting for the leaders of groups that are no longer in leads, because those groups are closed.
func (s *story) closed(leads []upstream.Lead) {
	maps.DeleteFunc(s.without, func(group game.GroupID, _ bool) bool {
		return !slices.ContainsFunc(leads, func(l upstream.Lead) bool { return l.Group == group })
	})
}

func (s *story) follow(turns []upstream.Turn) {
	for _, t := range turns {
		s.read = t.Number
		h := Happening{Kind: t.Kind, Node: t.Node, Group: t.Group, Term: t.Term, Reason: t.Reason, Groups: len(t.Without), TookUS: t.Gap.Microseconds()}
		var ends bool // t ends the fault, provided that every group then has a leader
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
				// A kill gets a settled event even if no group lost its leader: a busy gateway may learn of the new leaders first.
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

// left records that a node is no longer a member. A drained node stops by itself, so its lost link is not shown, whether the
// gateway sees that before or after the removal.
func (s *story) left(t upstream.Turn) {
	s.exit(t.Node, upstream.Left)
	s.lines = slices.DeleteFunc(s.lines, func(h Happening) bool {
		harmless := h.Groups == 0 && h.TookUS == 0 // no group lost its leader, and no operator killed the node (which sets TookUS)
		return h.Kind == upstream.LinkLost && h.Node == t.Node && harmless && t.At.UnixMilli()-h.AtMS <= removalLag.Milliseconds()
	})
}

// settle adds the event that says that every group has a leader again, with the duration and call counts of the fault that t ends.
func (s *story) settle(t upstream.Turn) {
	took := s.longest
	if !s.began.killed.IsZero() { // players have waited since the kill, not since the gateway noticed it
		took = max(took, t.At.Sub(s.began.killed))
	}
	s.add(t.At, Happening{Kind: settled, TookUS: took.Microseconds(), Resent: t.Resent - s.began.resent, Unknown: t.Expired - s.began.unknown})
}

// newest returns the events that the dashboard shows, newest first.
func (s *story) newest() []Happening {
	all := append([]Happening{}, s.lines[max(0, len(s.lines)-shown):]...)
	slices.SortFunc(all, func(a, c Happening) int { return cmp.Or(cmp.Compare(c.AtMS, a.AtMS), cmp.Compare(c.Number, a.Number)) }) // upstream events are added with a delay
	return all
}
