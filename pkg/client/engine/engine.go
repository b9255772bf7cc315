// Package engine is the decision logic of a Teahouse client: when to resend a request and under which
// number, which events of a table's stream are new, and when to attach again. It is pure: no
// clock, no network, no lock and no goroutine.
//
//	e := engine.New(engine.Config{MaxEvents: 1024})
//	e.Up(login)                    // logged in over a new connection
//	e.Use(id, owner).Move(request, done)
//	out := e.Take()                // after each call: send out.Calls, set out.Timers, run out.Done
//
// The owner of an Engine (package client, or a simulation) calls one method at a time. The
// functions in Output.Done may use the Engine again.
//
// It does no framing and holds no connection. Package client and cluster simulations may
// import it.
package engine

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Config configures an Engine.
type Config struct {
	Name      string // name of a new guest or of an account; empty = the cluster generates one
	Password  string // password of the account; empty = a guest, unless Register, IDToken or Token is set
	Register  bool   // create the account if it does not exist
	Guest     string // with Register or IDToken: token of a guest to turn into the account; empty = a new player
	IDToken   string // ID token from the cluster's OIDC provider; replaces Password
	Token     string // resumes the session of a player; empty = log in with the fields above
	Device    uint64 // random id of this running client, so that the cluster can order its resume attempts; 0 = none
	MaxEvents int    // maximum events that a table buffers for Receive; further ones are dropped and fetched again
	Signals   bool   // the owner passes signals to Signal, and takes them with Table.ReceiveSignal
}

// Stats counts what happened to a client.
type Stats struct {
	Disconnects uint64 // logged-in connections lost
	Resumes     uint64 // sessions resumed over a new connection after a disconnect
	Departures  uint64 // sessions migrated to another gateway after GoingAway
	Resends     uint64 // calls sent again because the outcome was unknown
	Duplicates  uint64 // events dropped because they had already been received
	Gaps        uint64 // events that arrived out of order, causing a new attach
	Overflows   uint64 // times that a table's event buffer was full

	MissedSignals uint64 // signals that were not kept, and were dropped because too many were unread
}

// Engine is one player's session across all its connections.
type Engine struct {
	cfg   Config
	stats Stats
	err   error // why the Engine has ended

	up     bool   // logged in on a connection
	late   bool   // the token has expired, so it works for auth.return but not for auth.resume
	held   bool   // Hold is in effect: no new request is sent
	gen    uint64 // counts the logged-in connections
	login  *wirepb.LoginReply
	logins uint64 // counts the login attempts
	nextID uint64
	calls  map[uint64]*Request
	open   []*Request // requests without a final answer, oldest first
	tables map[game.TableID]*Table
	faults faults
	queue  queue
	room   *wirepb.Room // the newest known state of the player's room; nil = none

	firstEpoch uint64                 // of the first login
	listener   *Table                 // the table of the latest successful attach on this connection; nil = none
	series     *[game.MaxSeats]uint64 // by sender: the latest Signal.series on this connection; nil without Config.Signals

	out Output
}

// Output is what the owner has to do, in this order.
type Output struct {
	Calls   []*wirepb.Call // to be sent over the current connection
	Timers  []Timer
	Done    []func()         // to be called without the lock that guards the Engine
	Changed bool             // something that callers wait for has changed
	Notices []*wirepb.Notice // for the user: Waiting (alternately set and over) and Moving for tables in use, and social, match and maintenance notices
}

// Timer asks for Fire to be called, like any method of the Engine, once the time has passed.
type Timer struct {
	After time.Duration
	Fire  func()
}

// New makes an Engine without a connection.
func New(cfg Config) *Engine {
	return &Engine{
		cfg: cfg, login: &wirepb.LoginReply{Token: cfg.Token},
		calls: map[uint64]*Request{}, tables: map[game.TableID]*Table{},
	}
}

// Take returns and clears the Output that has accumulated since the last Take.
func (e *Engine) Take() Output {
	out := e.out
	e.out = Output{}
	return out
}

const methodResume = "auth.resume"

// Login returns the call that logs in on a new connection. Its reply precedes all other replies.
func (e *Engine) Login() (*wirepb.Call, error) {
	method, req := "auth.guest", proto.Message(&wirepb.GuestRequest{Name: e.cfg.Name})
	e.logins++
	switch {
	case e.login.Token != "":
		if method = methodResume; e.late {
			method = "auth.return"
		}
		req = &wirepb.ResumeRequest{Token: e.login.Token, Device: e.cfg.Device, Attempt: e.logins, Epoch: e.login.Epoch}
	case e.cfg.IDToken != "":
		method, req = "auth.oidc", &wirepb.OidcRequest{IdToken: e.cfg.IDToken, Token: e.cfg.Guest}
	case e.cfg.Register:
		method, req = "auth.register", &wirepb.RegisterRequest{Name: e.cfg.Name, Password: e.cfg.Password, Token: e.cfg.Guest}
	case e.cfg.Password != "":
		method, req = "auth.login", &wirepb.LoginRequest{Name: e.cfg.Name, Password: e.cfg.Password}
	}
	payload, err := proto.Marshal(req)
	return &wirepb.Call{Method: method, Payload: payload}, err
}

// LoggedIn decodes the reply to Login. Pass its error to ComeBack to learn whether to reconnect.
func LoggedIn(method string, r *wirepb.Reply) (*wirepb.LoginReply, error) {
	login := &wirepb.LoginReply{}
	return login, decode(method, r, login)
}

// Up reports a new connection whose login reply was login, and attaches the current table on it. It replaces
// the present connection, if there is one; see Hold.
func (e *Engine) Up(login *wirepb.LoginReply) (resumed bool) {
	resumed = e.gen > 0
	switch {
	case e.up:
		e.stats.Departures++
		e.lose(errors.New("replaced by a newer connection"))
	case resumed:
		e.stats.Resumes++
	}
	if login.Token == "" {
		login.Token = e.login.Token
	}
	if !resumed {
		e.firstEpoch = login.Epoch
	}
	if e.cfg.Signals {
		e.series = new([game.MaxSeats]uint64)
	}
	e.gen++
	e.up, e.late = true, false
	e.login = proto.CloneOf(login)
	e.queue.loggedIn(login)
	if login.Room == 0 {
		e.room = &wirepb.Room{Revision: e.room.GetRevision()}
	}
	for _, t := range e.sorted() {
		t.attach()
	}
	e.changed()
	return resumed
}

// Down reports that the connection is lost. The calls in flight on it have an unknown outcome.
func (e *Engine) Down(err error) {
	e.stats.Disconnects++
	e.lose(err)
	if undecodable(err) {
		e.faults.note(e.current(), err)
	}
	e.changed()
}

// lose fails the connection's calls in flight with OUTCOME_UNKNOWN.
func (e *Engine) lose(err error) {
	e.up, e.held, e.listener = false, false, nil
	e.out.Calls = nil
	calls := e.calls
	e.calls = map[uint64]*Request{}
	lost := game.Errorf(wirepb.Code_OUTCOME_UNKNOWN, "connection lost: %v", err)
	for _, r := range slices.Clone(e.open) {
		if calls[r.id] == r {
			r.answered(nil, lost)
		}
	}
}

// Hold starts no new request until the next Up, Down or Release, so that the connection can be replaced
// between requests. Requests that were already sent are still retried until their answer is definite, and
// Quiet reports when none is left. It does nothing without a connection.
func (e *Engine) Hold() { e.held = e.up }

// Quiet reports whether every request that was sent has its definite answer. While requests are held,
// Output.Changed signals that it may have become true.
func (e *Engine) Quiet() bool {
	return !slices.ContainsFunc(e.open, func(r *Request) bool { return r.sent })
}

// Release undoes Hold.
func (e *Engine) Release() {
	if !e.held {
		return
	}
	e.held = false
	for _, t := range e.sorted() {
		if t.attached != e.gen {
			t.attach()
		}
		if t.behind || t.lacks {
			t.wakeUp() // dropped events are fetched once the buffered ones are read
		}
	}
	e.changed()
}

// End stops the Engine for good. Its requests and tables fail with err.
func (e *Engine) End(err error) {
	e.up, e.err = false, err
	for _, t := range e.sorted() {
		t.wakeUp()
	}
	e.changed()
}

// Reply handles a reply from the gateway.
func (e *Engine) Reply(r *wirepb.Reply) {
	if call := e.calls[r.Id]; call != nil {
		delete(e.calls, r.Id)
		call.answered(r, nil)
	}
}

// Push handles an unsolicited message from the gateway.
func (e *Engine) Push(p *wirepb.Push) {
	if p.Kind == wirepb.Push_NOTICE {
		e.notice(p)
		return
	}
	if t := e.tables[game.TableID(p.Table)]; t != nil {
		t.push(p)
	}
}

// Online reports whether the session has a connection now.
func (e *Engine) Online() bool { return e.up }

// Err returns why the Engine has ended; nil while it lives.
func (e *Engine) Err() error { return e.err }

// Player is the logged-in player.
func (e *Engine) Player() game.PlayerID { return game.PlayerID(e.login.Player) }

// Token returns the newest session token, with which another client can resume the session. It is a secret.
func (e *Engine) Token() string { return e.login.Token }

// Bound returns the table that the player is assigned to, as far as the client knows; 0 = none.
func (e *Engine) Bound() game.TableID { return e.queue.table }

// Ticket returns the player's queue ticket as far as the client knows, or 0.
func (e *Engine) Ticket() uint64 { return e.queue.ticket }

// Progress returns the cluster's latest report on the current ticket, or nil if there is no report or no
// ticket. The result is never modified.
func (e *Engine) Progress() *wirepb.Progress {
	if e.queue.ticket == 0 || e.queue.news.GetTicket() != e.queue.ticket {
		return nil
	}
	return e.queue.news
}

// Unqueued reports whether the player's ticket has ended without a table. The next Join clears it.
func (e *Engine) Unqueued() bool { return e.queue.lost }

// WhyUnqueued returns why the player's ticket has ended, if Unqueued is true. OK means that it was matched, but its round is already over.
func (e *Engine) WhyUnqueued() wirepb.Code { return e.queue.why }

// Stats returns the current counters.
func (e *Engine) Stats() Stats { return e.stats }

// sorted lists the tables by their latest use, so that equal inputs give equal outputs.
func (e *Engine) sorted() []*Table {
	all := make([]*Table, 0, len(e.tables))
	for _, t := range e.tables {
		all = append(all, t)
	}
	slices.SortFunc(all, func(a, b *Table) int { return int(a.order) - int(b.order) })
	return all
}

// changed notifies everything that waits, open requests first.
func (e *Engine) changed() {
	e.out.Changed = true
	for _, r := range slices.Clone(e.open) {
		r.advance()
	}
}

func (e *Engine) later(f func()) { e.out.Done = append(e.out.Done, f) }

// decode fills in resp, and turns a refusal into an error.
func decode(method string, r *wirepb.Reply, resp proto.Message) error {
	if resp != nil && (r.Code == wirepb.Code_OK || len(r.Payload) > 0) {
		if err := proto.Unmarshal(r.Payload, resp); err != nil {
			return fmt.Errorf("client: reply to %s: %w", method, err)
		}
	}
	if r.Code != wirepb.Code_OK {
		return game.Errorf(r.Code, "%s: %s", method, r.Detail)
	}
	return nil
}

// again reports whether the same request should be sent again.
func again(err error) bool {
	return err != nil && !wire.Definite(game.CodeOf(err, wirepb.Code_OK))
}
