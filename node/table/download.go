package table

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// ErrWithheld is the error for replaying a Go game's archive from which Withhold has removed setup data, and for replaying a SeatRecord.
var ErrWithheld = errors.New("archive: a download omits the private data of this hand, so only the cluster that stores it can replay it")

// Renamed returns the archive with the given players renamed. If no name changes, it returns the same bytes.
func Renamed(archive []byte, names map[game.PlayerID]string) ([]byte, error) {
	if len(names) == 0 {
		return archive, nil
	}
	return edit(archive, func(_ *wirepb.HandArchive, m *tablepb.Table) (changed bool) {
		for _, s := range m.GetSeats() {
			if name := names[game.PlayerID(s.GetPlayer())]; name != "" && name != s.GetName() {
				s.Name, changed = name, true
			}
		}
		return changed
	})
}

// Withhold returns an archive without its transcript, its inventories and the private setup data of the table and its seats. The
// rules alone decide what a player sees of that data, or of a carried value that may derive from it. Bystanders lose their names,
// which Renamed could not erase. Only a table's archive can have such data; a damaged one is an error.
func Withhold(archive []byte) ([]byte, error) {
	if !bytes.HasPrefix(archive, encode(&wirepb.HandArchive{Version: archiveVersion})) {
		return archive, nil
	}
	return edit(archive, func(a *wirepb.HandArchive, m *tablepb.Table) bool {
		transcribed := len(a.Transcript) > 0
		a.Transcript = nil
		m.DataWithheld, m.Data = len(m.Data) > 0, nil
		for _, s := range m.GetSeats() {
			m.DataWithheld = m.DataWithheld || len(s.Data)+len(s.Inventory) > 0
			s.Data, s.Inventory = nil, nil
		}
		if m.DataWithheld {
			m.Carried = nil
		}
		if m.Roster != nil {
			hideBystanders(a, m)
		}
		return m.DataWithheld || transcribed || m.Roster != nil
	})
}

func hideBystanders(a *wirepb.HandArchive, m *tablepb.Table) {
	hide := func(shown []*wirepb.Bystander) {
		for _, b := range shown {
			b.Info = &wirepb.SeatInfo{Chair: b.GetInfo().GetChair()}
		}
	}
	hide(m.GetRoster().GetShown())
	for _, e := range a.GetEntries() {
		var c tablepb.Command
		if e.GetKind() == wirepb.ArchiveEntry_OTHER && proto.Unmarshal(e.GetCommand(), &c) == nil && c.GetBystanders() != nil {
			hide(c.GetBystanders().GetShown())
			e.Command = encode(&c)
		}
	}
}

// edit returns an archive after f has changed it or its snapshot, or the same bytes if f reports no change.
func edit(archive []byte, f func(*wirepb.HandArchive, *tablepb.Table) (changed bool)) ([]byte, error) {
	a, before, err := decodeArchive(archive)
	if err != nil {
		return nil, err
	}
	if !f(a, before) {
		return archive, nil
	}
	a.Snapshot = encode(before)
	return encode(a), nil
}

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

// SeatOf returns a player's seat in a table's archive, or store.ErrNotFound.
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
