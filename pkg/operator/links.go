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

	"teahouse/pkg/bundle"
	"teahouse/pkg/game"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/passage"
	"teahouse/pkg/peer"
	"teahouse/pkg/wire/wirepb"
)

// ErrNoLeader means that nobody could answer now. It does not say that nothing was done.
var ErrNoLeader = errors.New("the coordinator has no reachable leader; check that a quorum of its voters is running")

// Refusal is the cluster's no.
type Refusal struct {
	Code   wirepb.Code
	Detail string // for people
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
	// Timeout bounds one question.
	Timeout = 5 * time.Second
	// againAfter is the pause before a question is repeated because nobody leads.
	againAfter = 250 * time.Millisecond
)

// Links asks over links. Its methods may be called from any goroutine; a Refusal says what the cluster will not do.
type Links struct {
	// Transport has the certificate of an operator.
	Transport *peer.Transport
	// Addresses returns the nodes' link addresses by name, as far as known.
	Addresses func() map[string]string
	// More returns what else belongs into a bundle. May be nil.
	More func(context.Context) []bundle.File
	// Name is that of the process that asks, if it belongs to the cluster, and Log changes its log, as logging.Log.Vary does.
	Name string
	Log  func(least string, lasts time.Duration) (now string, left time.Duration, err error)

	// Insist is for how long any question to the coordinator is repeated while nobody leads; 0 = only Nodes and Note do it, for Timeout. It is for
	// programs that would rather wait than fail.
	Insist time.Duration

	last   atomic.Pointer[string] // who has led; asked first
	shared sharedLinks

	passing sync.Once // makes nodes
	nodes   *passage.Nodes
}

// Nodes asks who keeps what, after it has made a change; nil = none. If nobody leads, it asks again for a few seconds: a change may
// be made twice, which is the same as once.
func (l *Links) Nodes(ctx context.Context, change *linkpb.Nodes) (Nodes, error) {
	if change == nil {
		change = new(linkpb.Nodes)
	}
	reply := new(linkpb.NodesReply)
	err := l.insist(ctx, max(l.Insist, Timeout), link.MethodNodes, change, reply)
	if err != nil { // also a refusal has no members, and its empty list would make revoked certificates good again
		return Nodes{}, err
	}
	l.Transport.Revoke(link.Revoked(reply.Members))
	return newNodes(reply), nil
}

// Level asks for the cluster's level, after it has been raised to raise; 0 = it is not. Nodes that are named in without need not know
// the new one. A dry run only finds out whether it could be.
func (l *Links) Level(ctx context.Context, raise uint32, without []string, dryRun bool) (Level, error) {
	reply := new(linkpb.LevelReply)
	err := l.Ask(ctx, link.MethodLevel, &linkpb.Level{Raise: raise, Without: without, DryRun: dryRun}, reply)
	return newLevel(reply), err
}

// Queues returns the cluster's queues as a queues.json, after replacing them by those of file if it is not empty. A dry run only finds
// out whether the file would do.
func (l *Links) Queues(ctx context.Context, file []byte, dryRun bool) ([]byte, error) {
	reply := new(linkpb.QueuesReply)
	err := l.Ask(ctx, link.MethodQueues, &linkpb.Queues{File: file, DryRun: dryRun}, reply)
	return reply.File, err
}

// Ban ends all logins that a player has begun: his sessions end, and no token of his is good for anything. A guest cannot
// come back under the same id, and an account stays closed; or it does only the other things that linkpb.Ban lists. code is what RESET makes, a secret.
func (l *Links) Ban(ctx context.Context, player game.PlayerID, what linkpb.Ban_What) (code string, err error) {
	reply := new(linkpb.BanReply)
	err = l.Ask(ctx, link.MethodBan, &linkpb.Ban{Player: uint64(player), What: what}, reply)
	return reply.Code, err
}

// Suspend bans a player for a limited time.
func (l *Links) Suspend(ctx context.Context, player game.PlayerID, lasts time.Duration) error {
	_, _, err := l.BanFor(ctx, player, max(lasts, time.Millisecond))
	return err
}

// BanFor bans a player for a time; 0 = indefinitely. It counts the correspondence matches that the ban resigns, and those that continue.
func (l *Links) BanFor(ctx context.Context, player game.PlayerID, lasts time.Duration) (resigned, kept int, err error) {
	ban, reply := &linkpb.Ban{Player: uint64(player)}, new(linkpb.BanReply)
	if lasts != 0 {
		ban.LastsMs = uint64(max(1, lasts.Milliseconds()))
	}
	err = l.Ask(ctx, link.MethodBan, ban, reply)
	if err == nil && lasts != 0 && reply.UntilUnixMs == 0 {
		err = errors.New("the player is banned indefinitely, because the coordinator's leader runs an earlier release; repeat the ban after the upgrade")
	}
	return int(reply.MatchesResigned), int(reply.MatchesKept), err
}

// Mute keeps a player from talking for a time; 0 = for good. Ban with UNMUTE ends it.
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

// Announce tells all players something, and returns its number.
func (l *Links) Announce(ctx context.Context, what *linkpb.Announcement) (id uint64, err error) {
	reply := new(linkpb.AnnouncementReply)
	err = l.Ask(ctx, link.MethodAnnounce, what, reply)
	return reply.Id, err
}

// Rebuild has all leaderboards made anew of what the database knows, soon.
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

// insist asks until the coordinator has a leader, for at most so long.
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

// ask tries the nodes in turn, beginning with first, until one answers that leads the request's group. It returns that node's name.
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
