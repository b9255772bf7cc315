package gormstore_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// maxStatements is what one transaction may send. MySQL prepares and then executes each, so 40 take a second at 12 ms.
const maxStatements = 40

// limitRoundTrips fails the test if any transaction or read of s sends more than maxStatements.
func limitRoundTrips(t *testing.T, s *gormstore.Store) {
	must(t, s.LimitStatements(maxStatements, func(query string) {
		t.Errorf("a transaction has more than %d statements; batch them: %.200s", maxStatements, query)
	}))
}

func TestRoundTrips(t *testing.T) { testRoundTrips(t, sqliteDSN(t)) }

// batched is a store, and some players that it has not seen yet.
type batched struct {
	*testing.T
	s       *gormstore.Store
	players []game.PlayerID
	now     time.Time
	counted int64 // the statements of the call of count
}

// count runs the work under test.
func (b *batched) count(f func() error) {
	b.Helper()
	before := b.s.Stats().Queries
	must(b.T, f())
	b.counted = b.s.Stats().Queries - before
}

// testRoundTrips runs each call that takes or finds many rows with a few and with many. Both must send as many statements.
func testRoundTrips(t *testing.T, dsn string) {
	s := open(t, dsn)
	must(t, s.Schema.Migrate(t.Context()))
	s.Webhooks.EnableWebhooks()
	must(t, s.Retention.Reign(t.Context(), 1))
	last := game.PlayerID(100)
	for _, work := range []struct {
		name string
		run  func(*batched)
	}{
		{"Packs", (*batched).packs}, {"Packed", (*batched).packed}, {"Settle", (*batched).settle}, {"Webhooks", (*batched).webhooks},
		{"Links", (*batched).links}, {"Logins", (*batched).logins}, {"Talks", (*batched).talks}, {"Reports", (*batched).reports},
		{"Checkpoints", (*batched).checkpoints},
	} {
		t.Run(work.name, func(t *testing.T) {
			var counts []int64
			for _, rows := range []int{4, 12} {
				b := &batched{T: t, s: s, now: time.Unix(1_700_000_000, 0).UTC()}
				for range rows {
					last++
					b.players = append(b.players, last)
				}
				work.run(b)
				counts = append(counts, b.counted)
			}
			if counts[0] != counts[1] {
				t.Errorf("%d statements for 4 rows, and %d for 12", counts[0], counts[1])
			}
		})
	}
}

// hands returns one hand for each player. The first player sits in all of them.
func (b *batched) hands() (all []store.HandResult) {
	for _, p := range b.players {
		h := handOf(5)
		h.Key.Table, h.Players, h.Finished = game.MakeTableID(1, uint64(p)), []game.PlayerID{b.players[0], 0, 0, p + 1000}, b.now
		h.Game, h.Totals = "duel", h.Scores
		all = append(all, h)
	}
	return all
}

func (b *batched) settled() []store.HandResult {
	hands := b.hands()
	errs, err := b.s.SettleTogether(b.Context(), hands)
	must(b.T, errors.Join(append(errs, err)...))
	return hands
}

// unpacked settles the hands, and returns a different place in a pack for each.
func (b *batched) unpacked() (at []store.InPack) {
	b.settled()
	waiting, err := b.s.Packs.Unpacked(b.Context(), 100)
	must(b.T, err)
	for i, w := range waiting {
		at = append(at, store.InPack{ID: w.ID, Start: 10 * i, Length: i + 1})
	}
	return at
}

func (b *batched) packs() {
	for i, at := range b.unpacked() {
		must(b.T, b.s.Packs.Packed(b.Context(), 1, store.Pack{Object: [32]byte{1, byte(b.players[i])}, Made: b.now}, []store.InPack{at}))
	}
	b.count(func() error {
		_, err := b.s.Packs.Packs(b.Context(), [32]byte{}, 100)
		return err
	})
}

func (b *batched) packed() {
	at := b.unpacked()
	b.count(func() error {
		return b.s.Packs.Packed(b.Context(), 1, store.Pack{Object: [32]byte{2, byte(b.players[0])}, Made: b.now}, at)
	})
	if left, err := b.s.Packs.Unpacked(b.Context(), 100); len(left) > 0 || err != nil {
		b.Errorf("%v are left, %v", left, err)
	}
}

// settle mixes new hands with repeated and conflicting ones. Each changes two inventories.
func (b *batched) settle() {
	ctx, hands := b.Context(), b.hands()
	coin := []byte(`{"add":{"coins":1}}`)
	for i, h := range hands {
		_, err := b.s.Inventories.SeatInventories(ctx, "duel", []game.PlayerID{h.Players[0], h.Players[3]}, []byte(`{"coins":0}`))
		must(b.T, err)
		hands[i].InventoryChanges = [][]byte{coin, nil, nil, coin}
	}
	_, err := b.s.SettleTogether(ctx, hands[:len(hands)/2])
	must(b.T, err)
	again := append(slices.Clone(hands), hands[len(hands)-1], hands[len(hands)-1])
	conflicting := []int{0, len(again) - 1} // with a stored hand, and with one of the same batch
	for _, i := range conflicting {
		again[i].Hash[1]++
	}
	var errs []error
	b.count(func() (err error) {
		errs, err = b.s.SettleTogether(ctx, again)
		return err
	})
	for i, err := range errs {
		var want error
		if slices.Contains(conflicting, i) {
			want = store.ErrResultConflict
		}
		if !errors.Is(err, want) {
			b.Errorf("hand %d: %v, want %v", i, err, want)
		}
	}
	for player, want := range map[game.PlayerID]int{b.players[0]: len(hands), hands[0].Players[3]: 1, hands[len(hands)-1].Players[3]: 1} {
		profile, err := b.s.Results.Profile(ctx, player)
		inventory, inventoryErr := b.s.Inventories.Inventory(ctx, player, "duel")
		must(b.T, errors.Join(err, inventoryErr))
		if int(profile.Hands) != want || string(inventory.JSON) != fmt.Sprintf(`{"coins":%d}`, want) {
			b.Errorf("player %d has %d hands and %s, want %d", player, profile.Hands, inventory.JSON, want)
		}
	}
}

func (b *batched) webhooks() {
	ctx := b.Context()
	events, err := b.s.Webhooks.DueWebhooks(ctx, b.now, len(b.players))
	must(b.T, err)
	if len(events) == 0 {
		b.settled()
		b.webhooks()
		return
	}
	for i := range events {
		events[i].Due, events[i].Failure = b.now.Add(time.Duration(i+1)*time.Hour), fmt.Sprint("状态 '", 500+i)
	}
	b.count(func() error { return b.s.Webhooks.RecordWebhooks(ctx, b.now, events) })
	for _, want := range events {
		got, err := b.s.Webhooks.ListWebhooks(ctx, store.WebhookPending, want.Number+1, 1)
		must(b.T, err)
		if e := got[0]; e.Failure != want.Failure || !e.Due.Equal(want.Due) || e.Attempts != 1 {
			b.Errorf("%+v, want %+v", e, want)
		}
	}
}

func (b *batched) links() {
	hands := b.settled()
	share := func(i, most int) error {
		l := store.Link{Token: fmt.Sprint("t", b.players[i]), Key: hands[i].Key, Player: b.players[0], Made: b.now.Add(time.Duration(i) * time.Second)}
		_, _, err := b.s.Links.Share(b.Context(), l, most)
		return err
	}
	for i := range hands {
		must(b.T, share(i, 100))
	}
	b.count(func() error { return share(len(hands)-1, 1) })
	if left, err := b.s.Links.Links(b.Context(), b.players[0]); len(left) != 1 || err != nil {
		b.Errorf("%v are left, %v", left, err)
	}
}

func (b *batched) expire(what string, want int) {
	b.count(func() error {
		out, err := b.s.Retention.Expire(b.Context(), store.Expiry{What: what, Before: b.now.Add(time.Hour), Limit: 200, Term: 1})
		if out.Gone != int64(want) {
			b.Errorf("%d are gone, want %d", out.Gone, want)
		}
		return err
	})
}

func (b *batched) logins() {
	recent := func(p game.PlayerID) time.Time { return b.now.Add(time.Duration(p) * time.Hour) }
	for _, p := range b.players {
		name := fmt.Sprint("n", p)
		must(b.T, b.s.Accounts.Register(b.Context(), store.Account{Player: p, Name: name, Key: name, Created: b.now, Logins: []store.Login{{Since: b.now}, {Since: recent(p)}}}))
	}
	b.expire(store.OldLogins, len(b.players))
	for _, p := range b.players {
		if a, err := b.s.Accounts.Account(b.Context(), p); err != nil || len(a.Logins) != 1 || !a.Logins[0].Since.Equal(recent(p)) || a.Name != fmt.Sprint("n", p) {
			b.Errorf("%+v, %v", a, err)
		}
	}
}

// talks has old conversations, of which one still has a message and one has been resumed.
func (b *batched) talks() {
	ctx := b.Context()
	whisper := func(p game.PlayerID, at time.Time) {
		_, _, err := b.s.Chat.Whisper(ctx, store.Line{Player: p, To: p + 1000, At: at, Key: uint64(at.Unix())})
		must(b.T, err)
	}
	for _, p := range b.players {
		whisper(p, b.now)
	}
	_, err := b.s.Retention.Expire(ctx, store.Expiry{What: store.OldLines, Before: b.now.Add(time.Second), Limit: 200, Term: 1})
	must(b.T, err)
	whisper(b.players[0], b.now.Add(time.Minute))
	whisper(b.players[1], b.now.Add(2*time.Hour))
	b.expire(store.OldTalks, len(b.players)-2)
	for i, p := range b.players {
		if talks, err := b.s.Chat.Talks(ctx, p+1000, store.Talk{}, 9); err != nil || (len(talks) == 1) != (i < 2) {
			b.Errorf("conversation %d: %v, %v", i, talks, err)
		}
	}
}

func (b *batched) reports() {
	ctx, rude := b.Context(), b.players[0]
	must(b.T, b.s.Accounts.Register(ctx, store.Account{Player: rude, Name: "Rude", Key: "rude", Created: b.now}))
	for _, p := range b.players {
		lines := []store.Line{{Number: 1, Player: rude, Name: "Rude", Text: fmt.Sprint(p + 1000)}}
		must(b.T, b.s.Chat.ComplainNearby(ctx, store.NearbyComplaint{By: p + 1000, Room: 7, Number: 1, Lines: lines, At: b.now}))
	}
	b.count(func() error { return b.s.Accounts.Delete(ctx, rude, "deleted") })
	all, err := b.s.Chat.Complaints(ctx, rude, 100)
	if err != nil || len(all) != len(b.players) {
		b.Fatal(all, err)
	}
	for _, c := range all {
		if l := c.Lines[0]; l.Name != "deleted" || l.Text != fmt.Sprint(c.By) {
			b.Errorf("%+v", c)
		}
	}
}

// checkpoints saves states that need fewer parts than their predecessors.
func (b *batched) checkpoints() {
	save := func(changes uint64, state []byte) error {
		var all []store.Checkpoint
		for _, p := range b.players[:len(b.players)/4] {
			all = append(all, store.Checkpoint{Match: game.TableID(p), Table: game.TableID(p), Changes: changes, Saved: b.now, State: state})
		}
		_, err := b.s.Matches.SaveMatches(b.Context(), "c", all, nil)
		return err
	}
	must(b.T, save(1, make([]byte, 1<<20+1)))
	b.count(func() error { return save(2, []byte("s")) })
	if c, err := b.s.Matches.Checkpoint(b.Context(), "c", game.TableID(b.players[0])); err != nil || string(c.State) != "s" {
		b.Errorf("%d bytes, %v", len(c.State), err)
	}
}
