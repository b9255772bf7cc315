package carryover

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

const today = 1_800_000_000_000 // Unix ms

var discard = slog.New(slog.DiscardHandler)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newStore(t *testing.T) *gormstore.Store {
	store, err := gormstore.Open(t.Context(), gormstore.Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "t.db")})
	must(t, err)
	t.Cleanup(func() { store.Close() })
	must(t, store.Schema.Migrate(t.Context()))
	return store
}

// cluster is a coordinator without Raft, and its leader's Saver.
type cluster struct {
	t         *testing.T
	store     *gormstore.Store
	state     *state.State
	saver     *Saver
	searching bool
	carries   int // Carry fails once this has reached 0
}

func (c *cluster) View() coordinator.View     { return coordinator.ViewOf(c.state.View()) }
func (c *cluster) Searching() bool            { return c.searching }
func (c *cluster) Carryover() state.Carryover { return c.state.Carryover(today) }

func (c *cluster) Carry(_ context.Context, m *coordpb.Carry) error {
	if c.carries == 0 {
		return errors.New("deposed")
	}
	c.carries--
	m.UnixMs = today
	c.do(&coordpb.Command{Body: &coordpb.Command_Carry{Carry: m}})
	return nil
}

// start bootstraps a cluster with the default queues, and with what the database carries over. logMs is above 0 for a restore.
func start(t *testing.T, store *gormstore.Store, level uint32, logMs uint64, nodes ...*linkpb.Member) *cluster {
	c := &cluster{t: t, store: store, state: state.New(), searching: logMs > 0, carries: -1}
	c.saver = c.newSaver()
	saved, err := Load(t.Context(), store.Carryover, discard)
	must(t, err)
	b := saved.Apply(coordinator.Birth{Members: nodes, Level: level, Log: logMs}, time.UnixMilli(today))
	settings := state.Settings{Queues: state.WithCorrespondence(state.DefaultQueues())}.WithDefaults().Message(level)
	c.do(append([]*coordpb.Command{
		{Body: &coordpb.Command_Birth{Birth: &coordpb.Birth{Cluster: "c", Members: b.Members, LedShards: 1, Replicas: 3, Level: level, LogMs: logMs}}},
		{Body: &coordpb.Command_TookOver{TookOver: &coordpb.TookOver{Settings: settings}}},
	}, b.Commands...)...)
	return c
}

func node(name, zone string) *linkpb.Member {
	return &linkpb.Member{Name: name, Server: name, Weight: 1, Zone: zone}
}

func (c *cluster) newSaver() *Saver {
	return &Saver{Store: c.store.Carryover, Coordinator: c, Leads: func() bool { return true }}
}

// do applies commands that must succeed, and returns the result of the last.
func (c *cluster) do(commands ...*coordpb.Command) state.Result {
	c.t.Helper()
	results := c.state.Apply(&coordpb.Batch{Commands: commands}).Results
	for i, r := range results {
		if r.Code != wirepb.Code_OK {
			c.t.Fatalf("%v: %v %s", commands[i], r.Code, r.Detail)
		}
	}
	return results[len(results)-1]
}

func (c *cluster) save() {
	c.t.Helper()
	must(c.t, c.saver.Step(c.t.Context()))
}

// failOver continues from a snapshot, with another leader's Saver.
func (c *cluster) failOver() {
	var snapshot bytes.Buffer
	_, err := c.state.Snapshot().WriteTo(&snapshot)
	must(c.t, err)
	c.state, err = state.Restore(snapshot.Bytes())
	must(c.t, err)
	c.saver = c.newSaver()
}

func (c *cluster) restorer() Restorer {
	return Restorer{Store: c.store.Carryover, Accounts: c.store.Accounts, Outbox: c.store.Webhooks, Coordinator: c, Logger: discard}
}

// restored starts the cluster again from its database.
func (c *cluster) restored() *cluster {
	next := start(c.t, c.store, versions.Levels().Max, c.state.Now()+1000, node("a", ""))
	must(c.t, next.restorer().Restore(c.t.Context()))
	next.searching = false
	next.failOver()
	return next
}

func (c *cluster) guest() state.Result {
	return c.do(&coordpb.Command{Body: &coordpb.Command_Guest{Guest: &coordpb.Guest{}}})
}

func (c *cluster) resume(p state.Result) state.Result {
	return c.do(&coordpb.Command{Body: &coordpb.Command_Resume{Resume: &coordpb.Resume{Player: uint64(p.Player)}}})
}

func (c *cluster) join(p state.Result) {
	join := &coordpb.MatchJoin{Player: uint64(p.Player), Epoch: p.Epoch, Key: 1, Queue: "correspondence", UnixMs: today}
	c.do(&coordpb.Command{Body: &coordpb.Command_MatchJoin{MatchJoin: join}})
}

func (c *cluster) pair() {
	c.do(&coordpb.Command{Body: &coordpb.Command_MatchTickets{MatchTickets: &coordpb.MatchTickets{Seed: make([]byte, state.SeedLen), UnixMs: today}}})
}

func act(p state.Result, a *coordpb.ChallengeAct, others ...state.Result) *coordpb.Command {
	a.Player, a.Epoch, a.UnixMs = uint64(p.Player), p.Epoch, today
	for _, party := range append(others, p) {
		a.Parties = append(a.Parties, &coordpb.ChallengeParty{Player: uint64(party.Player), Name: party.Name, Account: true})
	}
	return &coordpb.Command{Body: &coordpb.Command_Challenge{Challenge: a}}
}

// challenge sends a challenge that anyone can accept with the link.
func (c *cluster) challenge(p state.Result, link string, rated bool) {
	play, _ := c.state.MatchPlay("correspondence", "", 0)
	draft := &coordpb.Challenge{
		Play: play, Queue: play.Queue, Mode: play.Mode, Rated: rated, Link: link, Seats: []*coordpb.ChallengeSeat{{Player: uint64(p.Player)}, {}},
	}
	play.Queue, play.Mode = "", ""
	c.do(act(p, &coordpb.ChallengeAct{Send: draft, Key: uint64(len(link))}))
}

func (c *cluster) setQueues(edit func([]state.Queue) []state.Queue) {
	queues := edit(state.Settings{Queues: state.WithCorrespondence(state.DefaultQueues())}.WithDefaults().Queues)
	c.do(&coordpb.Command{Body: &coordpb.Command_Queues{Queues: &coordpb.Queues{Queues: state.QueueMessages(queues, state.Level(c.View().Members))}}})
}

func tend(m *coordpb.Tend) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Tend{Tend: m}}
}

func TestSettingsReturn(t *testing.T) {
	for _, level := range []uint32{versions.Carrying.Level() - 1, versions.Carrying.Level()} {
		old := start(t, newStore(t), level, 0, node("a", "east"), node("b", "east"), node("c", ""))
		old.save()
		old.setQueues(func(queues []state.Queue) []state.Queue {
			queues[0].Name = "league"
			return queues[:1]
		})
		old.do(
			tend(&coordpb.Tend{Hold: new(true), Votes: new(uint32(5)), Manual: new(true)}),
			tend(&coordpb.Tend{Node: "a", Weight: 7, Zone: new("west")}),
			&coordpb.Command{Body: &coordpb.Command_Distrust{Distrust: &linkpb.Certificate{Serial: "a1", UntilS: today}}},
			&coordpb.Command{Body: &coordpb.Command_Maintenance{Maintenance: &coordpb.Maintenance{FromUnixMs: today, Begun: true, Testers: []uint64{9}}}},
			&coordpb.Command{Body: &coordpb.Command_MatchClocks{MatchClocks: &linkpb.MatchClocks{Revision: 1, Paused: true, AddedMs: 5}}},
		)
		for _, name := range []string{"gw-1", "gw-2"} {
			drain := &coordpb.GatewayDrain{Name: name, Forced: name == "gw-2", Members: old.View().Members.Number}
			old.do(&coordpb.Command{Body: &coordpb.Command_GatewayDrain{GatewayDrain: drain}})
		}
		old.save()

		c := start(t, old.store, level, 1000, node("a", ""), node("b", "north"), node("d", ""))
		must(t, c.restorer().Restore(t.Context()))
		v, queues := c.state.View(), c.state.Queues(nil)
		if len(queues) != 1 || !proto.Equal(queues[0], old.state.Queues(nil)[0]) || !proto.Equal(c.state.Maintenance(), old.state.Maintenance()) {
			t.Errorf("level %d: the queues are %v, and the maintenance is %v", level, queues, c.state.Maintenance())
		}
		if !v.Hold || v.Votes != 5 || !v.Manual || !v.MatchClocks.GetPaused() || v.MatchClocks.AddedMs != 0 || len(v.Members.Revoked) != 1 {
			t.Errorf("level %d: the view is %v", level, v)
		}
		var got []string
		for _, m := range v.Members.Members {
			got = append(got, fmt.Sprintf("%s %d %s", m.Name, m.Weight, m.Zone))
		}
		for _, g := range v.Members.DrainedGateways {
			got = append(got, fmt.Sprintf("%s %t", g.Name, g.Forced))
		}
		if want := []string{"a 7 west", "b 1 north", "d 1 ", "gw-1 false", "gw-2 true"}; !slices.Equal(got, want) {
			t.Errorf("level %d: got %q, want %q", level, got, want)
		}
	}
}

// A restored cluster knows which games spend, so that their restored matches hold their players' inventories.
func TestSpendingReturns(t *testing.T) {
	old := start(t, newStore(t), versions.Levels().Max, 0, node("a", ""))
	old.save()
	spending := &coordpb.Spending{Game: "mahjong", Version: 3}
	old.do(&coordpb.Command{Body: &coordpb.Command_Spending{Spending: spending}})
	old.save()

	c := start(t, old.store, versions.Levels().Max, 1000, node("a", ""))
	must(t, c.restorer().Restore(t.Context()))
	got := c.state.Carryover(today).Records()[0].Message().GetSettings().GetSpending()
	if len(got) != 1 || !proto.Equal(got[0], spending) {
		t.Errorf("the games that spend are %v", got)
	}
}

func TestChallengesAndTicketsReturn(t *testing.T) {
	old := start(t, newStore(t), versions.Levels().Max, 0, node("a", ""))
	old.setQueues(func(queues []state.Queue) []state.Queue {
		queues[len(queues)-1].RatedChallenges = 1
		return queues
	})
	ann, bo, waiter, quitter, banned := old.guest(), old.guest(), old.guest(), old.guest(), old.guest()
	old.challenge(ann, "accepted", true)
	old.do(act(bo, &coordpb.ChallengeAct{Link: "accepted"}, ann))
	old.pair() // its ticket is now in an outbox
	old.challenge(ann, "rated", true)
	old.challenge(ann, "open", false)
	old.challenge(banned, "banned", false)
	old.join(waiter)
	old.join(quitter)
	old.join(banned)
	old.save()
	ticket := old.state.PlayerMatches(quitter.Player, today).Tickets[0].Ticket
	old.do(&coordpb.Command{Body: &coordpb.Command_MatchCancel{MatchCancel: &coordpb.MatchCancel{Player: uint64(quitter.Player), Epoch: quitter.Epoch, Ticket: ticket}}})
	old.save()
	must(t, old.store.Accounts.Ban(t.Context(), store.Ban{Player: banned.Player, Guest: true})) // the backup has the ban, but not its effects

	c := old.restored()
	if got, want := c.state.PlayerMatches(waiter.Player, today+5), old.state.PlayerMatches(waiter.Player, today+5); !proto.Equal(got, want) {
		t.Errorf("the waiting player has %v, want %v", got, want)
	}
	for _, p := range []state.Result{quitter, banned} {
		if got := c.state.PlayerMatches(p.Player, today); len(got.Tickets)+len(got.Challenges) > 0 {
			t.Errorf("player %d has %v", p.Player, got)
		}
	}
	bo = c.resume(bo)
	second := c.state.Apply(&coordpb.Batch{Commands: []*coordpb.Command{act(bo, &coordpb.ChallengeAct{Link: "rated"}, ann)}})
	if code := second.Results[0].Code; code != wirepb.Code_CHALLENGES_FULL {
		t.Errorf("the pair's second rated challenge gets %v", code)
	}
	c.do(act(bo, &coordpb.ChallengeAct{Link: "open"}, ann))
	c.join(c.guest())
	c.pair()
	if n := c.state.Counts(); n.Matches != 3 || n.MatchTickets != 0 {
		t.Errorf("two accepted challenges and two tickets give %+v", n)
	}
}

// A leader is lost in the middle of a restore, after some of the tickets have become matches.
func TestAnInterruptedRestoreRepeatsNothing(t *testing.T) {
	const players = 2*batchRows + 50
	old := start(t, newStore(t), versions.Levels().Max, 0, node("a", ""))
	for range players {
		old.join(old.guest())
	}
	old.save()

	c := start(t, old.store, versions.Levels().Max, 1000, node("a", ""))
	c.carries = 1
	if err := c.restorer().Restore(t.Context()); err == nil {
		t.Fatal("the restore was not interrupted")
	}
	c.pair()
	c.save()
	c.failOver()
	c.carries = -1
	must(t, c.restorer().Restore(t.Context()))
	if n := c.state.Counts(); n.Matches != batchRows/2 || n.MatchTickets != players-batchRows {
		t.Errorf("%d tickets give %+v", players, n)
	}
}

func TestTheDatabaseCatchesUp(t *testing.T) {
	c := start(t, newStore(t), versions.Levels().Max, 0, node("a", ""))
	revision := func() int64 {
		r, err := c.store.Carryover.CarryoverRevision(t.Context())
		must(t, err)
		return r
	}
	c.challenge(c.guest(), "open", false)
	c.join(c.guest())
	c.save()
	saved := revision()
	for range 2 * checkEvery {
		c.save()
	}
	if revision() != saved {
		t.Error("steps without a change have written")
	}

	// The database loses a write, or gets one from a former leader.
	rows, err := c.store.Carryover.Carried(t.Context(), gormstore.CarriedKey{Kind: state.CarriedChallenge}, 1)
	must(t, err)
	stale := gormstore.Carried{CarriedKey: gormstore.CarriedKey{Kind: state.CarriedTicket, ID: 1}, Data: []byte{0xff}}
	_, err = c.store.Carryover.ChangeCarried(t.Context(), saved, []gormstore.Carried{{CarriedKey: rows[0].CarriedKey}, stale})
	must(t, err)
	must(t, c.store.Carryover.SaveCarryover(t.Context(), gormstore.Carryover{Level: 3}))
	if n := c.restored().state.Counts(); n.MatchTickets != 1 {
		t.Errorf("beside a damaged row, a restore gives %+v", n)
	}
	for range checkEvery {
		c.save()
	}
	safeguards, err := c.store.Carryover.Carryover(t.Context())
	must(t, err)
	var kinds []int
	must(t, eachPage(t.Context(), c.store.Carryover, gormstore.CarriedKey{}, func(rows []gormstore.Carried) error {
		for _, row := range rows {
			kinds = append(kinds, row.Kind)
		}
		return nil
	}))
	if !slices.Equal(kinds, []int{state.CarriedSettings, state.CarriedChallenge, state.CarriedTicket}) || safeguards.Level != versions.Levels().Max {
		t.Errorf("the database has rows of the kinds %v, and %+v", kinds, safeguards)
	}

	// A replica that has stopped leading may have been emptied.
	saved = revision()
	c.state, c.saver.Leads = state.New(), func() bool { return false }
	if c.save(); revision() != saved {
		t.Error("a former leader has written")
	}
}

func TestOnlyLostChallengesFail(t *testing.T) {
	ctx, now := t.Context(), time.Now()
	old := start(t, newStore(t), versions.Levels().Max, 0, node("a", ""))
	bear := func() {
		_, err := old.store.History.Bear(ctx, store.Birth{Cluster: "c", Created: now, Voters: []store.Server{{Name: "a", Level: versions.Levels().Max}}})
		must(t, err)
	}
	bear()
	old.store.Webhooks.EnableWebhooks()
	p := old.guest()
	old.challenge(p, "open", false)
	old.save()
	carried := old.state.PlayerMatches(p.Player, today).Challenges[0].Id
	must(t, old.store.Webhooks.SaveChallengeEvents(ctx, "c", []store.ChallengeEvent{{ID: carried}, {ID: carried + 1}}))
	_, err := old.store.History.Renew(ctx, now)
	must(t, err)
	bear()
	must(t, old.restored().restorer().EndInterrupted(ctx, "c"))
	events, err := old.store.Webhooks.DueWebhooks(ctx, time.Now(), 10)
	must(t, err)
	events = slices.DeleteFunc(events, func(e store.Webhook) bool { return e.Type != store.ChallengeEnded })
	if len(events) != 1 || events[0].Result.Challenge.ID != carried+1 {
		t.Errorf("the restore ends %+v", events)
	}
}
