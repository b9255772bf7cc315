package coordinator

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/storage/restore"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/storetest"
	"teahouse/pkg/wire/wirepb"
)

// backup is the database of a restored cluster. Match n has the players 2n and 2n+1.
type backup struct {
	*storetest.Matches
	down     atomic.Bool
	departed []game.PlayerID
	voided   sync.Map // reason for voiding, by match id
}

func (b *backup) save(t *testing.T, match game.TableID, changes uint64, spec []byte) {
	if spec == nil {
		spec, _ = proto.Marshal(&linkpb.CreateTable{
			Restores: uint64(match), Game: "gomoku", Seats: []*linkpb.Seat{{Player: 2 * uint64(match), Name: "Ann"}, {Player: 2*uint64(match) + 1, Name: "Bob"}},
		})
	}
	if _, err := b.SaveMatches(t.Context(), "c1", []store.Checkpoint{{Match: match, Table: match, Changes: changes, Spec: spec, State: []byte{1}}}, nil); err != nil {
		t.Fatal(err)
	}
}

func (b *backup) OpenMatches(ctx context.Context, cluster string, after game.TableID, limit int) ([]store.Checkpoint, error) {
	if time.Sleep(5 * time.Millisecond); b.down.Load() {
		return nil, errTest
	}
	return b.Matches.OpenMatches(ctx, cluster, after, limit)
}

func (b *backup) VoidRound(_ context.Context, r store.VoidedRound) error {
	b.voided.Store(r.Table, r.Reason)
	return nil
}

func (b *backup) Departed(context.Context, []game.PlayerID) ([]game.PlayerID, error) {
	return b.departed, nil
}

func (*backup) Suspended(context.Context, []game.PlayerID) ([]game.PlayerID, error) { return nil, nil }

// renewed starts two replicas with a Restorer each; the first one leads. stop ends them.
func renewed(t *testing.T, db *backup, edit func(*Config)) (cl *cluster, restorers []*restore.Restorer, stop func()) {
	restorers, n := make([]*restore.Restorer, 2), 0
	cl = newCluster(t, 2, func(cfg *Config) {
		own := n
		n++
		cfg.Renewed, cfg.MaxCreations = true, 8
		cfg.Unrestored = func(match game.TableID, why string) { restorers[own].Refused(match, why) }
		edit(cfg)
	})
	cl.shards.delay = 10 * time.Millisecond
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	for i, r := range cl.nodes {
		restorers[i] = restore.New(restore.Config{Cluster: "c1", Matches: db, Accounts: db, VoidRound: db.VoidRound, Coordinator: r.c, Leads: r.c.serves, Logger: slog.New(slog.DiscardHandler)})
		running.Go(func() { _ = restorers[i].Run(ctx) })
	}
	cl.log.lead(cl.nodes[0])
	return cl, restorers, func() { cancel(); running.Wait(); cl.stop() }
}

func listMatches(c *Coordinator, player uint64) (game.Code, []*wirepb.Match) {
	payload, _ := proto.Marshal(&linkpb.PlayerMatches{Player: player})
	var r *linkpb.Response
	c.Handle("node-2", &linkpb.Request{Method: link.MethodPlayerMatches, Payload: payload}, func(answer *linkpb.Response) { r = answer })
	list := new(linkpb.PlayerMatchesReply)
	_ = proto.Unmarshal(r.Payload, list)
	return r.Code, list.Matches
}

// restoredTables counts the tables that the shards have created for each restored match.
func (cl *cluster) restoredTables() map[uint64]int {
	cl.shards.mu.Lock()
	defer cl.shards.mu.Unlock()
	counts := make(map[uint64]int)
	for _, c := range cl.shards.tables {
		counts[c.Restores]++
	}
	return counts
}

// The matches exceed every limit, the database starts late, and the leader keeps changing.
func TestRestoreAcrossLeaders(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const matches = 1200
		db := &backup{Matches: storetest.NewMatches(), departed: []game.PlayerID{15}}
		for id := range game.TableID(matches) {
			db.save(t, id+1, 1, nil)
		}
		db.down.Store(true)
		var forfeited sync.Map
		cl, restorers, stop := renewed(t, db, func(cfg *Config) {
			cfg.Limits.Matches, cfg.Limits.ShardMatches = 10, 5
			cfg.Forfeit = func(_ context.Context, table game.TableID, player game.PlayerID, done func(error)) {
				forfeited.Store(player, table)
				go done(nil)
			}
		})
		defer stop()
		pass(3 * time.Second)
		if code, _ := listMatches(cl.nodes[0].c, 2); code != wirepb.Code_UNAVAILABLE || !restorers[0].Status().Searching || restorers[0].Status().Problem == "" {
			t.Fatalf("without the database, a list gets %v, and the operator %v", code, restorers[0].Status())
		}
		db.down.Store(false)
		cl.log.slow(5 * time.Millisecond)
		changes := 0
		for ; len(cl.restoredTables()) < matches && changes < 1000; changes++ {
			pass(time.Duration(60+changes%7*20) * time.Millisecond)
			cl.log.lead(cl.nodes[(changes+1)%2])
		}
		pass(5 * time.Second)
		leader := cl.nodes[changes%2].c
		for id, tables := range cl.restoredTables() {
			if code, list := listMatches(leader, 2*id+1); tables != 1 || code != wirepb.Code_OK || len(list) != 1 || list[0].Id != id || list[0].Table == 0 {
				t.Fatalf("match %d has %d tables, and is listed as %v, %v", id, tables, code, list)
			}
		}
		want, _ := leader.MatchTable(7)
		if table, _ := forfeited.Load(game.PlayerID(15)); table != want || changes < 3 || len(cl.restoredTables()) != matches || restorers[changes%2].Status() != nil {
			t.Errorf("after %d leader changes: the deleted player resigns at %v, want %v; status %v", changes, table, want, restorers[changes%2].Status())
		}

		db.down.Store(true) // a later leader must not need to search the database again
		cl.log.lead(cl.nodes[(changes+1)%2])
		pass(time.Second)
		if code, _ := listMatches(cl.nodes[(changes+1)%2].c, 2); code != wirepb.Code_OK {
			t.Errorf("a list gets %v", code)
		}
	})
}

func TestFailedRestoresAreKept(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := &backup{Matches: storetest.NewMatches()}
		db.save(t, 1, 1, []byte("damaged"))
		db.save(t, 2, 1, nil)
		db.save(t, 3, 1, nil)
		db.save(t, 4, 1, nil)
		var lacking atomic.Bool
		var refusals atomic.Int64
		lacking.Store(true)
		var cl *cluster
		cl, restorers, stop := renewed(t, db, func(cfg *Config) {
			create := cfg.Create
			cfg.Create = func(ctx context.Context, c *linkpb.CreateTable, done func(*linkpb.CreateTableReply, error)) {
				create(ctx, c, func(r *linkpb.CreateTableReply, err error) {
					if err == nil && (c.Restores == 2 && lacking.Load() || c.Restores == 3) {
						r = &linkpb.CreateTableReply{Refused: true, Why: "no game"}
						refusals.Add(1)
					}
					done(r, err)
				})
			}
		})
		defer stop()
		pass(10 * time.Minute)
		c, s := cl.nodes[0].c, restorers[0].Status()
		if table, _ := c.MatchTable(4); table == 0 || s.Waiting != 3 || s.Failed != 3 || s.Failures[1].Why != "no game" || refusals.Load() > 2*20 {
			t.Fatalf("match 4 is at %v after %d refusals; %v", table, refusals.Load(), s)
		}
		if _, list := listMatches(c, 4); len(list) != 1 {
			t.Errorf("the player of a failed match has %v", list)
		}

		db.save(t, 1, 2, nil)
		lacking.Store(false)
		if err := restorers[0].GiveUp(t.Context(), 3, "Sorry."); err != nil {
			t.Fatal(err)
		}
		pass(time.Minute + time.Second)
		for _, player := range []uint64{2, 4} {
			if _, list := listMatches(c, player); len(list) != 1 || list[0].Table == 0 {
				t.Errorf("player %d has %v", player, list)
			}
		}
		reason, _ := db.voided.Load(game.TableID(3))
		if results, _ := db.UnseenMatches(t.Context(), 6, 10); reason != "Sorry." || len(results) != 1 || restorers[0].Status() != nil {
			t.Errorf("reason %v, results %v, status %v", reason, results, restorers[0].Status())
		}
		if err := restorers[0].GiveUp(t.Context(), 4, "Sorry."); err == nil {
			t.Error("a match with a table is given up")
		}

		// Match 4 loses its shard, and has no checkpoint any more.
		table, _ := c.MatchTable(4)
		if err := db.FinishMatch(t.Context(), "c1", store.MatchResult{Match: 4}); err != nil {
			t.Fatal(err)
		}
		on := c.MatchesOn(table.Shard())
		if saved, unsaved, err := restorers[0].Preview(t.Context(), table.Shard()); saved != len(on)-1 || unsaved != 1 || err != nil {
			t.Errorf("%d and %d of %v: %v", saved, unsaved, on, err)
		}
		if err := c.Strand(t.Context(), table.Shard(), on); err != nil {
			t.Fatal(err)
		}
		pass(time.Second)
		waiting, ordered := c.Unrestored()
		if reason, _ := db.voided.Load(game.TableID(4)); reason != restore.Lost || len(slices.Concat(waiting, ordered)) != 0 || c.Counts().Matches != 2 {
			t.Errorf("reason %v, %d matches, waiting %v %v", reason, c.Counts().Matches, waiting, ordered)
		}
	})
}

// A restored cluster does not know the token families of its matches' players.
func TestLapsedGuestReturnsAfterRenewal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const guest, registered, unreadable, loggedOut, kicked, idle = 2, 3, 4, 5, 6, 1
		db := &backup{Matches: storetest.NewMatches()}
		for id := range game.TableID(3) {
			db.save(t, id+1, 1, nil)
		}
		cl, _, stop := renewed(t, db, func(cfg *Config) {
			cfg.IsGuest = func(player game.PlayerID, done func(bool, error)) {
				if player == unreadable {
					go done(false, errTest)
				} else {
					go done(player != registered, nil)
				}
			}
		})
		defer stop()
		pass(3 * time.Second)
		r := cl.nodes[0]
		for _, revoke := range []*coordpb.Revoke{{Player: loggedOut, Family: 70, Guest: true}, {Player: kicked}} {
			r.c.command(&coordpb.Command{Body: &coordpb.Command_Revoke{Revoke: revoke}}, func(*linkpb.Response) {})
		}
		pass(time.Second)
		for _, c := range []struct {
			player, family uint64
			want           game.Code
		}{
			{guest, 70, wirepb.Code_OK}, {guest, 70, wirepb.Code_OK}, {guest, 71, wirepb.Code_TOKEN_EXPIRED},
			{registered, 70, wirepb.Code_TOKEN_EXPIRED}, {unreadable, 70, wirepb.Code_UNAVAILABLE},
			{loggedOut, 70, wirepb.Code_TOKEN_EXPIRED}, {kicked, 70, wirepb.Code_TOKEN_EXPIRED}, {idle, 70, wirepb.Code_TOKEN_EXPIRED},
		} {
			req, back := requestOf("auth.resume", nil, &wirepb.ResumeRequest{}), new(wirepb.LoginReply)
			req.Family = &linkpb.Family{Number: c.family, Lapsed: c.player}
			if code := r.do(t, req, back); code != c.want || code == wirepb.Code_OK && back.Player != c.player {
				t.Errorf("player %d, family %d: got %v as player %d, want %v", c.player, c.family, code, back.Player, c.want)
			}
		}
	})
}
