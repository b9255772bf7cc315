package matches

import (
	"context"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// maxNotices limits the notices that wait. Further ones are dropped, because match.list is authoritative.
const maxNotices, noticesAtOnce = 32 << 10, 256

// retryAfter is the delay of the second and last try for a player who seemed offline. A gateway may take 250 ms to report a
// login, and the player may have listed the matches before that.
const retryAfter = 750 * time.Millisecond

type notice struct {
	player game.PlayerID
	news   *wirepb.Notice
	retry  bool
}

// Notify sends news about a match to a player who is online. It does not block.
func (s *Service) Notify(player game.PlayerID, news *wirepb.MatchChanged) {
	s.Tell(player, &wirepb.Notice{Body: &wirepb.Notice_MatchChanged{MatchChanged: news}})
}

// Tell is Notify for any notice.
func (s *Service) Tell(player game.PlayerID, n *wirepb.Notice) {
	s.queue(notice{player: player, news: n})
}

func (s *Service) queue(n notice) {
	if err := s.notices.Add(n); err != nil {
		s.calls.Logger().Debug("dropping a notice about a match", "player", n.player, "error", err)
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
	var missed []notice
	for _, n := range batch {
		if _, is := online[n.player]; is {
			s.cfg.Tell(telling, []game.PlayerID{n.player}, n.news)
		} else if !n.retry {
			missed = append(missed, notice{n.player, n.news, true})
		}
	}
	if len(missed) > 0 {
		time.AfterFunc(retryAfter, func() {
			for _, n := range missed {
				s.queue(n)
			}
		})
	}
}
