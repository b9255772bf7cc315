package daily

import (
	"context"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	// The durations that the record gives to each move, so that a replay has a watchable pace.
	playerMs, botMs = 1500, 700
	// maxSteps limits the bots' moves and deadlines in one call. No real hand needs as many.
	maxSteps = 3000
)

// solo is a table with one player and bots, outside any shard. It has no Raft log, and its time advances only with its commands.
type solo struct {
	table  *table.Table
	now    uint64
	player game.PlayerID
	seat   int
}

// sit deals the hand of a day to a player.
func sit(g game.Game, d store.Daily, player game.PlayerID, name string) (*solo, error) {
	spec := &linkpb.CreateTable{
		Table: uint64(store.DailyTable(d.Day)), Secret: d.Secret, Game: d.Game, GameVersion: d.Version, Rules: d.Rules, Hands: 1, Stake: 1,
		Queue: "daily", Dealer: uint32(int(d.Day) % g.Seats()),
		Seats: []*linkpb.Seat{{Player: uint64(player), Name: name}},
	}
	for n := 1; n < g.Seats(); n++ {
		spec.Seats = append(spec.Seats, &linkpb.Seat{Name: "bot-" + string(rune('0'+n))})
	}
	s := &solo{now: 1, player: player}
	t, err := table.New(g, &tablepb.Create{Spec: spec, Timing: &tablepb.Timing{
		AttachMs: 1000, Clock: &tablepb.Clock{Strength: uint32(game.Strong), Untimed: true, Unrated: true},
	}}, s.now)
	if err != nil {
		return nil, err
	}
	s.table = t
	return s, s.do(&tablepb.Command{Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{Player: uint64(player), Epoch: 1, Gateway: "daily", Session: 1}}})
}

// back restores a stored table.
func back(state []byte, games func(string) (game.Game, bool), player game.PlayerID) (*solo, error) {
	t, err := table.Restore(state, games)
	if err != nil {
		return nil, err
	}
	s := &solo{table: t, player: player}
	if entries := t.Message().Entries; len(entries) > 0 {
		s.now = entries[len(entries)-1].LogMs
	}
	return s, nil
}

func (s *solo) state() ([]byte, error) { return proto.Marshal(s.table.Message()) }

func (s *solo) do(c *tablepb.Command) error {
	c.Table = uint64(s.table.ID())
	out := s.table.Apply(table.Entry{NowMS: s.now, Term: 1, Room: 1, Command: c})
	switch {
	case out.Void != "":
		return game.Errorf(wirepb.Code_INTERNAL, "")
	case out.Reply != nil && out.Reply.Code != wirepb.Code_OK && out.Reply.Code != wirepb.Code_RESUME_INVALID:
		return game.Errorf(out.Reply.Code, "%s", out.Reply.Detail)
	}
	return nil
}

// answer applies the player's move. A resend changes nothing, and is no error.
func (s *solo) answer(number, prompt uint64, move []byte) error {
	s.now += playerMs
	return s.do(&tablepb.Command{Body: &tablepb.Command_Move{Move: &tablepb.Move{
		Player: uint64(s.player), Epoch: 1, Number: number, Prompt: prompt, Move: move,
	}}})
}

// goOn plays until only the player has a prompt, or the hand is over.
func (s *solo) goOn(ctx context.Context) error {
	for range maxSteps {
		if s.table.Phase() >= tablepb.Phase_SETTLING {
			return nil
		}
		if ctx.Err() != nil {
			return game.Errorf(wirepb.Code_BUSY, "the bots are still computing: retry shortly")
		}
		if asked := s.table.BotPrompts(); len(asked) > 0 {
			bot := asked[0]
			move, err := s.table.Game().Think(s.table.Rules(), s.table.Hand().View(bot.Seat), bot.Payload, game.Strong)
			if err != nil {
				return err
			}
			s.now += botMs
			if err := s.do(&tablepb.Command{Body: &tablepb.Command_Bot{Bot: &tablepb.Bot{Seat: uint32(bot.Seat), Prompt: bot.Number, Move: move}}}); err != nil {
				return err
			}
			continue
		}
		if s.asked() {
			return nil
		}
		due, ok := s.table.NextDeadline()
		if !ok {
			break
		}
		s.now = max(s.now, due)
		for _, d := range s.table.Due(s.now) {
			if err := s.do(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: d}}); err != nil {
				return err
			}
		}
	}
	return game.Errorf(wirepb.Code_INTERNAL, "the hand does not end")
}

// asked reports whether the hand waits for the player.
func (s *solo) asked() bool {
	return s.table.Phase() == tablepb.Phase_PLAYING && s.table.Hand().Prompt(s.seat).Serial != 0
}

// result returns the hand's result once it is over.
func (s *solo) result() (r store.HandResult, over bool) { return s.table.Result(1) }

// events returns the player's events after the given number.
func (s *solo) events(after uint64) (all []*wirepb.DailyEvent) {
	for _, e := range s.table.Events(s.seat, after) {
		all = append(all, &wirepb.DailyEvent{Number: e.Number, Event: e.Payload})
	}
	return all
}
