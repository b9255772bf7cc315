package whole

import (
	"fmt"
	"net"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

const sketchDelay = 20 * time.Second

// withSketch adds a game for four in which seat 0 moves. Seat 0 is heard by seats 1 and 2 and by spectators, and seat 1 by seat 2. After
// the move 2, seat 0 is heard by seats 1 and 3. The move 3 ends the hand.
func withSketch(c *host.Config) {
	type state struct{ Last int }
	c.WatchDelay = sketchDelay
	c.Games = []game.Game{typed.New(typed.Game[state, int, state]{
		Name: "sketch", MinSeats: 4, Limit: 5 * time.Minute, Hands: 2,
		Setup:  func(typed.Table) state { return state{} },
		Active: func(_ *state, seat int) bool { return seat == 0 },
		Move:   func(_ typed.Table, s *state, _, move int) error { s.Last = move; return nil },
		View:   func(s *state, _ int) state { return *s },
		Result: func(s *state) ([]int64, bool) { return make([]int64, 4), s.Last == 3 },
		SignalTo: func(s *state, seat int) []int {
			if seat == 0 && s.Last == 2 {
				return []int{1, 3}
			}
			return [][]int{{1, 2, game.Public}, {2}, nil, nil}[seat]
		},
	})}
}

// rawClient speaks the protocol without a client library, so that it shows every duplicate that a gateway sends.
type rawClient struct {
	w     *world
	conn  net.Conn
	login *wirepb.LoginReply
	calls uint64

	mu      sync.Mutex
	replies map[uint64]*wirepb.Reply
	event   uint64
	prompt  uint64
	signals []string // the values, or "clear"
	dropped map[wirepb.SignalsDropped_Reason]int
	ended   error
}

// connect logs in at a gateway, as a new guest or as the player of an earlier client.
func (w *world) connect(gateway int, signals bool, earlier *rawClient) *rawClient {
	conn, err := w.outside.Dial(w.t.Context(), w.addr(w.gateways[gateway], clientPort))
	w.must(err)
	c := &rawClient{w: w, conn: conn, login: new(wirepb.LoginReply), replies: make(map[uint64]*wirepb.Reply), dropped: make(map[wirepb.SignalsDropped_Reason]int)}
	go c.read() // until the world's network is closed
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version, Signals: &signals}}})
	if earlier == nil {
		c.call(wirepb.MethodAuthGuest, 0, &wirepb.GuestRequest{}, c.login)
	} else {
		earlier.conn.Close()
		c.call(wirepb.MethodAuthResume, 0, &wirepb.ResumeRequest{Token: earlier.login.Token}, c.login)
	}
	return c
}

func (c *rawClient) send(e *wirepb.Envelope) {
	frame, _ := wire.AppendEnvelope(nil, e)
	_, _ = c.conn.Write(frame) // read notices a broken connection
}

func (c *rawClient) read() {
	for in := wire.NewReader(c.conn, 1<<20, 0); ; {
		body, err := in.Next()
		var e *wirepb.Envelope
		if err == nil {
			e, err = wire.ParseEnvelope(body)
		}
		if ping := e.GetPing(); ping != nil {
			c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: ping.Nonce}}})
		}
		c.mu.Lock()
		c.note(e)
		c.ended = err
		c.mu.Unlock()
		if err != nil {
			return
		}
	}
}

func (c *rawClient) note(e *wirepb.Envelope) {
	var signals []*wirepb.Signal
	event, notice := new(wirepb.TableEvent), new(wirepb.Notice)
	switch push := e.GetPush(); {
	case e.GetReply() != nil:
		c.replies[e.GetReply().Id] = e.GetReply()
	case e.GetSignal() != nil:
		signals = append(signals, e.GetSignal())
	case e.GetSignalsDropped() != nil:
		c.dropped[e.GetSignalsDropped().Reason] += int(e.GetSignalsDropped().Count)
	case push.GetKind() == wirepb.Push_NOTICE && proto.Unmarshal(push.Payload, notice) == nil:
		signals = notice.GetWatched().GetSignals()
	case push.GetKind() == wirepb.Push_EVENT && proto.Unmarshal(push.Payload, event) == nil && event.GetPrompt() != nil:
		c.event, c.prompt = push.Number, push.Number
	case push != nil:
		c.event = push.Number
	}
	for _, s := range signals {
		if s.Clear {
			s.Value = []byte("clear")
		}
		c.signals = append(c.signals, string(s.Value))
	}
}

// await waits until check, which runs under the client's lock, returns nil.
func (c *rawClient) await(check func() error) {
	c.w.t.Helper()
	c.w.await(func() error {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.w.must(c.ended)
		return check()
	})
}

func (c *rawClient) call(method string, table game.TableID, request, response proto.Message) {
	c.w.t.Helper()
	payload, err := proto.Marshal(request)
	c.w.must(err)
	c.calls++
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: c.calls, Method: method, Table: uint64(table), Payload: payload}}})
	c.await(func() error {
		if reply := c.replies[c.calls]; reply == nil || reply.Code != wirepb.Code_OK {
			return fmt.Errorf("%s: %v", method, reply)
		}
		return proto.Unmarshal(c.replies[c.calls].Payload, response)
	})
}

func (c *rawClient) attach(table game.TableID) *rawClient {
	c.call(wirepb.MethodTableAttach, table, &wirepb.AttachRequest{}, new(wirepb.AttachReply))
	return c
}

func (c *rawClient) signal(m *wirepb.Signal) {
	c.mu.Lock()
	m.After = c.event
	c.mu.Unlock()
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Signal{Signal: m}})
}

// has waits until the client has got exactly these signals.
func (c *rawClient) has(who string, want ...string) {
	c.w.t.Helper()
	c.await(func() error {
		if !slices.Equal(c.signals, want) {
			return fmt.Errorf("%s has %v, want %v", who, c.signals, want)
		}
		return nil
	})
}

// sketch seats four clients, alternately at two gateways, and waits for the deal. Seat 2 does not understand signals.
func (w *world) sketch(key string) (table game.TableID, seats []*rawClient) {
	order := operator.TableOrder{Key: key, Game: "sketch", Hands: 2, Spectators: new(true)}
	for seat := range 4 {
		seats = append(seats, w.connect(seat%2, seat != 2, nil))
		order.Players = append(order.Players, strconv.FormatUint(seats[seat].login.Player, 10))
	}
	w.await(func() error {
		opened, err := w.operator.OpenTable(w.t.Context(), order)
		table = opened.Table
		return err
	})
	for _, c := range seats {
		c.attach(table)
	}
	seats[0].promptAfter(0)
	return table, seats
}

func (c *rawClient) promptAfter(earlier uint64) (prompt uint64) {
	c.await(func() error {
		if prompt = c.prompt; prompt <= earlier {
			return fmt.Errorf("no prompt after event %d", earlier)
		}
		return nil
	})
	return prompt
}

func (w *world) leaderOf(table game.TableID) string {
	for _, s := range w.rest().Shards {
		if game.GroupID(s.Group) == table.Shard() {
			return s.Leader
		}
	}
	return ""
}

func TestPictureSurvivesFailoversAndReconnects(t *testing.T) {
	simulate(t, 1, 3, 2, withSketch, func(w *world) {
		table, seats := w.sketch("picture")
		var picture []string
		draw := func(strokes int) {
			for range strokes {
				picture = append(picture, fmt.Sprintf("%-500d", len(picture))) // so that the picture takes several pages
				seats[0].signal(&wirepb.Signal{Value: []byte(picture[len(picture)-1]), Keep: true})
				time.Sleep(50 * time.Millisecond)
			}
		}
		spectator := w.connect(1, true, nil)
		spectator.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{}, new(wirepb.WatchReply))
		seats[0].signal(&wirepb.Signal{Value: []byte(`"hover"`)})
		seats[1].signal(&wirepb.Signal{Value: []byte(`"whisper"`)})
		began := time.Now()
		draw(80)
		seats[1].has("the listener", append([]string{`"hover"`}, picture...)...)
		time.Sleep(sketchDelay - time.Since(began) - time.Millisecond)
		spectator.has("the spectator before the delay")
		spectator.has("the spectator", append([]string{`"hover"`}, picture...)...)

		seats[0] = w.connect(1, true, seats[0]).attach(table)
		seats[0].has("the drawer after a reload", picture...)
		before := slices.Clone(picture)
		leader := w.leaderOf(table)
		w.kill(leader)
		draw(80)
		seats[1].has("the listener after a failover", append([]string{`"hover"`}, picture...)...)
		spectator.has("the spectator after a failover", append([]string{`"hover"`}, picture...)...)
		late := w.connect(1, true, nil)
		late.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{}, new(wirepb.WatchReply))
		late.has("a late spectator", picture...)
		w.start(leader) // which takes the leadership back
		w.rest()
		seats[1] = w.connect(0, true, seats[1]).attach(table)
		draw(5)
		seats[1].has("the listener after a reload", picture...)
		seats[0].has("the drawer", before...)

		seats[0].signal(&wirepb.Signal{Clear: true})
		seats[1].has("the listener after a clear", append(picture, "clear")...)
		w.connect(1, true, seats[1]).attach(table).has("the listener after a clear and a reload", "clear")
		seats[2].has("the older client")
		seats[3].has("the seat outside the audience")
		w.connect(0, true, seats[3]).attach(table).has("that seat after a reload")
	})
}

func TestAudienceFollowsTheMoves(t *testing.T) {
	simulate(t, 1, 1, 2, withSketch, func(w *world) {
		table, seats := w.sketch("audience")
		drawer := seats[0]
		keep := func(value string, after uint64) {
			drawer.send(&wirepb.Envelope{Body: &wirepb.Envelope_Signal{Signal: &wirepb.Signal{Value: []byte(value), Keep: true, After: after}}})
		}
		move := func(number, prompt uint64, move string) (next uint64) {
			drawer.call(wirepb.MethodTableMove, table, &wirepb.MoveRequest{Number: number, Prompt: prompt, Move: []byte(move)}, new(wirepb.MoveReply))
			return drawer.promptAfter(prompt)
		}
		first := drawer.promptAfter(0)
		second := move(1, first, "2")
		keep(`"late"`, first)
		keep(`"at the first event of the step"`, first+1)
		seats[1].has("the seat in both audiences", `"late"`, `"at the first event of the step"`)
		seats[3].has("the seat that has joined the audience", `"at the first event of the step"`)
		third := move(2, second, "3")
		keep(`"of the last hand"`, second)
		keep(`"of this hand"`, third)
		w.connect(0, true, seats[1]).attach(table).has("a listener in the next hand", `"of this hand"`)
	})
}

func TestFloodDropsOnlySignals(t *testing.T) {
	simulate(t, 1, 1, 2, withSketch, func(w *world) {
		const moves, perMove = 5, 2000
		table, seats := w.sketch("flood")
		var prompt uint64
		for move := range uint64(moves) {
			prompt = seats[0].promptAfter(prompt)
			for range perMove {
				seats[0].signal(&wirepb.Signal{Value: []byte("1")})
			}
			seats[0].call(wirepb.MethodTableMove, table, &wirepb.MoveRequest{Number: move + 1, Prompt: prompt, Move: []byte("1")}, new(wirepb.MoveReply))
		}
		seats[3].signal(&wirepb.Signal{Value: []byte("1")})
		seats[3].await(func() error {
			if seats[3].dropped[wirepb.SignalsDropped_NOT_ALLOWED] != 1 {
				return fmt.Errorf("a seat that nobody hears was told %v", seats[3].dropped)
			}
			return nil
		})
		seats[1].await(func() error {
			seats[0].mu.Lock()
			defer seats[0].mu.Unlock()
			delivered, dropped := len(seats[1].signals), seats[0].dropped[wirepb.SignalsDropped_RATE]
			if delivered < 600 || delivered > perMove || delivered+dropped != moves*perMove {
				return fmt.Errorf("%d signals were delivered, and the sender was told %v", delivered, seats[0].dropped)
			}
			return seats[0].ended
		})
		status, err := w.status(w.nodes[0])
		w.must(err)
		if s := status.Signals; s.Received < 600 || s.Sent != 2*s.Received {
			t.Errorf("the node counts %+v, want one copy of each signal for each gateway", s)
		}
	})
}
