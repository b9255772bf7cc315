// Package visits hides from players and backends that the coordinator forgets idle players, and all players at a restore. It saves
// the names and visits of guests to the database, and gives a forgotten player the stored name at the next login. Such a player
// loses the penalty for abandoned rounds and the table for a rematch.
//
// node/host wires it.
package visits

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/node/runtime/service"
	"teahouse/node/runtime/workers"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	// nameWithin limits a name lookup that the request can do without, and neededWithin one that it depends on.
	nameWithin   = 500 * time.Millisecond
	neededWithin = 2 * time.Second
)

// Accounts has the accounts, and the guests' visits.
type Accounts interface {
	Account(context.Context, game.PlayerID) (store.Account, error)
	SaveVisits(ctx context.Context, names map[game.PlayerID]string, at time.Time) error
}

// Config describes a Book. All fields are required.
type Config struct {
	Accounts   Accounts
	Marks      store.Marks
	Names      func(context.Context, []game.PlayerID) (map[game.PlayerID]string, error) // the stored names
	Pool       home.Pool
	Remembered func(game.PlayerID) (name string, known bool) // must not block
	// Everybody lists the players in this node's replica of the coordinator.
	Everybody func(yield func(game.PlayerID, string) bool)
	Leads     func() bool // whether this node serves as the coordinator's leader
	Logger    *slog.Logger
}

// Book records visits. It is safe for concurrent use.
type Book struct {
	cfg    Config
	listed bool // listedMark is set; owned by Run

	mu      sync.Mutex
	pending map[game.PlayerID]string
	noted   map[game.PlayerID]struct{} // guests seen since notedAt, so that each is saved once a day
	notedAt time.Time
}

// New makes a Book.
func New(cfg Config) *Book {
	return &Book{cfg: cfg, pending: make(map[game.PlayerID]string), noted: make(map[game.PlayerID]struct{})}
}

// Guard wraps the handler of a request that may log in or renew a token. It may change the request's Family.Name.
func (b *Book) Guard(next service.Handler) service.Handler {
	return func(from string, req *linkpb.Request, reply service.Reply) {
		returns := req.Method == wirepb.MethodAuthResume || req.Method == link.MethodRenew
		guest := req.Family.GetEndsUnix() == 0
		guestReturns := returns && guest
		if req.Method == wirepb.MethodAuthGuest || guestReturns {
			reply = b.noting(req, reply)
		}
		player := game.PlayerID(req.Player)
		if !returns || player == 0 || req.Family == nil {
			next(from, req, reply)
			return
		}
		if _, known := b.cfg.Remembered(player); known {
			next(from, req, reply)
			return
		}
		// The token's name may be older than a rename, by the player or by a moderator.
		needed, timeout := req.Family.Name == "" && req.Method != link.MethodRenew, nameWithin
		if needed {
			timeout = neededWithin
		}
		workers.Within(b.cfg.Pool, timeout, func(ctx context.Context) (string, error) { return b.stored(ctx, player, guest) }, func(name string, err error) {
			if err != nil && needed {
				reply(service.Refuse(wirepb.Code_UNAVAILABLE, "the database is needed to find this player and does not answer; retry later"))
				return
			}
			named := proto.CloneOf(req)
			named.Family.Name = cmp.Or(name, req.Family.Name)
			next(from, named, reply)
		})
	}
}

// stored returns a player's name in the database, or "".
func (b *Book) stored(ctx context.Context, player game.PlayerID, guest bool) (string, error) {
	if guest {
		names, err := b.cfg.Names(ctx, []game.PlayerID{player})
		return names[player], err
	}
	a, err := b.cfg.Accounts.Account(ctx, player)
	if errors.Is(err, store.ErrNotFound) {
		return "", nil
	}
	return a.Name, err
}

// noting wraps the reply to a guest's login or renewal, so that a success counts as a visit.
func (b *Book) noting(req *linkpb.Request, reply service.Reply) service.Reply {
	return func(r *linkpb.Response) {
		var in wirepb.LoginReply
		var renewed linkpb.RenewReply
		switch {
		case r.Code != wirepb.Code_OK:
		case req.Method == link.MethodRenew:
			if proto.Unmarshal(r.Payload, &renewed) == nil {
				b.note(game.PlayerID(cmp.Or(req.Player, req.Family.GetLapsed())), renewed.Name)
			}
		case proto.Unmarshal(r.Payload, &in) == nil:
			b.note(game.PlayerID(in.Player), in.Name)
		}
		reply(r)
	}
}
