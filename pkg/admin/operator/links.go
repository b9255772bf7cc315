package operator

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/game"
	"teahouse/pkg/process/bundle"
	"teahouse/pkg/wire/wirepb"
)

// ErrNoLeader means that no leader answered. The request may still have taken effect.
var ErrNoLeader = errors.New("the coordinator has no reachable leader; check that a quorum of its voters is running")

// Refusal is the cluster's rejection of a request.
type Refusal struct {
	Code   wirepb.Code
	Detail string // human-readable
}

func (r Refusal) Error() string { return strings.TrimSuffix(r.Code.String()+": "+r.Detail, ": ") }

// Is makes a refusal with the code OUTCOME_UNKNOWN match game.ErrOutcomeUnknown.
func (r Refusal) Is(target error) bool {
	return target == game.ErrOutcomeUnknown && r.Code == wirepb.Code_OUTCOME_UNKNOWN
}

// InDoubt wraps the error of a change that was sent and not answered in a Refusal with the code OUTCOME_UNKNOWN. nil stays nil.
func InDoubt(err error) error {
	if r, _ := errors.AsType[Refusal](err); err == nil || r.Code == wirepb.Code_OUTCOME_UNKNOWN {
		return err
	}
	return fmt.Errorf("%w: %w", Refusal{wirepb.Code_OUTCOME_UNKNOWN, "the request may have taken effect"}, err)
}

const (
	// Timeout limits one request.
	Timeout = 5 * time.Second
	// againAfter is the delay before a retry when there is no leader.
	againAfter = 250 * time.Millisecond
)

// Links is an operator's client of the cluster. It is safe for concurrent use. Rejected requests return a Refusal.
type Links struct {
	// Transport has the certificate of an operator.
	Transport *peer.Transport
	// Addresses returns the nodes' link addresses by name, as far as known.
	Addresses func() map[string]string
	// More returns extra files for a support bundle. May be nil.
	More func(context.Context) []bundle.File
	// Name is this process's name, if it belongs to the cluster. Log changes its log level, as logging.Log.Vary does.
	Name string
	Log  func(least string, lasts time.Duration) (now string, left time.Duration, err error)
	// Own returns the health of the gateway that this process is. May be nil.
	Own func() *linkpb.HeardGateway

	// Insist is how long to retry any request to the coordinator while it has no leader, for programs that would rather wait
	// than fail. If it is 0, only a few methods such as Nodes and Note retry, for Timeout.
	Insist time.Duration

	last   atomic.Pointer[string] // the last known leader, which is tried first
	shared sharedLinks

	passing sync.Once // initializes nodes
	nodes   *passage.Nodes
}

// Nodes applies change, if it is not nil, and returns the members and the placement of shards. It retries for a few seconds
// if there is no leader; changes are idempotent.
func (l *Links) Nodes(ctx context.Context, change *linkpb.Nodes) (Nodes, error) {
	if change == nil {
		change = new(linkpb.Nodes)
	}
	reply := new(linkpb.NodesReply)
	err := l.insist(ctx, max(l.Insist, Timeout), link.MethodNodes, change, reply)
	if err != nil { // return before Revoke: the empty reply would clear the list of revoked certificates
		return Nodes{}, err
	}
	l.Transport.Revoke(link.Revoked(reply.Members))
	return newNodes(reply), nil
}

// Level raises the cluster version to raise, unless that is 0, and returns the current one. Nodes named in without need not
// support the new level. A dry run only checks whether the raise is possible.
func (l *Links) Level(ctx context.Context, raise uint32, without []string, dryRun bool) (Level, error) {
	reply := new(linkpb.LevelReply)
	err := l.Ask(ctx, link.MethodLevel, &linkpb.Level{Raise: raise, Without: without, DryRun: dryRun}, reply)
	return newLevel(reply), err
}

// Queues replaces the cluster's queues with those of file, unless that is empty, and returns the current ones as a
// queues.json. A dry run only validates the file.
func (l *Links) Queues(ctx context.Context, file []byte, dryRun bool) ([]byte, error) {
	reply := new(linkpb.QueuesReply)
	err := l.Ask(ctx, link.MethodQueues, &linkpb.Queues{File: file, DryRun: dryRun}, reply)
	return reply.File, err
}

// Ban applies one of the actions of linkpb.Ban to a player. BAN revokes all logins, which closes the sessions and invalidates
// the tokens; a guest cannot return under the same ID, and an account stays locked. code is the secret recovery code of RESET.
func (l *Links) Ban(ctx context.Context, player game.PlayerID, what linkpb.Ban_What) (code string, err error) {
	reply := new(linkpb.BanReply)
	err = l.Ask(ctx, link.MethodBan, &linkpb.Ban{Player: uint64(player), What: what}, reply)
	return reply.Code, err
}

// BanFor bans a player for a time; 0 = indefinitely. It counts the correspondence matches that the ban resigns, and those that continue.
func (l *Links) BanFor(ctx context.Context, player game.PlayerID, lasts time.Duration) (resigned, kept int, err error) {
	ban, reply := &linkpb.Ban{Player: uint64(player)}, new(linkpb.BanReply)
	if lasts != 0 {
		ban.LastsMs = uint64(max(1, lasts.Milliseconds()))
	}
	err = l.Ask(ctx, link.MethodBan, ban, reply)
	return int(reply.MatchesResigned), int(reply.MatchesKept), err
}

// Mute bars a player from chat for lasts; 0 = indefinitely. Ban with UNMUTE lifts it.
func (l *Links) Mute(ctx context.Context, player game.PlayerID, lasts time.Duration) error {
	return l.Ask(ctx, link.MethodBan, &linkpb.Ban{Player: uint64(player), What: linkpb.Ban_MUTE, LastsMs: uint64(lasts.Milliseconds())}, new(linkpb.BanReply))
}

// Revoke revokes a certificate across the cluster. serial is hexadecimal; the revocation is kept until the certificate expires at until.
func (l *Links) Revoke(ctx context.Context, serial string, until time.Time) error {
	req := &linkpb.Distrust{Certificate: &linkpb.Certificate{Serial: serial, UntilS: until.Unix()}}
	err := l.Ask(ctx, link.MethodDistrust, req, new(linkpb.DistrustReply))
	if !errors.Is(err, game.ErrOutcomeUnknown) {
		return err
	}
	// A revocation closes the links that use the certificate, perhaps the one that awaits its answer. A new link confirms it:
	// either it has a renewed certificate, or the node refuses it as revoked.
	again := l.askOnce(ctx, link.MethodDistrust, req, new(linkpb.DistrustReply))
	if again == nil || strings.Contains(again.Error(), fmt.Sprintf("%s of %s is revoked", serial, l.Transport.Self())) {
		return nil
	}
	return err
}

// Announce sends an announcement to all players and returns its ID.
func (l *Links) Announce(ctx context.Context, what *linkpb.Announcement) (id uint64, err error) {
	reply := new(linkpb.AnnouncementReply)
	err = l.Ask(ctx, link.MethodAnnounce, what, reply)
	return reply.Id, err
}

// Rebuild schedules a rebuild of all leaderboards from the database.
func (l *Links) Rebuild(ctx context.Context) error {
	return l.Ask(ctx, link.MethodBoards, &linkpb.Boards{}, new(linkpb.BoardsReply))
}

// Ask calls a method of the coordinator's leader.
func (l *Links) Ask(ctx context.Context, method string, req, reply proto.Message) error {
	if l.Insist > 0 {
		return l.insist(ctx, l.Insist, method, req, reply)
	}
	return l.askOnce(ctx, method, req, reply)
}

// insist retries for at most lasts while the coordinator has no leader.
func (l *Links) insist(ctx context.Context, lasts time.Duration, method string, req, reply proto.Message) error {
	ctx, cancel := context.WithTimeout(ctx, lasts)
	defer cancel()
	for lost := false; ; {
		err := l.askOnce(ctx, method, req, reply)
		if lost = lost || errors.Is(err, game.ErrOutcomeUnknown); lost {
			err = InDoubt(err)
		}
		if !errors.Is(err, ErrNoLeader) {
			return err
		}
		select {
		case <-time.After(againAfter):
		case <-ctx.Done():
			return err
		}
	}
}

func (l *Links) askOnce(ctx context.Context, method string, req, reply proto.Message) error {
	last := ""
	if name := l.last.Load(); name != nil {
		last = *name
	}
	name, err := l.ask(ctx, last, &linkpb.Request{Method: method}, req, reply)
	if name != "" {
		l.last.Store(&name)
	}
	return err
}

// ask tries the nodes in turn, starting with first, until the leader of the request's group answers. It returns that node's name.
// Once the answer to a change is lost, any failure is OUTCOME_UNKNOWN: a refusal may be the result of the first attempt.
func (l *Links) ask(ctx context.Context, first string, to *linkpb.Request, req, reply proto.Message) (name string, err error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	if to.Payload, err = proto.Marshal(req); err != nil {
		return "", err
	}
	to.Asker = askerOf(ctx)
	addresses := l.Addresses()
	names := slices.Sorted(maps.Keys(addresses))
	if addresses[first] != "" {
		names = append([]string{first}, slices.DeleteFunc(names, func(name string) bool { return name == first })...)
	}
	method, _ := link.LookupMethod(to.Method)
	var none error
	lost := false
	defer func() {
		if lost {
			err = InDoubt(err)
		}
	}()
	for node := range l.dialEach(ctx, names, addresses) {
		name := node.name
		r, sent, err := node.call(ctx, to)
		lost = lost || sent && err != nil && method.Action(to.Payload) != ""
		switch {
		case lost && slices.Contains([]string{link.MethodAnnounce, link.MethodMatchClocks}, to.Method): // a repetition would duplicate these changes
			return "", fmt.Errorf("%s: %w", name, err)
		case err != nil:
			none = errors.Join(none, fmt.Errorf("%s: %w", name, err))
		case r.Code == wirepb.Code_OK:
			return name, proto.Unmarshal(r.Payload, reply)
		case r.Code != wirepb.Code_NOT_LEADER:
			return name, Refusal{r.Code, r.Detail}
		}
	}
	return "", errors.Join(ErrNoLeader, none)
}

// call makes one call. sent reports whether the node may have received the request.
func (l *Links) call(ctx context.Context, addr string, req *linkpb.Request) (r *linkpb.Response, sent bool, err error) {
	node := l.connect(ctx, addr)
	defer node.close()
	return node.call(ctx, req)
}

func (l *Links) dial(ctx context.Context, addr string) (*link.Conn, error) {
	return link.Dial(ctx, link.Config{Transport: l.Transport}, addr, peer.Target{Role: peer.RoleNode}, link.Handler{})
}
