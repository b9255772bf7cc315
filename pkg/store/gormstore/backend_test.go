package gormstore_test

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sync"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

func testExternalLogins(t *testing.T, open handles) {
	ctx, s := t.Context(), open()
	logins := s.Accounts
	user := func(subject string) store.ExternalLogin {
		return store.ExternalLogin{Issuer: "https://id.example", Subject: subject}
	}
	account := func(id game.PlayerID) store.Account {
		return store.Account{Player: id, Name: fmt.Sprint("P", id), Key: fmt.Sprint("p", id), Created: finished}
	}
	expect := func(what string, err, want error) {
		t.Helper()
		if !errors.Is(err, want) {
			t.Fatalf("%s: got %v, want %v", what, err, want)
		}
	}
	users := []store.ExternalLogin{user("ann"), user("Ann"), user("ann "), {Issuer: "https://id.examplea", Subject: "nn"}}
	for i, u := range users {
		expect("register", logins.RegisterExternal(ctx, account(game.PlayerID(i+1)), u), nil)
	}
	for i, u := range users {
		if a, err := logins.External(ctx, u); err != nil || a.Player != game.PlayerID(i+1) {
			t.Fatalf("%+v has player %d, %v; want %d", u, a.Player, err, i+1)
		}
	}

	expect("a second account for a subject", logins.RegisterExternal(ctx, account(5), user("ann")), store.ErrLinked)
	_, err := s.Accounts.Account(ctx, 5)
	expect("the account of a failed registration", err, store.ErrNotFound)
	taken := account(5)
	taken.Key = "p1"
	expect("a taken name", logins.RegisterExternal(ctx, taken, user("bo")), store.ErrNameTaken)
	expect("linking a missing account", logins.LinkExternal(ctx, 5, user("bo")), store.ErrNotFound)
	expect("a second subject for an account", logins.LinkExternal(ctx, 1, user("bo")), store.ErrLinked)
	expect("a subject of another issuer", logins.LinkExternal(ctx, 4, user("bo")), nil)

	expect("delete", s.Accounts.Delete(ctx, 2, "deleted"), nil)
	subjects, err := logins.Subjects(ctx, "https://id.example", []game.PlayerID{0, 1, 2, 4, 9})
	if want := map[game.PlayerID]string{1: "ann", 4: "bo"}; err != nil || !maps.Equal(subjects, want) {
		t.Errorf("subjects %v, %v; want %v", subjects, err, want)
	}
	if own, err := s.Accounts.LoginsOf(ctx, 4); err != nil || !slices.Equal(own, []store.ExternalLogin{user("bo"), users[3]}) {
		t.Errorf("player 4 has the logins %v, %v", own, err)
	}
	expect("registering after deletion", logins.RegisterExternal(ctx, account(6), user("Ann")), nil)

	expect("linking a guest", logins.LinkGuest(ctx, 7, user("anonymous")), nil)
	expect("a second guest for a subject", logins.LinkGuest(ctx, 8, user("anonymous")), store.ErrLinked)
	if a, err := logins.ExternalGuest(ctx, user("anonymous")); err != nil || a.Player != 7 {
		t.Errorf("the guest is %d, %v", a.Player, err)
	}
	expect("the guest's account", logins.RegisterExternal(ctx, account(7), user("anonymous")), nil)
	_, err = logins.ExternalGuest(ctx, user("anonymous"))
	expect("the guest of a user with an account", err, store.ErrNotFound)
	expect("a second account for a player", logins.RegisterExternal(ctx, account(7), user("other")), store.ErrHasAccount)
	_, err = logins.External(ctx, user("anonymous"))
	expect("the first subject after that", err, nil)
	expect("an alias, which is no issuer", logins.LinkExternal(ctx, 7, store.ExternalLogin{Subject: "https://id.example#oid"}), nil)

	if got, err := logins.Issuers(ctx); err != nil || !slices.Equal(got, []string{"https://id.example", "https://id.examplea"}) {
		t.Errorf("issuers %q, %v", got, err)
	}

	var racing sync.WaitGroup
	errs := make([]error, 4)
	for i := range errs {
		other := open().Accounts
		racing.Go(func() { errs[i] = other.RegisterExternal(ctx, account(game.PlayerID(10+i)), user("cy")) })
	}
	racing.Wait()
	if rest := slices.DeleteFunc(slices.Clone(errs), func(err error) bool { return errors.Is(err, store.ErrLinked) }); len(rest) != 1 || rest[0] != nil {
		t.Errorf("concurrent registrations of one subject: %v; want one success", errs)
	}
}

// eventsIn describes the events in a state, oldest first.
func eventsIn(t *testing.T, outbox store.Webhooks, state store.WebhookState) (all []string) {
	t.Helper()
	events, err := outbox.ListWebhooks(t.Context(), state, 0, 100)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range slices.Backward(events) {
		all = append(all, fmt.Sprintf("%s %d/%d", e.Type, uint64(e.Table), e.Result.Hand))
	}
	return all
}

func testWebhooksAreWrittenOnce(t *testing.T, open handles) {
	ctx, s := t.Context(), open()
	outbox := s.Webhooks
	if err := s.Results.Settle(ctx, result(9, 1, 1, 2, 0, 4)); err != nil { // writes no event, because webhooks are not enabled yet
		t.Fatal(err)
	}
	outbox.EnableWebhooks()
	first, last := result(1, 1, 1, 2, 0, 4), result(1, 2, 1, 2, 0, 4)
	last.Last, last.Practice, last.RoundTotals = true, true, []int64{12, -2, -4, -6}
	for range 2 {
		if err := errors.Join(s.Results.Settle(ctx, first), s.Results.Settle(ctx, last), s.Results.Void(ctx, "c1", 1), s.Results.Void(ctx, "c1", 2)); err != nil {
			t.Fatal(err)
		}
	}
	if s.Results.Settle(ctx, result(2, 1, 1, 2, 0, 4)) == nil {
		t.Fatal("a hand of a void table was settled")
	}
	if got, want := eventsIn(t, outbox, store.WebhookPending), []string{"hand.settled 1/1", "hand.settled 1/2", "round.ended 1/2", "round.voided 2/0"}; !slices.Equal(got, want) {
		t.Fatalf("events %q, want %q", got, want)
	}
	due, err := outbox.DueWebhooks(ctx, finished, 10)
	if err != nil || len(due) != 4 {
		t.Fatalf("%d events are due, %v; want 4", len(due), err)
	}
	want := store.WebhookResult{Game: "mahjong", Queue: "standard", Stake: 1, Hand: 2, Players: last.Players, Scores: last.RoundTotals, CountsForPoints: new(!last.Practice)}
	if round := due[2]; !reflect.DeepEqual(round.Result, want) || !round.Created.Equal(finished) {
		t.Errorf("the round's event is %+v, want %+v", round, want)
	}
	if hand := due[0].Result; !hand.Rated || !slices.Equal(hand.Scores, first.Scores) {
		t.Errorf("the first hand's event is %+v", hand)
	}
}

// A round's ratings are in its own pool, and reach its event and a leader that settles the round again.
func testRatingChanges(t *testing.T, open handles) {
	ctx, s := t.Context(), open()
	var all []store.HandResult
	for i, pool := range []string{"", "blitz", "blitz", "blitz"} {
		r := result(game.TableID(10+i), 1, 1, 2, 0, 4)
		r.Last, r.RoundTotals, r.Totals, r.BackendKey = true, r.Scores, []int64{3, 2, 1, 0}, "key"
		r.Mode, r.Pool, r.Resigned, r.Forfeited, r.Moves = "tiny", pool, []int{1}, []int{3}, []store.MoveCount{{Own: 2, Auto: 1}, {}, {}, {}}
		all = append(all, r)
	}
	all[3].Totals, all[3].Unrated, all[3].UnratedReason = nil, true, "bots"
	for _, r := range append(all, all[1]) {
		mustSettle(t, s, r)
	}
	var first []*store.RatingChange
	for _, r := range all {
		changes, err := s.Results.RatingChanges(ctx, r.Key)
		e, eventErr := s.Webhooks.RoundEvent(ctx, r.Key.Table)
		if err != nil || eventErr != nil || changes[2] != nil {
			t.Fatalf("table %d: %v, %v, %v", r.Key.Table, changes, err, eventErr)
		}
		first = append(first, changes[0])
		got := e.Result
		if !r.Unrated && !reflect.DeepEqual(got.Ratings, changes) {
			t.Errorf("table %d: the event has the ratings %v, and the history %v", r.Key.Table, got.Ratings, changes)
		}
		if !reflect.DeepEqual([]any{got.Mode, got.Resigned, got.Forfeited, got.Moves, got.UnratedReason, got.CountsForPoints}, []any{r.Mode, r.Resigned, r.Forfeited, r.Moves, r.UnratedReason, new(true)}) {
			t.Errorf("table %d: the event is %+v", r.Key.Table, got)
		}
	}
	if first[0].Before != newcomer || *first[1] != *first[0] || first[2].Before != first[1].After || first[2].After <= first[2].Before || first[3] != nil {
		t.Errorf("the winner's ratings are %v, %v, %v and %v", first[0], first[1], first[2], first[3])
	}
	found, err := s.Standings.Standings(ctx, []game.PlayerID{1}, 0)
	if err != nil {
		t.Fatal(err)
	}
	rated := slices.ContainsFunc(found[0].Skills, func(k store.Skill) bool { return k.Mode == "blitz" && k.Rating == first[2].After })
	scored := slices.ContainsFunc(found[0].Gains, func(g store.Gain) bool { return g.Mode == "blitz" && g.Score == 3*all[0].Scores[0] })
	if !rated || !scored {
		t.Errorf("the winner's standing is %+v", found[0])
	}
}

func testRoundEvents(t *testing.T, open handles) {
	ctx, s := t.Context(), open()
	outbox := s.Webhooks
	view := bytes.Repeat([]byte{0xff}, budget.View)
	end := func(table game.TableID, key string) {
		t.Helper()
		r := result(table, 1, 1, 2, 3, 4)
		r.Last, r.RoundTotals, r.Teams = true, r.Scores, []int{1, 2, 1, 2}
		r.BackendKey, r.Ending, r.View = key, wirepb.Ending_ENDING_TIMEOUT, view
		r.Unrated, r.LostOnTime = true, []int{2}
		voided := store.VoidedRound{Cluster: "c1", Table: table + 1, BackendKey: key, Reason: "rain", View: []byte("{}"), JSON: true}
		if err := errors.Join(s.Results.Settle(ctx, r), s.Results.VoidRound(ctx, voided)); err != nil {
			t.Fatal(err)
		}
	}
	end(10, "") // without webhooks, an event is stored only for a backend's table, and none is queued for delivery
	end(20, "match-7")
	outbox.EnableWebhooks()
	end(30, "match-7")
	if _, err := s.Webhooks.RoundEvent(ctx, 10); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("a table without a backend: %v", err)
	}
	for _, table := range []game.TableID{20, 30} {
		e, err := s.Webhooks.RoundEvent(ctx, table)
		if r := e.Result; err != nil || r.BackendKey != "match-7" || r.Ending != "timeout" || r.ViewFormat != store.ViewBinary || len(r.Teams) != 4 || !bytes.Equal(e.View, view) {
			t.Errorf("table %d: %+v with a view of %d bytes, %v", table, r, len(e.View), err)
		}
		if e.Result.Rated || !slices.Equal(e.Result.LostOnTime, []int{2}) {
			t.Errorf("table %d: %+v, want an unrated round that seat 2 has lost on time", table, e.Result)
		}
		e, err = s.Webhooks.RoundEvent(ctx, table+1)
		want := store.WebhookResult{BackendKey: "match-7", Ending: "voided", Reason: "rain", ViewFormat: store.ViewJSON}
		if err != nil || !reflect.DeepEqual(e.Result, want) || string(e.View) != "{}" {
			t.Errorf("table %d: %+v, %v", table+1, e, err)
		}
	}
	due, err := outbox.DueWebhooks(ctx, time.Now(), 10)
	if err != nil || len(due) != 3 || slices.ContainsFunc(due, func(e store.Webhook) bool { return e.Table < 30 || e.View != nil }) {
		t.Errorf("%d events are due, %v; want the last 3, without views", len(due), err)
	}
	if n, err := outbox.ExpireWebhooks(ctx, time.Now().Add(time.Hour), 100); n == 0 || err != nil {
		t.Errorf("%d kept events have expired, %v", n, err)
	}
}

func testOpenTableEvents(t *testing.T, open handles) {
	ctx, s := t.Context(), open()
	outbox := s.Webhooks
	outbox.EnableWebhooks()
	hand := result(10, 1, 1, 2, 3, 4)
	hand.Drawn = true
	mustSettle(t, s, hand)
	events := []store.StayEvent{
		{Type: store.PlayerArrived, Table: 10, Player: 1, Stay: store.Stay{Number: 1}},
		{Type: store.PlayerLeft, Table: 10, Player: 1, Reason: game.LeftAbsent, Stay: store.Stay{Number: 1, Score: -3}},
	}
	closed := store.VoidedRound{Cluster: "c1", Table: 10, Ending: wirepb.Ending_ENDING_PLAYED, Closed: &store.WebhookResult{Hand: 1}}
	for range 2 {
		aborted := store.VoidedRound{Cluster: "c1", Table: 11, Aborted: true}
		if err := errors.Join(s.Results.RecordStays(ctx, "c1", events), s.Results.VoidRound(ctx, closed), s.Results.VoidRound(ctx, aborted)); err != nil {
			t.Fatal(err)
		}
	}
	due, err := outbox.DueWebhooks(ctx, time.Now(), 10)
	if err != nil || len(due) != 5 {
		t.Fatalf("%+v are due, %v", due, err)
	}
	if left := due[2].Result; !due[0].Result.Drawn || left.Reason != game.LeftAbsent || left.Stay.Score != -3 || !due[4].Result.Aborted {
		t.Errorf("the events are %+v", due)
	}
	if e, err := s.Webhooks.RoundEvent(ctx, 10); err != nil || e.Type != store.RoundEnded || e.Result.Ending != "played" {
		t.Errorf("the closed table's last event is %+v, %v", e, err)
	}
	if _, err := s.Results.Archive(ctx, hand.Key, 1); err != nil {
		t.Errorf("the closed table's hand cannot be read: %v", err)
	}
}

func testWebhookDelivery(t *testing.T, open handles) {
	ctx, s := t.Context(), open()
	outbox := s.Webhooks
	outbox.EnableWebhooks()
	for i, table := range []game.TableID{1, 10, 2, 3} {
		r := result(table, 1, 1, 2, 3, 4)
		r.Finished = finished.Add(time.Duration(i) * time.Second)
		if err := s.Results.Settle(ctx, r); err != nil {
			t.Fatal(err)
		}
	}
	now := finished.Add(time.Minute)
	due := func(at time.Time, want ...game.TableID) []store.Webhook {
		t.Helper()
		events, err := outbox.DueWebhooks(ctx, at, 10)
		if err != nil || !slices.EqualFunc(events, want, func(e store.Webhook, id game.TableID) bool { return e.Table == id }) {
			t.Fatalf("due: %+v, %v; want tables %d", events, err, want)
		}
		return events
	}
	events := due(now, 1, 10, 2, 3)
	events[1].Failure, events[1].Due = "HTTP 500", now.Add(time.Second)
	if err := outbox.RecordWebhooks(ctx, now, events[:2]); err != nil {
		t.Fatal(err)
	}
	due(now, 2, 3)
	if failed := due(now.Add(time.Second), 2, 3, 10)[2]; failed.Attempts != 1 || failed.Failure != "HTTP 500" || failed.ID != events[1].ID {
		t.Errorf("after a failure: %+v", failed)
	}

	if n, err := outbox.DropWebhooks(ctx, now, 1); n != 1 || err != nil {
		t.Fatalf("dropped %d, %v; want 1", n, err)
	}
	b, err := outbox.WebhookBacklog(ctx)
	if want := (store.WebhookBacklog{Pending: 2, Dropped: 1, Oldest: finished.Add(2 * time.Second)}); b != want || err != nil {
		t.Errorf("backlog %+v, %v; want %+v", b, err, want)
	}

	for _, c := range []struct {
		filter store.WebhookFilter
		want   []game.TableID
	}{
		{store.WebhookFilter{State: store.WebhookDropped}, []game.TableID{2, 3, 10}},
		{store.WebhookFilter{ID: events[2].ID}, []game.TableID{2}},
		{store.WebhookFilter{Table: 1}, []game.TableID{1}},
		{store.WebhookFilter{Since: finished.Add(2 * time.Second)}, []game.TableID{2, 3}},
		{store.WebhookFilter{ID: "evt_unknown"}, nil},
	} {
		if n, next, err := outbox.RedeliverWebhooks(ctx, now, c.filter, 0); err != nil || next != 0 || (n == 0) != (c.want == nil) {
			t.Fatalf("redeliver %+v: %d, %d, %v", c.filter, n, next, err)
		}
		if err := outbox.RecordWebhooks(ctx, now, due(now, c.want...)); err != nil {
			t.Fatal(err)
		}
	}

	if n, _, err := outbox.RedeliverWebhooks(ctx, now, store.WebhookFilter{Since: finished, Limit: 1}, 0); n != 1 || err != nil {
		t.Errorf("a batch with a limit of 1 has %d events, %v", n, err)
	}
	if _, _, err := outbox.RedeliverWebhooks(ctx, now, store.WebhookFilter{Table: 1}, 0); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		before time.Time
		keep   int
		left   []string
	}{
		{now, 100, []string{"hand.settled 10/1", "hand.settled 2/1", "hand.settled 3/1"}},
		{now, 1, []string{"hand.settled 3/1"}},
		{now.Add(time.Second), 100, nil},
	} {
		if _, err := outbox.ExpireWebhooks(ctx, c.before, c.keep); err != nil {
			t.Fatal(err)
		}
		if left := eventsIn(t, outbox, store.WebhookDelivered); !slices.Equal(left, c.left) {
			t.Errorf("after expiry before %v, keeping %d: %q, want %q", c.before, c.keep, left, c.left)
		}
	}
	due(now, 1)

	// Neither newer events nor a long outage delete a dropped event.
	if _, err := outbox.DropWebhooks(ctx, now, 1); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ days, deleted int }{{399, 0}, {401, 1}} {
		if n, err := outbox.ExpireWebhooks(ctx, now.AddDate(0, 0, c.days), 0); n != c.deleted || err != nil {
			t.Errorf("after %d days, %d dropped events expire, %v; want %d", c.days, n, err, c.deleted)
		}
	}
}
