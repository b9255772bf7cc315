package gormstore_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

func line(player, to game.PlayerID, key uint64, text string) store.Line {
	return store.Line{Player: player, To: to, Name: fmt.Sprintf("player %d", player), Text: text, Key: key, At: finished}
}

// texts formats messages with their numbers.
func texts(lines []store.Line) string {
	var all []string
	for _, l := range lines {
		all = append(all, fmt.Sprint(l.Number, " ", l.Text))
	}
	return strings.Join(all, ", ")
}

func wantLines(t *testing.T, s *gormstore.Store, player, with game.PlayerID, after, before uint64, limit int, want string, wantLast uint64) {
	t.Helper()
	lines, last, err := s.Chat.Lines(t.Context(), player, with, after, before, limit)
	if err != nil || texts(lines) != want || last != wantLast {
		t.Errorf("player %d with %d, after %d before %d: %s, last %d, %v; want %s, last %d", player, with, after, before, texts(lines), last, err, want, wantLast)
	}
}

func testLobby(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	wantLines(t, s, 1, 0, 0, 0, 10, "", 0)
	full := store.Line{Player: 1 << 63, Name: "茶客", Text: strings.Repeat("👩", 800), Key: 1<<64 - 1, At: finished}
	emote := store.Line{Player: 2, Name: "b", Emote: 4, Key: 5, At: finished.Add(time.Second)}
	said, err := s.Chat.Say(ctx, []store.Line{full, emote, emote})
	if err != nil || len(said) != 3 || said[0].Number != 1 || said[1].Number != 2 || said[2].Number != 2 {
		t.Fatalf("%+v, %v", said, err)
	}
	full.Number, emote.Number = 1, 2
	lines, _, err := s.Chat.Lines(ctx, 1, 0, 0, 0, 10)
	if err != nil || !slices.Equal(lines, []store.Line{full, emote}) {
		t.Errorf("%+v, %v", lines, err)
	}

	// A retried message is stored once. Another player may use the same key.
	said, err = s.Chat.Say(ctx, []store.Line{line(2, 0, 5, "other words"), line(3, 0, 5, "c"), line(3, 0, 6, "d")})
	if err != nil || said[0] != emote || said[1].Number != 3 || said[2].Number != 4 {
		t.Errorf("%+v, %v", said, err)
	}
	wantLines(t, s, 1, 0, 2, 0, 10, "3 c, 4 d", 4)
	wantLines(t, s, 1, 0, 2, 0, 1, "3 c", 4)
	wantLines(t, s, 1, 0, 0, 4, 1, "3 c", 4)
	wantLines(t, s, 1, 0, 0, 1<<64-1, 2, "3 c, 4 d", 4)
	wantLines(t, s, 1, 0, 1<<64-1, 0, 2, "", 4)

	if err := s.Chat.Mute(ctx, 3, finished.Add(time.Minute)); err != nil {
		t.Fatal(err)
	}
	for after, want := range map[time.Duration]string{0: "[3]", time.Minute: "[]"} {
		if muted, _, err := s.Chat.MutedAfter(ctx, finished.Add(after), 0, 9); err != nil || fmt.Sprint(muted) != want {
			t.Errorf("muted after %v: %v, %v", after, muted, err)
		}
	}
	later := line(3, 0, 9, "f")
	later.At = finished.Add(time.Minute)
	said, err = s.Chat.Say(ctx, []store.Line{line(3, 0, 7, "muted"), line(4, 0, 7, "e"), later})
	if err != nil || said[0].Number != 0 || said[1].Number != 5 || said[2].Number != 6 {
		t.Errorf("%+v, %v", said, err)
	}
	if err := s.Chat.Mute(ctx, 3, time.Time{}); err != nil {
		t.Fatal(err)
	}
	if said, err = s.Chat.Say(ctx, []store.Line{line(3, 0, 7, "again")}); err != nil || said[0].Number != 7 {
		t.Errorf("%+v, %v", said, err)
	}
}

func testWhispers(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	whisper := func(l store.Line, number uint64, heard bool) {
		t.Helper()
		got, ok, err := s.Chat.Whisper(ctx, l)
		if err != nil || got.Number != number || ok != heard || got.To != l.To {
			t.Fatalf("%+v: %+v, heard %v, %v", l, got, ok, err)
		}
	}
	wantTalk := func(player, with game.PlayerID, last uint64, unread uint32) {
		t.Helper()
		talks, err := s.Chat.Talks(ctx, player, store.Talk{}, 10)
		i := slices.IndexFunc(talks, func(k store.Talk) bool { return k.With == with })
		if err != nil || i < 0 != (last == 0) || i >= 0 && (talks[i].Last != last || talks[i].Unread != unread || !talks[i].At.Equal(finished)) {
			t.Errorf("talks of %d: %+v, %v; want with %d until %d, %d unread", player, talks, err, with, last, unread)
		}
	}
	whisper(line(7, 3, 1, "a"), 1, true)
	whisper(line(7, 3, 2, "b"), 2, true)
	whisper(line(7, 3, 2, "b"), 2, true) // sent again
	wantTalk(7, 3, 2, 0)
	wantTalk(3, 7, 2, 2)
	if err := s.Chat.Read(ctx, 3, 7); err != nil {
		t.Fatal(err)
	}
	whisper(line(3, 7, 1, "c"), 3, true)
	whisper(line(3, 8, 1, "to another one"), 1, true)
	wantTalk(3, 7, 3, 0)
	wantTalk(7, 3, 3, 1)
	wantLines(t, s, 7, 3, 0, 0, 10, "1 a, 2 b, 3 c", 3)
	wantLines(t, s, 3, 7, 1, 0, 10, "2 b, 3 c", 3)
	wantLines(t, s, 8, 7, 0, 0, 10, "", 0)
	wantLines(t, s, 3, 0, 0, 0, 10, "", 0)

	// A blocked player's messages are visible only to that player, even after the block is lifted.
	if err := s.People.Block(ctx, 3, 7, true, 10, finished); err != nil {
		t.Fatal(err)
	}
	whisper(line(7, 3, 4, "d"), 4, false)
	whisper(line(5, 3, 4, "stranger"), 1, true)
	if _, _, err := s.Chat.Whisper(ctx, line(3, 7, 9, "refused")); !errors.Is(err, store.ErrBlocked) {
		t.Errorf("to a blocked player: %v", err)
	}
	if err := s.People.Block(ctx, 3, 7, false, 10, finished); err != nil {
		t.Fatal(err)
	}
	whisper(line(7, 3, 5, "e"), 5, true)
	wantLines(t, s, 7, 3, 2, 0, 10, "3 c, 4 d, 5 e", 5)
	wantLines(t, s, 3, 7, 2, 0, 10, "3 c, 5 e", 5)
	wantTalk(3, 7, 5, 1)

	if err := s.People.Block(ctx, 9, 2, true, 10, finished); err != nil {
		t.Fatal(err)
	}
	whisper(line(2, 9, 1, "unheard"), 1, false)
	wantTalk(9, 2, 0, 0)
	wantTalk(2, 9, 1, 0)

	if err := s.Chat.Mute(ctx, 7, finished.Add(1)); err != nil {
		t.Fatal(err)
	}
	if _, _, err := s.Chat.Whisper(ctx, line(7, 3, 6, "f")); err != nil { // stores keep milliseconds, so this mute has already ended
		t.Error(err)
	}
	if err := s.Chat.Mute(ctx, 7, finished.Add(time.Hour)); err != nil {
		t.Fatal(err)
	}
	if _, _, err := s.Chat.Whisper(ctx, line(7, 3, 7, "g")); !errors.Is(err, store.ErrMuted) {
		t.Errorf("muted: %v", err)
	}
	wantLines(t, s, 7, 3, 5, 0, 10, "6 f", 6)
	for _, to := range []game.PlayerID{0, 7} {
		if _, _, err := s.Chat.Whisper(ctx, line(7, to, 8, "h")); err == nil {
			t.Errorf("7 whispers to %d", to)
		}
	}
}

// While many write concurrently, a reader that polls for messages after its last one sees each once and in order.
func testLinesInOrder(t *testing.T, open handles) {
	const writers, batches = 4, 12
	var wrote sync.WaitGroup
	for w := range writers {
		s := open()
		wrote.Go(func() {
			for b := range batches {
				player := game.PlayerID(w + 1)
				var lines []store.Line
				for i := range b%3 + 1 {
					lines = append(lines, line(player, 0, uint64(b*10+i+1), "x"))
				}
				if _, err := s.Chat.Say(t.Context(), lines); err != nil {
					t.Error(err)
				}
				if w < 2 {
					if _, _, err := s.Chat.Whisper(t.Context(), line(player, 2-game.PlayerID(w), uint64(b+1), "y")); err != nil {
						t.Error(err)
					}
				}
			}
		})
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		wrote.Wait()
	}()
	s := open()
	follow := func(with game.PlayerID, total uint64) {
		seen := uint64(0)
		for over := false; ; {
			lines, last, err := s.Chat.Lines(t.Context(), 1, with, seen, 0, 5)
			if err != nil {
				t.Error(err)
				return
			}
			for _, l := range lines {
				if seen++; l.Number != seen {
					t.Errorf("with %d: line %d comes where %d is due", with, l.Number, seen)
					return
				}
			}
			if seen == last && over {
				break
			}
			select {
			case <-done:
				over = true
			default:
			}
		}
		if seen != total {
			t.Errorf("with %d: %d lines, want %d", with, seen, total)
		}
	}
	var read sync.WaitGroup
	read.Go(func() { follow(0, writers*batches*2) })
	read.Go(func() { follow(2, 2*batches) })
	read.Wait()
}

func testComplaints(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	for i := range 30 {
		if _, _, err := s.Chat.Whisper(ctx, line(game.PlayerID(i%2+1), game.PlayerID(2-i%2), uint64(i+1), fmt.Sprint("line ", i+1))); err != nil {
			t.Fatal(err)
		}
	}
	c := store.Complaint{By: 1, With: 2, Number: 16, Text: "rude", At: finished}
	for _, bad := range []store.Complaint{
		{By: 1, With: 2, Number: 15}, // the reporter's own message
		{By: 1, With: 2, Number: 31}, {By: 1, With: 2}, {By: 1, With: 2, Number: 1<<64 - 1},
		{By: 3, With: 2, Number: 16}, {By: 1, With: 0, Number: 16},
	} {
		if err := s.Chat.Complain(ctx, bad); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("%+v: %v", bad, err)
		}
	}
	for range 2 {
		if err := s.Chat.Complain(ctx, c); err != nil {
			t.Fatal(err)
		}
	}
	all, err := s.Chat.Complaints(ctx, 2, 10)
	if err != nil || len(all) != 1 {
		t.Fatalf("%+v, %v", all, err)
	}
	got := all[0]
	if got.By != 1 || got.With != 2 || got.Number != 16 || got.About != 2 || got.Text != "rude" || !got.At.Equal(finished) ||
		len(got.Lines) != 21 || got.Lines[0].Text != "line 6" || got.Lines[20].Text != "line 26" {
		t.Errorf("%+v", got)
	}
}

// testOwnWords: paging returns each of a player's lobby messages and conversations exactly once, even with equal timestamps.
func testOwnWords(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	keys := []uint64{0, 1, 1<<63 - 1, 1 << 63, 1<<64 - 1}
	var others []uint64
	for i, key := range keys {
		private := line(1, game.PlayerID(2+i), key, "private")
		private.At = finished.Add(time.Duration(i/3) * time.Second)
		_, _, err := s.Chat.Whisper(ctx, private)
		if err := errors.Join(err, second(s.Chat.Say(ctx, []store.Line{line(1, 0, key, "his"), line(2, 0, key, "another's")}))); err != nil {
			t.Fatal(err)
		}
		others = slices.Insert(others, 0, uint64(private.To))
	}
	for limit := 1; limit <= len(keys); limit++ {
		var said, with []uint64
		for from, more := uint64(0), true; more && len(said) <= len(keys); more = from != 0 {
			lines, next, err := s.Chat.Said(ctx, 1, from, limit)
			if err != nil || len(lines) > limit || slices.ContainsFunc(lines, func(l store.Line) bool { return l.Text != "his" }) {
				t.Fatal(lines, err)
			}
			for _, l := range lines {
				said = append(said, l.Key)
			}
			from = next
		}
		for last := (store.Talk{}); len(with) <= len(keys); {
			talks, err := s.Chat.Talks(ctx, 1, last, limit)
			if err != nil {
				t.Fatal(err)
			}
			if len(talks) == 0 {
				break
			}
			for _, last = range talks {
				with = append(with, uint64(last.With))
			}
		}
		if slices.Sort(said); !slices.Equal(said, keys) || !slices.Equal(with, others) {
			t.Errorf("%d at a time: lines %v, talks with %v", limit, said, with)
		}
	}
}
