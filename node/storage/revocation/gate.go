package revocation

import (
	"cmp"
	"context"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/home"
	"teahouse/node/runtime/service"
	"teahouse/node/runtime/workers"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// nearlyFull is the length from which the revocation list may have dropped entries unsaved, as it did below cluster level 12.
const nearlyFull = token.MaxRevocations * 8 / 10

// GateConfig describes a Gate. All fields but Renewed are required.
type GateConfig struct {
	Accounts Accounts
	Marks    store.Marks
	Pool     home.Pool
	Copy     *Copy
	// Replica returns why a login is revoked, or "", according to this node's replica of the coordinator. That replica is either ahead of
	// Copy or empty.
	Replica func(player, family uint64) string
	Renewed uint64 // the log time at which `database renew` began this cluster; 0 = it did not
}

// Gate refuses requests with revoked tokens. It is safe for concurrent use.
type Gate struct {
	cfg GateConfig
	// lookupWithin limits a lookup that a request depends on, and confirmWithin one that it can do without.
	lookupWithin, confirmWithin time.Duration
	lookups, unknown            atomic.Uint64
}

// NewGate makes a Gate.
func NewGate(cfg GateConfig) *Gate {
	return &Gate{cfg: cfg, lookupWithin: 2 * time.Second, confirmWithin: 500 * time.Millisecond}
}

// Guard wraps the handler of a request that a token may authorize. It updates the request's Family.Checked, which a new token inherits.
func (g *Gate) Guard(next service.Handler) service.Handler {
	return func(from string, req *linkpb.Request, reply service.Reply) {
		player := cmp.Or(req.Player, req.Family.GetLapsed())
		if player == 0 || req.Family == nil {
			next(from, req, reply)
			return
		}
		m := g.cfg.Copy.look(player, req.Family.Number)
		m.reason = cmp.Or(g.cfg.Replica(player, req.Family.Number), m.reason)
		m.forgotten = max(m.forgotten, g.cfg.Renewed) // memory has no revocation from before `database renew`; those are numbered below Renewed
		admit := func(checked uint64) {
			admitted := proto.CloneOf(req)
			admitted.Family.Checked = checked
			if req.Family.Checked <= m.forgotten && checked > m.forgotten { // a new token spares the next resume a lookup
				admitted.YoungToken = nil
			}
			next(from, admitted, reply)
		}
		checked := max(req.Family.Checked, m.last+1, m.forgotten+1)
		covered := req.Family.Checked > m.forgotten && req.Family.Lapsed == 0
		enough := covered || g.droppedNone(m, req.Family)
		switch {
		case m.reason != "" && !registers(req):
			reply(service.Refuse(wirepb.Code_LOGGED_OUT, "%s", m.reason))
			return
		case m.reason != "" || !m.current:
		case covered:
			admit(checked)
			return
		}
		enough = enough && m.filled && m.reason == ""
		g.lookUp(req, game.PlayerID(player), m, enough, func(reason string, err error) {
			switch {
			case err != nil && enough:
				admit(req.Family.Checked)
			case err != nil:
				g.unknown.Add(1)
				reply(service.Refuse(wirepb.Code_UNAVAILABLE, "the database is needed to check this login and does not answer; retry later"))
			case reason != "":
				reply(service.Refuse(wirepb.Code_LOGGED_OUT, "%s", reason))
			default:
				admit(checked)
			}
		})
	}
}

// droppedNone reports whether memory has, as far as can be told, every unexpired revocation since the family began.
func (g *Gate) droppedNone(m memory, f *linkpb.Family) bool {
	ofThisCluster := f.Number >= state.FirstEpoch(g.cfg.Renewed)
	return ofThisCluster && f.Lapsed == 0 && m.forgotten == g.cfg.Renewed && m.held < nearlyFull
}

func (g *Gate) lookUp(req *linkpb.Request, player game.PlayerID, m memory, optional bool, done func(reason string, err error)) {
	g.lookups.Add(1)
	timeout := g.lookupWithin
	if optional {
		timeout = g.confirmWithin
	}
	workers.Within(g.cfg.Pool, timeout, func(ctx context.Context) (string, error) {
		return login{g.cfg.Accounts, g.cfg.Marks, player, req.Family, m.reason, registers(req)}.refusal(ctx)
	}, done)
}

// registers reports whether a request turns a guest into an account.
func registers(req *linkpb.Request) bool {
	return req.Family.EndsUnix == 0 && (req.Method == wirepb.MethodAuthRegister || req.Method == wirepb.MethodAuthOidc)
}

// Stats describes a node's revocations.
type Stats struct {
	Held    int     `json:"held" help:"Revoked logins in this node's memory. The database has the older ones."`
	Unsaved int     `json:"unsaved" help:"Revoked logins that the database lacks; 0 except on the coordinator's leader."`
	Usage   float64 `json:"usage" help:"The used share, 0 to 1, of the limit on unsaved revoked logins."`
	Lookups uint64  `json:"lookups" help:"Tokens that were checked against the database."`
	Unknown uint64  `json:"unknown" help:"Requests refused with UNAVAILABLE because only the database could check their token, and it did not answer."`
}

// Stats returns the current figures of the Gate and of its node's Keeper.
func (g *Gate) Stats(k *Keeper) Stats {
	held, unsaved := g.cfg.Copy.count(k.Saved())
	if !k.cfg.Leads() {
		unsaved = 0
	}
	return Stats{Held: held, Unsaved: unsaved, Usage: float64(unsaved) / state.MaxUnsaved, Lookups: g.lookups.Load(), Unknown: g.unknown.Load()}
}
