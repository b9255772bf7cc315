package gormstore_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"testing"
	"time"

	levels "teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// useNumbers adds one of everything that the database counts, and returns the numbers. It fails unless a client that remembers
// seen gets the new messages, and no others.
func useNumbers(t *testing.T, s *gormstore.Store, seen map[string]uint64) map[string]uint64 {
	t.Helper()
	ctx, match := t.Context(), game.MakeTableID(1, 9)
	line := func(to game.PlayerID) store.Line {
		return store.Line{Player: 1, To: to, Text: "tea", At: time.Now(), Key: rand.Uint64()}
	}
	only := func(lines []store.Line, err error) uint64 {
		t.Helper()
		if len(lines) != 1 || err != nil {
			t.Fatalf("after %v, a client gets %+v, %v; want one message", seen, lines, err)
		}
		return lines[0].Number
	}
	got := make(map[string]uint64)

	_, _, err := s.Matches.SayInMatch(ctx, store.MatchLine{Line: line(0), Match: match, Players: []game.PlayerID{1, 2}, Hearers: []game.PlayerID{1, 2}})
	must(t, err)
	got["match"] = only(s.Matches.ReadMatchLines(ctx, 2, match, seen["match"], 9))
	_, err = s.Chat.Say(ctx, []store.Line{line(0)})
	must(t, err)
	lines, _, err := s.Chat.Lines(ctx, 2, 0, seen["lobby"], 0, 9)
	got["lobby"] = only(lines, err)
	_, _, err = s.Chat.Whisper(ctx, line(2))
	must(t, err)
	lines, _, err = s.Chat.Lines(ctx, 2, 1, seen["private"], 0, 9)
	got["private"] = only(lines, err)

	news, err := s.People.Announce(ctx, store.Announcement{En: "tea", At: time.Now()})
	must(t, err)
	got["announcement"] = news.ID
	must(t, s.Audit.Note(ctx, store.Deed{Cluster: "c", At: time.Now(), What: "hold on"}))
	deeds, err := s.Audit.Noted(ctx, "c", 0, 1)
	must(t, err)
	got["audit"] = deeds[0].ID
	hand := handOf(1)
	hand.Key.Table, hand.Finished = game.MakeTableID(2, seen["lobby"]+1), time.Now()
	must(t, s.Results.Settle(ctx, hand))
	hands, err := s.Results.Hands(ctx, 1, 0, 1)
	must(t, err)
	got["hand"] = hands[0].ID

	for name, number := range got {
		if number <= seen[name] || number >= 1<<48 {
			t.Errorf("%s: %d follows %d", name, number, seen[name])
		}
	}
	return got
}

func TestNoNumberIsUsedAgainAfterARestore(t *testing.T) {
	now := time.Now()
	running := newTimeline(t, now)
	empty := running.dump()
	seen := useNumbers(t, running.Store, nil)
	early := running.dump()
	seen = useNumbers(t, running.Store, seen)
	for i, dump := range []*timeline{early, empty, early} {
		running = dump.restore(now.Add(time.Duration(i+1) * time.Second))
		seen = useNumbers(t, running.Store, seen)
		before := maps.Clone(seen)
		seen = useNumbers(t, running.Store, seen)
		for name, number := range seen {
			if number != before[name]+1 {
				t.Errorf("restore %d, %s: %d follows %d", i, name, number, before[name])
			}
		}
	}
}

func TestNoNumberIsUsedAgainAfterAnAcceptedLoss(t *testing.T) {
	running := newTimeline(t, time.Now())
	older := running.dump()
	seen := useNumbers(t, running.Store, nil)
	nodes := open(t, "sqlite:"+older.file) // they keep running
	now := time.Now()
	must(t, open(t, "sqlite:"+older.file).History.AcceptLoss(t.Context(), now))
	if at, err := nodes.History.LossAccepted(t.Context()); err != nil || at.UnixMilli() != now.UnixMilli() {
		t.Errorf("the loss was accepted at %v: %v", at, err)
	}
	useNumbers(t, nodes, seen)
}

func TestRestoreSkipsNumbers(t *testing.T) { testRestoreSkipsNumbers(t, sqliteDSN(t)) }

func testRestoreSkipsNumbers(t *testing.T, dsn string) {
	ctx, s := t.Context(), withWebhooks(t, dsn)
	bear := func() {
		_, err := s.History.Bear(ctx, store.Birth{Cluster: "c", Created: time.Now(), Voters: []store.Server{{Name: "a", Level: levels.Growth.Level()}}})
		must(t, err)
	}
	bear()
	seen := useNumbers(t, s, nil)
	for name := range seen {
		seen[name] += 1e9 // what the dump may lack
	}
	_, err := s.History.Renew(ctx, time.Now())
	must(t, err)
	bear()
	first := useNumbers(t, s, seen)
	for name, table := range map[string]string{"announcement": "announcements", "audit": "deeds", "hand": "settlements"} {
		if rows := look(t, dsn).strings(t, fmt.Sprintf("SELECT id FROM %s WHERE id = %d", table, first[name]-1)); len(rows) > 0 {
			t.Errorf("the restore has left a row in %s", table)
		}
	}
}
