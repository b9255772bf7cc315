package playground

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/websocket"
	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/gamecase"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

const (
	maxClients   = 8 * (game.MaxSeats + 1) // enough for the iframes of several tabs
	maxMessage   = 4 * budget.Move
	writeTimeout = 5 * time.Second
	idleTimeout  = 3 * time.Minute // browsers delay the timers of a hidden tab by up to a minute
	// anyTable stands for the current table in a spectator's calls, so that its frame needs no reload.
	anyTable = 1
	// spectator is the player id that the spectator's iframe uses. It must match page/playground.js.
	spectator = 1 << 40
)

// client is the WebSocket of one seat's iframe. The playground answers the calls that a client needs to play or watch, and every
// login and queue leads to the frame's seat.
type client struct {
	seat   int // game.Public for the spectator
	conn   net.Conn
	framer wire.Framer
	write  sync.Mutex

	// Guarded by session.mu.
	loggedIn bool
	signals  bool   // its Hello asks for signals
	attached bool   // it is attached to the current table
	left     bool   // it has called table.leave for the current table
	watched  uint64 // the table that it has named in table.watch; 0 = none
}

// socket upgrades a frame's request, and serves the client until it disconnects or the playground's ctx ends.
func (s *session) socket(ctx context.Context, w http.ResponseWriter, r *http.Request) {
	seat, err := strconv.Atoi(r.URL.Query().Get("seat"))
	protocol, accept := websocket.Choose(r.Header.Values("Sec-WebSocket-Protocol")), websocket.Accept(r.Header.Get("Sec-WebSocket-Key"))
	if err != nil || seat < game.Public || seat >= game.MaxSeats || protocol == "" || accept == "" {
		http.Error(w, "want a WebSocket for a seat", http.StatusBadRequest)
		return
	}
	conn, buffered, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	c := &client{seat: seat, conn: conn, framer: websocket.New(protocol)}
	if !s.admit(c) {
		c.sendBytes([]byte("HTTP/1.1 503 Service Unavailable\r\nConnection: close\r\n\r\n"))
		return
	}
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.clients, c)
	}()
	c.sendBytes(fmt.Appendf(nil, "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"+
		"Sec-WebSocket-Accept: %s\r\nSec-WebSocket-Protocol: %s\r\n\r\n", accept, protocol))
	c.read(buffered, func(e *wirepb.Envelope) {
		s.mu.Lock()
		defer s.mu.Unlock()
		switch body := e.GetBody().(type) {
		case *wirepb.Envelope_Hello:
			c.signals = body.Hello.GetSignals()
		case *wirepb.Envelope_Call:
			s.answerLocked(ctx, c, body.Call)
		case *wirepb.Envelope_Signal:
			s.signalFromFrameLocked(c, body.Signal)
		}
	})
}

func (s *session) admit(c *client) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.clients) >= maxClients {
		return false
	}
	s.clients[c] = true
	return true
}

// read handles messages until the connection ends or breaks the protocol. It answers Hello and Ping, and passes on all but Ping.
func (c *client) read(in io.Reader, handle func(*wirepb.Envelope)) {
	var input []byte
	for {
		frame, err := c.framer.Next(input, maxMessage)
		if errors.Is(err, wire.ErrPartial) {
			input = slices.Grow(input, 4096)
			_ = c.conn.SetReadDeadline(time.Now().Add(idleTimeout)) // Read reports a closed connection
			n, err := in.Read(input[len(input):cap(input)])
			if err != nil {
				return
			}
			input = input[:len(input)+n]
			continue
		}
		var e *wirepb.Envelope
		if err == nil && frame.Kind == wire.Message {
			e, err = c.framer.Parse(frame.Body)
		} else if err == nil {
			c.sendBytes(frame.Body)
		}
		if err != nil || frame.Kind == wire.Last {
			return
		}
		input = input[frame.Len:]
		switch body := e.GetBody().(type) {
		case *wirepb.Envelope_Hello:
			c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Welcome{Welcome: &wirepb.Welcome{
				Version: min(body.Hello.GetVersion(), wire.Version), Gateway: "playground",
				HeartbeatMs: 10_000, IdleMs: uint32(idleTimeout.Milliseconds()), MaxFrame: 4 * budget.View, MaxSignal: new(uint32(maxSignal)),
			}}})
			handle(e)
		case *wirepb.Envelope_Ping:
			c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: body.Ping.GetNonce(), TimeMs: unixMS()}}})
		case *wirepb.Envelope_Call, *wirepb.Envelope_Signal:
			handle(e)
		}
	}
}

func unixMS() uint64 { return uint64(time.Now().UnixMilli()) }

// answerLocked replies to a call.
func (s *session) answerLocked(ctx context.Context, c *client, call *wirepb.Call) {
	r := s.run
	current := r != nil && call.GetTable() == uint64(r.table.ID())
	watchable := current || r != nil && call.GetTable() == anyTable
	switch method := call.GetMethod(); method {
	case "auth.guest", "auth.login", "auth.oidc", "auth.resume", "auth.return":
		c.loggedIn = true
		s.logins++
		login := &wirepb.LoginReply{Player: spectator, Name: "Spectator", Token: "playground", Epoch: s.logins, Table: c.binding(r)}
		if c.seat != game.Public {
			login.Player, login.Name = uint64(r.playerAt(c.seat).ID), r.playerAt(c.seat).Name
		}
		c.reply(call, login, nil)
	case "queue.list":
		c.reply(call, s.queuesLocked(), nil)
	case "queue.binding":
		c.reply(call, &wirepb.BindingReply{Table: c.binding(r)}, nil)
	case "queue.join":
		c.reply(call, &wirepb.JoinReply{Ticket: 1}, nil)
		if c.left && r != nil && r.roundOver() {
			s.playAgainLocked(ctx)
		} else {
			c.matched(r)
		}
	case "room.rematch":
		if r == nil || !r.roundOver() {
			c.reply(call, nil, game.Errorf(wirepb.Code_NOT_OVER, "the round is still running"))
			return
		}
		c.reply(call, &wirepb.RoomReply{}, nil)
		s.playAgainLocked(ctx)
	case "queue.cancel", "queue.withdraw", "table.detach", "table.unwatch":
		c.reply(call, nil, nil)
	case "table.leave":
		c.left = c.left || current
		if current && c.seated(r) && r.setup.OpenSeats && !r.table.Over() {
			_ = s.leaveLocked(ctx, r.playerAt(c.seat).ID) // the player may have left already
		}
		c.reply(call, nil, nil)
	case "table.watch":
		if !watchable {
			c.reply(call, nil, errNoTable)
			return
		}
		c.watched = call.GetTable()
		c.reply(call, &wirepb.WatchReply{Watched: c.spectated(r, s.revision)}, nil)
		c.showSignals(s.revision, r.keptFor(game.Public)...)
	case "table.attach", "table.move":
		switch {
		case !current:
			c.reply(call, nil, errNoTable)
		case !c.seated(r):
			c.reply(call, nil, game.Errorf(wirepb.Code_NOT_SEATED, "this frame has no seat"))
		case method == "table.attach":
			c.attach(r, call)
		default:
			reply, err := s.moveLocked(ctx, c.seat, call.GetPayload())
			c.reply(call, reply, err)
		}
	default:
		c.reply(call, nil, game.Errorf(wirepb.Code_UNKNOWN_METHOD, "the playground has no %.64q", method))
	}
}

var (
	errNoTable   = game.Errorf(wirepb.Code_TABLE_GONE, "the playground has no such table")
	errMalformed = game.Errorf(wirepb.Code_BAD_REQUEST, "the payload is not the method's request")
)

// moveLocked handles a seat's MoveRequest. It ignores the move's sequence number, because bots and several tabs share a seat.
// Checking the prompt's number keeps a move from being applied twice.
func (s *session) moveLocked(ctx context.Context, seat int, payload []byte) (*wirepb.MoveReply, error) {
	m := new(wirepb.MoveRequest)
	if proto.Unmarshal(payload, m) != nil {
		return nil, errMalformed
	}
	a := action{op: gamecase.Move, seat: seat, move: m.GetMove()}
	switch r := s.run; {
	case m.GetResign():
		a = action{op: gamecase.Resign, seat: seat}
	case m.GetAction() == wirepb.TableAction_SIT_OUT, m.GetAction() == wirepb.TableAction_SIT_IN:
		if err := s.sitOutLocked(r.playerAt(seat).ID, m.GetAction() == wirepb.TableAction_SIT_OUT); err != nil {
			return nil, game.Errorf(wirepb.Code_NOT_OFFERED, "%v", err)
		}
		return &wirepb.MoveReply{NextNumber: m.GetNumber() + 1}, nil
	case m.GetReady() != 0:
		if err := s.nextHandLocked(ctx); err != nil {
			return nil, game.Errorf(wirepb.Code_NOT_OFFERED, "%v", err)
		}
		return &wirepb.MoveReply{NextNumber: m.GetNumber() + 1}, nil
	case m.GetPrompt() == 0:
		return nil, game.Errorf(wirepb.Code_NOT_OFFERED, "the playground has no draw offers and aborts")
	case m.GetPrompt() != r.view(seat, r.after(r.waited())).GetPrompt().GetNumber():
		return nil, game.Errorf(wirepb.Code_PROMPT_GONE, "prompt %d is closed", m.GetPrompt())
	}
	err := s.playLocked(ctx, a, false)
	if errors.Is(err, errFault) { // the move list shows the fault, and the seat's client is already being sent to a new table
		err = game.Errorf(wirepb.Code_PROMPT_GONE, "%v", err)
	}
	return &wirepb.MoveReply{NextNumber: m.GetNumber() + 1}, err
}

// queuesLocked returns a list of one queue, because the built-in web client reads the game's help text from the queue list.
func (s *session) queuesLocked() *wirepb.ListReply {
	if s.run == nil {
		return &wirepb.ListReply{}
	}
	g := s.run.table.Game()
	mode := &wirepb.ModeInfo{Name: g.Name(), Game: g.Name(), Seats: uint32(s.setup.Seats), Rules: s.run.setup.Rules, Json: true}
	if p := game.TraitsOf(g).Policy; p != nil {
		mode.Title, mode.Help = p.Title, p.Help
	}
	return &wirepb.ListReply{Queues: []*wirepb.QueueInfo{{Name: g.Name(), Modes: []*wirepb.ModeInfo{mode}, Stakes: []uint32{1}, Hands: []uint32{1}}}}
}

func (c *client) seated(r *run) bool {
	return r != nil && c.seat != game.Public && c.seat < len(r.setup.Players)
}

// binding returns the table to which the client should go, or 0 if it has no seat or has left the current table.
func (c *client) binding(r *run) uint64 {
	if !c.seated(r) || c.left {
		return 0
	}
	return uint64(r.table.ID())
}

func (c *client) matched(r *run) {
	if id := c.binding(r); id != 0 && c.loggedIn {
		c.notify(&wirepb.Notice{Body: &wirepb.Notice_Matched{Matched: &wirepb.Matched{Ticket: 1, Table: id}}})
	}
}

// reseat sends the client to a new table.
func (c *client) reseat(r *run) {
	c.attached, c.left = false, false
	c.matched(r)
}

func (c *client) attach(r *run, call *wirepb.Call) {
	request := new(wirepb.AttachRequest)
	if proto.Unmarshal(call.GetPayload(), request) != nil {
		c.reply(call, nil, errMalformed)
		return
	}
	out := r.attach(c.seat, request.GetLastEvent(), r.after(r.waited()))
	c.attached = true
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{Id: call.GetId(), Code: out.Reply.Code, Payload: out.Reply.Payload}}})
	c.push(r, out.Pushes)
	for _, m := range r.keptFor(c.seat) {
		c.signal(m)
	}
}

// update sends a change of the table to the client: the pushes if it plays, and the public view if it watches.
func (c *client) update(r *run, revision int, pushes []table.Push) {
	if r != nil && c.attached {
		c.push(r, pushes)
	}
	if r != nil && c.watched != 0 {
		c.notify(&wirepb.Notice{Body: &wirepb.Notice_Watched{Watched: c.spectated(r, revision)}})
		c.showSignals(revision, r.keptFor(game.Public)...)
	}
}

// spectated returns a spectator's update with the whole public view. It uses the revision as the hand number, so that the client
// replaces its previous view.
func (c *client) spectated(r *run, revision int) *wirepb.Watched {
	return &wirepb.Watched{
		Table: c.watched, Hand: uint32(revision), Over: r.roundOver(),
		Items: []*wirepb.WatchedItem{{Body: &wirepb.WatchedItem_View{View: r.publicView()}}},
	}
}

// push sends those of the pushes that are for the client's seat.
func (c *client) push(r *run, pushes []table.Push) {
	for _, p := range pushes {
		if p.Seat == c.seat {
			c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{
				Kind: p.Kind, Table: uint64(r.table.ID()), Number: p.Number, Payload: p.Payload, TimeMs: unixMS() - p.AgeMS,
			}}})
		}
	}
}

func (c *client) notify(n *wirepb.Notice) {
	payload, _ := proto.Marshal(n) // its strings have come from JSON, so they are UTF-8
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{Kind: wirepb.Push_NOTICE, Payload: payload, TimeMs: unixMS()}}})
}

func (c *client) reply(call *wirepb.Call, m proto.Message, err error) {
	reply := &wirepb.Reply{Id: call.GetId()}
	if err == nil {
		reply.Payload, err = proto.Marshal(m)
	}
	if err != nil {
		reply.Code, reply.Detail = game.CodeOf(err, wirepb.Code_INTERNAL), detailOf(err)
	}
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: reply}})
}

func (c *client) send(e *wirepb.Envelope) {
	message, err := c.framer.Append(nil, e)
	if err != nil {
		c.conn.Close()
		return
	}
	c.sendBytes(message)
}

// sendBytes disconnects a client that does not read. It reconnects and attaches again.
func (c *client) sendBytes(message []byte) {
	c.write.Lock()
	defer c.write.Unlock()
	_ = c.conn.SetWriteDeadline(time.Now().Add(writeTimeout)) // Write reports a closed connection
	if _, err := c.conn.Write(message); err != nil {
		c.conn.Close()
	}
}
