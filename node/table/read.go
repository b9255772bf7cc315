package table

import (
	"slices"
	"time"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// ID returns the table's id.
func (t *Table) ID() game.TableID { return t.id }

// Phase returns the table's phase. A table in phase GONE is to be removed.
func (t *Table) Phase() tablepb.Phase { return t.phase }

// Unsettled returns how many finished hands are not known to be in the database.
func (t *Table) Unsettled() int { return len(t.pending.list) }

// Ended returns the message that asks the coordinator to free the players. It is nil unless the table is in phase ENDED.
func (t *Table) Ended() *linkpb.TableEnded {
	if t.phase != tablepb.Phase_ENDED {
		return nil
	}
	e := &linkpb.TableEnded{Table: uint64(t.id), AbortedBy: uint64(t.offers.abortedBy), Aborters: t.offers.aborters()}
	for _, s := range t.members {
		if formerStay := s.vacated() && s.released != 0; s.Bot || formerStay {
			continue
		}
		s.addTo(e, t.policy)
		timedOutAway := t.policy.TracksPresence && !s.Attached && s.Unattended > 0 // covers tables where absence starts no auto-play
		abandoned := s.Auto || timedOutAway
		if abandoned && s.Resigned == 0 && s.Finished == 0 && !t.voided && t.policy.BarsLeavers {
			e.Abandoned = append(e.Abandoned, uint64(s.player))
		}
	}
	t.results.addAbsent(e)
	return e
}

// Voided reports whether the round was voided, and so has no final result.
func (t *Table) Voided() bool { return t.voided }

// Hand returns the current or last hand, for auditors. It is nil before the first deal, and after a void or a quarantine.
func (t *Table) Hand() game.Hand { return t.play }

// BotPrompt is an open prompt of a bot.
type BotPrompt struct {
	Seat    int
	Number  uint64
	Payload []byte        // for Game.Think
	Limit   time.Duration // the time limit by which the bot paces its answer
	Secret  bool          // the other seats must not learn that this seat was prompted
	Hold    time.Duration // minimum duration of the prompt's answer window, from its opening; 0 = it closes once all have answered
}

// BotPrompts returns the open prompts of the bots.
func (t *Table) BotPrompts() []BotPrompt {
	var open []BotPrompt
	for i, s := range t.seats {
		if s.Thinks() {
			p := t.play.Prompt(i)
			open = append(open, BotPrompt{
				Seat: i, Number: s.Prompt.Number, Payload: p.Payload, Limit: time.Duration(t.clock.BotLimit(i)) * time.Millisecond, Secret: p.Secret, Hold: t.play.Hold(),
			})
		}
	}
	return open
}

// Rules returns the canonical rules of the game.
func (t *Table) Rules() []byte { return t.rules }

// HasBots reports whether a bot sits at the table.
func (r *round) HasBots() bool {
	return slices.ContainsFunc(r.seats, func(s *seat) bool { return s.Bot })
}

// Game returns the game that is played at the table.
func (t *Table) Game() game.Game { return t.game }

// Players returns the players by seat; 0 = a bot.
func (t *Table) Players() []game.PlayerID {
	players := make([]game.PlayerID, len(t.seats))
	for i, s := range t.seats {
		players[i] = s.player
	}
	return players
}

// Queue returns the name of the queue that the table came from.
func (t *Table) Queue() string { return t.queue }

// Attachment says where a seat's pushes go.
type Attachment struct {
	Seat    int // seat index; at an open table, whose seats are renumbered, the player's chair, from 0
	Player  game.PlayerID
	Gateway string
	Session uint64
	Epoch   uint64
	Number  uint64 // for Detach.Attachment
	// CreditEndMS is the log time until which the time of a displaced seat is stopped; 0 = the seat is not displaced.
	CreditEndMS uint64
}

// Attachments returns the attachments of the attached players.
func (t *Table) Attachments() []Attachment {
	var all []Attachment
	for i, s := range t.members {
		if s.Attached {
			all = append(all, s.attachmentAt(i))
		}
	}
	return all
}

func (s *seat) attachmentAt(i int) Attachment {
	if s.stay != nil {
		i = int(s.stay.Chair) - 1
	}
	return Attachment{Seat: i, Player: s.player, Gateway: s.gateway, Session: s.session, Epoch: s.epoch, Number: s.attachment, CreditEndMS: s.CreditEnd}
}

// Events returns the events of a seat's stream after the given number, as far as they are still kept.
func (t *Table) Events(seat int, after uint64) []StreamEvent {
	s := &t.seats[seat].stream
	after = max(after, s.dropped)
	var events []StreamEvent
	for n := after + 1; n <= s.last(); n++ {
		events = append(events, StreamEvent{Number: n, Payload: s.at(n)})
	}
	return events
}

// Streaming returns the attachment to which a player's events are pushed, and the number of the last event. It reports false if there
// is none, or if the seat's stream has ended.
func (t *Table) Streaming(player game.PlayerID) (a Attachment, last uint64, ok bool) {
	for i, s := range t.members {
		if s.player == player && s.Attached && !s.Displaced() && !s.left && s.released == 0 && !t.Quarantined() {
			return s.attachmentAt(i), s.stream.last(), true
		}
	}
	return Attachment{}, 0, false
}

// Hearers returns a player's name and the players that may receive a message from that player now, including the sender. A seat that
// has left the open hand (game.Leaver) may know hidden state, so only such seats receive its messages. The rules may narrow that further
// (game.Addresser). It changes nothing.
func (t *Table) Hearers(player game.PlayerID, epoch uint64) (name string, hearers []game.PlayerID, err error) {
	seat, s, err := t.member(uint64(player))
	switch {
	case err != nil:
		return "", nil, err
	case s.vacated():
		return "", nil, game.Errorf(wirepb.Code_NOT_SEATED, "player %d has left table %v", player, t.id)
	case epoch < s.epoch:
		return "", nil, game.Errorf(wirepb.Code_SUPERSEDED, "epoch %d, the seat is at %d", epoch, s.epoch)
	}
	left := func(int) bool { return false }
	if l, leaves := t.play.(game.Leaver); leaves && t.phase == tablepb.Phase_PLAYING {
		left = func(i int) bool { return i != noSeat && l.Left(i) }
	}
	audience := chatAudience(t.audiences().Chat, seat)
	for i, other := range t.members {
		addressed := other == s || audience.Has(i)
		if mayHear := left(i) || !left(seat); addressed && mayHear && !other.Bot && !other.vacated() {
			hearers = append(hearers, other.player)
		}
	}
	return s.name, hearers, nil
}

// practice reports whether one player plays against bots, without time limits, at a table that no other player can join. Hints then
// harm no opponent.
func (c *clocks) practice() bool { return c.policy.Untimed && c.People() == 1 && c.roster == nil }

// Question is a player's open prompt, with everything that the player may know.
type Question struct {
	Rules, View, Payload []byte // the input of game.Adviser
}

// Practised returns the input for a hint about one of a player's prompts at a practice table. It does not change the table.
// Its errors carry a Code.
func (t *Table) Practised(player game.PlayerID, epoch, prompt uint64) (Question, error) {
	i, s, err := t.seatOf(uint64(player))
	switch {
	case err != nil:
		return Question{}, err
	case epoch < s.epoch:
		return Question{}, game.Errorf(wirepb.Code_SUPERSEDED, "epoch %d, the seat is at %d", epoch, s.epoch)
	case !t.clock.practice():
		return Question{}, game.Errorf(wirepb.Code_NOT_PRACTICE, "the table has a clock, or several people")
	case prompt > s.stream.last():
		return Question{}, game.Errorf(wirepb.Code_PROMPT_UNKNOWN, "prompt %d, the stream ends at %d", prompt, s.stream.last())
	case prompt == 0 || prompt != s.Prompt.Number:
		return Question{}, game.Errorf(wirepb.Code_PROMPT_GONE, "prompt %d is closed", prompt)
	}
	return Question{t.rules, t.play.View(i), t.play.Prompt(i).Payload}, nil
}
