package leader

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"pgregory.net/rapid"

	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// group is a fake Raft group whose requests are numbers. Each entry takes all waiting requests.
type group struct {
	*Runtime[int]
	now       time.Time
	answers   map[int][]game.Code
	proposals []*proposal
	announced []string
	reign     *Reign
	ended     int
}

type proposal struct {
	data []byte
	done chan struct{}
	err  error
}

func (p *proposal) Done() <-chan struct{}                { return p.done }
func (p *proposal) Result() (any, uint64, uint64, error) { return nil, 0, 0, p.err }
func (p *proposal) end(err error)                        { p.err = err; close(p.done) }

func (p *proposal) open() bool {
	select {
	case <-p.done:
		return false
	default:
		return true
	}
}

const pause = 5 * time.Millisecond

func newGroup(mailbox int) *group {
	g := &group{answers: make(map[int][]game.Code)}
	g.Runtime = New(Config[int]{
		Mailbox: mailbox, Pause: pause, Now: func() time.Time { return g.now }, Logger: slog.New(slog.DiscardHandler),
		Begin:    func(_ context.Context, r *Reign) Work { g.reign = r; return g },
		Refuse:   func(r int) { g.answers[r] = append(g.answers[r], wirepb.Code_NOT_LEADER) },
		Announce: func(term uint64, leading bool) { g.announced = append(g.announced, fmt.Sprint(term, leading)) },
	})
	return g
}

func (g *group) propose(data []byte) Future {
	g.proposals = append(g.proposals, &proposal{data: data, done: make(chan struct{})})
	return g.proposals[len(g.proposals)-1]
}

func (g *group) Turn(time.Duration)  {}
func (g *group) Wait() time.Duration { return Idle }
func (g *group) End()                { g.ended++ }

func (g *group) Next() *Entry {
	var data []byte
	g.Take(func(waiting []int) []int {
		for _, r := range waiting {
			data = append(data, byte(r))
		}
		return nil
	})
	if data == nil {
		return nil
	}
	return &Entry{Data: data, Done: func(o Outcome) {
		for _, r := range data {
			g.answers[int(r)] = append(g.answers[int(r)], o.Code)
		}
	}}
}

// Whatever Raft does, each accepted request gets exactly one answer, and the answer is correct.
func TestEveryRequestIsAnsweredOnce(t *testing.T) {
	outcomes := []error{nil, nil, nil, raftgroup.ErrBusy, raftgroup.ErrNotLeader, raftgroup.ErrStopped, raftgroup.ErrUnknown, errors.New("anything")}
	rapid.Check(t, func(t *rapid.T) {
		g := newGroup(3)
		l := &loop[int]{rt: g.Runtime, propose: g.propose}
		taken, term := 0, uint64(0)
		t.Repeat(map[string]func(*rapid.T){
			"put": func(t *rapid.T) {
				want := wirepb.Code_OK
				if g.Term() == 0 {
					want = wirepb.Code_NOT_LEADER
				} else if g.Status().Waiting == 3 {
					want = wirepb.Code_BUSY
				}
				if got := g.Put(taken); got != want {
					t.Fatalf("%v, want %v", got, want)
				} else if got == wirepb.Code_OK {
					taken++
				}
			},
			"elected": func(*rapid.T) { term++; g.Lead(term) },
			"deposed": func(*rapid.T) { g.Lead(0) },
			"outcome": func(t *rapid.T) {
				if i := slices.IndexFunc(g.proposals, (*proposal).open); i >= 0 {
					g.proposals[i].end(rapid.SampledFrom(outcomes).Draw(t, "outcome"))
				}
			},
			"turn": func(*rapid.T) { g.now = g.now.Add(pause); l.turn(context.Background()) },
		})
		l.stop()
		for r := range taken {
			want, logged := wirepb.Code_NOT_LEADER, 0
			for _, p := range g.proposals {
				switch {
				case !slices.Contains(p.data, byte(r)), slices.Contains(outcomes[3:6], p.err):
				case p.err == nil && !p.open():
					want, logged = wirepb.Code_OK, logged+1
				default:
					want, logged = wirepb.Code_OUTCOME_UNKNOWN, logged+1
				}
			}
			if !slices.Equal(g.answers[r], []game.Code{want}) || logged > 1 {
				t.Fatalf("request %d may be in the log %d times, and is answered %v; want %v", r, logged, g.answers[r], want)
			}
		}
	})
}

// After ErrBusy the same entry is proposed again in the same reign. Any other failure ends the reign and withdraws its announcement.
func TestFailures(t *testing.T) {
	g := newGroup(10)
	step := g.Steps(g.propose)
	g.Lead(7)
	g.Put(1)
	step(t.Context())
	g.Announce(7)
	g.proposals[0].end(raftgroup.ErrBusy)
	g.Put(2)
	if wait := step(t.Context()); wait != pause || len(g.proposals) != 1 {
		t.Fatalf("%d proposals, and a wait of %v", len(g.proposals), wait)
	}
	g.now = g.now.Add(pause)
	if step(t.Context()); len(g.proposals) != 2 || !slices.Equal(g.proposals[1].data, []byte{1}) || g.ended > 0 {
		t.Fatalf("%d proposals, %d reigns have ended", len(g.proposals), g.ended)
	}
	first := g.reign
	g.proposals[1].end(raftgroup.ErrUnknown)
	step(t.Context())
	first.Post(func() { t.Error("what is posted to a reign that is over is called") })
	g.now = g.now.Add(pause)
	if step(t.Context()); g.ended != 1 || g.reign == first || len(g.proposals) != 3 || fmt.Sprint(g.announced) != "[7 true 7 false]" {
		t.Errorf("%d reigns have ended, %d proposals, announced %q", g.ended, len(g.proposals), g.announced)
	}
	if g.Lead(8); g.Announce(7) {
		t.Error("a term that is over is announced")
	}
}

// Log time advances while the process runs but not while it is paused, and no fraction of a millisecond is lost between entries.
func TestLogTime(t *testing.T) {
	g := newGroup(10)
	step := g.Steps(g.propose)
	g.Lead(1)
	var ms uint64
	for _, d := range []time.Duration{0, 1500 * time.Microsecond, 1500 * time.Microsecond, time.Minute, -time.Second} {
		g.now = g.now.Add(d)
		step(t.Context())
		ms += g.reign.Advance()
	}
	if want := 3 + uint64(maxTick.Milliseconds()); ms != want {
		t.Errorf("%d ms, want %d", ms, want)
	}
}

// Run wakes for the outcome of an entry whose reign is over, and leaves no request without an answer.
func TestRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := newGroup(10)
		ctx, cancel := context.WithCancel(t.Context())
		go g.Run(ctx, g.propose)
		for _, then := range []func(){
			func() { g.Lead(1); g.Put(1) }, func() { g.Lead(2); g.Put(2) }, func() { g.Put(3) }, func() { g.proposals[0].end(nil) },
		} {
			then()
			synctest.Wait()
		}
		if got := fmt.Sprint(g.answers); got != "map[1:[OK]]" {
			t.Errorf("before the end: %s", got)
		}
		cancel()
		synctest.Wait()
		if g.Lead(3); fmt.Sprint(g.answers) != "map[1:[OK] 2:[OUTCOME_UNKNOWN] 3:[NOT_LEADER]]" || g.Put(4) != wirepb.Code_NOT_LEADER {
			t.Errorf("after it: %v", g.answers)
		}
	})
}
