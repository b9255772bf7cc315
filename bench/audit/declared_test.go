package audit

import (
	"errors"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed/typedtest"
	"teahouse/pkg/wire/wirepb"
)

// simulateDeclared plays one question of the quiz with a chess clock and setup data.
func simulateDeclared(t *testing.T, lazy int) *simulated {
	s := simulateGame(t, typedtest.Quiz(), `{"questions":1}`, 1, lazy, func(c *tablepb.Create) {
		c.Timing.Clock, c.Spec.Data = &tablepb.Clock{Declared: true, ReserveMs: 5000, NoTurnLimit: true}, []byte("{}")
	})
	s.Games = func(string) game.Game { return typedtest.Quiz() }
	return s
}

func TestEndingIsCompared(t *testing.T) {
	for _, forge := range []func(*wirepb.RoundEnded){
		func(e *wirepb.RoundEnded) { e.Ending = wirepb.Ending_ENDING_TIMEOUT },
		func(e *wirepb.RoundEnded) { e.View = []byte("{}") },
	} {
		s := simulateDeclared(t, -1)
		if r := check(t, s); !r.Clean() {
			t.Fatalf("%+v", r)
		}
		s.edit(t, 0, s.Seats[0].Stream.last-1, func(m *wirepb.TableEvent) { forge(m.GetRoundEnded()) })
		if r := check(t, s); r.EventsWrong != 1 {
			t.Errorf("%+v", r)
		}
	}
}

func TestSimultaneousTimeoutsAllCount(t *testing.T) {
	if r := check(t, simulateDeclared(t, everySeat)); r.PromptsTimedOut != 4 || r.EventsWrong != 0 {
		t.Errorf("%+v", r)
	}
}

func TestMovesAreAuditedFromSeatRecords(t *testing.T) {
	download := func(ours func(game.PlayerID) bool) Result {
		s := simulateDeclared(t, -1)
		stored, first := s.Hands[1].Archive, s.Seats[0].Player
		joined, err := Download(first, func(p game.PlayerID) ([]byte, error) { return table.SeatRecord(stored, p) }, ours)
		if err != nil {
			t.Fatal(err)
		}
		own, _ := table.SeatRecord(stored, first)
		if !NewSample(1, first, own).Matches(stored) || !NewSample(1, first, own).Matches(joined) || NewSample(1, s.Seats[1].Player, own).Matches(stored) {
			t.Error("a seat's record must match the stored and the joined one, for its player only")
		}
		s.Hands[1] = Hand{Scores: s.Hands[1].Scores, Archive: joined}
		return check(t, s)
	}
	if r := download(func(game.PlayerID) bool { return true }); !r.Clean() || r.WithheldTables != 1 {
		t.Errorf("%+v", r)
	}
	if r := download(func(game.PlayerID) bool { return false }); r.LostMoves != 3 {
		t.Errorf("with the record of one seat in four: %+v", r)
	}
}

func TestWithheldDataIsNoFinding(t *testing.T) {
	s := simulateDeclared(t, -1)
	archive, err := table.Withhold(s.Hands[1].Archive)
	if err != nil {
		t.Fatal(err)
	}
	s.Hands[1] = Hand{Scores: s.Hands[1].Scores, Archive: archive}
	if r := check(t, s); !r.Clean() || r.WithheldTables != 1 {
		t.Errorf("%+v", r)
	}
}

// A download lacks the record's private data. Any other difference is a finding.
func TestDownloadIsComparedWithWhatItMayHold(t *testing.T) {
	s := simulateDeclared(t, -1)
	var record wirepb.HandArchive
	var before tablepb.Table
	if err := errors.Join(proto.Unmarshal(s.Hands[1].Archive, &record), proto.Unmarshal(record.Snapshot, &before)); err != nil {
		t.Fatal(err)
	}
	before.Seats[0].Inventory = []byte(`{"coins":5}`)
	record.Snapshot, _ = proto.Marshal(&before)
	stored, _ := proto.Marshal(&record)
	download, err := table.Withhold(stored)
	if err != nil {
		t.Fatal(err)
	}
	record.Entries = record.Entries[1:]
	other, _ := proto.Marshal(&record)
	player := s.Seats[0].Player
	if sample := NewSample(1, player, download); !sample.Matches(stored) || !sample.Matches(download) || sample.Matches(other) {
		t.Error("a download must match its record, stored or downloaded, and no other")
	}
	if NewSample(1, player, stored).Matches(stored) {
		t.Error("a download that shows an inventory has passed")
	}
}
