package gormstore_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/game/rating"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

// matchChat is a match of the players 1, 2 and 3, with a bot in its second seat.
type matchChat struct {
	*testing.T
	*gormstore.Store
	id  game.TableID
	now time.Time
}

var matchPlayers = []game.PlayerID{1, 0, 2, 3}

func (c matchChat) line(from game.PlayerID, key uint64, hearers ...game.PlayerID) store.MatchLine {
	if hearers == nil {
		hearers = matchPlayers
	}
	return store.MatchLine{Match: c.id, Players: matchPlayers, Hearers: hearers, Line: store.Line{Player: from, Name: "guest", Text: "你好", Key: key, At: c.now}}
}

func (c matchChat) say(l store.MatchLine, number uint64, told ...game.PlayerID) {
	c.Helper()
	said, got, err := c.Matches.SayInMatch(c.Context(), l)
	if err != nil || said.Number != number || !slices.Equal(got, told) {
		c.Errorf("message %d is told to %v, %v; want %d for %v", said.Number, got, err, number, told)
	}
}

func (c matchChat) read(player game.PlayerID, after uint64) (numbers []uint64) {
	c.Helper()
	lines, err := c.Matches.ReadMatchLines(c.Context(), player, c.id, after, 200)
	must(c.T, err)
	for _, l := range lines {
		numbers = append(numbers, l.Number)
	}
	return numbers
}

func (c matchChat) wantUnread(want ...uint32) {
	c.Helper()
	for i, n := range want {
		unread, err := c.Matches.UnreadInMatches(c.Context(), game.PlayerID(i+1), []game.TableID{c.id, c.id + 1000})
		if err != nil || unread[c.id] != n {
			c.Errorf("player %d has %v unread, %v; want %d", i+1, unread, err, n)
		}
	}
}

func (c matchChat) result(player game.PlayerID) *wirepb.Match {
	c.Helper()
	r, err := c.Matches.UnseenMatch(c.Context(), player, c.id)
	if errors.Is(err, store.ErrNotFound) {
		return nil
	}
	m := new(wirepb.Match)
	must(c.T, errors.Join(err, proto.Unmarshal(r.Summary, m)))
	return m
}

func TestMatchChat(t *testing.T) { testMatchChat(t, sqliteDSN(t)) }

func testMatchChat(t *testing.T, dsn string) {
	ctx, s, now := t.Context(), open(t, dsn), time.UnixMilli(1_700_000_000_000)
	must(t, s.Schema.Migrate(ctx))
	c := matchChat{t, s, game.MakeTableID(1, 7), now}
	if got := c.read(1, 0); got != nil {
		t.Errorf("before any message: %v", got)
	}
	c.say(c.line(1, 1), 1, 2, 3)
	c.say(c.line(1, 1), 1)
	c.say(c.line(2, 1, 2, 3), 2, 3) // only players 2 and 3 may receive it, as if both had left the hand
	must(t, s.People.Block(ctx, 3, 1, true, 10, now))
	c.say(c.line(1, 2), 3, 2)
	c.wantUnread(0, 2, 2)
	for player, want := range map[game.PlayerID][]uint64{1: {1, 3}, 2: {1, 2, 3}, 3: {1, 2}, 4: nil} {
		if got := c.read(player, 0); !slices.Equal(got, want) {
			t.Errorf("player %d reads %v, want %v", player, got, want)
		}
	}
	c.wantUnread(0, 0, 0)
	if talks, err := s.Chat.Talks(ctx, game.PlayerID(c.id), store.Talk{}, 9); err != nil || talks != nil {
		t.Errorf("the match counts as a private conversation: %v, %v", talks, err)
	}

	apart := matchChat{t, s, game.MakeTableID(1, 99), now}
	apart.say(apart.line(3, 1), 1, 2) // a block also withholds the messages of the player that has set it

	must(t, errors.Join(s.Chat.Mute(ctx, 3, now.Add(time.Hour)), s.Accounts.Ban(ctx, store.Ban{Player: 2, Guest: true})))
	for _, player := range []game.PlayerID{2, 3} {
		if _, _, err := s.Matches.SayInMatch(ctx, c.line(player, 9)); !errors.Is(err, store.ErrMuted) {
			t.Errorf("player %d: %v", player, err)
		}
	}
	must(t, s.Accounts.Unban(ctx, 2))

	// A flood displaces only its author's messages, and its numbers have no gap.
	var flood sync.WaitGroup
	for writer := range uint64(4) {
		flood.Go(func() {
			for n := range uint64(26) {
				if _, _, err := s.Matches.SayInMatch(ctx, c.line(2, 100+4*n+writer)); err != nil {
					t.Error(err)
				}
			}
		})
	}
	flood.Wait()
	c.wantUnread(100, 0, 100)
	if got := c.read(1, 0); len(got) != 102 || !slices.Equal(got[:3], []uint64{1, 3, 8}) || !slices.Equal(c.read(1, 105), []uint64{106, 107}) {
		t.Errorf("after the flood: %v", got)
	}

	other := matchChat{t, s, c.id + 1, now}
	other.say(other.line(2, 160), 1, 1, 3) // reuses an idempotency key from the first match
	exported := make(map[string]bool)
	for from, more := uint64(0), true; more; more = from != 0 {
		lines, next, err := s.Chat.SaidInMatches(ctx, 2, from, 57)
		must(t, err)
		for _, l := range lines {
			if key := fmt.Sprint(l.Match, " ", l.Number); exported[key] {
				t.Errorf("%s is exported twice", key)
			} else {
				exported[key] = true
			}
		}
		from = next
	}
	if lobby, _, err := s.Chat.Said(ctx, 2, 0, 9); err != nil || lobby != nil || len(exported) != 101 {
		t.Errorf("the export has %d messages, and in the lobby %v, %v", len(exported), lobby, err)
	}
	if removed, err := s.RemoveMessages(ctx, 2); err != nil || removed != 101 {
		t.Errorf("a takedown removes %d, %v", removed, err)
	}
	c.wantUnread(0, 0, 0)

	must(t, errors.Join(s.Accounts.Register(ctx, store.Account{Player: 1, Name: "Ann", Key: "ann", Created: now}), s.Accounts.Delete(ctx, 1, "deleted")))
	if lines, err := s.Matches.ReadMatchLines(ctx, 2, c.id, 0, 1); err != nil || len(lines) != 1 || lines[0].Number != 3 || lines[0].Name != "deleted" {
		t.Errorf("after the author's deletion: %v, %v", lines, err)
	}

	must(t, s.Matches.FinishMatch(ctx, "c", store.MatchResult{Match: c.id, Ended: now, Players: matchPlayers}))
	must(t, errors.Join(s.Matches.SeeMatch(ctx, 2, c.id), s.Matches.SeeMatch(ctx, 3, c.id)))
	c.say(c.line(2, 5, 2, 3), 108, 3)
	if players, err := s.Matches.MatchPlayers(ctx, c.id); err != nil || len(players) != 4 || c.result(3) == nil || c.result(2) != nil {
		t.Errorf("a message after the end does not return the result to its reader alone: %v, %v", players, err)
	}

	_, err := s.Retention.Expire(ctx, store.Expiry{What: store.OldMatches, Before: now.Add(time.Second), Limit: 10, Term: 1})
	must(t, err)
	db := look(t, dsn)
	for table, key := range map[string]string{"chat_lines": "low", "chat_talks": "player", "match_members": "match_id"} {
		if rows := db.strings(t, fmt.Sprintf("SELECT * FROM %s WHERE %s = %d", table, key, uint64(c.id))); len(rows) > 0 {
			t.Errorf("an expired match leaves %v in %s", rows, table)
		}
	}
	other.say(other.line(2, 7), 2, 1, 3) // the other match is still open, so its chat has not expired
}

func TestHistory(t *testing.T) { testHistory(t, sqliteDSN(t)) }

// testHistory follows a rated match from a departure to its result.
func testHistory(t *testing.T, dsn string) {
	ctx, s, now := t.Context(), open(t, dsn), time.UnixMilli(1_700_000_000_000)
	must(t, s.Schema.Migrate(ctx))
	s.Webhooks.EnableWebhooks()
	first, last := handOf(4), handOf(5)
	for _, h := range []*store.HandResult{&first, &last} {
		h.Game, h.Mode, h.Players, h.Names, h.Finished = "relay", "fast", matchPlayers, []string{"Ann", "bot", "rude", "Cy"}, now
	}
	last.Totals, last.RoundTotals = []int64{-2, 0, 0, 2}, []int64{-2, 0, 0, 2}
	c := matchChat{t, s, last.Key.Table, now}
	wantLeft := func(want map[game.TableID]wirepb.Out) {
		t.Helper()
		if left, err := s.Matches.LeftMatches(ctx, 1, 9); err != nil || !maps.Equal(left, want) {
			t.Errorf("player 1 has left %v, %v; want %v", left, err, want)
		}
	}
	exit := store.MatchExit{StayEvent: store.StayEvent{Type: store.PlayerLeft, Table: c.id, Player: 1}, Out: wirepb.Out_OUT_TIMEOUT}
	must(t, s.Results.Settle(ctx, first))
	if lines, err := s.Results.History(ctx, 1, 0, 9); err != nil || lines[0].Match != 0 {
		t.Errorf("the hands of a table that is not a stored match are %v, %v", lines, err)
	}
	must(t, errors.Join(s.Matches.LeaveMatch(ctx, "c", exit), s.Matches.LeaveMatch(ctx, "c", exit)))
	wantLeft(map[game.TableID]wirepb.Out{c.id: wirepb.Out_OUT_TIMEOUT})
	events, err := s.Webhooks.DueWebhooks(ctx, time.Now(), 9)
	if err != nil || len(events) != 2 || events[1].Type != "player.left" {
		t.Errorf("the events are %+v, %v", events, err)
	}
	if _, err := s.Results.Archive(ctx, first.Key, 2); !errors.Is(err, store.ErrNotOver) {
		t.Errorf("the archive of a running round: %v", err)
	}
	if data, seat, err := s.Results.SeatArchive(ctx, first.Key, 3); err != nil || seat != 3 || len(data) == 0 {
		t.Errorf("the archive for seat %d: %v", seat, err)
	}
	if _, _, err := s.Results.SeatArchive(ctx, first.Key, 9); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("the archive for a stranger: %v", err)
	}

	must(t, errors.Join(s.ReplaceName(ctx, 2, "rude", "player-2", nil), s.Results.Settle(ctx, last)))
	must(t, s.Matches.FinishMatch(ctx, "c", store.MatchResult{Match: c.id, Ended: now, Players: matchPlayers, Outs: []wirepb.Out{exit.Out, 0, 0, 0}}))
	must(t, s.Matches.LeaveMatch(ctx, "c", exit)) // a late write by a former leader
	wantLeft(nil)
	ratings, err := s.Results.Ratings(ctx, matchPlayers)
	must(t, err)
	for player, place := range map[game.PlayerID]uint32{1: 4, 2: 2, 3: 1} {
		lines, err := s.Results.History(ctx, player, 0, 9)
		if must(t, err); len(lines) != 2 || lines[1].Place != 0 || lines[1].RatingChange != nil {
			t.Fatalf("the history of player %d is %v", player, lines)
		}
		change, l, m := ratings[player]["fast"]-rating.Newcomer().Shown(), lines[0], c.result(player)
		if l.Game != "relay" || l.Match != uint64(c.id) || l.Place != place || len(l.Opponents) != 2 || l.RatingChange == nil || *l.RatingChange != change {
			t.Errorf("player %d, whose rating has changed by %d, has %v", player, change, l)
		}
		if len(l.Places) != len(matchPlayers) || l.Places[l.Seat] != place || lines[1].Places != nil {
			t.Errorf("player %d has the places %v, and %v before the last hand", player, l.Places, lines[1].Places)
		}
		if m.RatingChange == nil || *m.RatingChange != change || (m.Out == exit.Out) != (player == 1) {
			t.Errorf("player %d has the result %v", player, m)
		}
		if player == 1 && (l.Opponents[0].Name != "player-2" || l.Opponents[1].Player != 3 || change == 0) {
			t.Errorf("player 1 has %v", l)
		}
	}

	for player, until := range map[game.PlayerID]time.Time{1: now, 2: {}} {
		must(t, s.Accounts.Register(ctx, store.Account{Player: player, Name: fmt.Sprint("p", player), Key: fmt.Sprint("p", player), Banned: true}))
		must(t, s.Accounts.Register(ctx, store.Account{Player: 10 + player, Name: fmt.Sprint("b", player), Key: fmt.Sprint("b", player), Owner: player, Banned: true}))
		must(t, s.Accounts.Ban(ctx, store.Ban{Player: player, Until: until}))
	}
	if got, err := s.Accounts.Suspended(ctx, []game.PlayerID{1, 2, 3, 11, 12}); err != nil || !slices.Equal(got, []game.PlayerID{1, 11}) {
		t.Errorf("a timed ban applies to %v, %v", got, err)
	}
}

// Rows from before the columns existed have no place and no rating change.
func TestOldHistory(t *testing.T) {
	ctx, s := t.Context(), open(t, sqliteDSN(t))
	hand := handOf(5)
	hand.Game, hand.Totals, hand.RoundTotals = "relay", hand.Scores, hand.Scores
	must(t, errors.Join(s.Schema.Migrate(ctx), s.Results.Settle(ctx, hand), s.Matches.FinishMatch(ctx, "c", store.MatchResult{Match: hand.Key.Table, Players: hand.Players})))
	must(t, errors.Join(s.Schema.MigrateTo(ctx, 26), s.Schema.Migrate(ctx)))
	lines, err := s.Results.History(ctx, 4, 0, 9)
	if err != nil || len(lines) != 1 || lines[0].Game != "relay" || len(lines[0].Opponents) != 3 || lines[0].Place != 0 || lines[0].RatingChange != nil {
		t.Errorf("the history is %v, %v", lines, err)
	}
	if m := (matchChat{T: t, Store: s, id: hand.Key.Table}).result(4); m == nil || m.RatingChange != nil {
		t.Errorf("the result is %v", m)
	}
}

func TestWithheldMessageLeavesNoGapInAMatch(t *testing.T) {
	s := open(t, sqliteDSN(t))
	must(t, s.Schema.Migrate(t.Context()))
	var read [2][]store.Line
	for withheld := range read {
		c := matchChat{t, s, game.MakeTableID(1, uint64(7+withheld)), time.UnixMilli(1_700_000_000_000)}
		say := func(second time.Duration, l store.MatchLine) {
			l.At, l.NumberByTime, l.Unheard = c.now.Add(second*time.Second), true, len(l.Hearers) == 1
			_, _, err := s.Matches.SayInMatch(t.Context(), l)
			must(t, err)
		}
		say(0, c.line(3, 1, 3))
		if withheld == 1 {
			say(1, c.line(1, 2, 1, 2))
		}
		say(2, c.line(1, 3))
		c.wantUnread(0, uint32(1+withheld), 1)
		var err error
		read[withheld], err = s.Matches.ReadMatchLines(t.Context(), 3, c.id, 0, 200)
		must(t, err)
	}
	if !slices.Equal(read[0], read[1]) || len(read[0]) != 2 || !read[0][0].Unheard || read[0][1].Unheard {
		t.Errorf("player 3 reads %v, and with a withheld message %v", read[0], read[1])
	}
}
