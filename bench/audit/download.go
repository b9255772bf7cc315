package audit

import (
	"crypto/sha256"

	"teahouse/node/table"
	"teahouse/pkg/game"
)

// Download returns a hand's archive as get downloads it for a player. In a game with private replays, each player gets only the
// moves of one seat. The result then has those of all the hand's players that are ours, seat after seat.
func Download(first game.PlayerID, get func(game.PlayerID) ([]byte, error), ours func(game.PlayerID) bool) ([]byte, error) {
	archive, err := get(first)
	if err != nil || !table.IsSeatRecord(archive) {
		return archive, err
	}
	players, err := table.Players(archive)
	if err != nil {
		return nil, err
	}
	for _, player := range players {
		if player == first || !ours(player) {
			continue
		}
		record, err := get(player)
		if err != nil {
			return nil, err
		}
		archive = append(archive, record...) // concatenating two encoded messages joins their entries
	}
	return archive, nil
}

// Sample is the digest of a record that a player has downloaded.
type Sample struct {
	Hand       uint32
	player     game.PlayerID
	seatRecord bool
	sum        [sha256.Size]byte
}

// NewSample returns the digest of a player's download.
func NewSample(hand uint32, player game.PlayerID, record []byte) Sample {
	return Sample{hand, player, table.IsSeatRecord(record), sha256.Sum256(record)}
}

// Matches reports whether the download is the player's copy of an archive.
func (s Sample) Matches(archive []byte) bool {
	want, err := table.Withhold(archive)
	if s.seatRecord {
		want, err = table.SeatRecord(archive, s.player)
	}
	return err == nil && sha256.Sum256(want) == s.sum
}

// hasSeatRecords reports whether any of a table's hands is known only from the records of its seats.
func hasSeatRecords(t Table) bool {
	for _, h := range t.Hands {
		if table.IsSeatRecord(h.Archive) {
			return true
		}
	}
	return false
}
