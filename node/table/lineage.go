package table

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A build of a Go game checks every hand that another build has stored, before the hand takes a command. A newer build must keep each
// field of the state and prompt the same seats. If it does not, it is incompatible: the replica quarantines the table, which stops
// the rollout. An older build, after a rollback, drops the fields that it lacks or replays the hand from its record.

// Lineage relates the executable that has computed a hand to this replica's. It tells which of two builds with the same game version
// is the newer one.
type Lineage uint8

const (
	// UnknownBuild means that the log entry names no executable, as below cluster level 13. For a snapshot, it can also mean that this
	// node cannot identify its own.
	UnknownBuild Lineage = iota
	// SameBuild is this executable.
	SameBuild
	// OtherBuild is any executable that is not known to be the same or a later one.
	OtherBuild
	// LaterBuild first appeared in the shard's log after this executable had led the shard.
	LaterBuild
)

// foreign reports whether the executable is known to differ from the running one.
func (l Lineage) foreign() bool { return l >= OtherBuild }

// anotherBuild replaces the version in Quarantine.incompatible when the table is loaded from what another executable has written, so
// that this build is not blamed.
const anotherBuild = math.MaxUint32

// rereader is a hand whose state can be compared field by field; see package typed.
type rereader interface {
	CompareState(snapshot []byte) (lost, gained, changed string)
	Active(seat int) bool
	Reencode()
}

// compareBuild returns 1 if this build of g comes after the one with the given game version and lineage, -1 if before, and otherwise 0.
func compareBuild(g game.Game, version uint32, from Lineage) int {
	byLineage := [...]int{OtherBuild: 1, LaterBuild: -1}
	return cmp.Or(cmp.Compare(buildOf(g), max(version, 1)), byLineage[from])
}

// blameBuild marks this build as incompatible with a quarantined pinned table, if it is newer than a build that could play the
// table. able is that build's game version, and from its lineage.
func (s *supervision) blameBuild(able uint32, from Lineage) {
	if !s.Pinned() || !s.found || s.incompatible() || compareBuild(s.game, able, from) <= 0 {
		return
	}
	s.quarantine.Incompatible = buildOf(s.game)
	s.fault = &Fault{Why: string(s.quarantine.GetWhy()), Diverged: s.fault != nil && s.fault.Diverged, Incompatible: true}
}

// blameForCheck is blameBuild for the build of the leader that has logged a Check. Below cluster level 13, a match is assumed to come
// from another executable: stopping a rollout needlessly costs less than pausing the match.
func (s *supervision) blameForCheck(c *tablepb.Check, from Lineage) {
	if from == UnknownBuild && s.Correspondence() {
		from = OtherBuild
	}
	if c.GetBuild() != 0 {
		s.blameBuild(c.GetBuild(), from)
	}
}

// misfit says why a restored hand is not the one that was stored, or returns "". onlyDrops means that it merely lacks a field.
func (l seatList) misfit(h game.Hand) (why string, onlyDrops bool) {
	r, hasFields := h.(rereader)
	var lost, gained, changed string
	if hasFields {
		lost, gained, changed = r.CompareState(nil)
	}
	samePrompts := true
	for i, s := range l {
		prompted := h.Prompt(i).Serial != 0
		active := prompted
		if hasFields {
			active = r.Active(i)
		}
		samePrompts = samePrompts && active == prompted && prompted == (s.Prompt.Serial != 0)
	}
	switch {
	case changed != "":
		return fmt.Sprintf("this build reads another value from the state field %.64q", changed), false
	case lost != "":
		return fmt.Sprintf("this build lacks the state field %.64q", lost), gained == "" && samePrompts
	case !samePrompts:
		return "this build prompts other seats", false
	}
	return "", false
}

// checkHand checks the open hand of a table that has just been restored from the given message.
func (t *Table) checkHand(m *tablepb.Table, from Lineage) {
	direction := compareBuild(t.game, m.GetToldVersion(), from)
	if direction == 0 || !t.Pinned() || t.play == nil || t.phase != tablepb.Phase_PLAYING {
		return
	}
	err := panics.Try(func() error {
		why, onlyDrops := t.seats.misfit(t.play)
		switch earlierVersion := t.game.Version() < m.GetToldVersion(); {
		case why == "":
			return nil
		case direction > 0:
			return errors.New(why)
		case onlyDrops && earlierVersion:
			t.play.(rereader).Reencode()
			return nil
		}
		again, err := t.playAgain()
		if err != nil {
			return fmt.Errorf("%s, and %w", why, err)
		}
		t.play = again.play
		t.recallPrompts()
		return nil
	})
	if err == nil {
		return
	}
	t.game = standIn{name: t.game.Name(), version: t.version, seats: sizeOf(t.timing, len(t.seats)), pinned: t.timing.GetPinned(), build: t.game.Version()}
	t.enterQuarantine(err.Error())
	t.supervision.quarantine.Following = true
	t.supervision.fault = &Fault{Why: err.Error()}
}

// errOtherCourse gives no details, because they might reveal hidden state.
var errOtherCourse = errors.New("the hand's moves lead to other turns in this build")

// playAgain returns the table as this build computes it from the open hand's record.
func (t *Table) playAgain() (*Table, error) {
	archive := encode(&wirepb.HandArchive{
		Version: archiveVersion, Table: uint64(t.MatchID()), Hand: t.hand, Snapshot: t.record.deal, Seed: t.record.seed, Entries: t.record.all(),
	})
	r, err := newReplayer(archive, func(string) (game.Game, bool) { return t.game, true }, witness{})
	for err == nil && r.applied < len(r.a.Entries) {
		_, err = r.next()
	}
	samePrompt := func(a, b *seat) bool { return a.Prompt.Serial == b.Prompt.Serial && a.Prompt.Number == b.Prompt.Number }
	if err != nil || r.t.phase != tablepb.Phase_PLAYING || !slices.EqualFunc(r.t.seats, t.seats, samePrompt) {
		return nil, errOtherCourse
	}
	return r.t, nil
}

// adoptState continues from the leader's state after a Check in which the outcomes match but the states differ, so that no state
// computed by this build survives a rollback. An older build that cannot read the leader's state keeps its own.
func (t *Table) adoptState(c *tablepb.Check) {
	if len(c.GetState()) == 0 || t.play == nil || t.phase != tablepb.Phase_PLAYING {
		return
	}
	newer := compareBuild(t.game, c.GetBuild(), t.cmd.leader) > 0
	bothFresh := !t.supervision.inherited && !c.GetInherited()
	mustAgree := newer && bothFresh && c.GetBuild() == t.game.Version()
	err := panics.Try(func() error {
		h, err := t.game.Restore(c.GetState())
		if err != nil {
			return errors.New(rejectedState)
		}
		if why, _ := t.seats.misfit(h); why != "" {
			return errors.New(why)
		}
		if mustAgree {
			if err := agrees(t.play, c.GetState()); err != nil {
				return err
			}
		}
		t.play, t.supervision.inherited = h, true
		t.recallPrompts()
		return nil
	})
	if err != nil && newer {
		t.diverge(err.Error())
	}
}

// agrees checks that a hand has the field values of a snapshot that another build of the same version has computed.
func agrees(h game.Hand, snapshot []byte) error {
	if own, hasFields := h.(rereader); hasFields {
		if _, _, changed := own.CompareState(snapshot); changed != "" {
			return fmt.Errorf("this build computes another value for the state field %.64q, and has the same version", changed)
		}
	}
	return nil
}

// ErrSeveralBuilds is CheckCheckpoint's error if the replay differs from a stored state that several builds have computed, which no
// single build needs to reproduce. A replica quarantines such a match only if the difference arises from the commands in its log.
var ErrSeveralBuilds = errors.New("several builds have played the hand, so an earlier deploy may be the cause")

// CheckCheckpoint returns an error if a Go game cannot continue the match of a decoded checkpoint. It makes the checks of a restore,
// and also replays the open hand, as a replica with the moves in its log would. g may be nil.
func CheckCheckpoint(g game.Game, m *tablepb.Table) (*Table, error) {
	t, err := Stored{Head: m, From: OtherBuild}.Table(func(string) (game.Game, bool) { return g, g != nil })
	switch {
	case err != nil: // omit the error's text, which may reveal hidden state
		return nil, fmt.Errorf("version %d of the game cannot read the match", buildOf(g))
	case t.Quarantined():
		return nil, errors.New(string(t.supervision.quarantine.GetWhy()))
	case t.Scripted() || t.phase != tablepb.Phase_PLAYING:
		return t, nil
	}
	return t, panics.Try(func() error { return t.checkReplay(m) })
}

// checkReplay compares the replayed hand with the stored one, as verify and adoptState compare a replica's with the leader's.
func (t *Table) checkReplay(stored *tablepb.Table) error {
	again, err := t.playAgain()
	if err != nil || t.game.Version() != max(stored.GetToldVersion(), 1) {
		return err
	}
	err = agrees(again.play, stored.GetPlay())
	if err != nil && stored.GetInherited() {
		return fmt.Errorf("%w; %w", err, ErrSeveralBuilds)
	}
	return err
}
