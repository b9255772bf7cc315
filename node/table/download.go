package table

import (
	"bytes"
	"errors"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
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
