package client

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"time"
	"unicode/utf8"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Config tells how to reach the cluster. Only Addr is required.
type Config struct {
	// Addr is the gateway's host:port, or a URL: tcp://host:port, tls://host:port, ws://host:port or wss://host,
	// the latter with ?ca=FILE if the system does not know who signed the gateway's certificate. Several are separated by
	// commas; each attempt takes the next one. The IP addresses of a name take turns too.
	Addr string
	// Name is a new guest's visible name, or that of an account; empty = made up by the cluster.
	Name string
	// Password is the account's, a secret; empty = a guest. Register makes the account if there is none. Neither counts while there is a Token.
	Password string
	Register bool
	// Guest is the token of a guest who becomes that account, and keeps what he has; empty = a new player. It is a secret.
	Guest string
	// Token resumes the session of a player, or, once it has expired, logs him in again; empty = a new guest. It is a
	// secret.
	Token string
	// IDToken is a JWT from the cluster's OIDC provider, for the first login; it takes precedence over Password. With Guest,
	// that player is linked to the token's user. It is a secret.
	IDToken string
	// Program is the program and version shown in the operator's logs. Default: "teahouse-go".
	Program string
	// WholeViews asks the gateway to send each view whole. By default it sends only the changes where that saves bytes; events and hooks
	// get whole views either way.
	WholeViews bool
	// ViewDeltas has no effect, because deltas are the default.
	ViewDeltas bool
	// Signals declares that the program handles Event.Signal, and lets it call Table.Signal.
	Signals bool
	// OpenTables declares that the program follows Seating events, which renumber the seats between hands. Without it, open queues and
	// rooms answer VERSION_UNSUPPORTED.
	OpenTables bool

	// Dial opens the connection below tls, ws and wss. Default: TCP.
	Dial func(ctx context.Context, addr string) (net.Conn, error)
	// ConnectTimeout bounds each step of an attempt: the TCP connection, TLS with the WebSocket upgrade, and Hello with the login.
	// Default: 20 s, because a login waits at the gateway while the cluster has no leader. If a gateway is silent for 5 s before its
	// Welcome, the next address is tried as well.
	ConnectTimeout time.Duration
	// BackoffMin and BackoffMax bound the pause before reconnecting: a random part of a span that
	// doubles from the one to the other. Defaults: 50 ms and 5 s.
	BackoffMin, BackoffMax time.Duration
	// Games are those whose views are kept, see Table.View; the function returns nil for one that it
	// does not know. Default: none.
	Games func(name string) game.Game
	// MaxEvents is how many received events of a table are kept for Receive. Any more are dropped,
	// and fetched again once those have been read. Default: 1024.
	MaxEvents int
	// Seed makes the jitter repeatable; 0 = random.
	Seed uint64
	// Now is the clock that Event.At is told by. Default: time.Now.
	Now func() time.Time

	// Hooks must not block. They are called on the client's own goroutines: Disconnected, Resumed,
	// Departed, Noticed, FriendChanged, Invited and SignalsDropped on one; Received and Sent on any, each of them one at a time; MoveAnswered on the
	// caller's.
	Hooks Hooks
	// Logger gets lost connections, and why the client is not let in. Default: no logging.
	Logger *slog.Logger
}

// Hooks are called as things happen; each may be nil.
type Hooks struct {
	// Received gets every message from the gateway before it is acted on. While the client changes to
	// another gateway the messages of both come, in the order of their arrival, until the other one has taken over.
	Received func(*wirepb.Envelope)
	// Sent sees every message to the gateway right before it is written, from whichever
	// goroutine writes it, one at a time.
	Sent func(*wirepb.Envelope)
	// Disconnected is called when a logged-in connection is lost, with the reason.
	Disconnected func(error)
	// Resumed is called when the session continues over a new connection after that.
	Resumed func()
	// Departed is called when the session continues over another gateway because the one before had
	// announced its end. No connection was lost.
	Departed func()
	// Noticed gets news of the tables that the client has attached to: Waiting, if nobody runs one for
	// longer than a moment, and that it is over once that was told; and Moving. There is nothing to be
	// done: what was sent is not lost. It also gets what people say and do (Said, Friend, Invited, News), MatchChanged, MatchNews,
	// ChallengeChanged, RoundResult, RematchOffered, RematchDeclined, Missed and Maintenance.
	Noticed func(*wirepb.Notice)
	// FriendChanged gets a friend request, its acceptance, or a friend's new presence. Client.Friends is authoritative.
	FriendChanged func(*wirepb.Friend)
	// Invited gets a friend's invitation. To accept it, pass Client.AskRoom a RoomEnterRequest with the room's code.
	Invited func(*wirepb.Invited)
	// SignalsDropped gets the number of this client's signals that the cluster has dropped for one reason since the previous call.
	SignalsDropped func(reason wirepb.SignalsDropped_Reason, count int)
	// Consume gets each event and snapshot of the attached table once, in order and not yet decoded. Receive skips those for which
	// it returns true, and so does the view of Config.Games. It runs under the client's lock and must not call the client.
	Consume func(seat int, p *wirepb.Push) bool
	// Receivable is called, from any goroutine, when Table.Poll may have a new event or error.
	Receivable func()
	// MoveAnswered is called once per move with the code of its definite answer and the time from
	// the first send to that answer, resends included.
	MoveAnswered func(table game.TableID, number uint64, code wirepb.Code, took time.Duration)
}

// notify passes a notice to the hooks that take it.
func (h *Hooks) notify(n *wirepb.Notice) {
	if h.Noticed != nil {
		h.Noticed(n)
	}
	if friend := n.GetFriend(); friend != nil && h.FriendChanged != nil {
		h.FriendChanged(friend)
	}
	if invited := n.GetInvited(); invited != nil && h.Invited != nil {
		h.Invited(invited)
	}
}

// oneAtATime keeps the promise of Received and Sent while there are two connections, during a change
// of gateways.
func (h Hooks) oneAtATime() Hooks {
	serial := func(hook func(*wirepb.Envelope)) func(*wirepb.Envelope) {
		if hook == nil {
			return nil
		}
		var mu sync.Mutex
		return func(e *wirepb.Envelope) {
			mu.Lock()
			defer mu.Unlock()
			hook(e)
		}
	}
	h.Received, h.Sent = serial(h.Received), serial(h.Sent)
	return h
}

func (c Config) withDefaults() (Config, error) {
	if c.Addr == "" {
		return c, errors.New("client: Addr is empty")
	}
	for _, text := range []struct{ name, value string }{{"Name", c.Name}, {"Token", c.Token}, {"IDToken", c.IDToken}, {"Program", c.Program}} {
		if !utf8.ValidString(text.value) {
			return c, fmt.Errorf("client: %s is not UTF-8", text.name)
		}
	}
	if c.Program == "" {
		c.Program = "teahouse-go"
	}
	for _, d := range []struct {
		name     string
		value    *time.Duration
		fallback time.Duration
	}{
		{"ConnectTimeout", &c.ConnectTimeout, 20 * time.Second},
		{"BackoffMin", &c.BackoffMin, 50 * time.Millisecond},
		{"BackoffMax", &c.BackoffMax, 5 * time.Second},
	} {
		if *d.value == 0 {
			*d.value = d.fallback
		}
		if *d.value < 0 {
			return c, fmt.Errorf("client: %s is %v", d.name, *d.value)
		}
	}
	if c.BackoffMax < c.BackoffMin {
		return c, fmt.Errorf("client: BackoffMax %v is below BackoffMin %v", c.BackoffMax, c.BackoffMin)
	}
	if c.MaxEvents == 0 {
		c.MaxEvents = 1024
	}
	if c.MaxEvents < 0 {
		return c, fmt.Errorf("client: MaxEvents is %d", c.MaxEvents)
	}
	if c.Now == nil {
		c.Now = time.Now
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	return c, nil
}
