package matches

import (
	"context"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Beyond maxNotices waiting ones, a notice is dropped: match.list is authoritative.
const maxNotices, noticesAtOnce = 32 << 10, 256

type notice struct {
	player game.PlayerID
	news   *wirepb.MatchChanged
}

// Notify sends news about a match to a player who is online. It does not block, and keeps the order of the calls.
func (s *Service) Notify(player game.PlayerID, news *wirepb.MatchChanged) {
	if err := s.notices.Add(notice{player, news}); err != nil {
		s.calls.Logger().Debug("dropping a notice about a match", "player", player, "error", err)
	}
}

// deliver first finds the few players of a batch who are online, with one call per node.
func (s *Service) deliver(batch []notice) {
	players := make([]game.PlayerID, len(batch))
	for i, n := range batch {
		players[i] = n.player
	}
	finding, cancel := context.WithTimeout(context.Background(), stepWithin)
	defer cancel()
	online := s.cfg.Online(finding, players)
	telling, cancel := context.WithTimeout(context.Background(), 5*stepWithin)
	defer cancel()
	for _, n := range batch {
		if _, is := online[n.player]; is {
			s.cfg.Tell(telling, []game.PlayerID{n.player}, &wirepb.Notice{Body: &wirepb.Notice_MatchChanged{MatchChanged: n.news}})
		}
	}
}
