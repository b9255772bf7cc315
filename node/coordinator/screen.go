package coordinator

import (
	"maps"
	"time"

	"golang.org/x/time/rate"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// screenBurst and screenEvery are the rate limit for changes to a room's screen.
	screenBurst = 10
	screenEvery = 500 * time.Millisecond
	// maxScreenLink exceeds the length of any link or clip id, and maxScreenSpeed any speed that the web client offers.
	maxScreenLink, maxScreenSpeed = 64, 10_000
)

// screen is the replay or clip that a room watches together. Like room chat, it is not logged and is lost at a leader change.
type screen struct {
	room  any // the room's identity (Circle.Room), to detect a reused room code
	shown *wirepb.Screen
	at    time.Time
	often *rate.Limiter
}

// screen answers room.screen. It changes what the player's room watches together, or returns it.
func (c call) screen(m *wirepb.ScreenRequest) *linkpb.Response {
	if len(m.GetScreen().GetLink())+len(m.GetScreen().GetClip()) > maxScreenLink || m.GetScreen().GetSpeed() > maxScreenSpeed {
		return refusal(game.Errorf(wirepb.Code_BAD_REQUEST, "link, clip id or speed exceeds its limit"))
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	circle, err := c.state.Circle(game.PlayerID(c.req.GetPlayer()), c.req.GetEpoch())
	if err != nil {
		return refusal(err)
	}
	now, code := c.cfg.Now(), circle.Code
	shows := c.screens[code]
	if shows != nil && shows.room != circle.Room {
		shows = nil
	}
	if m.Screen == nil {
		if shows == nil {
			return encoded(&wirepb.ScreenReply{})
		}
		shown := proto.CloneOf(shows.shown)
		shown.SinceMs = uint32(min(max(now.Sub(shows.at), 0), 24*time.Hour) / time.Millisecond)
		return encoded(&wirepb.ScreenReply{Screen: shown})
	}
	if shows == nil {
		if len(c.screens) > 2*c.state.Counts().Rooms {
			maps.DeleteFunc(c.screens, func(code uint32, _ *screen) bool { return !c.state.HasRoom(code) })
		}
		if c.screens == nil {
			c.screens = make(map[uint32]*screen)
		}
		shows = &screen{room: circle.Room, often: rate.NewLimiter(rate.Every(screenEvery), screenBurst)}
		c.screens[code] = shows
	}
	if !shows.often.AllowN(now, 1) {
		return refusal(game.Errorf(wirepb.Code_TOO_OFTEN, "rate limit exceeded: a burst of %d, then one every %v", screenBurst, screenEvery))
	}
	// A copy of the known fields, because a decoded message keeps any unknown ones that a client has sent.
	shown := &wirepb.Screen{Link: m.Screen.Link, Clip: m.Screen.Clip, Step: m.Screen.Step, Speed: m.Screen.Speed, Player: c.req.GetPlayer()}
	shows.shown, shows.at = shown, now
	c.push(circle.Tell(&wirepb.Notice{Body: &wirepb.Notice_Screen{Screen: shown}}))
	return encoded(&wirepb.ScreenReply{Screen: shown})
}
