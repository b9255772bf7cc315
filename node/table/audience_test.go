package table_test

import (
	"slices"
	"testing"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// whispers is an open table of the players 1 to 3. Seat 0 signals to seat 1 and spectators. Its chat reaches nobody before the hand's
// first move, and then seat 1. Seat 1 is heard by seat 2 and those without a seat, and seat 2 only by the latter.
func whispers(t *testing.T, signalled int) *lounge {
	rules := anteRules()
	rules.SignalTo = func(_ *ante, seat int) []int { return [][]int{{signalled, game.Public}, nil, nil, nil, nil}[seat] }
	rules.ChatTo = func(s *ante, seat int) []int {
		if seat == 0 && s.Left == len(s.Cards) {
			return []int{0}
		}
		return [][]int{{1}, {2, game.Public}, {game.Public}, nil, nil}[seat]
	}
	return newLoungeOf(t, typed.New(rules), chairs(5, 0), func(*tablepb.Create) {}, 1, 2, 3)
}

func (l *lounge) wantHearers(player game.PlayerID, want ...game.PlayerID) {
	l.Helper()
	for _, tb := range []*table.Table{l.table, l.restored()} {
		_, got, err := tb.Hearers(player, 1)
		if unheard := tb.Unheard(player); err != nil || !slices.Equal(got, want) || unheard != (len(want) == 1) {
			l.Errorf("player %d is heard by %v, unheard %v, %v; want %v", player, got, unheard, err, want)
		}
	}
}

func TestChatFollowsTheRulesDuringAHand(t *testing.T) {
	l := whispers(t, 1)
	l.wantHearers(1, 1)
	l.wantHearers(2, 2, 3)
	l.wantHearers(3, 3)
	l.join(4)
	l.wantHearers(2, 2, 3, 4)
	l.wantHearers(3, 3, 4)
	l.wantHearers(4, 4)
	l.play()
	l.wantHearers(1, 1, 2)

	// A silenced player gains no voice by leaving and returning.
	l.send(3, &tablepb.Move{Resign: true})
	l.wantHearers(2, 2, 4)
	l.unbind()
	l.join(3)
	l.wantHearers(4, 4, 3)
	l.wantHearers(3, 4, 3)

	l.finishHand()
	for player := range game.PlayerID(4) {
		l.wantHearers(player+1, 1, 2, 4, 3)
	}
}

func TestSignalAudiencesLastForAHand(t *testing.T) {
	l := whispers(t, 1)
	want := []game.Audience{game.Audience(0).With(1).With(game.Public), 0, 0}
	for _, tb := range []*table.Table{l.table, l.restored()} {
		if hand, got := tb.SignalAudiences(); hand != 1 || !slices.Equal(got, want) {
			t.Errorf("hand %d has %v, want %v", hand, got, want)
		}
	}
	l.finishHand()
	if _, got := l.table.SignalAudiences(); got != nil {
		t.Errorf("between hands: %v", got)
	}
	if _, got := newLounge(t, chairs(3, 0), 1, 2).table.SignalAudiences(); got != nil {
		t.Errorf("a game without SignalTo has %v", got)
	}
}

func TestChecksumCoversAudiences(t *testing.T) {
	check := func(signalled int) *tablepb.Check { return whispers(t, signalled).table.Checking().GetCheck() }
	if a, same, other := check(1), check(1), check(2); a.Sum != same.Sum || a.Sum == other.Sum || a.Outcome != other.Outcome {
		t.Errorf("%v and %v, and with another audience %v", a, same, other)
	}
}

func TestDelayedChatReachesNoNewListener(t *testing.T) {
	l := whispers(t, 1)
	refused := func(tb *table.Table, player game.PlayerID, seen uint64) bool {
		return game.CodeOf(tb.CheckSeen(player, seen), accepted) == wirepb.Code_PROMPT_GONE
	}
	first, second := l.guests[1].last, l.guests[2].last
	l.join(4)
	if refused(l.table, 1, first) || refused(l.restored(), 1, l.guests[1].last) {
		t.Error("a message is refused although the rules name the same seats")
	}
	l.play()
	if !refused(l.table, 1, first) || !refused(l.restored(), 1, first) {
		t.Error("a message reaches a seat that could not hear it when it was written")
	}
	if refused(l.table, 1, l.guests[1].last) || refused(l.table, 1, 0) || refused(l.table, 2, second) {
		t.Error("a current message, one without a number, or one of a seat with the same audience is refused")
	}
	l.table = l.restored()
	l.join(5)
	if !refused(l.table, 1, first) {
		t.Error("a restored table has forgotten that an audience may have grown")
	}
	second = l.guests[2].last
	l.finishHand()
	if !refused(l.table, 2, second) {
		t.Error("a message of the hand reaches everybody after it")
	}
	between := l.guests[2].last
	l.nextHand()
	if refused(l.table, 2, between) {
		t.Error("a message is refused although its audience has only shrunk")
	}

	plain := newLounge(t, chairs(3, 0), 1, 2)
	plain.nextHand()
	if refused(plain.restored(), 1, 1) {
		t.Error("a game without audiences refuses a late message")
	}
}

// silentGame is a game.Game of its own kind, whose hands let everybody signal and nobody talk, even after their end.
type silentGame struct{ game.Game }

type silentHand struct{ game.Hand }

func (g silentGame) Traits() game.Traits { return game.TraitsOf(g.Game) }

func (g silentGame) Deal(s game.Setup) (game.Hand, error) {
	h, err := g.Game.Deal(s)
	return silentHand{h}, err
}

func (silentHand) SignalTo(int) game.Audience { return game.Everybody }
func (silentHand) ChatTo(int) game.Audience   { return 0 }

func TestAddresserGovernsOnlyItsOpenHand(t *testing.T) {
	l := newLoungeOf(t, silentGame{anteGame()}, chairs(2, 0), func(*tablepb.Create) {}, 1, 2)
	for _, want := range []struct{ hearers, signalling int }{{1, 2}, {2, 0}} {
		_, hearers, err := l.table.Hearers(1, 1)
		if _, signals := l.table.SignalAudiences(); err != nil || len(hearers) != want.hearers || len(signals) != want.signalling {
			t.Errorf("in phase %v, player 1 is heard by %v, %v, and the signals go to %v", l.table.Phase(), hearers, err, signals)
		}
		l.finishHand()
	}
}
