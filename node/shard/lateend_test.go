package shard

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

// endOfRound describes what a session has received since the hand's end.
func endOfRound(c *cluster, session uint64) string {
	var told []string
	for _, p := range c.pushed(session) {
		var e wirepb.TableEvent
		var v wirepb.TableView
		if p.Kind == wirepb.Push_SNAPSHOT {
			_ = proto.Unmarshal(p.Payload, &v)
		} else {
			_ = proto.Unmarshal(p.Payload, &e)
		}
		switch {
		case e.GetHandEnded() != nil:
			told = append(told, "played")
		case e.GetEndDelayed() != nil, v.GetEndDelayed():
			told = append(told, "delayed")
		case e.GetRoundEnded() != nil, v.GetRoundEnded():
			told = append(told, "ended")
		}
	}
	return strings.Join(told, " ")
}

// lastHand starts three replicas, and plays a round of one hand while the database fails. Player 11 has the session 1101.
func lastHand(t *testing.T) *cluster {
	c := newCluster(t, 3, nil)
	c.lead(0)
	c.results.fail(errors.New("down"))
	c.create(createTable(1, "bench", ``, 1, 11, 0, 0, 0), false)
	c.want(c.call("table.attach", tableID(1), 11, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
	c.want(c.call("table.move", tableID(1), 11, 1, &wirepb.MoveRequest{Number: 1, AutoPlay: wirepb.AutoPlay_AUTO_ON}), wirepb.Code_OK)
	for end := time.Now().Add(time.Minute); endOfRound(c, 1101) == "" && time.Now().Before(end); {
		time.Sleep(10 * time.Millisecond)
	}
	return c
}

func wantEnd(c *cluster, after time.Duration, session uint64, want string) {
	c.t.Helper()
	time.Sleep(after)
	synctest.Wait()
	if got := endOfRound(c, session); got != want {
		c.t.Errorf("session %d was told %q, want %q", session, got, want)
	}
}

func TestPlayersAreToldOfALateEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := lastHand(t)
		defer c.close()
		attach := func(epoch, after uint64) {
			c.call("table.attach", tableID(1), 11, epoch, &wirepb.AttachRequest{LastEvent: after})
		}
		const unknownEvent = 1 << 20 // gets a snapshot
		wantEnd(c, 1900*time.Millisecond, 1101, "played")
		wantEnd(c, 200*time.Millisecond, 1101, "played delayed")
		c.lead(1)
		attach(2, 0)
		wantEnd(c, 5*time.Second, 1102, "played delayed")
		attach(3, unknownEvent)
		wantEnd(c, 0, 1103, "delayed")
		c.equal()
		c.results.fail(nil)
		wantEnd(c, 10*time.Second, 1103, "delayed ended")
		attach(4, unknownEvent)
		wantEnd(c, 0, 1104, "ended")
	})
}

func TestANewLeaderTellsOfALateEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := lastHand(t)
		defer c.close()
		wantEnd(c, time.Second, 1101, "played")
		c.lead(1)
		wantEnd(c, 3*time.Second, 1101, "played delayed")
	})
}

func TestABriefWaitIsNoLateEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := lastHand(t)
		defer c.close()
		c.results.fail(nil)
		wantEnd(c, 10*time.Second, 1101, "played ended")
	})
}
