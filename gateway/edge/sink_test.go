package edge

import (
	"fmt"
	"testing"
	"testing/synctest"

	"teahouse/gateway/upstream"
	"teahouse/pkg/game"
)

type slowSessions struct {
	upstream.Sink
	led chan game.GroupID
}

func (s slowSessions) Led(group game.GroupID) { s.led <- group }

// A group that gets another leader while the sessions are being told of its previous one is told again.
func TestLinksDoNotWaitWhileSessionsLearnOfALeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sessions := slowSessions{led: make(chan game.GroupID)}
		s := newSink(sessions)
		go s.run(t.Context())
		for _, group := range []game.GroupID{1, 2, 1, 2} {
			s.Led(group)
			synctest.Wait()
		}
		if got := fmt.Sprint(<-sessions.led, <-sessions.led, <-sessions.led); got != "1 2 1" {
			t.Errorf("told of %s", got)
		}
		synctest.Wait()
		select {
		case group := <-sessions.led:
			t.Errorf("told of %d once more", group)
		default:
		}
	})
}
