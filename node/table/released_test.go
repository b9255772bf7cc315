package table_test

import (
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/game"
)

// During a rolling upgrade, replicas of this build and of a release apply the same log, and either may lead. So both must compute the
// same state, events and results for a table of a level that the release knows. If this test fails, gate the change on a higher level.
//
// Each line of a file has a seed, and the digest that its release computes with these test files. It is never regenerated with a
// later build.
func TestReleasedHistories(t *testing.T) {
	for release, generate := range map[string]func(*testing.T, uint64) *history{"0.5.0": newHistory, "0.6.0": newHistoryOfLevel13} {
		t.Run(release, func(t *testing.T) {
			t.Parallel()
			recorded, err := os.ReadFile("testdata/histories-" + release + ".txt")
			if err != nil {
				t.Fatal(err)
			}
			for line := range strings.Lines(string(recorded)) {
				var seed, want uint32
				if _, err := fmt.Sscanf(line, "%d %x", &seed, &want); err != nil {
					t.Fatal(err)
				}
				h, sum := generate(t, uint64(seed)), crc32.NewIEEE()
				h.record(sum)
				if sum.Sum32() != want {
					t.Errorf("history %d has the digest %08x, and the release computes %08x; its table is %v", seed, sum.Sum32(), want, h.create.Timing)
				}
			}
		})
	}
}

// newHistoryOfLevel13 is newHistory for a table of level 13. Its game is bout, judged, or a fixture that fines resignations.
func newHistoryOfLevel13(t *testing.T, seed uint64) *history {
	h := newHistory(t, seed)
	for h.create.Timing.Rounds == nil || h.create.Spec.Game != "bout" {
		h = newHistory(t, h.rng.Uint64())
	}
	spec, rounds := h.create.Spec, h.create.Timing.Rounds
	rounds.Endings, rounds.TracksPresence = true, true
	switch {
	case rounds.Open == nil && h.oneIn(3):
		f := fixture{scores: []int64{1, 1, 0, 2}[:len(spec.Seats)], fine: 6, timeout: h.style.timeout, afterHand: func(int) []int64 { return nil }}
		h.g, spec.Game, rounds.OpenEnded = f.rules(), "fixture", true
		if h.worker != nil {
			h.useScript(f)
		}
	case h.oneIn(2):
		h.judge(h.worker != nil)
	}
	return h
}

// record plays a history, and writes all of the table's output to w.
func (h *history) record(w io.Writer) {
	h.start()
	follower := h.replicaWithoutGame()
	for ; !h.done(); h.interrupt() {
		e := h.next()
		if r, ok := h.table.Result(e.Command.GetSettled().GetHand()); ok {
			h.recordArchive(w, r.Archive)
		}
		out := h.table.Apply(e)
		if r := out.Reply; r != nil {
			write(w, int(r.Code), r.Payload, r.Held)
		}
		for _, p := range out.Pushes {
			write(w, p.Seat, p.Session, p.Epoch, int(p.Kind), p.Number, p.Payload, p.AgeMS)
		}
		m := h.table.Message()
		m.Inherited = false // this field may differ between replicas
		write(w, out.Answer.MS, out.Answer.Secret, out.Void != "", out.Ended, m)
		h.recordDuties(w)
		h.recordPlayer(w, game.PlayerID(1+len(h.log)%historyPlayers))
		if follower != nil {
			follower.Apply(e)
			write(w, follower.Unplayable(), follower.Abstains(), follower.Unconfirmed(), follower.PendingHands(), follower.Summary())
		}
	}
	if follower != nil && follower.Quarantined() {
		out := follower.Apply(table.Entry{NowMS: h.now, Command: follower.Voiding()})
		write(w, out.Void, out.Ended, follower.Message())
	}
}

// replicaWithoutGame returns a replica of a pinned live table on a build that lacks its game, and nil for any other table.
func (h *history) replicaWithoutGame() *table.Table {
	if !h.table.Pinned() || h.table.Correspondence() {
		return nil
	}
	replica, err := table.FromMessage(proto.CloneOf(h.table.Message()), func(string) (game.Game, bool) { return nil, false })
	if err != nil {
		h.Fatal(err)
	}
	return replica
}

// recordArchive writes what players and spectators get of a finished hand.
func (h *history) recordArchive(w io.Writer, archive []byte) {
	download, err := table.Withhold(archive)
	write(w, download, err)
	write(w, table.ReplayPublic(archive, h.g, func(event []byte) { write(w, event) }, nil))
	decisions, _ := table.Decisions(archive, h.games, 0)
	write(w, len(decisions))
}

// recordDuties writes what the leader passes on to its timers, the database and the coordinator.
func (h *history) recordDuties(w io.Writer) {
	t := h.table
	due, _ := t.NextDeadline()
	ending, view, _ := t.Conclusion()
	ended := t.Ended()
	write(w, due, len(t.Due(h.now)), t.Asleep(), t.Backlog(), t.Changed(), t.Unconfirmed(), t.Retries(), int(ending), view)
	write(w, ended.GetPlayers(), ended.GetTickets(), ended.GetAbandoned(), ended.GetAbortedBy())
	if t.Changed() && len(h.log)%8 == 0 {
		write(w, t.Checking().GetCheck().GetSum())
	}
	for _, e := range t.Resigners() {
		write(w, e.Players, e.Tickets, e.Abandoned)
	}
	for _, hand := range t.PendingHands() {
		r, _ := t.Result(hand)
		write(w, r.Players, r.Last, r.Practice, r.Places, r.Totals, r.Drawn)
	}
	stays, _ := t.Stays()
	for _, e := range stays {
		write(w, e.Type, e.Player, e.Reason, e.Hand, e.Stay.Number, e.Stay.Chair, e.Stay.Score)
	}
	for _, p := range t.BotPrompts() {
		write(w, p.Seat, p.Number, p.Limit, p.Hold)
	}
}

// recordPlayer writes what a player gets apart from the stream.
func (h *history) recordPlayer(w io.Writer, player game.PlayerID) {
	t, now := h.table, table.Moment{LogMS: h.now, Wall: time.UnixMilli(0)}
	a, last, _ := t.Streaming(player)
	_, hearers, _ := t.Hearers(player, 1000)
	write(w, a.Seat, last, hearers, t.Holds(player), t.Leaving(player), t.PlayerAt(0, uint32(player-1)), t.RoundResults()[player])
	if m := t.Listing(player, now); m != nil {
		write(w, int(m.State), m.Seat, m.YourTurn, m.Turn, m.DeadlineUnixMs, m.RestoredUnixMs, m.Totals, m.Rated, m.Out)
		write(w, t.MayMiss(player, now.Wall.Add(20*time.Hour), now), t.MayMiss(player, now.Wall.Add(1000*time.Hour), now))
	}
}

func write(w io.Writer, values ...any) {
	for _, v := range values {
		if m, is := v.(proto.Message); is {
			v, _ = proto.MarshalOptions{Deterministic: true}.Marshal(m)
		}
		if b, is := v.([]byte); is {
			_, _ = w.Write(b)
		} else {
			fmt.Fprint(w, v, " ")
		}
	}
}
