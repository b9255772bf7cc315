//go:build planted

package simulate

import (
	"regexp"
	"slices"
	"testing"

	"teahouse/pkg/base/planted"
)

// plantedBug is a deliberate bug from package planted, and the violation that the simulation must report for it.
type plantedBug struct {
	name  string
	bug   planted.Bug
	wrong string // description of the bug
	finds string // pattern of the violation
}

// nodeBugs show only during membership changes.
var nodeBugs = []plantedBug{
	{"ServesRetiring", planted.ServesRetiring, "a shard that is not open gets tables", `is made on a shard`},
	{"TakesLateSteps", planted.TakesLateSteps, "a step is taken that was made for another member list", `does not fit the cluster|no end`},
	{"LeavesTooSoon", planted.LeavesTooSoon, "a node deletes its replica while the group still changes", `no end|never told its end|is lost`},
	{"KeepsForEver", planted.KeepsForEver, "a node keeps its replica of a shard that has ended", `still has a replica`},
	{"VotesTooFew", planted.VotesTooFew, "whoever leaves gives up its vote before somebody else can have it", `the coordinator has \d voters`},
	{"NeverRests", planted.NeverRests, "a replica moves although nothing gets better by it", `the planner does not rest`},
	{"GivesUpOneMore", planted.GivesUpOneMore, "a node is evicted before its replicas are rebuilt", `may still need it`},
	{"StaysUneven", planted.StaysUneven, "what a node keeps too much stays there", `one node has \d+, another one|no end`},
	{"DropsFirst", planted.DropsFirst, "a member that answers is dropped before its successor has the vote", `voters are left`},
}

var plantedBugs = []plantedBug{
	{"ReplyWithoutHash", planted.ReplyWithoutHash, "any content under the last number gets the last reply", `was acknowledged and is another one`},
	{"RefusalUsesNumber", planted.RefusalUsesNumber, "a refused move uses up its number", `NUMBER_GAP|stands twice`},
	{"GivesUpInDoubt", planted.GivesUpInDoubt, "an unknown outcome counts as a refusal", `no end|counts and was refused`},
	{"LowerTerm", planted.LowerTerm, "an announcement of a lower term takes the route", `no end|never told its end`},
	{"AnswerInDoubt", planted.AnswerInDoubt, "what is not known to be applied is answered as done", `was acknowledged and is (lost|another one)|no end|never told its end`},
	{"TimeCarriedOver", planted.TimeCarriedOver, "a take-over leaves open prompts the time they had left", `the time of prompt`},
	{"NoSnapshot", planted.NoSnapshot, "who is too far behind gets the events that are left", `has attached again|never told its end`},
	{"ForwardedTwice", planted.ForwardedTwice, "the last event is forwarded again", `forwards event`},
	{"NoReattach", planted.NoReattach, "a new leader is not asked for what the old one did not push", `no end|never told its end`},
	{"LowerEpoch", planted.LowerEpoch, "an attach with a lower epoch is accepted", `the epoch of player \d+ fell`},
	{"PairForgotten", planted.PairForgotten, "a repeated queue command is decided again", `has got \d+ tickets`},
	{"CancelMatched", planted.CancelMatched, "a cancel takes back a ticket that has matched", `^ticket`},
	{"CreatedAgain", planted.CreatedAgain, "a creation that was confirmed makes its table again", `fell from|sits at|two different events`},
	{"RefusalForgot", planted.RefusalForgot, "a repeated creation that was refused is confirmed", `no end|never told its end`},
	{"UnbindsAnyone", planted.UnbindsAnyone, "the end of a table frees its players from any table", `sits at|is bound to`},
	{"EndedResumes", planted.EndedResumes, "a login that was ended still resumes", `logs in, whose login was ended`},
	{"EndedStays", planted.EndedStays, "a gateway leaves the session of an ended login alone", `still serves player`},
	{"SettledUnasked", planted.SettledUnasked, "a hand counts as settled whatever the database says", `is not in the database`},
	{"PaceForgotten", planted.PaceForgotten, "a snapshot lacks how quick players are, which later holds depend on", `replicas differ`},
	{"DesertedCutShort", planted.DesertedCutShort, "the hands that are left are not played where nobody is", `ends after hand`},
	{"GoneUnasked", planted.GoneUnasked, "a leader says that a table is gone of which it has not heard", `is gone, which is played|no end`},
	{"SettleTimeInSum", planted.SettleTimeInSum, "the hash of a result covers the time of its settlement", `settled with two results`},
}

// foundWithin is the number of seeds within which a planted bug must be found.
const foundWithin = 3000

// TestPlantedBugs shows that the simulation can fail: each deliberate bug must violate the expected invariant.
func TestPlantedBugs(t *testing.T) {
	defer planted.Choose(planted.None)
	for i, b := range slices.Concat(nodeBugs, plantedBugs) {
		t.Run(b.name, func(t *testing.T) {
			planted.Choose(b.bug)
			for seed := range uint64(foundWithin) {
				if i < len(nodeBugs) && newWorld(seed+1, nil).plan.changes == 0 {
					continue
				}
				r := Run(seed+1, nil)
				if r.Violation == "" {
					continue
				}
				t.Logf("%s: seed %d: %s", b.wrong, r.Seed, r.Violation)
				if !regexp.MustCompile(b.finds).MatchString(r.Violation) {
					t.Errorf("it is not found by %q", b.finds)
				}
				return
			}
			t.Errorf("%s: not found within %d seeds", b.wrong, foundWithin)
		})
	}
}

// TestPlantedBugsAmongPeople shows that each property of TestPeople can fail.
func TestPlantedBugsAmongPeople(t *testing.T) {
	defer planted.Choose(planted.None)
	for _, b := range []struct {
		name   string
		bug    planted.Bug
		breaks property
	}{
		{"LonePlayersStay", planted.LonePlayersStay, getsHand},
		{"MoveLosesTotal", planted.MoveLosesTotal, keepsTotal},
		{"SitInKeepsChair", planted.SitInKeepsChair, idleChair},
		{"AutoPlayStays", planted.AutoPlayStays, controlsSeat},
		{"ChoiceForgotten", planted.ChoiceForgotten, keepsAutoPlay},
		{"OutcomeVanishes", planted.OutcomeVanishes, seesOutcome},
		{"OfferUnmarked", planted.OfferUnmarked, seesOffer},
		{"NoRemovalReason", planted.NoRemovalReason, seesRemoval},
		{"BlockKeepsChallenge", planted.BlockKeepsChallenge, blockHolds},
		{"RematchIgnoresBlock", planted.RematchIgnoresBlock, blockHolds},
		{"BlockDeclines", planted.BlockDeclines, blockIsSecret},
		{"AbortPassesOn", planted.AbortPassesOn, abortInRoom},
		{"AbortPassesOn", planted.AbortPassesOn, abortInMatch},
		{"AbortForgotten", planted.AbortForgotten, abortInQueue},
		{"AbortCounts", planted.AbortCounts, abortIsFree},
		{"CancelMissesJoin", planted.CancelMissesJoin, cancels},
		{"OfferOutlasts", planted.OfferOutlasts, offerLapses},
		{"NetworkUnlimited", planted.NetworkUnlimited, networkIsLimited},
		{"RoomDiesWithHost", planted.RoomDiesWithHost, invitationLasts},
		{"RemovedInRound", planted.RemovedInRound, staysInRound},
		{"NoMissedResult", planted.NoMissedResult, seesRoomNews},
		{"ListOmitsRooms", planted.ListOmitsRooms, findsRoom},
	} {
		t.Run(b.name, func(t *testing.T) {
			planted.Choose(b.bug)
			const tries = 40
			for i := range uint64(tries) {
				seed := i + 1
				if b.breaks == idleChair {
					seed *= fidgetEvery
				}
				if found := runTown(seed, nil).violations[b.breaks]; found != "" {
					t.Logf("seed %d: %s", seed, found)
					return
				}
			}
			t.Errorf("%q holds on %d seeds", b.breaks, tries)
		})
	}
}
