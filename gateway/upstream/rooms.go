package upstream

import (
	"cmp"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

const (
	usualRoomPage, maxRoomPage = 20, 50 // default and maximum number of rooms in a page
	// roomPageBytes ends a page early. It leaves space in a frame for the JSON subprotocol.
	roomPageBytes = wire.PageBytes / 3
)

// roomPages answers room.list with pages of the whole list that the coordinator sends.
type roomPages struct {
	whole lists // owned by the dispatcher

	mu     sync.Mutex // callbacks run outside the dispatcher
	parsed *linkpb.Response
	byGame map[string][]*wirepb.ListedRoom // the rooms of the parsed answer by game, and all rooms under ""; never modified
}

// shareRooms handles room.list for Dispatcher.share: all callers share one list, and each gets the page that it asked for.
func (d *Dispatcher) shareRooms(now time.Time, c *call) bool {
	asked := &wirepb.RoomListRequest{}
	if proto.Unmarshal(c.req.Payload, asked) != nil || asked.Limit > maxRoomPage {
		return d.answerShared(c, &linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "want a RoomListRequest with a limit of at most 50"})
	}
	done := c.done
	c.done = func(whole *linkpb.Response) { done(d.rooms.page(whole, asked)) }
	return d.shareList(&d.rooms.whole, now, c)
}

// page returns the part of the coordinator's answer that a client has asked for.
func (p *roomPages) page(whole *linkpb.Response, asked *wirepb.RoomListRequest) *linkpb.Response {
	if whole.Code != wirepb.Code_OK {
		return whole
	}
	byGame, err := p.index(whole)
	if err != nil {
		return &linkpb.Response{Code: wirepb.Code_INTERNAL, Detail: "the node sent a malformed list of rooms"}
	}
	rooms := byGame[asked.Game]
	page := &wirepb.RoomListReply{Total: uint32(len(rooms))}
	limit, size := int(cmp.Or(asked.Limit, usualRoomPage)), 0
	for i := asked.Offset; i < page.Total; i++ {
		if len(page.Rooms) == limit || size >= roomPageBytes {
			page.Next = i
			break
		}
		page.Rooms, size = append(page.Rooms, rooms[i]), size+proto.Size(rooms[i])
	}
	payload, err := proto.Marshal(page)
	if err != nil {
		return &linkpb.Response{Code: wirepb.Code_INTERNAL, Detail: err.Error()}
	}
	return &linkpb.Response{Payload: payload}
}

// index parses an answer once for all its readers.
func (p *roomPages) index(whole *linkpb.Response) (map[string][]*wirepb.ListedRoom, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.parsed == whole {
		return p.byGame, nil
	}
	list := &wirepb.RoomListReply{}
	if err := proto.Unmarshal(whole.Payload, list); err != nil {
		return nil, err
	}
	byGame := make(map[string][]*wirepb.ListedRoom)
	for _, r := range list.Rooms {
		game := r.GetPlay().GetGame()
		byGame[game] = append(byGame[game], r)
	}
	byGame[""] = list.Rooms
	p.parsed, p.byGame = whole, byGame
	return byGame, nil
}
