package gormstore_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// handles returns another handle on the same database. The handles live until the test ends.
type handles func() *gormstore.Store

// runSuite runs the tests that every kind of database must pass; fresh makes an empty database.
func runSuite(t *testing.T, fresh func(*testing.T) handles) {
	for _, c := range []struct {
		name string
		test func(*testing.T, handles)
	}{
		{"SettleOnce", testSettleOnce},
		{"SettleConflict", testSettleConflict},
		{"SettleRefused", testSettleRefused},
		{"SettleCancelled", testSettleCancelled},
		{"SameHandAtOnce", testSameHandAtOnce},
		{"SettleAndVoidAtOnce", testSettleAndVoidAtOnce},
		{"TwoResultsAtOnce", testTwoResultsAtOnce},
		{"OverlappingHands", testOverlappingHands},
		{"Dailies", testDailies},
		{"Ladder", testLadder},
		{"OldTalks", testOldTalks},
		{"Erasure", testErasure},
		{"Archive", testArchive},
		{"ArchiveOfVoidTable", testArchiveOfVoidTable},
		{"Hands", testHands},
		{"Practice", testPractice},
		{"Ratings", testRatings},
		{"Standings", testStandings},
		{"LoadTestStandings", testLoadTestStandings},
		{"LargeIDs", testLargeIDs},
		{"Reports", testReports},
		{"Deeds", testDeeds},
		{"Accounts", testAccounts},
		{"ExternalLogins", testExternalLogins},
		{"WebhooksAreWrittenOnce", testWebhooksAreWrittenOnce},
		{"RoundEvents", testRoundEvents},
		{"RatingChanges", testRatingChanges},
		{"OpenTableEvents", testOpenTableEvents},
		{"WebhookDelivery", testWebhookDelivery},
		{"Checkpoints", func(t *testing.T, open handles) { testCheckpoints(t, open().Matches) }},
		{"MatchResults", func(t *testing.T, open handles) { testMatchResults(t, open().Matches) }},
		{"SaveAndFinishAtOnce", testSaveAndFinishAtOnce},
		{"Departed", testDeparted},
		{"TurnEvents", testTurnEvents},
		{"TurnsAreDroppedFirst", testTurnsAreDroppedFirst},
		{"DeletedInMatches", testDeletedInMatches},
		{"OldMatches", testOldMatches},
		{"BotsAtOnce", testBotsAtOnce},
		{"Rename", testRename},
		{"DeleteAccount", testDeleteAccount},
		{"LateWrites", testLateWrites},
		{"DeletedInReports", testDeletedInReports},
		{"NonASCIIKeys", testNonASCIIKeys},
		{"DeleteAndSettleAtOnce", testDeleteAndSettleAtOnce},
		{"NameHeld", testNameHeld},
		{"AccountsAtOnce", testAccountsAtOnce},
		{"Lobby", testLobby},
		{"OwnWords", testOwnWords},
		{"Whispers", testWhispers},
		{"LinesInOrder", testLinesInOrder},
		{"Complaints", testComplaints},
		{"Friends", testFriends},
		{"FriendsFull", testFriendsFull},
		{"FriendsAtOnce", testFriendsAtOnce},
		{"Blocks", testBlocks},
		{"ForgottenPeople", testForgottenPeople},
		{"News", testNews},
		{"Retention", testRetention},
		{"Replaced", testReplaced},
		{"Packs", testPacks},
		{"Links", testLinks},
		{"UploadedHands", testUploadedHands},
		{"Buckets", testBuckets},
		{"Clips", testClips},
		{"Uploads", testUploads},
		{"PublishAtOnce", testPublishAtOnce},
		{"Birth", testBirth},
		{"BirthAtOnce", testBirthAtOnce},
	} {
		t.Run(c.name, func(t *testing.T) { c.test(t, fresh(t)) })
	}
}

// finished is the default end time of test hands. It has millisecond precision, as stores do.
var finished = time.Date(2026, 5, 4, 3, 2, 1, 7e6, time.UTC)

// result makes a hand of up to four seats, which score 6, -1, -2 and -3.
func result(table game.TableID, hand uint32, players ...game.PlayerID) store.HandResult {
	r := store.HandResult{
		Key:  store.HandKey{Cluster: "c1", Table: table, Hand: hand},
		Game: "mahjong", Queue: "standard", Stake: 1, Players: players, Finished: finished,
		Archive: fmt.Appendf(nil, "archive of %v hand %d", table, hand),
	}
	for seat, p := range players {
		r.Names = append(r.Names, fmt.Sprintf("player %d", p))
		r.Scores = append(r.Scores, []int64{6, -1, -2, -3}[seat])
	}
	r.Hash = sha256.Sum256(r.Archive)
	return r
}

func mustSettle(t *testing.T, s *gormstore.Store, r store.HandResult) {
	t.Helper()
	if err := s.Results.Settle(t.Context(), r); err != nil {
		t.Fatalf("Settle(%v): %v", r.Key, err)
	}
}

func wantProfile(t *testing.T, s *gormstore.Store, want store.Profile) {
	t.Helper()
	if want.Name == "" {
		want.Name = fmt.Sprintf("player %d", want.Player)
	}
	want.Points = game.StartPoints + want.Score
	if want.Rating == 0 {
		want.Rating = newcomer
	}
	got, err := s.Results.Profile(t.Context(), want.Player)
	if err != nil || got != want {
		t.Errorf("Profile(%d) = %+v, %v; want %+v", want.Player, got, err, want)
	}
}

func wantError(t *testing.T, what string, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Errorf("%s: %v, want %v", what, got, want)
	}
}

func testSettleOnce(t *testing.T, open handles) {
	a, b := open(), open()
	_, err := a.Results.Profile(t.Context(), 1)
	wantError(t, "Profile before the first hand", err, store.ErrNotFound)

	r := result(game.MakeTableID(1, 1), 1, 4, 3, 0, 1) // seats need not be in player order
	mustSettle(t, a, r)
	mustSettle(t, a, r)
	again := r
	again.Finished = finished.Add(time.Hour) // another leader's clock: not part of the hash
	mustSettle(t, b, again)
	for _, s := range []*gormstore.Store{a, b} {
		wantProfile(t, s, store.Profile{Player: 4, Score: 6, Hands: 1})
		wantProfile(t, s, store.Profile{Player: 3, Score: -1, Hands: 1})
		wantProfile(t, s, store.Profile{Player: 1, Score: -3, Hands: 1})
		_, err := s.Results.Profile(t.Context(), 0)
		wantError(t, "Profile of a player made of code", err, store.ErrNotFound)
	}

	next := result(r.Key.Table, 2, 4, 3, 0, 1)
	next.Names[0] = "renamed"
	mustSettle(t, b, next)
	wantProfile(t, a, store.Profile{Player: 4, Name: "renamed", Score: 12, Hands: 2})
}

func testSettleConflict(t *testing.T, open handles) {
	s := open()
	r := result(game.MakeTableID(1, 1), 1, 1, 2, 3, 4)
	mustSettle(t, s, r)
	other := r
	other.Hash[0]++
	other.Scores = []int64{-6, 1, 2, 3}
	wantError(t, "another result", s.Results.Settle(t.Context(), other), store.ErrResultConflict)
	wantProfile(t, s, store.Profile{Player: 1, Score: 6, Hands: 1})

	elsewhere := other
	elsewhere.Key.Cluster = "c2"
	mustSettle(t, s, elsewhere)
	wantProfile(t, s, store.Profile{Player: 1, Score: 0, Hands: 2})
}

func testSettleRefused(t *testing.T, open handles) {
	s := open()
	for name, spoil := range map[string]func(*store.HandResult){
		"no seats":      func(r *store.HandResult) { r.Players, r.Names, r.Scores = nil, nil, nil },
		"too few names": func(r *store.HandResult) { r.Names = r.Names[:3] },
		"more scores":   func(r *store.HandResult) { r.Scores = append(r.Scores, 0) },
		"a total":       func(r *store.HandResult) { r.Totals = []int64{1} },
		"a side":        func(r *store.HandResult) { r.SidePlaces = []int{1} },
		"no such seat":  func(r *store.HandResult) { r.Resigned = []int{4} },
		"sits twice":    func(r *store.HandResult) { r.Players = []game.PlayerID{1, 2, 3, 1} },
	} {
		r := result(game.MakeTableID(1, 1), 1, 1, 2, 3, 4)
		spoil(&r)
		if err := s.Results.Settle(t.Context(), r); err == nil || errors.Is(err, store.ErrResultConflict) {
			t.Errorf("%s: %v, want an error", name, err)
		}
	}
	_, err := s.Results.Profile(t.Context(), 1)
	wantError(t, "Profile after refused hands", err, store.ErrNotFound)
}

func testSettleCancelled(t *testing.T, open handles) {
	s := open()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	r := result(game.MakeTableID(1, 1), 1, 1, 2, 3, 4)
	if err := s.Results.Settle(ctx, r); err == nil {
		t.Error("Settle with a cancelled context reported success")
	}
	mustSettle(t, s, r) // the retry must succeed, and count the hand once
	wantProfile(t, s, store.Profile{Player: 1, Score: 6, Hands: 1})
}

func testArchive(t *testing.T, open handles) {
	s, table := open(), game.MakeTableID(1, 1)
	first, last := result(table, 1, 1, 2, 3, 0), result(table, 2, 1, 2, 3, 0)
	last.Last = true
	elsewhere := result(game.MakeTableID(1, 2), 1, 1, 5, 6, 7)
	elsewhere.Last = true
	mustSettle(t, s, first)
	mustSettle(t, s, elsewhere)

	read := func(key store.HandKey, p game.PlayerID, want []byte, wantErr error) {
		t.Helper()
		got, err := s.Results.Archive(t.Context(), key, p)
		if string(got) != string(want) || !errors.Is(err, wantErr) {
			t.Errorf("Archive(%v, %d) = %q, %v; want %q, %v", key, p, got, err, want, wantErr)
		}
	}
	read(first.Key, 1, nil, store.ErrNotOver)
	read(first.Key, 5, nil, store.ErrNotFound) // other players do not even learn that the hand exists
	read(last.Key, 1, nil, store.ErrNotFound)
	mustSettle(t, s, last)
	for _, p := range []game.PlayerID{1, 2, 3} {
		read(first.Key, p, first.Archive, nil)
		read(last.Key, p, last.Archive, nil)
	}
	read(first.Key, 5, nil, store.ErrNotFound)
	read(first.Key, 0, nil, store.ErrNotFound)
}

// The archives of a voided table become readable, although its round has no last hand.
func testArchiveOfVoidTable(t *testing.T, open handles) {
	s := open()
	void, running := result(game.MakeTableID(1, 1), 1, 1, 2, 3, 4), result(game.MakeTableID(1, 2), 1, 1, 2, 3, 4)
	mustSettle(t, s, void)
	mustSettle(t, s, running)
	for range 2 {
		if err := open().Results.Void(t.Context(), void.Key.Cluster, void.Key.Table); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Results.Void(t.Context(), "another", running.Key.Table); err != nil {
		t.Fatal(err)
	}
	if got, err := s.Results.Archive(t.Context(), void.Key, 2); err != nil || string(got) != string(void.Archive) {
		t.Errorf("of the void table: %q, %v", got, err)
	}
	if _, err := s.Results.Archive(t.Context(), void.Key, 9); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("for a stranger: %v", err)
	}
	if _, err := s.Results.Archive(t.Context(), running.Key, 2); !errors.Is(err, store.ErrNotOver) {
		t.Errorf("of the running table: %v", err)
	}
	mustSettle(t, s, void) // a retry of an earlier settlement succeeds although the table is void
	late := result(void.Key.Table, 2, 1, 2, 3, 4)
	if err := s.Results.Settle(t.Context(), late); err == nil {
		t.Error("a hand is settled behind the end of its table")
	}
	late.Key.Table = running.Key.Table
	mustSettle(t, s, late)
	wantProfile(t, s, store.Profile{Player: 1, Score: 18, Hands: 3})
}

func testHands(t *testing.T, open handles) {
	s := open()
	for hand := uint32(1); hand <= 5; hand++ {
		mustSettle(t, s, result(game.MakeTableID(1, 1), hand, 9, 1, 2, 3))
		mustSettle(t, s, result(game.MakeTableID(2, 7), hand, 4, 5, 6, 8))
	}
	var got []uint32
	before := uint64(0)
	for {
		lines, err := s.Results.Hands(t.Context(), 2, before, 2)
		if err != nil {
			t.Fatal(err)
		}
		if len(lines) == 0 {
			break
		}
		for _, l := range lines {
			if before != 0 && l.ID >= before {
				t.Fatalf("line %d listed below %d", l.ID, before)
			}
			before = l.ID
			got = append(got, l.Hand)
			want := store.HandLine{ID: l.ID, Table: game.MakeTableID(1, 1), Hand: l.Hand, Seat: 2, Score: -2, Queue: "standard", Finished: finished}
			if l != want {
				t.Errorf("line %+v, want %+v", l, want)
			}
		}
	}
	if fmt.Sprint(got) != "[5 4 3 2 1]" {
		t.Errorf("hands %v, want 5 to 1", got)
	}
	if lines, err := s.Results.Hands(t.Context(), 77, 0, 10); err != nil || len(lines) != 0 {
		t.Errorf("hands of a stranger: %v, %v; want none", lines, err)
	}
}

// A practice hand is stored like any other, but changes no standing.
func testPractice(t *testing.T, open handles) {
	s := open()
	r := result(game.MakeTableID(1, 1), 1, 1, 2, 3, 4)
	r.Practice, r.Queue, r.Last = true, "practice", true
	mustSettle(t, s, r)
	_, err := s.Results.Profile(t.Context(), 1)
	wantError(t, "the standing after practice", err, store.ErrNotFound)
	mustSettle(t, s, result(game.MakeTableID(1, 2), 1, 1, 2, 3, 4))
	mustSettle(t, s, r)
	wantProfile(t, s, store.Profile{Player: 1, Score: 6, Hands: 1})
	lines, err := s.Results.Hands(t.Context(), 1, 0, 10)
	if err != nil || len(lines) != 2 || lines[1].Table != r.Key.Table || lines[1].Score != 6 || lines[1].Queue != "practice" {
		t.Errorf("hands %+v, %v", lines, err)
	}
	if data, err := s.Results.Archive(t.Context(), r.Key, 1); err != nil || string(data) != string(r.Archive) {
		t.Errorf("Archive = %q, %v", data, err)
	}
}

// newcomer is the rating of a player with no finished round.
const newcomer = 1000

// A round is rated once, with its last hand, by its seats' totals. Practice and rounds without a last hand are not rated.
func testRatings(t *testing.T, open handles) {
	s := open()
	first, last := result(game.MakeTableID(1, 1), 1, 1, 2, 0, 4), result(game.MakeTableID(1, 1), 2, 1, 2, 0, 4)
	last.Last, last.Mode, last.Bots, last.Totals = true, "tiny", game.Middle, []int64{-5, 20, 5, -20} // the totals differ from this hand's scores
	mustSettle(t, s, last)                                                                            // hands may be settled in any order
	ratings := func() (all []int64) {
		for _, p := range []game.PlayerID{2, 1, 4} {
			profile, err := s.Results.Profile(t.Context(), p)
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, profile.Rating)
		}
		return all
	}
	once := ratings()
	if once[0] <= newcomer || once[0] <= once[1] || once[1] <= once[2] {
		t.Errorf("first, third and last place of the first round: %v", once)
	}
	mustSettle(t, s, last)
	mustSettle(t, open(), first)
	practice := result(game.MakeTableID(1, 2), 1, 4, 2, 1, 0)
	practice.Last, practice.Practice = true, true
	mustSettle(t, s, practice)
	if err := s.Results.Void(t.Context(), "c1", game.MakeTableID(1, 3)); err != nil {
		t.Fatal(err)
	}
	if again := ratings(); fmt.Sprint(again) != fmt.Sprint(once) {
		t.Errorf("ratings %v, after nothing that counts %v", once, again)
	}
	other := last
	other.Key.Table, other.Mode = game.MakeTableID(1, 4), "small"
	mustSettle(t, s, other)
	for i, bots := range []game.Strength{game.Weak, game.Strong} { // two players with no other rounds
		first := other
		first.Key.Table, first.Players, first.Bots = game.MakeTableID(1, uint64(5+i)), []game.PlayerID{game.PlayerID(21 + i), 0, 0, 0}, bots
		first.Totals = []int64{3, -1, -1, -1}
		mustSettle(t, s, first)
	}
	weak, err1 := s.Results.Profile(t.Context(), 21)
	strong, err2 := s.Results.Profile(t.Context(), 22)
	if err1 != nil || err2 != nil || strong.Rating <= weak.Rating {
		t.Errorf("who beats strong bots is rated %d, who beats weak ones %d, %v, %v", strong.Rating, weak.Rating, err1, err2)
	}
	if twice := ratings(); twice[0] <= once[0] {
		t.Errorf("who has won twice is rated %d, after the first round %d", twice[0], once[0])
	}
}

func testLargeIDs(t *testing.T, open handles) {
	s := open()
	const p = game.PlayerID(1<<64 - 1)
	r := result(game.MakeTableID(1<<24-1, 1<<40-1), 1<<32-1, p, 1<<63, 2, 3)
	r.Last = true
	mustSettle(t, s, r)
	mustSettle(t, s, r)
	wantProfile(t, s, store.Profile{Player: p, Score: 6, Hands: 1})
	wantProfile(t, s, store.Profile{Player: 1 << 63, Score: -1, Hands: 1})
	lines, err := s.Results.Hands(t.Context(), p, 1<<64-1, 10)
	if err != nil || len(lines) != 1 || lines[0].Table != r.Key.Table || lines[0].Hand != r.Key.Hand {
		t.Errorf("hands %+v, %v; want one of %v", lines, err, r.Key)
	}
	if data, err := s.Results.Archive(t.Context(), r.Key, p); err != nil || string(data) != string(r.Archive) {
		t.Errorf("Archive = %q, %v", data, err)
	}
}

func testBirth(t *testing.T, open handles) {
	s := open()
	_, err := s.History.Born(t.Context())
	wantError(t, "Born before birth", err, store.ErrNotFound)
	first := store.Birth{Cluster: "c1", Created: finished, Voters: []store.Server{{Name: "a", ID: "a-1", Zone: "z", Level: 2}, {Name: "b", ID: "b-2"}}}
	for _, proposal := range []store.Birth{first, {Cluster: "c2", Created: finished}} {
		got, err := s.History.Bear(t.Context(), proposal)
		if err != nil || fmt.Sprint(got) != fmt.Sprint(first) {
			t.Errorf("Bear = %v, %v; want %v", got, err, first)
		}
	}
	if got, err := open().History.Born(t.Context()); err != nil || fmt.Sprint(got) != fmt.Sprint(first) {
		t.Errorf("Born = %v, %v; want %v", got, err, first)
	}
	// The cluster's disks are lost: new nodes bootstrap it again, at a log time later than any before.
	later := finished.Add(time.Hour)
	for range 2 { // repeating the call changes nothing
		if id, err := s.History.Renew(t.Context(), later); err != nil || id != "c1" {
			t.Fatalf("Renew = %q, %v", id, err)
		}
	}
	_, err = open().History.Born(t.Context())
	wantError(t, "Born after Renew", err, store.ErrNotFound)
	second := store.Birth{Cluster: "c1", Created: later, Voters: []store.Server{{Name: "a", ID: "a-3"}}}
	for _, proposal := range []store.Birth{second, first} {
		got, err := s.History.Bear(t.Context(), proposal)
		if got.Log < uint64(time.Hour/time.Millisecond) || err != nil {
			t.Errorf("Bear = %v, %v", got, err)
		}
		if got.Log = 0; fmt.Sprint(got) != fmt.Sprint(second) {
			t.Errorf("Bear = %v, want %v", got, second)
		}
	}
}

func testReports(t *testing.T, open handles) {
	s := open()
	first := store.Report{Cluster: "c1", Table: 1<<40 | 7, Hand: 2, By: 11, About: 12, Text: "says nothing 慢", At: finished}
	again, other := first, first
	again.Hand, again.Text, again.At = 3, "plays slowly", finished.Add(time.Minute)
	other.By, other.At = 13, finished.Add(2*time.Minute)
	for _, r := range []store.Report{first, again, again, other} {
		if err := s.Moderation.Report(t.Context(), r); err != nil {
			t.Fatal(err)
		}
	}
	got, err := open().Moderation.Reported(t.Context(), 12)
	if err != nil || len(got) != 2 || got[0] != again || got[1] != other {
		t.Errorf("%+v, %v", got, err)
	}
	if got, err := s.Moderation.Reported(t.Context(), 11); err != nil || len(got) != 0 {
		t.Errorf("about who reported: %+v, %v", got, err)
	}
}

func testDeeds(t *testing.T, open handles) {
	s := open()
	note := func(cluster string, n int) store.Deed {
		t.Helper()
		d := store.Deed{
			Cluster: cluster, At: finished.Add(time.Duration(n) * time.Minute), Who: "operator", From: "alice 慢 at 10.0.0.1", What: fmt.Sprint("weigh node-1 ", n),
			Outcome: "UNAVAILABLE", Detail: "not now",
		}
		once := d
		once.Nonce = int64(cluster[1])<<32 + int64(n)
		for range 2 {
			if err := s.Audit.Note(t.Context(), once); err != nil {
				t.Fatal(err)
			}
		}
		return d
	}
	other := note("c2", 1)
	var all []store.Deed
	for n := range 5 {
		all = append([]store.Deed{note("c1", n)}, all...)
	}
	listed := func(cluster string, before uint64, limit int, want ...store.Deed) (last uint64) {
		t.Helper()
		got, err := open().Audit.Noted(t.Context(), cluster, before, limit)
		if err != nil || len(got) != len(want) {
			t.Fatalf("%+v, %v, want %+v", got, err, want)
		}
		for i, d := range got {
			if last != 0 && d.ID >= last {
				t.Errorf("%d comes behind %d", d.ID, last)
			}
			last, d.ID = d.ID, 0
			if d != want[i] {
				t.Errorf("%+v, want %+v", d, want[i])
			}
		}
		return last
	}
	before := listed("c1", 0, 2, all[:2]...)
	listed("c1", before, 9, all[2:]...)
	listed("c2", 0, 9, other)
	long := store.Deed{Cluster: "c3", At: finished, Who: strings.Repeat("慢", 9999), From: strings.Repeat("a", 9999), What: strings.Repeat("b", 9999), Detail: strings.Repeat("c", 9999)}
	if err := s.Audit.Note(t.Context(), long); err != nil {
		t.Error(err)
	}
}
