package table

import (
	"errors"
	"fmt"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/delta"
	"teahouse/pkg/wire/wirepb"
)

// The archive of a Go game holds moves, so only a build with its version can replay it. A rollback removes that build. The
// leader therefore stores a transcript with the archive: the hand's events, as deltas. Builds may encode events differently, so
// the transcript is neither replicated nor part of the result's hash.

var errLongTranscript = fmt.Errorf("the record would exceed %d bytes", budget.Record)

// NeedsTranscript reports whether a rollback could remove the table's game version, and this build has that version to transcribe with.
func (t *Table) NeedsTranscript() bool {
	_, lacking := t.game.(standIn)
	return t.Pinned() && t.GameVersion() > 1 && !lacking
}

// Transcribe returns the archive with a transcript. It calls stop before each step, and gives up if that returns an error.
func Transcribe(archive []byte, g game.Game, stop func() error) ([]byte, error) {
	teller, err := NewTeller(archive, func(string) (game.Game, bool) { return g, true })
	if err != nil {
		return nil, err
	}
	var (
		transcript tablepb.Transcript
		last       lastPayloads
	)
	for size := len(archive); transcript.Hand == nil; {
		if err := stop(); err != nil {
			return nil, err
		}
		events, told, err := teller.Next()
		if err != nil {
			return nil, err
		}
		for _, e := range events {
			for _, to := range e.Told {
				base := last.base(to.Seats)
				last.set(to.Seats, to.Game)
				to.Game, to.Delta = nil, delta.Diff(base, to.Game)
			}
			encoded := encode(e)
			if size += protowire.SizeBytes(len(encoded)) + 1; size > budget.Record {
				return nil, errLongTranscript
			}
			transcript.Events = append(transcript.Events, encoded)
		}
		if told != nil {
			transcript.Hand = told.Info
		}
	}
	// Concatenating two encoded messages merges them, and leaves the archive's own bytes as they are.
	whole := append(archive[:len(archive):len(archive)], encode(&wirepb.HandArchive{Transcript: encode(&transcript)})...)
	if len(whole) > budget.Record {
		return nil, errLongTranscript
	}
	return whole, nil
}

// transcriptTeller returns a Teller that reads a transcript and calls no game.
func transcriptTeller(encoded []byte) (*Teller, error) {
	var transcript tablepb.Transcript
	if err := proto.Unmarshal(encoded, &transcript); err != nil || transcript.Hand == nil {
		return nil, errors.Join(errors.New("archive: the transcript is damaged"), err)
	}
	teller, last := new(Teller), new(lastPayloads)
	teller.step = func() (*Told, error) {
		if len(transcript.Events) == 0 {
			told := &Told{Info: transcript.Hand}
			for _, s := range transcript.Hand.GetOpened().GetSeats() {
				told.Players = append(told.Players, game.PlayerID(s.GetPlayer()))
			}
			return told, nil
		}
		e := new(wirepb.HandEvent)
		err := proto.Unmarshal(transcript.Events[0], e)
		for _, to := range e.Told {
			if err == nil {
				to.Game, err = delta.Patch(last.base(to.Seats), to.Delta, budget.View)
			}
			to.Delta = nil
			last.set(to.Seats, to.Game)
		}
		if err != nil {
			return nil, fmt.Errorf("archive: transcript: %w", err)
		}
		transcript.Events, teller.events = transcript.Events[1:], append(teller.events, e)
		return nil, nil
	}
	return teller, nil
}

// lastPayloads holds the bases of a transcript's deltas. Empty seats mean all seats, as in wirepb.SeatsTold.
type lastPayloads struct {
	bySeat map[uint32][]byte // each seat's last payload; cleared by a payload for all seats
	newest []byte            // the last payload for any seat
}

// base returns the first seat's last payload, or else the newest one, which is usually similar.
func (l *lastPayloads) base(seats []uint32) []byte {
	if len(seats) > 0 && l.bySeat[seats[0]] != nil {
		return l.bySeat[seats[0]]
	}
	return l.newest
}

func (l *lastPayloads) set(seats []uint32, payload []byte) {
	if l.newest = payload; len(seats) == 0 || l.bySeat == nil {
		l.bySeat = make(map[uint32][]byte)
	}
	for _, seat := range seats {
		l.bySeat[seat] = payload
	}
}
