package table

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A plain archive is a hand without a table: the deal, and the calls that were made to its game.Hand. Uploaded hands are stored in
// this form, so that nothing remains of the table that the uploader claims to have played at.

const (
	// plainVersion is the version of HandArchive messages that hold a PlainHand.
	plainVersion = 2
	// maxCalls limits the calls in a plain hand. It is more than any real hand needs.
	maxCalls = 3000
	// maxPause caps the time between two recorded calls in a plain archive, in ms, so that viewers of the replay never wait longer.
	maxPause = 60_000
	// stepMs is the duration assumed for a call whose time is unknown, in ms.
	stepMs = 1000
)

var errLong = errors.New("the hand takes too long")

// Recorded replays an archive of any kind, and returns the game's name and the calls that were made to its hand. The archive may be
// untrusted.
func Recorded(archive []byte, games func(name string) (game.Game, bool)) (string, game.Recorded, error) {
	if a := plain(archive); a != nil {
		return a.GetPlain().GetGame(), recorded(a), nil
	}
	s := new(callRecorder)
	t, err := replay(archive, func(name string) (game.Game, bool) {
		g, ok := games(name)
		return recordingGame{g, s}, ok
	}, witness{
		needsRules: true,
		before:     func(t *Table, e *wirepb.ArchiveEntry, _ *tablepb.Command) { s.now = e.GetLogMs() + t.witness.skew },
	}, nil)
	if err != nil && s.timed {
		return "", game.Recorded{}, errNeedsTable
	}
	if err != nil {
		return "", game.Recorded{}, err
	}
	if t.seats.resigned() != nil {
		return "", game.Recorded{}, errors.New("a hand with a resigned seat cannot be replayed without its table")
	}
	s.Stake, s.Setup.Players, s.Setup.Data, s.Setup.Untimed, s.Setup.Late = t.stake, nil, nil, false, ""
	s.Setup.Hand, s.Setup.Carried, s.Setup.OpenSeats = 0, nil, false
	if t.policy.FullContract && !endsAlike(s.Recorded, t.game.(recordingGame).Game, t.play) {
		return "", game.Recorded{}, errNeedsTable
	}
	return t.game.Name(), s.Recorded, nil
}

var errNeedsTable = errors.New("a hand that depends on its players, setup data or clocks cannot be replayed without its table")

// endsAlike reports whether the recorded calls alone give the same result as the hand that was played at a table.
func endsAlike(r game.Recorded, g game.Game, played game.Hand) bool {
	h, err := dealPlain(r, g)
	for n := 0; n < len(r.Calls) && err == nil; n++ {
		_, err = callPlain(r, g, h, n)
	}
	if err != nil {
		return false
	}
	got, over := h.Result()
	want, _ := played.Result()
	return over && slices.Equal(got.Scores, want.Scores) && bytes.Equal(got.Summary, want.Summary)
}

// callRecorder records the calls to a hand, starting at its deal.
type callRecorder struct {
	game.Recorded
	now   uint64
	timed bool // the hand implements game.Phased, which the recording wrapper does not forward
}

type recordingGame struct {
	game.Game
	s *callRecorder
}

func (g recordingGame) Traits() game.Traits { return game.TraitsOf(g.Game) }

func (g recordingGame) Deal(setup game.Setup) (game.Hand, error) {
	h, err := g.Game.Deal(setup)
	if err != nil {
		return nil, err
	}
	g.s.Recorded = game.Recorded{Setup: setup}
	return g.s.follow(h), nil
}

// Restore restores the hand before the one being recorded. Any calls recorded for it are discarded at the next deal.
func (g recordingGame) Restore(snapshot []byte) (game.Hand, error) {
	h, err := g.Game.Restore(snapshot)
	if err != nil {
		return nil, err
	}
	return g.s.follow(h), nil
}

// follow wraps a hand for recording. It preserves Concealer and Leaver if the hand has both, because they affect the table.
func (s *callRecorder) follow(h game.Hand) game.Hand {
	of := hand{h, s}
	_, s.timed = h.(game.Phased)
	conceals, can := h.(game.Concealer)
	leaves, also := h.(game.Leaver)
	if can && also {
		return struct {
			hand
			game.Concealer
			game.Leaver
		}{of, conceals, leaves}
	}
	return of
}

type hand struct {
	game.Hand
	s *callRecorder
}

func (h hand) Finished(seat int) bool {
	f, is := h.Hand.(game.Finisher)
	return is && f.Finished(seat)
}

func (h hand) Lists(prompt, move []byte) bool {
	l, is := h.Hand.(game.Lister)
	return is && l.Lists(prompt, move)
}

func (h hand) Conclude(e game.Ending) (game.Conclusion, error) { return game.Conclude(h.Hand, e) }

func (h hand) did(step game.Step, err error, c game.Call) (game.Step, error) {
	switch {
	case err != nil:
		return step, err
	case len(h.s.Calls) == maxCalls:
		return step, errLong
	}
	c.AtMs = h.s.now
	h.s.Calls = append(h.s.Calls, c)
	return step, nil
}

func (h hand) Move(seat int, move []byte) (game.Step, error) {
	step, err := h.Hand.Move(seat, move)
	return h.did(step, err, game.Call{What: game.Moved, Seat: seat, Move: move})
}

func (h hand) Timeout(seat int) (game.Step, error) {
	step, err := h.Hand.Timeout(seat)
	return h.did(step, err, game.Call{What: game.TimedOut, Seat: seat})
}

func (h hand) Auto(seat int) (game.Step, error) {
	step, err := h.Hand.Auto(seat)
	return h.did(step, err, game.Call{What: game.Automatic, Seat: seat})
}

func (h hand) Release() (game.Step, error) {
	step, err := h.Hand.Release()
	return h.did(step, err, game.Call{What: game.Released})
}

var (
	kinds = map[game.CallKind]wirepb.ArchiveEntry_Kind{
		game.Moved: wirepb.ArchiveEntry_MOVE, game.TimedOut: wirepb.ArchiveEntry_TIMER,
		game.Automatic: wirepb.ArchiveEntry_BOT, game.Released: wirepb.ArchiveEntry_OTHER,
	}
	calls = map[wirepb.ArchiveEntry_Kind]game.CallKind{
		wirepb.ArchiveEntry_MOVE: game.Moved, wirepb.ArchiveEntry_TIMER: game.TimedOut,
		wirepb.ArchiveEntry_BOT: game.Automatic, wirepb.ArchiveEntry_OTHER: game.Released,
	}
)

// Plain replays a recorded hand and returns its archive, without a table id. The record may be untrusted: the error says where it
// breaks the rules.
func Plain(g game.Game, r game.Recorded) (*wirepb.HandArchive, error) {
	rules, err := g.Rules(r.Setup.Rules)
	if err != nil {
		return nil, err
	}
	a := &wirepb.HandArchive{Version: plainVersion, Seed: r.Setup.Seed[:], Plain: &wirepb.PlainHand{
		Game: g.Name(), GameVersion: max(r.Setup.Version, 1), Rules: rules, Dealer: uint32(r.Setup.Dealer), Stake: max(r.Stake, 1),
		Totals: r.Setup.Totals, Wall: r.Setup.Wall,
	}}
	if r.Setup.Seats != g.Seats() {
		a.Plain.Seats = uint32(r.Setup.Seats)
	}
	now, last := uint64(stepMs), uint64(0) // start above 0, because 0 means "time unknown"
	for i, c := range r.Calls {
		switch {
		case i == 0:
		case c.AtMs == 0:
			now += stepMs
		case c.AtMs > last:
			now += min(c.AtMs-last, maxPause)
		}
		last = max(last, c.AtMs)
		a.Entries = append(a.Entries, &wirepb.ArchiveEntry{Kind: kinds[c.What], LogMs: now, Seat: uint32(c.Seat), Command: c.Move})
	}
	h, err := playPlain(a, g, nil)
	if err != nil {
		return nil, err
	}
	if _, over := h.Result(); !over {
		return nil, errors.New("the hand does not end")
	}
	return a, nil
}

// plain decodes a plain archive. It returns nil for any other.
func plain(archive []byte) *wirepb.HandArchive {
	var a wirepb.HandArchive
	if proto.Unmarshal(archive, &a) != nil || a.GetVersion() != plainVersion || len(a.GetSeed()) != secretBytes {
		return nil
	}
	return &a
}

func recorded(a *wirepb.HandArchive) game.Recorded {
	p := a.GetPlain()
	r := game.Recorded{Stake: p.GetStake(), Setup: game.Setup{
		Rules: p.GetRules(), Seed: [32]byte(a.GetSeed()), Dealer: int(p.GetDealer()), Version: p.GetGameVersion(), Totals: p.GetTotals(), Wall: p.GetWall(),
		Seats: int(p.GetSeats()),
	}}
	for _, e := range a.GetEntries() {
		r.Calls = append(r.Calls, game.Call{What: calls[e.GetKind()], Seat: int(e.GetSeat()), Move: e.GetCommand(), AtMs: e.GetLogMs()})
	}
	return r
}

// dealPlain validates a recorded hand's setup, and deals the hand.
func dealPlain(r game.Recorded, g game.Game) (game.Hand, error) {
	seats := cmp.Or(r.Setup.Seats, g.Seats())
	switch {
	case seats < game.TraitsOf(g).MinSeats || seats > g.Seats():
		return nil, fmt.Errorf("%d seats", seats)
	case r.Setup.Dealer >= seats || r.Setup.Version > g.Version() || len(r.Setup.Totals) > seats:
		return nil, fmt.Errorf("dealer %d, version %d, %d totals", r.Setup.Dealer, r.Setup.Version, len(r.Setup.Totals))
	case len(r.Calls) > maxCalls:
		return nil, errLong
	}
	return g.Deal(r.Setup)
}

// callPlain makes call number n, from 0, of a recorded hand.
func callPlain(r game.Recorded, g game.Game, h game.Hand, n int) (step game.Step, err error) {
	c := r.Calls[n]
	if c.Seat >= cmp.Or(r.Setup.Seats, g.Seats()) {
		return step, fmt.Errorf("answer %d is of seat %d", n+1, c.Seat+1)
	}
	switch c.What {
	case game.Moved:
		step, err = h.Move(c.Seat, c.Move)
	case game.TimedOut:
		step, err = h.Timeout(c.Seat)
	case game.Automatic:
		step, err = h.Auto(c.Seat)
	case game.Released:
		step, err = h.Release()
	default:
		err = errors.New("nothing that a hand knows")
	}
	if err != nil {
		err = fmt.Errorf("answer %d, of seat %d: %w", n+1, c.Seat+1, err)
	}
	return step, err
}

// playPlain replays the hand of a plain archive. see, if not nil, is called before each recorded call.
func playPlain(a *wirepb.HandArchive, g game.Game, see func(n int, h game.Hand)) (game.Hand, error) {
	r := recorded(a)
	h, err := dealPlain(r, g)
	if err != nil {
		return nil, err
	}
	for n := range r.Calls {
		if see != nil {
			see(n, h)
		}
		if _, err := callPlain(r, g, h, n); err != nil {
			return nil, err
		}
	}
	return h, nil
}

// stored is playPlain for a stored archive, whose game it looks up by name.
func stored(a *wirepb.HandArchive, games func(string) (game.Game, bool), see func(n int, h game.Hand)) (game.Game, game.Hand, error) {
	g, ok := games(a.GetPlain().GetGame())
	if !ok {
		return nil, nil, fmt.Errorf("archive: game %q is not known", a.GetPlain().GetGame())
	}
	h, err := playPlain(a, g, see)
	return g, h, err
}

func plainTeller(a *wirepb.HandArchive, games func(string) (game.Game, bool)) (*Teller, error) {
	g, ok := games(a.GetPlain().GetGame())
	if !ok {
		return nil, fmt.Errorf("archive: game %q is not known", a.GetPlain().GetGame())
	}
	r := recorded(a)
	h, err := dealPlain(r, g)
	if err != nil {
		return nil, err
	}
	teller, step, n, at := new(Teller), game.Step{Events: h.Opening()}, 0, uint64(0)
	teller.step = func() (_ *Told, err error) {
		for _, e := range step.Events {
			teller.events = append(teller.events, &wirepb.HandEvent{AtMs: uint32(min(at, math.MaxUint32)), Step: uint32(n), Told: seatsTold(e)})
		}
		if n == len(r.Calls) {
			return toldPlain(a, g, h)
		}
		step, err = callPlain(r, g, h, n)
		at, n = r.Calls[n].AtMs, n+1
		return nil, err
	}
	return teller, nil
}

// toldPlain describes a plain hand that has been played to its end.
func toldPlain(a *wirepb.HandArchive, g game.Game, h game.Hand) (*Told, error) {
	told := new(Told)
	result, _ := h.Result()
	p := a.GetPlain()
	traits := game.TraitsOf(g)
	earned, err := traits.Scoring.Earned(result.Scores)
	if err != nil {
		return nil, err
	}
	told.Players = make([]game.PlayerID, len(earned))
	told.Info = &wirepb.HandInfo{
		Table: a.GetTable(), Hand: a.GetHand(), Dealer: p.GetDealer(), Summary: result.Summary,
		Opened: &wirepb.Opened{Game: p.GetGame(), Rules: p.GetRules(), Hands: 1, Stake: p.GetStake(), Json: traits.JSON, Scoring: traits.Scoring.Wire()},
	}
	for seat := range told.Players {
		told.Info.Opened.Seats = append(told.Info.Opened.Seats, &wirepb.SeatInfo{})
		told.Info.Scores = append(told.Info.Scores, earned[seat]*int64(p.GetStake()))
	}
	told.Info.Totals = told.Info.Scores
	return told, nil
}

func decidedPlain(a *wirepb.HandArchive, games func(string) (game.Game, bool), seat int) (all []Decision, err error) {
	_, _, err = stored(a, games, func(n int, h game.Hand) {
		if e := a.Entries[n]; e.GetKind() == wirepb.ArchiveEntry_MOVE && int(e.GetSeat()) == seat && h.Prompt(seat).Serial != 0 {
			all = append(all, Decision{uint32(n + 1), a.GetPlain().GetRules(), h.View(seat), h.Prompt(seat).Payload, e.GetCommand()})
		}
	})
	return all, err
}

// plainAt is HandAt for a plain archive.
func plainAt(a *wirepb.HandArchive, games func(string) (game.Game, bool), step uint32) (game.Hand, error) {
	var stood []byte
	g, _, err := stored(a, games, func(n int, h game.Hand) {
		if uint32(n+1) == step {
			stood = h.Snapshot()
		}
	})
	return standing(g, stood, err)
}
