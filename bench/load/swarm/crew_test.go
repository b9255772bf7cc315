package swarm

import (
	"context"
	"math"
	"net"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/report"
	"teahouse/pkg/wire/wirepb"
)

// arcade is a scripted cluster with tables for one, in the modes short and long. It keeps no records.
type arcade struct {
	moves    map[string]int // per round, by mode
	full     bool           // the queue seats no one
	stalled  time.Duration  // from then on, moves are acknowledged but no prompt follows; 0 = never
	frozen   time.Duration  // from then on, moves get no answer; 0 = never
	closes   time.Duration  // from then on, logins get no answer; 0 = never
	unlisted bool           // prompts list no moves, and the game has no bot
	opens    time.Duration  // until then, tickets wait
	script   playerScript

	mu       sync.Mutex
	began    time.Time
	guests   []*guest
	by       map[net.Conn]*guest
	tables   uint64
	made     []time.Duration // time of each move
	resumes  int
	halfOpen int // resumes while the player's earlier connection was open
	walkouts int // connections closed by a seated player before the next was open
}

type guest struct {
	id, table, event, move uint64
	left                   int
	conn                   net.Conn
}

func (a *arcade) methods() methods {
	login := func(l line, c *wirepb.Call, g *guest) {
		a.by[l.Conn], g.conn = g, l.Conn
		l.reply(c, wirepb.Code_OK, &wirepb.LoginReply{Player: g.id, Token: strconv.Itoa(int(g.id)), Epoch: uint64(a.resumes + 1), Table: g.table})
	}
	tell := func(l line, g *guest, e *wirepb.TableEvent) {
		g.event++
		l.push(&wirepb.Push{Kind: wirepb.Push_EVENT, Table: g.table, Number: g.event, Payload: payloadOf(e)})
	}
	prompt := &wirepb.Prompt{Game: []byte(`{"moves": [1]}`)}
	if a.unlisted {
		prompt.Game = []byte("{}")
	}
	all := methods{
		"auth.guest": func(l line, c *wirepb.Call) {
			if a.closes == 0 || time.Since(a.began) < a.closes {
				a.guests = append(a.guests, &guest{id: uint64(len(a.guests) + 1)})
				login(l, c, a.guests[len(a.guests)-1])
			}
		},
		"auth.resume": func(l line, c *wirepb.Call) {
			var m wirepb.ResumeRequest
			proto.Unmarshal(c.Payload, &m)
			id, _ := strconv.Atoi(m.Token)
			a.resumes++
			if a.guests[id-1].conn != nil {
				a.halfOpen++
			}
			login(l, c, a.guests[id-1])
		},
		"queue.list": func(l line, c *wirepb.Call) {
			modes := []*wirepb.ModeInfo{{Name: "short", Game: "quiz", Seats: 1, NoBots: a.unlisted, Json: a.script != nil}, {Name: "long", Game: "quiz", Seats: 1, Json: a.script != nil}}
			l.reply(c, wirepb.Code_OK, &wirepb.ListReply{Queues: []*wirepb.QueueInfo{{Name: "bench", Hands: []uint32{1}, Modes: modes}}})
		},
		"queue.cancel": refuse(wirepb.Code_OK),
		"queue.join": func(l line, c *wirepb.Call) {
			a.tables++
			l.reply(c, wirepb.Code_OK, &wirepb.JoinReply{Ticket: a.tables})
			if a.full {
				return
			}
			var m wirepb.JoinRequest
			proto.Unmarshal(c.Payload, &m)
			g := a.by[l.Conn]
			g.table, g.event, g.move, g.left = a.tables, 1, 1, a.moves[m.Mode]
			matched := &wirepb.Notice{Body: &wirepb.Notice_Matched{Matched: &wirepb.Matched{Ticket: g.table, Table: g.table}}}
			seat := func() { l.push(&wirepb.Push{Kind: wirepb.Push_NOTICE, Payload: payloadOf(matched)}) }
			if wait := a.opens - time.Since(a.began); wait > 0 {
				time.AfterFunc(wait, seat)
			} else {
				seat()
			}
		},
		"table.attach": func(l line, c *wirepb.Call) {
			g := a.by[l.Conn]
			l.reply(c, wirepb.Code_OK, &wirepb.AttachReply{NextNumber: g.move, LastEvent: g.event})
			var m wirepb.AttachRequest
			if proto.Unmarshal(c.Payload, &m); m.LastEvent == g.event {
				return
			}
			l.push(&wirepb.Push{Kind: wirepb.Push_SNAPSHOT, Table: g.table, Number: g.event, Payload: payloadOf(&wirepb.TableView{
				Opened:     &wirepb.Opened{Game: "quiz", Json: true, Seats: []*wirepb.SeatInfo{{Player: g.id}}},
				NextNumber: g.move, Game: []byte("{}"), Prompt: &wirepb.OpenPrompt{Number: g.event, Prompt: prompt},
			})})
		},
		"table.move": func(l line, c *wirepb.Call) {
			var m wirepb.MoveRequest
			proto.Unmarshal(c.Payload, &m)
			g, now := a.by[l.Conn], time.Since(a.began)
			if a.frozen > 0 && now > a.frozen {
				return
			}
			g.move++
			g.left--
			a.made = append(a.made, now)
			l.reply(c, wirepb.Code_OK, &wirepb.MoveReply{})
			switch {
			case a.stalled > 0 && now > a.stalled:
			case g.left == 0 || m.Resign:
				tell(l, g, &wirepb.TableEvent{Body: &wirepb.TableEvent_Released{Released: &wirepb.Released{}}})
			default:
				tell(l, g, &wirepb.TableEvent{Body: &wirepb.TableEvent_Prompt{Prompt: prompt}})
			}
		},
		"table.leave": func(l line, c *wirepb.Call) {
			a.by[l.Conn].table = 0
			l.reply(c, wirepb.Code_OK, &wirepb.LeaveReply{})
		},
	}
	for name, serve := range all {
		all[name] = func(l line, c *wirepb.Call) {
			a.mu.Lock()
			defer a.mu.Unlock()
			serve(l, c)
		}
	}
	return all
}

func (a *arcade) dial(context.Context, string) (net.Conn, error) {
	ours, theirs := net.Pipe()
	go func() {
		a.methods().serve(theirs)
		a.mu.Lock()
		defer a.mu.Unlock()
		if g := a.by[theirs]; g != nil && g.conn == theirs {
			g.conn = nil
			if g.table != 0 {
				a.walkouts++
			}
		}
	}()
	return ours, nil
}

// online counts the players with a connection.
func (a *arcade) online() (n int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, g := range a.guests {
		if g.conn != nil {
			n++
		}
	}
	return n
}

// run plays a swarm on fake time. drive, if not nil, is called when steady play begins.
func (a *arcade) run(t *testing.T, cfg Config, drive func(*testing.T, *Swarm)) (sum report.Summary, err error) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // the race detector has crashed in such a bubble when it ran on several threads
	synctest.Test(t, func(t *testing.T) {
		a.began, a.by, cfg.Dial = time.Now(), map[net.Conn]*guest{}, a.dial
		s := unconnected(t, cfg)
		s.script = a.script
		var running sync.WaitGroup
		running.Go(func() { sum, err = s.Run(t.Context()) })
		if drive != nil {
			<-s.Playing()
			drive(t, s)
		}
		running.Wait()
	})
	return sum, err
}

func stagesOf(t *testing.T, text string) []Stage {
	stages, err := ParseStages(text)
	if err != nil {
		t.Fatal(err)
	}
	return stages
}

// Nobody is seated, so the population follows the stages exactly.
func TestStagesRampLinearly(t *testing.T) {
	a := &arcade{full: true}
	sum, err := a.run(t, Config{Stages: stagesOf(t, "10s:20,5s:20,10s:0,0s:10,5s:30")}, func(t *testing.T, s *Swarm) {
		time.Sleep(100 * time.Millisecond)
		for i, want := range []int{0, 10, 20, 20, 10, 10} {
			if got := a.online(); got != want {
				t.Errorf("%d players are connected after %d s, want %d", got, 5*i, want)
			}
			time.Sleep(5 * time.Second)
		}
	})
	if err != nil || len(sum.Stages) != 5 || sum.DurationS != 30 || sum.Players != 30 || len(a.guests) != 30 || sum.Disconnects != 0 || sum.Outages.Open != 0 {
		t.Fatalf("%v; %d accounts; %+v", err, len(a.guests), sum)
	}
	if hold := sum.Stages[1]; hold.From != 20 || hold.To != 20 || hold.DurationS != 5 || hold.Waiting != 20 || hold.Playing != 0 || !near(hold.MatchWaitMS.Max, 14.75) {
		t.Errorf("the second stage: %+v", hold)
	}
	at := slices.IndexFunc(sum.Timeline.Points, func(p report.Point) bool { return p.At == 12 })
	if p := sum.Timeline.Points[at]; p.Stage != 2 || p.Wanted != 20 || p.Players != 20 || p.Waiting != 20 {
		t.Errorf("after 12 s: %+v", p)
	}
}

func TestPlayersLeaveBetweenRoundsAndComeBack(t *testing.T) {
	a := &arcade{moves: map[string]int{"short": 20}}
	sum, _ := a.run(t, Config{Stages: stagesOf(t, "0s:20,2s:20,0s:0,1s:0,59s:0,0s:20,2s:20"), Pace: time.Second}, nil)
	var players []int
	for _, stage := range sum.Stages {
		players = append(players, stage.Playing)
	}
	if players[1] != 20 || players[3] != 20 || players[4] != 0 || sum.Stages[4].Players != 0 || players[6] != 20 {
		t.Errorf("playing after each stage: %v", players)
	}
	if len(a.made) != 800 || a.walkouts != 0 || len(a.guests) != 20 || sum.MovesAcked != 800 {
		t.Errorf("%d moves, %d walkouts, %d accounts", len(a.made), a.walkouts, len(a.guests))
	}
}

func TestShedLowersTheLoadAtOnce(t *testing.T) {
	a := &arcade{moves: map[string]int{"short": 10_000}}
	sum, err := a.run(t, Config{Players: 10, MaxPlayers: 40, UntilStop: true, Pace: time.Second}, func(t *testing.T, s *Swarm) {
		for _, want := range []int{40, 15, 0} {
			s.Resize(want)
			s.Shed()
			s.Shed()
			time.Sleep(10 * time.Second)
			s.Measure()
			time.Sleep(20 * time.Second)
			if got := s.Measure(); got.Wanted != want || got.Players != want || got.Playing != want || math.Abs(got.MovesPerS-float64(want)) > 0.25*float64(want) {
				t.Errorf("want %d: %+v", want, got)
			}
		}
		s.Stop()
	})
	if err != nil || !sum.Audit.Clean() || !slices.Contains(sum.NotAudited, "40 rounds that players resigned to lower the load") {
		t.Errorf("%v, %v, %q", err, sum.Audit, sum.NotAudited)
	}
}

func TestALoginThatFailsEndsTheStages(t *testing.T) {
	a := &arcade{full: true, closes: 5 * time.Second}
	sum, err := a.run(t, Config{Stages: stagesOf(t, "10s:10,1h:10")}, nil)
	if err == nil || !strings.Contains(err.Error(), "5 of 10 players logged in") || sum.DurationS > 120 || sum.Players != 5 {
		t.Errorf("%v after %v s, with %d players", err, sum.DurationS, sum.Players)
	}
}

// The players of short rounds can leave sooner, but the weights still hold after the swarm has shrunk.
func TestMixKeepsItsWeights(t *testing.T) {
	a := &arcade{moves: map[string]int{"short": 2, "long": 20}}
	cfg := Config{Players: 40, Mix: []Share{{"bench", 3}, {"bench/long", 1}}, Pace: time.Second, Duration: 50 * time.Second}
	sum, _ := a.run(t, cfg, func(t *testing.T, s *Swarm) {
		s.Resize(8)
		time.Sleep(49 * time.Second)
		if short, long := s.lanes[0].seated.Load(), s.lanes[1].seated.Load(); short != 6 || long != 2 {
			t.Errorf("%d and %d are playing", short, long)
		}
	})
	short, long := sum.Queues[0], sum.Queues[1]
	if short.Name != "bench/short" || short.Players != 30 || long.Players != 10 || long.MovesAcked == 0 || short.MovesAcked+long.MovesAcked != sum.Phases.Steady.MovesAcked {
		t.Errorf("%+v", sum.Queues)
	}
	for want, mix := range map[string][]Share{"bench/short twice": {{"bench", 1}, {"bench/short", 1}}, `not offer "chess"`: {{"bench", 1}, {"chess", 1}}} {
		if _, err := new(arcade).run(t, Config{Players: 2, Mix: mix}, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: %v", mix, err)
		}
	}
}

func TestPhonesDropWithoutAGoodbye(t *testing.T) {
	for _, full := range []bool{false, true} {
		a := &arcade{moves: map[string]int{"short": 10}, full: full}
		sum, _ := a.run(t, Config{Players: 20, Drop: 0.25, DropEvery: 5 * time.Second, Duration: time.Minute, Pace: time.Second}, nil)
		d := sum.Drops
		if d.Count < 40 || d.Count > 80 || d.Resumed != d.Count || a.halfOpen != d.Count || a.walkouts != 0 || d.ResumeMS.Max == 0 {
			t.Errorf("full %v: %+v; the gateway saw %d half-open connections and %d closed ones", full, d, a.halfOpen, a.walkouts)
		}
		if sum.Disconnects != 0 || sum.Resumes != 0 || len(sum.LostBy) != 0 || sum.Audit.EventsWrong != 0 || full != (sum.Returns == nil) {
			t.Errorf("full %v: %+v", full, sum)
		}
	}
}

func TestWindDownKeepsThePace(t *testing.T) {
	for name, c := range map[string]struct {
		cfg  Config
		rate float64 // at the end of play
	}{
		"think times":    {Config{Players: 50, Duration: 20 * time.Second, Pace: time.Second}, 50},
		"open loop":      {Config{Players: 50, Duration: 20 * time.Second, Rate: 30}, 30},
		"after the peak": {Config{Stages: stagesOf(t, "0s:150,10s:150,0s:30,70s:30"), Pace: time.Second}, 30},
	} {
		a := &arcade{moves: map[string]int{"short": 40}}
		sum, _ := a.run(t, c.cfg, nil)
		perTwo := make(map[time.Duration]float64)
		for _, at := range a.made {
			if at > c.cfg.Length() {
				perTwo[at/(2*time.Second)]++
			}
		}
		for at, moves := range perTwo {
			if moves/2 > 1.35*c.rate {
				t.Errorf("%s: %v moves a second after %d s", name, moves/2, 2*at)
			}
		}
		if rate := sum.Phases.WindDown.MovesPerS; len(a.made)%40 != 0 || math.Abs(rate-c.rate) > 0.2*c.rate {
			t.Errorf("%s: %d moves; %v a second in the wind-down", name, len(a.made), rate)
		}
	}
}

// The swarm cannot move in such a game, so its silence is not the cluster's fault.
func TestGameWithoutMovesOrBotIsNotBroken(t *testing.T) {
	a := &arcade{moves: map[string]int{"short": 10}, stalled: time.Nanosecond, unlisted: true}
	sum, err := a.run(t, Config{Players: 4, Duration: time.Minute, Grace: time.Second, Pace: time.Second}, nil)
	if _, known := sum.Measured()["turns_lost"]; err != nil || !sum.Audit.Clean() || sum.HandsUnfinished != 4 || known {
		t.Errorf("%v, %v, %d unfinished, %q", err, sum.Audit, sum.HandsUnfinished, sum.NotAudited)
	}
}

func TestOnlyStalledRoundsFailTheAudit(t *testing.T) {
	for name, c := range map[string]struct {
		stalled, frozen time.Duration
		hurry           bool
		broken          int
	}{"in play": {}, "stalled": {stalled: time.Second, broken: 4}, "frozen": {frozen: 45 * time.Second, broken: 4}, "witness": {hurry: true, broken: 4}} {
		a := &arcade{moves: map[string]int{"short": 10_000}, stalled: c.stalled, frozen: c.frozen}
		sum, err := a.run(t, Config{Players: 4, Duration: time.Minute, Grace: time.Second, Pace: time.Second, Hurry: c.hurry}, nil)
		named := slices.ContainsFunc(sum.NotAudited, func(what string) bool { return strings.Contains(what, "4 rounds that were still in play") })
		if err != nil || sum.Audit != (report.Audit{HandsUnfinished: c.broken, Skipped: sum.Audit.Skipped}) || sum.HandsUnfinished != 4 || named != (c.broken == 0) {
			t.Errorf("%s: %v, %v, %d unfinished, %q", name, err, sum.Audit, sum.HandsUnfinished, sum.NotAudited)
		}
	}
}

func TestUnknownQueueFailsAtTheFirstLogin(t *testing.T) {
	var a arcade
	_, err := a.run(t, Config{Players: 100, SpawnRate: 10, Duration: time.Second, Queue: "typo"}, nil)
	if err == nil || !strings.Contains(err.Error(), `does not offer "typo"`) || len(a.guests) != 1 {
		t.Errorf("after %d logins: %v", len(a.guests), err)
	}
}

func TestLineCountsOnlyIfItOutlastsTheRamp(t *testing.T) {
	for opens, played := range map[time.Duration]bool{38 * time.Second: true, 55 * time.Second: false} {
		a := &arcade{moves: map[string]int{"short": 100}, opens: opens}
		sum, _ := a.run(t, Config{Stages: stagesOf(t, "40s:10,20s:10"), Pace: time.Second, Grace: time.Millisecond}, nil)
		if err := sum.Unplayed(); (err == nil) != played {
			t.Errorf("a line until %v: %v", opens, err)
		}
	}
}

func TestScriptPlaysInStagesOfAMixWithDrops(t *testing.T) {
	script := &inProcess{decide: answers}
	a := &arcade{moves: map[string]int{"short": 2, "long": 20}, unlisted: true, script: script}
	cfg := Config{Stages: stagesOf(t, "10s:8,50s:8"), Mix: []Share{{"bench", 1}, {"bench/long", 1}}, Drop: 1, Pace: time.Second}
	sum, _ := a.run(t, cfg, nil)
	seeds := 0
	for _, call := range script.calls {
		if call.Seed != "" {
			seeds++
		}
	}
	if sum.Queues[0].MovesAcked < 50 || sum.Queues[1].MovesAcked < 50 || sum.Drops.Resumed == 0 || seeds != 8 || sum.Unplayed() != nil {
		t.Errorf("%+v; %+v; %d players were introduced; %v", sum.Queues, sum.Drops, seeds, sum.Unplayed())
	}
}
