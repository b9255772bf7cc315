package gormstore_test

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

func TestCleanups(t *testing.T) { testCleanups(t, sqliteDSN(t)) }

// veteran is an account whose history needs more than one batch in every table. Its opponent has only shared its first hand,
// message and match.
type veteran struct {
	*testing.T
	s        *gormstore.Store
	db       database
	id       game.PlayerID
	opponent game.PlayerID
	first    store.HandResult
	now      time.Time
}

// longHistory is the number of a veteran's rows in each table, besides the first.
const longHistory = 700

// insertRows inserts the rows of a format, whose argument counts from 1 to n.
func insertRows(t *testing.T, db database, table string, n int, format string) {
	t.Helper()
	var rows []string
	for i := range n {
		rows = append(rows, "("+fmt.Sprintf(format, i+1)+")")
	}
	_, err := db.Exec("INSERT INTO " + table + " VALUES " + strings.Join(rows, ", "))
	must(t, err)
}

func newVeteran(t *testing.T, s *gormstore.Store, db database, id game.PlayerID) *veteran {
	v := &veteran{T: t, s: s, db: db, id: id, opponent: id + 1, first: handOf(5), now: time.UnixMilli(1000)}
	ctx, players := t.Context(), []game.PlayerID{v.id, v.opponent}
	v.first.Key.Table, v.first.Players, v.first.Names, v.first.Scores = game.MakeTableID(1, uint64(id)), players, []string{"Rude", "Ann"}, []int64{1, -1}
	summary, err := proto.Marshal(&wirepb.Match{Seats: []*wirepb.SeatInfo{{Name: "Rude"}, {Name: "Ann"}}})
	must(t, errors.Join(err, s.Accounts.Register(ctx, store.Account{Player: id, Name: "Rude", Key: fmt.Sprint("rude", id), Created: v.now}), s.Results.Settle(ctx, v.first)))
	_, _, whispered := s.Chat.Whisper(ctx, store.Line{Player: id, To: v.opponent, At: v.now, Key: 1 << 63}) // the lowest key
	_, _, said := s.Matches.SayInMatch(ctx, store.MatchLine{Match: game.TableID(id), Players: players, Hearers: players, Line: store.Line{Player: id, At: v.now, Key: 1<<63 + 1}})
	must(t, errors.Join(whispered, said, s.Matches.FinishMatch(ctx, "c", store.MatchResult{Match: game.TableID(id), Ended: v.now, Players: players, Summary: summary})))
	fill := func(table, format string) {
		insertRows(t, db, table, longHistory, strings.NewReplacer("@id", fmt.Sprint(uint64(id)), "@n", "%[1]d").Replace(format))
	}
	const quote = `'[{"Player":@id,"Name":"Rude"}]'`
	fill("settlements", "@id * 10000 + @n, 'old', @id * 10000 + @n, 1, '', '', '', 1, 1, 1")
	fill("scores (settlement_id, seat, player, name, score)", "@id * 10000 + @n, 0, @id, 'Rude', 0")
	fill("chat_lines (low, high, number, player, name, text, emote, at_ms, say_key, hidden)", "0, 0, @id * 10000 + @n, @id, 'Rude', '', 0, 1, @n, 0")
	fill("match_seats (match_id, cluster, seat, player, name, unseen, ended_ms)", "@id * 10000 + @n, 'c', 0, @id, 'Rude', @n > 300, 1000 + @n")
	fill("chat_reports (player, other, number, about, text, around, at_ms)", "@id, 0, @n, @id * 10000 + @n, '', "+quote+", @n")
	fill("chat_reports (player, other, number, about, text, around, at_ms)", "@id * 10000 + @n, 0, 1, @id, '', "+quote+", @n")
	return v
}

// wantShown checks the name in all that the opponent reads.
func (v *veteran) wantShown(want string) {
	v.Helper()
	ctx, match := v.Context(), game.TableID(v.id)
	history, historyErr := v.s.Results.History(ctx, v.opponent, 0, 1)
	called, calledErr := v.s.Links.Called(ctx, v.first.Key)
	lines, _, linesErr := v.s.Chat.Lines(ctx, v.opponent, v.id, 0, 0, 1)
	matchLines, matchLinesErr := v.s.Matches.ReadMatchLines(ctx, v.opponent, match, 0, 1)
	seats, seatsErr := v.s.Matches.MatchPlayers(ctx, match)
	result, resultErr := v.s.Matches.PastMatch(ctx, v.opponent, match)
	summary := new(wirepb.Match)
	must(v.T, errors.Join(historyErr, calledErr, linesErr, matchLinesErr, seatsErr, resultErr, proto.Unmarshal(result.Summary, summary)))
	for where, got := range map[string]string{
		"history": history[0].Opponents[0].Name, "replay": called[v.id], "conversation": lines[0].Name, "match's chat": matchLines[0].Name,
		"match's players": seats[0].Name, "result": summary.Seats[0].Name,
	} {
		if got != want {
			v.Errorf("the %s shows %q, want %q", where, got, want)
		}
	}
	if called[v.opponent] != "Ann" || seats[1].Name != "Ann" {
		v.Errorf("the opponent is %q and %q", called[v.opponent], seats[1].Name)
	}
}

// stored counts the player's hands, messages and matches that have a name.
func (v *veteran) stored(name string) (n int) {
	for _, table := range []string{"scores", "chat_lines", "match_seats"} {
		n += len(v.db.strings(v.T, "SELECT 1 FROM "+table+" WHERE player = ? AND name = ?", int64(v.id), name))
	}
	return n
}

func (v *veteran) quoted(name string) int {
	quote := fmt.Sprintf(`[{"Player":%d,"Name":%q}]`, v.id, name)
	return len(v.db.strings(v.T, "SELECT 1 FROM chat_reports WHERE (player = ? OR about = ?) AND around = ?", int64(v.id), int64(v.id), quote))
}

// finish does what the coordinator's leader does, and counts the batches and the deleted messages.
func (v *veteran) finish() (batches, deleted int) {
	v.Helper()
	for more := true; ; batches++ {
		players, err := v.s.Accounts.Cleanups(v.Context(), 10)
		must(v.T, err)
		if slices.Contains(players, v.id) != more || batches > 20 {
			v.Fatalf("after %d batches, more is %t and the cleanups are %v", batches, more, players)
		}
		if !more {
			return batches, deleted
		}
		var some int
		some, more, err = v.s.Accounts.CleanUp(v.Context(), v.id)
		must(v.T, err)
		deleted += some
	}
}

func testCleanups(t *testing.T, dsn string) {
	ctx, s, db := t.Context(), open(t, dsn), look(t, dsn)
	must(t, s.Schema.Migrate(ctx))
	const rows = 3*longHistory + 4

	t.Run("Name", func(t *testing.T) {
		v := newVeteran(t, s, db, 10)
		must(t, s.Accounts.WithdrawName(ctx, v.id, "Rude", "player-1", []string{"rude10"}))
		_, err := s.Accounts.Change(ctx, v.id, v.now, func(a *store.Account) error { a.Name, a.Key = "player-1", "player-1"; return nil })
		must(t, err)
		v.wantShown("player-1")
		_, _, err = s.Accounts.CleanUp(ctx, v.id)
		if done := v.stored("player-1"); err != nil || done != 500 {
			t.Errorf("the first batch has changed %d rows, %v", done, err)
		}
		must(t, s.Accounts.WithdrawName(ctx, v.id, "player-1", "player-2", nil)) // the moderator repeats the command
		v.wantShown("player-2")
		v.s = open(t, dsn) // the next leader
		if batches, _ := v.finish(); batches != 6 || v.stored("player-2") != rows || v.quoted("Rude") != 2*longHistory {
			t.Errorf("%d batches have changed %d rows, and %d reports keep the name", batches, v.stored("player-2"), v.quoted("Rude"))
		}
		v.first.Key.Hand++ // a round that began under the name
		must(t, s.Results.Settle(ctx, v.first))
		v.wantShown("player-2")
		if a, err := s.Accounts.Named(ctx, "rude10"); err != nil || a.Player != v.id {
			t.Errorf("the withdrawn name no longer logs in: %v", err)
		}
	})

	t.Run("Account", func(t *testing.T) {
		v := newVeteran(t, s, db, 20)
		must(t, errors.Join(s.Accounts.WithdrawName(ctx, v.id, "Rude", "player-1", nil), s.Accounts.Delete(ctx, v.id, "deleted")))
		v.wantShown("deleted")
		if done := v.stored("deleted"); done != 300 {
			t.Errorf("the deletion's transaction has changed %d rows", done)
		}
		if v.finish(); v.stored("deleted") != rows || v.quoted("deleted") != 2*longHistory {
			t.Errorf("%d rows and %d reports are anonymous", v.stored("deleted"), v.quoted("deleted"))
		}
	})

	t.Run("AccountWithoutHistory", func(t *testing.T) {
		must(t, errors.Join(s.Accounts.Register(ctx, store.Account{Player: 25, Name: "Rude", Key: "rude25"}), s.Accounts.WithdrawName(ctx, 25, "Rude", "player-1", nil)))
		must(t, s.Accounts.Delete(ctx, 25, "deleted"))
		if players, err := s.Accounts.Cleanups(ctx, 10); len(players) > 0 || err != nil {
			t.Errorf("the withdrawn name's cleanups would undo the deletion's: %v, %v", players, err)
		}
	})

	t.Run("DeletedByAnEarlierRelease", func(t *testing.T) {
		v := newVeteran(t, s, db, 30)
		_, err := db.Exec("INSERT INTO erasures VALUES (30, 'deleted', ?, ?)", int64(math.MaxInt64), int64(math.MaxInt64))
		must(t, err)
		for out := (store.Expired{After: 29, More: true}); out.More; {
			out, err = s.Retention.Expire(ctx, store.Expiry{What: store.OldAccounts, After: out.After, Limit: 300})
			must(t, err)
		}
		if v.finish(); v.stored("deleted") != 2*longHistory+3 || v.quoted("deleted") != 2*longHistory { // that release has renamed the matches' seats
			t.Errorf("%d rows and %d reports are anonymous", v.stored("deleted"), v.quoted("deleted"))
		}
	})

	t.Run("Messages", func(t *testing.T) {
		v := newVeteran(t, s, db, 40)
		must(t, errors.Join(s.Chat.WithdrawMessages(ctx, v.id), s.Chat.WithdrawMessages(ctx, v.id)))
		if batches, deleted := v.finish(); batches != 2 || deleted != longHistory+1 || v.stored("Rude") != rows-deleted {
			t.Errorf("%d batches have deleted %d messages, and %d rows are left", batches, deleted, v.stored("Rude"))
		}
	})

	t.Run("Uploads", func(t *testing.T) {
		upload := func(n uint64) error {
			h := handOf(1)
			h.Key.Table, h.Players, h.Finished = game.UploadedTable(n), []game.PlayerID{50, 0, 0, 0}, time.UnixMilli(1000)
			return s.Results.Upload(ctx, h, 1, 9)
		}
		must(t, upload(1))
		insertRows(t, db, "settlements", 1000, "1000000 + %[1]d, 'old', %[1]d, 1, '', '', '', 1, 1, 1")
		insertRows(t, db, "scores (settlement_id, seat, player, name, score)", 1000, "1000000 + %d, 0, 50, '', 0")
		if err := upload(2); !errors.Is(err, store.ErrTooOften) {
			t.Errorf("an upload behind a page of other hands is not counted: %v", err)
		}
	})
}
