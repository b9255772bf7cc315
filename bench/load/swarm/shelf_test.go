package swarm

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/bench/audit"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

func TestArchivedRecordsOfAnOpenTable(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		db, err := openStore(ctx, emptyDatabase(t))
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		var following sync.WaitGroup
		defer following.Wait()
		defer stop()
		if err := db.Schema.Migrate(ctx); err != nil {
			t.Fatal(err)
		}
		settle := func(hand uint32) {
			err := db.Results.Settle(ctx, store.HandResult{
				Key: store.HandKey{Cluster: "c", Table: 1, Hand: hand}, Hash: [32]byte{byte(hand)}, Game: "gomoku",
				Players: []game.PlayerID{11, 12, 13}, Names: []string{"a", "b", "c"}, Scores: []int64{1, -1, 0}, Archive: []byte{byte(hand)}, Finished: time.Now(),
			})
			if err != nil {
				t.Fatal(err)
			}
		}
		refusal := error(game.Errorf(wirepb.Code_NOT_OVER, "the round still runs"))
		l := &ledger{store: db, cluster: "c", download: func(_ context.Context, p game.PlayerID, _ game.TableID, hand uint32) ([]byte, error) {
			if p != 12 {
				return nil, errNotOurs
			}
			return []byte{byte(hand)}, refusal
		}}
		expect := func(hand uint32, want error) {
			t.Helper()
			hands, err := l.takeHands(ctx, 1, []uint32{hand})
			if !errors.Is(err, want) || err == nil && string(hands[hand].Archive) != string(rune(hand)) {
				t.Errorf("hand %d: %v, %v; want %v", hand, hands, err, want)
			}
		}

		settle(1)
		settle(2)
		following.Go(func() { l.follow(ctx) })
		time.Sleep(5 * shelveEvery)
		leaveFirst := l.shelf.hold(1, 2) // a stay that begins after the end of hand 2
		time.Sleep(5 * shelveEvery)
		settle(3)
		leaveSecond := l.shelf.hold(1, 3)
		time.Sleep(2 * shelveEvery)
		expect(1, nil)
		all := []store.InPack{{ID: 1, Length: 1}, {ID: 2, Start: 1, Length: 1}, {ID: 3, Start: 2, Length: 1}}
		if err := db.Packs.Packed(ctx, 1, store.Pack{Object: [32]byte{1}, Size: 3, Place: "folder", Made: time.Now()}, all); err != nil {
			t.Fatal(err)
		}
		expect(1, errTableRuns)
		expect(2, nil)
		leaveFirst()
		expect(2, errTableRuns)
		expect(3, nil)
		leaveSecond()
		expect(3, errTableRuns)

		refusal = game.Errorf(wirepb.Code_UNAVAILABLE, "the store is down")
		expect(3, refusal)
		refusal = errNotOurs
		expect(3, errNotOurs)
		refusal = nil // the table has closed
		expect(3, nil)
		if hands, _ := l.takeHands(ctx, 1, []uint32{3}); !hands[3].Downloaded {
			t.Error("a download passes as the database's record")
		}
	})
}

// closing is a fake record source that fails until its open table closes, at the given time.
type closing struct{ at time.Time }

func (c closing) take(context.Context, game.TableID, game.PlayerID) (map[uint32]audit.Hand, error) {
	if time.Now().Before(c.at) {
		return nil, errTableRuns
	}
	return nil, nil
}

func TestAuditWaitsForAnOpenTableToClose(t *testing.T) {
	for open, skipped := range map[time.Duration]int{2 * time.Minute: 0, time.Hour: 1} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			b := newBook(closing{began.Add(open)}, 1<<20)
			b.left(1, played(1), 1, playedOut)
			b.finish()
			b.start(t.Context(), 2).Wait()
			if b.skipped != skipped || errors.Is(b.err, errTableRuns) != (skipped > 0) || time.Since(began) > closeWait+time.Minute {
				t.Errorf("open for %v: %d tables skipped after %v: %v", open, b.skipped, time.Since(began), b.err)
			}
		})
	}
}

func TestAuditReleasesTheShelf(t *testing.T) {
	var s shelf
	b := newBook(&nothing{}, 1<<20)
	b.stayed(1, played(1), s.hold(1, 1))
	b.stayed(1, played(1), nil)
	b.finish()
	b.start(t.Context(), 1).Wait()
	if len(s.tables) > 0 {
		t.Errorf("still held: %v", s.tables)
	}
}
