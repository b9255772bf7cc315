package table_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/rating"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/store"
)

// newcomers describes a table whose players play at no other.
func newcomers(table uint64, f fixture, hands uint32, timers *linkpb.Timers) *linkpb.CreateTable {
	spec := &linkpb.CreateTable{Hands: hands, Timers: timers}
	for seat := range f.scores {
		spec.Seats = append(spec.Seats, &linkpb.Seat{Player: 10*table + uint64(seat)})
	}
	return spec
}

// changes settles a round, and returns how far each rating is from a newcomer's.
func (l ledger) changes(table uint64, hands []store.HandResult) (changes []int64) {
	l.settle(table, hands...)
	for _, player := range hands[0].Players {
		p, err := l.store.Results.Profile(l.Context(), player)
		if errors.Is(err, store.ErrNotFound) { // no round has counted for the player
			p.Rating = 1000
		} else if err != nil {
			l.Error(err)
		}
		changes = append(changes, p.Rating-1000)
	}
	return changes
}

func TestQuittersAmongNewcomers(t *testing.T) {
	pairs, first, firstTwo := [][]int{{0, 2}, {1, 3}}, []int{0}, []int{0, 1}
	two, three, four, team, wolf := []int64{10, 0}, []int64{10, 2, 0}, []int64{3, 2, 1, 0}, []int64{10, 0, 10, 0}, []int64{0, 0, 0, 1}
	firstWins := func(int) []int64 { return []int64{1, 2} }
	firstTeamWins := func(int) []int64 { return []int64{1, 2, 1, 2} }
	const won, lost = "[138 -73] []", "[-73 138] [0]"
	l, table := newLedger(t), uint64(0)
	for _, c := range []struct {
		name    string
		fixture fixture
		timers  *linkpb.Timers
		hands   uint32
		steps   string
		want    string // the rating changes, and the seats that have quit without resigning; after a bar, those of level 17
	}{
		{"an early forfeit", fixture{scores: two, active: first}, chessClock, 2, "wait wait 0:end", lost},
		{"a forfeit that the rules score", fixture{scores: three, active: first, fine: 6}, chessClock, 2, "0:end", "[-110 62 -110] [0]"},
		{"a forfeit that the rules place", fixture{scores: two, active: first, afterHand: firstWins}, chessClock, 2, "0:end", lost},
		{"a timeout function ends a hand", fixture{scores: two, active: first, timeout: true}, nil, 2, "wait wait 0:end", won + "|" + lost},
		{"the same in a match", fixture{scores: two, active: first, timeout: true}, matchTimers, 2, "wait wait 0:end", won + "|" + lost},
		{"a phase ends a hand", fixture{scores: two, active: first, hurry: true}, nil, 2, "wait wait 0:end", won + "|" + lost},
		{"the bot plays the last hand", fixture{scores: three, active: first}, nil, 2, "0:end 0:leave", "[-110 62 -110] [0]"},
		{"the bot plays most hands", fixture{scores: two, active: first}, nil, 3, "wait wait wait wait 0:end", won + "|" + lost},
		{"nobody moves", fixture{scores: two}, chessClock, 1, "", "[-73 -73] [0 1]"},
		{"a timeout makes the round unrated", fixture{scores: two, active: first, timeout: true, unrated: true}, nil, 1, "", "[0 0] []|" + lost},

		{"a move makes the round unrated", fixture{scores: two, active: first, unrated: true}, nil, 1, "0:end", "[0 0] []"},
		{"the bot makes one move", fixture{scores: two, active: first}, nil, 2, "wait wait 0:end", won},
		{"a player reconnects", fixture{scores: two, active: first}, nil, 2, "0:leave wait 0:return wait 0:end", won},
		{"a timeout function skips one move", fixture{scores: two, active: first, timeout: true, skips: true}, nil, 1, "wait 0:end", won},
		{"the opponent resigns after a missed move", fixture{scores: two, active: first, timeout: true, skips: true}, nil, 1, "wait 1:resign", won},
		{"a draw follows a missed move", fixture{scores: two, active: first, timeout: true, skips: true}, nil, 1, "wait 0:draw 1:draw", "[0 0] []"},
		{"the opponent of an absent player resigns", fixture{scores: two, active: first, timeout: true, skips: true}, nil, 1, "0:leave wait wait wait 1:resign", "[-73 -73] [0]"},
		{"the opponent resigns after many missed moves", fixture{scores: two, active: first}, nil, 3, "wait wait wait wait 1:resign", won + "|[-73 -73] [0]"},
		{"a phase ends after a move", fixture{scores: two, active: first, hurry: true}, nil, 1, "0:pass", won},

		{"no player answers", fixture{scores: three, hurry: true}, nil, 1, "", "[130 62 -110] []|[-110 -110 -110] [0 1 2]"},
		{"a player leaves a phase", fixture{scores: two, active: first, hurry: true}, nil, 2, "0:leave", lost},
		{"a player leaves after its last move", fixture{scores: two, active: first, pause: true}, nil, 2, "wait wait wait 0:end 0:leave", won},
		{"a player leaves a finished seat", fixture{scores: three, active: firstTwo}, nil, 1, "0:finish 0:leave", "[130 62 -110] []|[-110 62 -110] [0]"},
		{"a player is away from a match", fixture{scores: two, active: first, timeout: true}, matchTimers, 1, "0:leave", won + "|" + lost},
		{"a gateway fails", fixture{scores: two, active: first}, nil, 2, "0:lose", won + "|" + lost},
		{"a gateway's failure makes a seat forfeit", fixture{scores: two, active: first}, chessClock, 2, "0:end 0:lose", won + "|" + lost},
		{"a player leaves after a gateway's failure", fixture{scores: two, active: first}, nil, 2, "0:lose 0:return 0:leave", lost},

		{"the wolf wins", fixture{scores: wolf}, nil, 1, "0:end", "[-19 -19 -19 120] []"},
		{"a villager resigns", fixture{scores: wolf, concedes: true}, nil, 1, "0:resign", "[-132 -19 -19 120] []"},
		{"a villager forfeits", fixture{scores: wolf, active: first, concedes: true}, chessClock, 1, "", "[-132 -19 -19 120] [0]"},
		{"a villager is fined", fixture{scores: wolf, fine: 6}, nil, 2, "0:end wait 0:resign", "[-132 -19 -19 120] []"},
		{"a villager is fined before a pause", fixture{scores: wolf, fine: 6, pause: true}, nil, 2, "0:end wait wait 0:resign", "[-132 -19 -19 120] []"},
		{"the winning wolf resigns", fixture{scores: wolf, concedes: true}, nil, 1, "3:resign", "[-19 -19 -19 -132] []"},
		{"the losing wolf resigns", fixture{scores: []int64{1, 1, 1, 0}, concedes: true}, nil, 1, "3:resign", "[21 21 21 -132] []"},
		{"a hand without a result", fixture{scores: wolf, active: first, noResign: true}, chessClock, 1, "", "[-132 8 8 8] [0]"},
		{"the last of four resigns", fixture{scores: four, fine: 6}, nil, 2, "0:end wait 3:resign", "[120 81 17 -132] []"},
		{"all others resign", fixture{scores: three, active: []int{2}}, nil, 2, "2:end 0:resign 1:resign", "[-110 -110 130] []"},

		{"a team's early forfeit", fixture{scores: team, teams: pairs, active: first}, chessClock, 2, "wait wait 0:end", "[-132 -73 138 -73] [0]|[-132 -73 -73 -73] [0]"},
		{"a team's last forfeit", fixture{scores: team, teams: pairs, active: first}, chessClock, 2, "0:end", "[-132 138 -73 138] [0]"},
		{"a team's last forfeit that the rules place", fixture{scores: team, teams: pairs, active: first, afterHand: firstTeamWins}, chessClock, 1, "", "[-132 -73 138 -73] [0]|[-132 -73 -73 -73] [0]"},
		{"a team's resignation that the rules place", fixture{scores: team, teams: pairs, fine: 6, afterHand: firstTeamWins}, nil, 1, "0:resign", "[-132 138 -73 138] []"},
		{"auto-play beats the other team", fixture{scores: team, teams: pairs, active: firstTwo}, nil, 1, "0:resign 1:end", "[-132 -73 138 -73] []|[-132 -73 -73 -73] []"},
		{"a teammate leaves", fixture{scores: team, teams: pairs, active: first}, nil, 1, "0:leave", "[-132 -73 138 -73] [0]|[-132 -73 -73 -73] [0]"},
		{"the bot plays a team's last move", fixture{scores: team, teams: pairs, active: first}, nil, 1, "", "[138 -73 138 -73] []|[-132 -73 -73 -73] [0]"},
		{"auto-play loses to the other team", fixture{scores: team, teams: pairs, active: firstTwo}, nil, 1, "1:resign 0:end", "[138 -132 138 -73] []"},
	} {
		wants := strings.Split(c.want, "|")
		for level, want := range map[versions.Feature]string{versions.TrueResults: wants[0], versions.OwnPlay: wants[len(wants)-1]} {
			c.fixture.inBothForms(t, fmt.Sprint(c.name, " at level ", level), func(t *testing.T, f fixture) {
				table++
				r := f.open(t, level.Level(), newcomers(table, f, c.hands, c.timers))
				r.play(c.steps)
				hands, ended := r.finish()
				forfeited := hands[len(hands)-1].Forfeited
				if got := fmt.Sprint(l.changes(table, hands), forfeited); got != want {
					t.Errorf("got %s, want %s", got, want)
				}
				for seat, result := range ended.SeatResults {
					if result.Forfeited != slices.Contains(forfeited, seat) {
						t.Errorf("the players are sent %v", ended.SeatResults)
					}
				}
			})
		}
	}
}

// A bot is never attached, so a deadline that passes must not make it a player who has left.
func TestLateBotIsNoQuitter(t *testing.T) {
	for _, hurry := range []bool{false, true} {
		f := fixture{scores: []int64{0, 2, 10}, active: []int{2}, hurry: hurry, strength: game.Strong}
		r := f.open(t, versions.TrueResults.Level(), &linkpb.CreateTable{Seats: withBot()})
		if hands, _ := r.finish(); len(hands[0].Forfeited) > 0 {
			t.Errorf("hurry = %t: the seats %v have quit", hurry, hands[0].Forfeited)
		}
	}
}

// naming is a game whose hands end with a timeout, and report it as result does.
type naming struct {
	game.Game
	result game.Result
}

type namingHand struct {
	game.Hand
	result game.Result
}

func (g naming) Traits() game.Traits { return game.TraitsOf(g.Game) }

func (g naming) Deal(s game.Setup) (game.Hand, error) {
	h, err := g.Game.Deal(s)
	return namingHand{h, g.result}, err
}

func (g naming) Restore(snapshot []byte) (game.Hand, error) {
	h, err := g.Game.Restore(snapshot)
	return namingHand{h, g.result}, err
}

func (h namingHand) Timeouts(seats []int) (game.Step, error) { return h.Timeout(seats[0]) }

func (h namingHand) Result() (game.Result, bool) {
	r, over := h.Hand.Result()
	if over {
		r.TimedOut, r.Forfeited, r.Out = h.result.TimedOut, h.result.Forfeited, h.result.Out
	}
	return r, over
}

// Two seats are late. If the hand says that it was lost on time, those that it names have forfeited, and both if it names none.
func TestWhoForfeitsAHandThatIsLostOnTime(t *testing.T) {
	for _, c := range []struct {
		result game.Result
		want   string
	}{
		{game.Result{}, "[]"},
		{game.Result{TimedOut: true}, "[0 1]"},
		{game.Result{TimedOut: true, Forfeited: []int{0}}, "[0]"},
		{game.Result{TimedOut: true, Out: []int{1}}, "[1]"},
	} {
		r := fixture{scores: []int64{0, 0, 10}, active: []int{0, 1}, timeout: true}.open(t, versions.TrueResults.Level(), &linkpb.CreateTable{})
		r.g = naming{r.g, c.result}
		if hands, _ := r.finish(); fmt.Sprint(hands[0].Forfeited) != c.want {
			t.Errorf("%+v: the seats %v have forfeited, want %s", c.result, hands[0].Forfeited, c.want)
		}
	}
}

// dropout is a generated round in which one seat may stop playing.
type dropout struct {
	fixture
	length      uint32
	timers      *linkpb.Timers
	seat, other int
}

func randomDropout(rng *rand.Rand) dropout {
	d := dropout{fixture: randomFixture(rng), length: 1 + rng.Uint32N(3), timers: []*linkpb.Timers{nil, matchTimers, chessClock}[rng.IntN(3)]}
	seats := rng.Perm(len(d.scores))
	d.seat, d.other, d.roundOver = seats[0], seats[1], false
	d.dodges, d.hurry = rng.IntN(2) == 0, rng.IntN(5) == 0
	if len(seats) > 2 && rng.IntN(2) == 0 { // hidden sides, of which the seat's loses
		d.teams, d.afterHand, d.dodges, d.noResign, d.concedes = nil, nil, false, false, true
		winners := 1 + rng.IntN(len(seats)-2)
		for i, seat := range seats {
			d.scores[seat] = 0
			if i >= len(seats)-winners {
				d.scores[seat] = 1
			}
		}
	}
	return d
}

// play plays the round, and has the seat stop playing in a hand. After "stall", it plays the later hands.
func (d dropout) play(t *testing.T, table uint64, way string, hand uint32) ratedRound {
	d.active = []int{d.seat}
	if way == "resign" {
		d.active = append(d.active, d.other)
	}
	r := d.open(t, versions.Levels().Max, newcomers(table, d.fixture, d.length, d.timers))
	mover, stopped := d.seat, false
	for !r.table.Over() {
		m := r.table.Message()
		stops := m.Hand == hand && m.Phase == tablepb.Phase_PLAYING
		switch {
		case stops && !stopped && way != "stall":
			r.act(d.seat, way)
			mover, stopped = d.other, true
		case stops && way == "stall", m.Seats[mover].Prompt.GetNumber() == 0:
			r.wait()
		default:
			r.act(mover, "end")
		}
	}
	hands, ended := r.finish()
	return ratedRound{fixture: d.fixture, hands: hands, last: hands[len(hands)-1], ended: ended}
}

// byStandings returns how far each rating is from a newcomer's if the places that the players were sent decide.
func byStandings(before []rating.Rating, r ratedRound) (changes []int64) {
	merits := slices.Clone(r.ended.Totals)
	for seat, place := range r.ended.Places {
		merits[seat] = -int64(place)
	}
	after := rating.TeamRound(before, merits, r.last.Teams)
	if r.ended.UnratedReason == "idle" {
		after = before
	}
	for _, own := range after {
		changes = append(changes, own.Shown()-1000)
	}
	return changes
}

// Each generated game is played to its end, and then again for each way in which one seat can stop playing in each hand.
func TestQuittingNeverPaysAndStayingNeverCosts(t *testing.T) {
	t.Parallel()
	l, table, checked := newLedger(t), uint64(0), make(map[string]bool)
	seeds := []uint64{172, 183, 197} // the rules give teammates different places
	for seed := range uint64(25) {
		seeds = append(seeds, seed)
	}
	for _, seed := range seeds {
		d := randomDropout(rand.New(rand.NewPCG(seed, 17)))
		table += 2
		r := d.play(t, table, "", 0)
		before := l.warmUp(table+1, r)
		played := l.changes(table, r.hands)
		for i := range 3 * d.length {
			way, hand := []string{"resign", "leave", "stall"}[i%3], 1+i/3
			table += 2
			r := d.play(t, table, way, hand)
			l.warmUp(table+1, r)
			got := l.changes(table, r.hands)
			check := func(property string, seat int, most int64) {
				checked[property] = true
				if got[seat] > most {
					t.Errorf("%s: seed %d, %s in hand %d of %+v: seat %d gets %d, want at most %d", property, seed, way, hand, d, seat, got[seat], most)
				}
			}
			autoPlays := way == "leave" && d.timers == chessClock
			botMoves := !d.noBot && (d.timers == nil || autoPlays)
			answered := botMoves || d.timeout || d.hurry // the rules have an answer to a missed move
			connected := way == "stall" || way == "leave" && d.timers == matchTimers
			standings := byStandings(before, r)
			if connected && answered {
				checked["a player who stays is rated by the standings"] = true
				if !slices.Equal(got, standings) {
					t.Errorf("seed %d, %s in hand %d of %+v: the ratings change by %v, and by the standings %v", seed, way, hand, d, got, standings)
				}
				continue
			}
			check("a quitter is no better than the last of all", d.seat, worstLastPlace(before, d.seat, nil)-1000)
			for seat := range d.scores {
				switch {
				case seat == d.seat:
				case way == "leave" && answered:
					checked["the others are rated by the standings if no hand is given up"] = true
					if got[seat] < standings[seat] {
						t.Errorf("seed %d, hand %d of %+v: seat %d gets %d, and by the standings %d", seed, hand, d, seat, got[seat], standings[seat])
					}
				case slices.Contains(r.last.Defeated, seat):
					check("ending the round loses it for the side", seat, min(played[seat], worstLastPlace(before, seat, r.last.Teams)-1000))
				case d.teams != nil && way != "resign" && len(r.last.Defeated) == 0:
					checked["teams are rated by the standings after a forfeit that does not end the round"] = true
					if got[seat] != standings[seat] {
						t.Errorf("seed %d, %s in hand %d of %+v: seat %d gets %d, and by the standings %d", seed, way, hand, d, seat, got[seat], standings[seat])
					}
				case r.sideOf(seat) == r.sideOf(d.seat):
					check("a teammate gains no more than by play or the standings", seat, max(played[seat], standings[seat]))
				case d.concedes:
					check("its hidden partners and their opponents gain nothing", seat, played[seat])
				}
			}
		}
	}
	if len(checked) != 7 {
		t.Errorf("the rounds miss a property: %v", checked)
	}
}

func TestPlayersLearnOfALoadTest(t *testing.T) {
	guest, l := store.LoadTestName(1, 1), newLedger(t)
	for i, c := range []struct{ queue, first, second, want string }{
		{"standard", "ann", "bo", ""}, {"standard", "ann", guest, "load_test"}, {store.LoadTestQueue, "ann", "bo", "load_test"},
		{store.LoadTestQueue, guest, store.LoadTestName(1, 2), ""},
	} {
		f, table := fixture{scores: []int64{10, 0}, active: []int{0}}, uint64(i+1)
		spec := newcomers(table, f, 1, nil)
		spec.Queue, spec.Seats[0].Name, spec.Seats[1].Name = c.queue, c.first, c.second
		r := f.open(t, versions.OwnPlay.Level(), spec)
		r.play("0:end")
		hands, ended := r.finish()
		rated := l.changes(table, hands)[0] != 0
		if ended.Unrated == rated || ended.UnratedReason != c.want {
			t.Errorf("%+v: rated %t, and the players are sent %v", c, rated, ended)
		}
	}
}

// tinyWith is a game with its own payload format and some traits.
type tinyWith struct {
	tabletest.Game
	traits game.Traits
}

func (g tinyWith) Traits() game.Traits { return g.traits }

// A late discard can be the last of a hand of mahjong. At a table of level 17, the player who then plays on has not quit.
func TestLegalTimeoutThatEndsAHand(t *testing.T) {
	mahjong, err := tablegame.New(tablegame.Config{})
	if err != nil {
		t.Fatal(err)
	}
	for traits, want := range map[game.Traits]string{{}: "[0]", {NoTimeout: true}: "[]", {LegalTimeout: game.TraitsOf(mahjong).LegalTimeout, MinSeats: 4}: "[]"} {
		g := tinyWith{traits: traits}
		spec := newcomers(1, fixture{scores: make([]int64, g.Seats())}, 2, nil)
		spec.Table, spec.Secret, spec.Game = uint64(tableID), make([]byte, 32), g.Name()
		spec.Rules, _ = g.Rules([]byte(`{"turns":1}`))
		timing := &tablepb.Timing{AttachMs: 1000, IntermissionMs: 1000, AutoMs: 500, Clock: &tablepb.Clock{}}
		policy.Resolve(timing, policy.Game{Traits: game.TraitsOf(g)}, spec, versions.OwnPlay.Level())
		h := &history{T: t, rng: rand.New(rand.NewPCG(1, 1)), now: 1000, g: g, create: &tablepb.Create{Spec: spec, Timing: timing}}
		h.start()
		r := fixtureRound{h, make(map[[2]uint64][]byte)}
		for _, s := range spec.Seats {
			r.apply(attachCommand(s.Player, 1, 0))
		}
		for moves := 0; !r.table.Over(); {
			m := r.table.Message()
			i := slices.IndexFunc(m.Seats, func(s *tablepb.Seat) bool { return s.Prompt.GetNumber() != 0 })
			if late := m.Hand == 1 && moves == g.Seats(); late || i < 0 {
				r.wait()
				continue
			}
			r.apply(from(m.Seats[i], &tablepb.Move{Prompt: m.Seats[i].Prompt.Number, Move: []byte{2}}))
			moves++
		}
		last, _ := r.table.Result(2)
		if got := fmt.Sprint(last.Forfeited); got != want || !last.Last {
			t.Errorf("%+v: the seats %s have quit, want %s", traits, got, want)
		}
	}
}

func TestBotThatForfeitsIsNoQuitter(t *testing.T) {
	for _, level := range []versions.Feature{versions.OwnPlay, versions.TrueResults} {
		r := fixture{scores: []int64{10, 2, 0}, active: []int{2}, timeout: true}.open(t, level.Level(), &linkpb.CreateTable{Seats: withBot()})
		r.g = naming{r.g, game.Result{TimedOut: true, Out: []int{2}}}
		if hands, ended := r.finish(); len(hands[0].Forfeited) > 0 || ended.SeatResults[2].Forfeited {
			t.Errorf("level %d: the seats %v have quit, and the players are sent %v", level.Level(), hands[0].Forfeited, ended.SeatResults)
		}
	}
}
