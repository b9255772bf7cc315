package coordinator

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// roomListEvery is how long the leader caches the room list. Gateways cache it for the same time.
	roomListEvery = time.Second
	// maxListedOptions limits the options of one listed room, in bytes.
	maxListedOptions = 512
)

// roomList caches the answer to room.list.
type roomList struct {
	answered atomic.Uint64

	mu      sync.Mutex // locked before Coordinator.mu
	made    time.Time
	payload []byte
	options map[ruleSet]options // options of the rooms in payload, cached so that the next list need not parse their rules again
}

type ruleSet struct{ game, rules string }

// options are the rules and more_options of a wirepb.ListedRoom.
type options struct {
	shown []byte
	more  bool
}

// refuseRoomList returns why the cluster has no list of rooms, or nil.
func (c *Coordinator) refuseRoomList() error {
	if c.cfg.NoRoomList {
		return game.Errorf(wirepb.Code_UNKNOWN_METHOD, "room-list is disabled on this server")
	}
	return nil
}

// listRooms answers room.list with the whole list, whatever the request asks for. The gateway caches and paginates it.
func (c call) listRooms(*wirepb.RoomListRequest) *linkpb.Response {
	if err := c.refuseRoomList(); err != nil {
		return refusal(err)
	}
	l, now := &c.openRooms, c.cfg.Now()
	l.answered.Add(1)
	l.mu.Lock()
	defer l.mu.Unlock()
	if now.Sub(l.made) < roomListEvery {
		return &linkpb.Response{Payload: l.payload}
	}
	c.mu.Lock()
	rooms := c.state.OpenRooms()
	c.mu.Unlock()
	l.options = c.abridge(rooms, l.options)
	answer := encoded(&wirepb.RoomListReply{Rooms: rooms, Total: uint32(len(rooms))})
	if answer.Code == wirepb.Code_OK {
		l.made, l.payload = now, answer.Payload
	}
	return answer
}

// abridge cuts the settings of rooms down to what the list shows. It reuses the options of the previous list, and returns those of this one.
func (c *Coordinator) abridge(rooms []*wirepb.ListedRoom, previous map[ruleSet]options) map[ruleSet]options {
	current, defaults := make(map[ruleSet]options), make(map[string][]byte)
	for _, r := range rooms {
		play := r.Play
		key := ruleSet{play.Game, string(play.Rules)}
		o, known := previous[key]
		if !known {
			if _, asked := defaults[play.Game]; !asked && c.cfg.Play != nil {
				defaults[play.Game], _, _ = c.cfg.Play(play.Game, nil) // without defaults, the list shows no option
			}
			o = changedOptions(play.Rules, defaults[play.Game])
		}
		current[key] = o
		play.Rules, play.Help, r.MoreOptions = o.shown, "", o.more || play.HasData
	}
	return current
}

// changedOptions compares complete rules with the game's defaults. A host could write a message into a string, or into a key that the
// defaults lack, so neither is shown.
func changedOptions(rules, defaults []byte) (o options) {
	var chosen, usual map[string]json.RawMessage
	if json.Unmarshal(rules, &chosen) != nil || json.Unmarshal(defaults, &usual) != nil {
		return options{more: !bytes.Equal(rules, defaults)}
	}
	shown, size := make(map[string]json.RawMessage), 0
	for _, key := range slices.Sorted(maps.Keys(chosen)) {
		value := chosen[key]
		n := len(key) + len(value) + len(`"":,`)
		switch {
		case bytes.Equal(value, usual[key]):
		case usual[key] == nil, bytes.ContainsAny(value, `"{`), size+n > maxListedOptions:
			o.more = true
		default:
			shown[key], size = value, size+n
		}
	}
	if len(shown) > 0 {
		o.shown, _ = json.Marshal(shown) // cannot fail: the values have just been parsed
	}
	return o
}
