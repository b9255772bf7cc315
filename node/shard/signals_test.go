package shard

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/load/measure"
	"teahouse/node/relay"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// painter is a worker in which only seat 0 moves and signals. Seat 1 and the spectators hear it at first. The move 1 gives seat 1's
// place to seat 2, and the move 2 ends the hand.
type painter struct{ d script.Description }

func (p *painter) Describe() *script.Description { return &p.d }

func (p *painter) Call(_ context.Context, r *script.Request) (*script.Reply, error) {
	position := `"active":[0],"signal_to":[[1,-1],[],[]]`
	switch string(r.Move) {
	case "1":
		position = `"active":[0],"signal_to":[[2,-1],[],[]]`
	case "2":
		position = `"result":[0,0,0]`
	}
	reply := new(script.Reply)
	if err := json.Unmarshal(fmt.Appendf(nil, `{"state":0,"public":{"op":%q},%s}`, r.Op, position), reply); err != nil {
		return nil, err
	}
	return reply, p.d.Check(r, reply)
}

// studio is a cluster that plays painter, with the one gateway of its players.
type studio struct {
	*cluster
	totals *relay.Node

	mu      sync.Mutex
	heard   map[uint64][]string // by player
	notices map[uint64][]*linkpb.SignalNotice
	number  uint64 // of the last kept signal
}

const studioDelay = 10 * time.Second

func newStudio(t *testing.T, change func(*Config)) *studio {
	s := &studio{totals: relay.NewNode(0), heard: make(map[uint64][]string), notices: make(map[uint64][]*linkpb.SignalNotice)}
	s.cluster = newCluster(t, 2, func(cfg *Config) {
		g, err := script.New(&painter{script.Description{Protocol: 4, Name: "tiny", MinSeats: 3, LimitMS: 3_600_000, SignalTo: true}})
		if err != nil {
			t.Fatal(err)
		}
		cfg.Games["tiny"], cfg.Games["plain"] = g, cfg.Games["tiny"]
		cfg.Outlet, cfg.Signals, cfg.WatchDelay = s, s.totals, studioDelay
		change(cfg)
	})
	s.lead(0)
	return s
}

func (s *studio) Signal(_ string, m *linkpb.Signal) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for listener := range slices.Chunk(m.Listeners, 4) {
		player := listener[0] / 100
		s.heard[player] = append(s.heard[player], string(m.Value))
	}
	return true
}

func (s *studio) Notice(_ string, n *linkpb.SignalNotice) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.notices[n.Session/100] = append(s.notices[n.Session/100], proto.CloneOf(n))
}

// told returns the notices that a player has got since the last call.
func (s *studio) told(player uint64) []*linkpb.SignalNotice {
	synctest.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	defer delete(s.notices, player)
	return s.notices[player]
}

// paint sends a replica a kept signal of player 1.
func (s *studio) paint(node int, hand uint32, value string) {
	synctest.Wait()
	s.number++
	m := &linkpb.Signal{Table: uint64(tableID(1)), Hand: hand, Session: 101, Series: 1, Number: s.number, Value: []byte(value), Audience: uint32(game.Everybody)}
	s.shards[node].Signal("gw", m, s)
}

func (s *studio) play(number uint64, move string) {
	s.t.Helper()
	s.want(s.call("table.move", tableID(1), 1, 1, s.scriptedMove(1, number, move)), wirepb.Code_OK)
}

func (s *studio) wantHeard(player uint64, want ...string) {
	s.t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Equal(s.heard[player], want) {
		s.t.Errorf("player %d has heard %q, want %q", player, s.heard[player], want)
	}
}

func (s *studio) sync(player uint64) *linkpb.SyncSignalsReply {
	s.t.Helper()
	r, reply := s.call(link.MethodSignals, tableID(1), player, 1, &linkpb.SyncSignals{}), new(linkpb.SyncSignalsReply)
	s.want(r, wirepb.Code_OK)
	if err := proto.Unmarshal(r.Payload, reply); err != nil {
		s.t.Fatal(err)
	}
	return reply
}

func TestSignalsFollowTheCommittedAudience(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStudio(t, func(*Config) {})
		defer s.close()
		s.seatScripted(createTable(1, "bench", ``, 1, 1, 2, 3))
		entries := s.entryCount()
		s.paint(0, 1, "1")
		if s.entryCount() != entries {
			t.Error("a signal has entered the log")
		}
		s.told(1)
		_, before := s.received(1)
		s.play(1, "1")
		if told := s.told(1); len(told) != 1 || told[0].Grant.From != before+1 || told[0].Resync {
			t.Errorf("the new audience must count from event %d, the move's first: %v", before+1, told)
		}
		s.paint(0, 1, "2")
		s.paint(1, 1, "sent to a follower")
		s.wantHeard(2, "1")
		s.wantHeard(3, "2")

		s.shards[0].SignalsMissed(&linkpb.SignalNotice{Table: uint64(tableID(1)), Dropped: &wirepb.SignalsDropped{Count: 7}})
		if told := s.told(1); len(told) != 1 || told[0].Dropped.GetCount() != 7 {
			t.Errorf("of a slow reader the sender is told %v", told)
		}

		s.play(2, "2")
		if told := s.told(1); len(told) != 1 || told[0].Grant.Hand != 0 {
			t.Errorf("at the hand's end the sender is told %v", told)
		}
		s.paint(0, 1, "after the hand")
		s.wantHeard(3, "2")
		if kept := s.totals.Stats().KeptBytes; kept != 0 {
			t.Errorf("%d bytes outlast the hand", kept)
		}
		time.Sleep(time.Minute)
		if told := s.told(1); len(told) > 0 {
			t.Errorf("after the hand the sender is told %v", told)
		}
	})
}

func TestAttachAsksOnlyItsSessionToFetchKeptSignals(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStudio(t, func(*Config) {})
		defer s.close()
		s.seatScripted(createTable(1, "bench", ``, 1, 1, 2, 3))
		s.paint(0, 1, "1")
		s.told(2)
		s.told(3)
		_, last := s.received(2)
		s.want(s.call("table.attach", tableID(1), 2, 1, &wirepb.AttachRequest{LastEvent: 1}), wirepb.Code_OK)
		if told := s.told(2); len(told) != 1 || !told[0].Resync || told[0].Grant.From > last {
			t.Errorf("the player that attaches is told %v", told)
		}
		if told := s.told(3); len(told) > 0 {
			t.Errorf("another player is told %v", told)
		}
		if got := s.sync(2).Signals; len(got) != 1 || string(got[0].Value) != "1" {
			t.Errorf("the listener fetches %v", got)
		}
		if got := s.sync(3).Signals; len(got) > 0 {
			t.Errorf("a player outside the audience fetches %v", got)
		}
	})
}

func TestNewLeaderRelaysWithoutACommand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStudio(t, func(*Config) {})
		defer s.close()
		s.seatScripted(createTable(1, "bench", ``, 1, 1, 2, 3))
		s.paint(0, 1, "1")
		s.lead(1)
		time.Sleep(100 * time.Millisecond)
		s.paint(0, 1, "sent to the deposed leader")
		if kept := s.totals.Stats().KeptBytes; kept != 0 {
			t.Errorf("the deposed leader keeps %d bytes", kept)
		}
		s.want(<-s.send(0, link.MethodSignals, tableID(1), 1, 1, &linkpb.SyncSignals{}), wirepb.Code_NOT_LEADER)
		if grant := s.sync(1).Grant; grant.GetHand() != 1 || !game.Audience(grant.Audience).Has(1) {
			t.Errorf("the new leader grants %v", grant)
		}
		s.paint(1, 1, "2")
		s.wantHeard(2, "1", "2")
		s.wantHeard(3)
	})
}

func TestMatchWithoutListenersKeepsNoSignals(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStudio(t, func(*Config) {})
		defer s.close()
		s.seatScripted(matchSpec(1, time.Hour, 1, 2, 3))
		s.paint(0, 1, "1")
		s.wantHeard(2, "1")
		for player := uint64(1); player <= 3; player++ {
			if s.totals.Stats().KeptBytes == 0 {
				t.Errorf("the picture is gone while player %d is attached", player)
			}
			s.want(s.call("table.detach", tableID(1), player, 1, &wirepb.DetachRequest{}), wirepb.Code_OK)
			time.Sleep(time.Minute) // the leader first waits for the player's return
		}
		if kept := s.totals.Stats().KeptBytes; kept != 0 {
			t.Errorf("a match that may sleep for days keeps %d bytes", kept)
		}
	})
}

func TestGameWithoutSignalsCausesNoNotice(t *testing.T) {
	for _, level := range []uint32{versions.Audiences.Level() - 1, versions.Audiences.Level()} {
		synctest.Test(t, func(t *testing.T) {
			var now atomic.Uint32
			now.Store(level)
			s := newStudio(t, func(cfg *Config) { cfg.Level, cfg.Games["tiny"] = now.Load, cfg.Games["plain"] })
			defer s.close()
			s.seatScripted(createTable(1, "bench", ``, 1, 1, 2, 3, 4))
			if told := s.told(1); len(told) > 0 {
				t.Errorf("at level %d a player is told %v", level, told)
			}
		})
	}
}

func TestSpectatorsGetSignalsWithTheirDelay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStudio(t, func(*Config) {})
		defer s.close()
		s.seatScripted(createTable(1, "slow", ``, 2, 1, 2, 3))
		ask := &linkpb.Watch{Release: 1}
		// watch returns the next signal that a spectator gets.
		watch := func() string {
			for range 100 {
				r, m := s.call(link.MethodWatch, tableID(1), 0, 0, ask), new(linkpb.WatchAnswer)
				s.want(r, wirepb.Code_OK)
				if err := proto.Unmarshal(r.Payload, m); err != nil {
					t.Fatal(err)
				}
				ask.Hand, ask.From, ask.Release = m.Watched.Hand, m.Watched.From+uint32(len(m.Watched.Items)), m.Release
				if signals := m.Watched.Signals; len(signals) > 0 {
					return string(signals[0].Value)
				}
			}
			return ""
		}
		for _, value := range []string{"1", "2"} { // before anybody watches, and afterwards
			time.Sleep(5 * time.Second)
			s.paint(0, 1, value)
			sent := time.Now()
			if got, took := watch(), time.Since(sent); got != value || took < studioDelay || took > studioDelay+2*showEvery {
				t.Errorf("the spectator gets %q after %v, want %q", got, took, value)
			}
		}
		s.paint(0, 1, "3")
		s.play(1, "2")
		if got := watch(); got != "3" {
			t.Errorf("of the hand's last moment the spectator gets %q", got)
		}
		time.Sleep(10 * time.Minute)
		if kept := s.totals.Stats().KeptBytes; kept != 0 {
			t.Errorf("%d bytes wait for spectators who have left", kept)
		}
	})
}

func TestSignalsWaitForNoSpectatorWhoHasLeft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStudio(t, func(*Config) {})
		defer s.close()
		s.seatScripted(createTable(1, "bench", ``, 1, 1, 2, 3))
		s.paint(0, 1, "1")
		unwatched := s.totals.Stats().KeptBytes
		s.want(s.call(link.MethodWatch, tableID(1), 0, 0, &linkpb.Watch{Release: 1}), wirepb.Code_OK)
		watched := s.totals.Stats().KeptBytes
		time.Sleep(10 * time.Minute)
		if left := s.totals.Stats().KeptBytes; watched <= unwatched || left != unwatched {
			t.Errorf("%d bytes are kept before the spectator, %d with it, and %d after it", unwatched, watched, left)
		}
	})
}

func TestSignalsCountTowardTheirTablesPrice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		meter := measure.New(measure.Config{
			CPU:    func() (used, waited time.Duration, cores float64) { return 0, 0, 1 },
			Paused: func(time.Duration) time.Duration { return 0 },
		})
		go meter.Run(t.Context())
		s := newStudio(t, func(cfg *Config) { cfg.Meter = meter })
		defer s.close()
		s.seatScripted(createTable(1, "bench", ``, 1, 1, 2, 3))
		time.Sleep(3 * measure.Period)
		if quiet := meter.Report().Resources[0].Tables; len(quiet) > 0 {
			t.Errorf("a quiet table costs %v", quiet)
		}
		for range 30 {
			s.paint(0, 1, "1")
			time.Sleep(measure.Period / 10)
		}
		if busy := meter.Report().Resources[0].Tables; len(busy) != 1 || busy[0].Moves != 0 {
			t.Errorf("a table with signals costs %v", busy)
		}
	})
}
