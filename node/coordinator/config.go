package coordinator

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/leader"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/process/tracing"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Config describes a Coordinator. Node, Propose, Create, Push, Announce and
// Signer have no default. The functions are called from several goroutines and
// must not block.
type Config struct {
	// Node is this node's name.
	Node string

	// Propose hands an entry to the group's log.
	Propose leader.Propose
	// Confirm is the group's raftgroup.Group.Confirm, and may block. Without it, as with Steps, the leader trusts its own memory.
	Confirm func(ctx context.Context, term uint64) error
	// Pacer returns that of the node's shards. While they are busy, a crowd's requests share entries on its tick. Default: none waits.
	Pacer func() *raftgroup.Pacer

	// Create asks the leader of the table's shard to make a table, by the method "cluster.create".
	// Calls for one shard are made in order of their numbers, and up to MaxCreations are open at a
	// time. Create must call done exactly once, from any goroutine, soon after ctx ends at the
	// latest; an error means that the outcome is unknown, and the same creation will be sent again.
	// Create must not change the table.
	Create func(ctx context.Context, table *linkpb.CreateTable, done func(*linkpb.CreateTableReply, error))

	// Forfeit resigns a player's seat in a correspondence match, by the method "cluster.forfeit". It must call done exactly once, from
	// any goroutine, soon after ctx ends at the latest; after an error the call is repeated. Default: only deadlines end such seats.
	Forfeit func(ctx context.Context, table game.TableID, player game.PlayerID, done func(error))
	// SendForfeit replaces Forfeit and sends any such message, as open tables need. Default: Forfeit, for the seats of matches only.
	SendForfeit func(ctx context.Context, table game.TableID, m *linkpb.Forfeit, done func(*linkpb.ForfeitReply, error))
	// Transfer has a shard's leader take a step in moving correspondence matches, by the method "cluster.transfer". It must call done
	// as Forfeit does. Default: matches stay on their shards.
	Transfer func(ctx context.Context, shard game.GroupID, step *linkpb.Transfer, done func(*linkpb.TransferReply, error))
	// TransferRate is the most matches that move in a second. Default 500.
	TransferRate int
	// Identify returns the names of the players that a backend orders a table for, also of forgotten ones, or why one
	// of them cannot play. It may block. Default: only remembered players are seated.
	Identify func(context.Context, []game.PlayerID) (map[game.PlayerID]string, error)

	// Challenges is the database's part in challenges. Each method must call done exactly once, soon and from any goroutine. It needs
	// Play. Default: challenges are refused.
	Challenges interface {
		// Parties describes the caller, the other players, and the accounts with the given names, in this order. With an error it
		// returns the caller and the others with only their last known blocks, or nil if those are unknown.
		Parties(caller game.PlayerID, others []game.PlayerID, names []string, done func([]*coordpb.ChallengeParty, error))
		// Finished returns the Players, Summary and Settings of a player's finished match, or store.ErrNotFound.
		Finished(player game.PlayerID, match game.TableID, done func(store.MatchResult, error))
		// SaveEvents stores webhooks, and skips those that it already has.
		SaveEvents(events []store.ChallengeEvent, done func(error))
	}

	// Tell sends a notice to a player whose session, if any, is not known here. Optional.
	Tell func(game.PlayerID, *wirepb.Notice)
	// Revocations saves revoked logins. Default: none is saved, so at most state.MaxUnsaved are accepted.
	Revocations interface {
		// Saved returns a number up to which all revocations are saved.
		Saved() uint64
		// Flush calls done once, soon and from any goroutine: without an error if all revocations so far are saved.
		Flush(done func(error))
	}

	// Tracer goes on with the traces of requests, and with that of a join until its table is there. Create finds it in its context. Optional.
	Tracer *tracing.Tracer

	// Push sends a hint to a gateway. It may be lost.
	Push func(gateway string, push *linkpb.Push)

	// Announce tells all peers that this node leads the group in term, or that it no longer does.
	Announce func(term uint64, leading bool)

	// Signer makes the session tokens. *token.Signer is one.
	Signer Signer
	// Signs reports whether gateways would accept the Signer's tokens. If not, logins are refused. Default: they would.
	Signs func() bool

	// Points looks up what a player has, after a refill if that is less than least and one is due, and the rating that he is
	// shown. It must call done exactly once, from any goroutine, within a second. Default: nobody's are known: only the lowest
	// stakes are played for, and all play equally well.
	Points func(player uint64, least int64, done func(points, rating int64, known bool))
	// Lookup replaces Points and says why it has failed. An error with the code BUSY means overload, and the player is asked to retry. Any
	// other means that the database is down, and the lowest stakes are played for without a check. Default: Points.
	Lookup func(player game.PlayerID, least int64, done func(points, rating int64, err error))
	// LookupIn replaces Lookup and finds the rating in a mode. Default: Lookup.
	LookupIn func(player game.PlayerID, mode string, least int64, done func(points, rating int64, err error))
	// Mode returns game.ModeOf. Default: the game's name.
	Mode func(game string, rules []byte) string

	// Play reads the rules of a game that a player has written: what differs from its defaults, JSON. It returns all of them and the
	// number of seats, or an error for him. Default: no room plays anything.
	Play func(game string, rules []byte) (whole []byte, seats int, err error)
	// NoRoomList refuses room.list, and the listing of a room.
	NoRoomList bool
	// Traits returns the game.TraitsOf a game that Play has accepted. Default: every table has the seats that Play returns.
	Traits func(game string) game.Traits
	// Games names the node's games, whose declarations the leader replicates. It needs Traits.
	Games []string
	// Validate calls a game's game.Validator and then done, once, from any goroutine. Default: game.ErrNoValidation.
	Validate func(game string, s game.Setup, done func(error))

	// Birth returns with what the cluster begins, or no members if they are not known yet. The leader
	// of a cluster that has not started calls it. Default: the cluster never starts.
	Birth func() Birth

	// Renewed says that the cluster began from the database of an earlier one, so that matches may have to be restored.
	Renewed bool
	// IsGuest tells from the database whether a player has never had an account and is not banned. It must call done exactly once,
	// from any goroutine. Default: a lapsed guest cannot return to a match after a renewal.
	IsGuest func(player game.PlayerID, done func(bool, error))
	// IsCreditedGuest is like IsGuest, but also requires an inventory that a backend has written. Default: nobody is.
	IsCreditedGuest func(player game.PlayerID, done func(bool, error))
	// Broadcast sends a push to every gateway, and must not block. Optional.
	Broadcast func(*linkpb.Push)
	// Unrestored is told why a shard has refused to restore a match. Optional.
	Unrestored func(match game.TableID, why string)

	// OnView is called on every replica, one call at a time, with each new member list or
	// placement, including one restored from a snapshot. It must not call the Coordinator. Default:
	// nothing.
	OnView func(View)

	// Line returns what others see of what a player says in his room, or why they see nothing. It must not block. Default: nobody says anything.
	Line func(player game.PlayerID, text string, emote wirepb.ChatLine_Emote) (*wirepb.ChatLine, error)
	// HasBlock reports whether a player has blocked another, so that neither gets the other's messages. It must not wait. Default: no blocks.
	HasBlock func(store.Block) bool
	// ReportLine answers a request that reports one of lines, the messages that its player has received. It must not block. Optional.
	ReportLine func(req *linkpb.Request, table game.TableID, room uint32, lines []*wirepb.ChatLine, reply func(*linkpb.Response))

	// LedShards is how many shards each member leads by preference (1 to 8, default 2), Replicas
	// how many nodes keep a shard (default 3, fewer in a smaller cluster). They matter only when
	// the cluster starts.
	LedShards, Replicas int

	// Queues that players may join; default DefaultQueues. They are only what a new cluster begins with, whereas
	// all replicas use the limits of the leader.
	Queues []state.Queue
	Limits state.Limits

	MatchEvery   time.Duration // shortest time between two tries to match tickets; default 20 ms
	MaxWaiting   int           // requests that wait to be proposed; default 8192
	MaxBatch     int           // requests in one entry; default 1024
	MaxCreations int           // creations in flight to one shard; default 1, more only if Create sends in order of the calls
	CreateWithin time.Duration // a creation without an answer is sent again after this; default 2 s
	RetryEvery   time.Duration // pause after a failed creation, transfer step or bootstrap; default 25 ms
	RoomAbsence  time.Duration // see state.Attendance

	Now    func() time.Time // default time.Now; needs a monotonic clock
	Rand   io.Reader        // default crypto/rand
	Logger *slog.Logger     // default: discard
}

// Birth is with what a cluster begins.
type Birth struct {
	Cluster string // its id
	Members []*linkpb.Member
	Level   uint32 // of the cluster, which all members must know; 0 = 1
	Log     uint64 // log time to begin with, see store.Birth

	// Commands are applied in the entry of the bootstrap, so that the cluster never runs without them.
	Commands []*coordpb.Command
}

// Signer signs session tokens.
type Signer interface {
	Sign(claims token.Claims, now time.Time) (string, error)
	SignAccess(c token.Claims, now time.Time) (string, error)
}

func (c Config) withDefaults() (Config, error) {
	switch {
	case c.Node == "":
		return c, errors.New("coordinator: Config.Node is empty")
	case c.Propose == nil || c.Create == nil || c.Push == nil || c.Announce == nil || c.Signer == nil:
		return c, errors.New("coordinator: Config needs Propose, Create, Push, Announce and Signer")
	}
	if points := c.Points; c.Lookup == nil && points != nil {
		c.Lookup = func(player game.PlayerID, least int64, done func(int64, int64, error)) {
			points(uint64(player), least, func(points, rating int64, known bool) {
				var err error
				if !known {
					err = errors.New("the player's points are not known")
				}
				done(points, rating, err)
			})
		}
	}
	if lookup := c.Lookup; c.LookupIn == nil && lookup != nil {
		c.LookupIn = func(player game.PlayerID, _ string, least int64, done func(int64, int64, error)) {
			lookup(player, least, done)
		}
	}
	if forfeit := c.Forfeit; c.SendForfeit == nil && forfeit != nil {
		c.SendForfeit = func(ctx context.Context, table game.TableID, m *linkpb.Forfeit, done func(*linkpb.ForfeitReply, error)) {
			if m.Ticket != 0 || m.Closes {
				done(nil, nil)
				return
			}
			forfeit(ctx, table, game.PlayerID(m.Player), func(err error) { done(nil, err) })
		}
	}
	if c.Mode == nil {
		c.Mode = func(name string, _ []byte) string { return name }
	}
	if c.Validate == nil {
		c.Validate = func(_ string, _ game.Setup, done func(error)) { done(game.ErrNoValidation) }
	}
	if c.HasBlock == nil {
		c.HasBlock = func(store.Block) bool { return false }
	}
	if c.Line == nil {
		c.Line = func(game.PlayerID, string, wirepb.ChatLine_Emote) (*wirepb.ChatLine, error) {
			return nil, game.Errorf(wirepb.Code_UNKNOWN_METHOD, "room chat is not enabled")
		}
	}
	if c.Birth == nil {
		c.Birth = func() Birth { return Birth{} }
	}
	if c.OnView == nil {
		c.OnView = func(View) {}
	}
	s := c.settings().WithDefaults()
	c.Queues, c.Limits, c.LedShards, c.Replicas = s.Queues, s.Limits, s.LedShards, s.Replicas
	if c.Now == nil {
		c.Now = time.Now
	}
	if c.Rand == nil {
		c.Rand = rand.Reader
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	if c.TransferRate < 1 {
		c.TransferRate = defaultTransferRate
	}
	c.MaxWaiting, c.MaxBatch, c.MaxCreations = cmp.Or(c.MaxWaiting, 8192), cmp.Or(c.MaxBatch, 1024), cmp.Or(c.MaxCreations, 1)
	c.MatchEvery, c.CreateWithin, c.RetryEvery = cmp.Or(c.MatchEvery, 20*time.Millisecond), cmp.Or(c.CreateWithin, 2*time.Second), cmp.Or(c.RetryEvery, 25*time.Millisecond)
	switch {
	case c.MaxWaiting < 1 || c.MaxWaiting > 1<<20 || c.MaxBatch < 1 || c.MaxBatch > 1<<13 || c.MaxCreations < 1 || c.MaxCreations > 1<<10:
		return c, fmt.Errorf("coordinator: Config.MaxWaiting, MaxBatch and MaxCreations are 1 to %d, %d and %d", 1<<20, 1<<13, 1<<10)
	case min(c.MatchEvery, c.CreateWithin, c.RetryEvery) < time.Millisecond:
		return c, errors.New("coordinator: MatchEvery, CreateWithin and RetryEvery must be at least a millisecond")
	}
	return c, s.Validate()
}

func (c Config) settings() state.Settings {
	return state.Settings{Queues: c.Queues, Limits: c.Limits, LedShards: c.LedShards, Replicas: c.Replicas}
}

// declarations returns the current declarations of the games, if the level has them: a leader's first entry comes before raiseToBase.
func (c Config) declarations(level uint32) []*coordpb.Declaration {
	if !versions.Policies.At(level) {
		return nil
	}
	games := make(map[string]game.Traits, len(c.Games))
	for _, name := range c.Games {
		games[name] = c.Traits(name)
	}
	return state.Declarations(games)
}
