package shard

import (
	"cmp"
	"math"
	"slices"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// anyEpoch is the epoch of a player that acts at a match without attaching.
const anyEpoch = math.MaxUint64

// audience describes the seats of a correspondence match for a message of one of its players. seen is as in
// wirepb.TalkRequest.
func (s *Shard) audience(id game.TableID, player game.PlayerID, epoch, seen uint64) (*linkpb.Audience, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t := s.state.Table(id)
	if t == nil || !t.Correspondence() {
		return nil, game.Errorf(wirepb.Code_TABLE_GONE, "the table is over")
	}
	a := &linkpb.Audience{Match: uint64(t.MatchID()), Table: uint64(id), Governed: game.TraitsOf(t.Game()).Policy.HasAudiences()}
	var hearers []game.PlayerID
	err := s.inspectLocked(t, func() (err error) {
		_, hearers, err = t.Hearers(player, epoch)
		a.Unheard = t.Unheard(player)
		return cmp.Or(err, t.CheckSeen(player, seen))
	})
	if err != nil {
		return nil, err
	}
	opened, _ := t.Opened()
	for _, seat := range opened.GetSeats() {
		hears := slices.Contains(hearers, game.PlayerID(seat.GetPlayer()))
		a.Seats = append(a.Seats, &linkpb.Audience_Listener{Player: seat.GetPlayer(), Name: seat.GetName(), Hears: hears})
	}
	for _, at := range t.Attachments() {
		seat := a.Seats[at.Seat]
		seat.Gateway, seat.Session, seat.Epoch = at.Gateway, at.Session, at.Epoch
	}
	return a, nil
}

// talkInMatch forwards table.talk at a correspondence match to Config.TalkInMatch, because such chat is stored in the database.
func (s *Shard) talkInMatch(req *linkpb.Request, reply func(*linkpb.Response)) error {
	var m wirepb.TalkRequest
	if err := decode(req, &m); err != nil {
		return err
	}
	a, err := s.audience(game.TableID(req.GetTable()), game.PlayerID(req.GetPlayer()), req.GetEpoch(), m.GetSeen())
	if err == nil {
		s.cfg.TalkInMatch(req, a, reply)
	}
	return err
}
