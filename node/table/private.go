package table

import (
	"errors"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Private reports whether a hand's players may read only their own seats of its archive. games finds a game as it is declared now.
//
// Replays are open only while the game declares so, and never for a table that was created as a private one. An archive from below
// versions.PrivateReplays does not say how its table was created, so the declaration alone decides. An uploaded hand has no seats
// to keep apart: all of it came from its reader.
func Private(archive []byte, games func(name string) (game.Game, bool)) (bool, error) {
	a, before, err := decodeArchive(archive)
	if err != nil {
		return true, err
	}
	if a.GetVersion() == plainVersion {
		return false, nil
	}
	g, offered := games(before.GetGame())
	if !offered || before.GetTiming().GetRounds().GetPrivateReplays() {
		return true, nil
	}
	declared := game.TraitsOf(g).Policy
	return declared == nil || !declared.OpenReplays, nil
}

// Players returns the players of a table's archive, by seat; 0 = a bot.
func Players(archive []byte) ([]game.PlayerID, error) {
	_, before, err := decodeArchive(archive)
	var players []game.PlayerID
	for _, s := range before.GetSeats() {
		players = append(players, game.PlayerID(s.GetPlayer()))
	}
	return players, err
}

// SeatOf returns a player's seat in a table's archive, or game.ErrNotFound.
func SeatOf(archive []byte, player game.PlayerID) (int, error) {
	players, err := Players(archive)
	if err != nil {
		return 0, err
	}
	seat := slices.Index(players, player)
	if seat < 0 || player == 0 {
		return 0, store.ErrNotFound
	}
	return seat, nil
}

// SeatRecord reduces a table's archive to what one player knows: who played, and the answers and timeouts of the player's seat. It has
// no seed and cannot be replayed. It copies only the fields that it names, so a new field of an archive stays private.
func SeatRecord(archive []byte, player game.PlayerID) ([]byte, error) {
	seat, err := SeatOf(archive, player)
	if err != nil {
		return nil, err
	}
	a, before, err := decodeArchive(archive)
	if err != nil {
		return nil, err
	}
	known := &tablepb.Table{
		Game: before.Game, GameVersion: before.GameVersion, Rules: before.Rules, Hands: before.Hands, Stake: before.Stake, DataWithheld: true,
	}
	for _, s := range before.Seats {
		known.Seats = append(known.Seats, &tablepb.Seat{Player: s.Player, Name: s.Name})
	}
	own := &wirepb.HandArchive{Version: a.Version, Table: a.Table, Hand: a.Hand, Snapshot: encode(known)}
	for _, e := range a.Entries {
		isMove := e.Kind == wirepb.ArchiveEntry_MOVE
		if int(e.Seat) != seat || !isMove && e.Prompt == 0 { // an entry of the whole table has seat 0 too, but no prompt
			continue
		}
		kept := &wirepb.ArchiveEntry{Kind: e.Kind, LogMs: e.LogMs, Seat: e.Seat, Number: e.Number, Prompt: e.Prompt}
		if isMove {
			var c tablepb.Command
			if err := proto.Unmarshal(e.Command, &c); err != nil {
				return nil, fmt.Errorf("archive: %w", err)
			}
			if game.PlayerID(c.GetMove().GetPlayer()) != player { // the sender has no seat in this hand
				continue
			}
			kept.Command = encode(&tablepb.Command{Body: &tablepb.Command_Move{Move: c.GetMove()}}) // a script's outcome has every view
		}
		own.Entries = append(own.Entries, kept)
	}
	return encode(own), nil
}

// IsSeatRecord reports whether SeatRecord has made the archive.
func IsSeatRecord(archive []byte) bool {
	a, before, err := decodeArchive(archive)
	return err == nil && before.GetDataWithheld() && len(a.GetSeed()) == 0
}

// decodeArchive returns an archive and its table before the deal.
func decodeArchive(archive []byte) (*wirepb.HandArchive, *tablepb.Table, error) {
	a, before := new(wirepb.HandArchive), new(tablepb.Table)
	if err := errors.Join(proto.Unmarshal(archive, a), proto.Unmarshal(a.GetSnapshot(), before)); err != nil {
		return nil, nil, fmt.Errorf("archive: %w", err)
	}
	return a, before, nil
}
