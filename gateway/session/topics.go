package session

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/session/topic"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Topic names, as in package node/services/topic.
const (
	topicNews  = "news"
	topicLobby = "lobby"
)

// Nodes gives access to the nodes that the gateway has links to.
type Nodes interface {
	// Homes returns a function that maps a player to its home node, the list of nodes, and a number that rises whenever
	// either may have changed.
	Homes() (home func(game.PlayerID) string, nodes []string, number uint64)
	// Ask sends a request to one node. done is called from any goroutine, not before Ask returns, and must not block.
	Ask(node string, req *linkpb.Request, done func(*linkpb.Response, error)) error
}

// topics delivers the notices that do not come from tables. The gateway long-polls each node: the call reports the connected
// players, and the node answers when it has notices for them.
type topics struct {
	asks   sync.Mutex // held from building a call until it is sent, because nodes check the sequence numbers; taken before mu
	mu     sync.Mutex // sessions' locks are taken under it
	book   *topic.Book
	number uint64   // the last number from Nodes.Homes
	nodes  []string // the last list from Nodes.Homes
	heard  []heard  // answers that Hub.hear has not processed yet; the book counts them as open calls
	more   chan struct{}
	missed map[game.PlayerID]bool // players that still need the notice Missed
}

// missedAtOnce limits the Missed notices per sweep. After a restart or a node failure thousands of players need one, and each
// client responds with several calls.
const missedAtOnce = 250

// heard is a node's answer to a long poll for notices.
type heard struct {
	node string
	run  uint64
	r    *linkpb.Response // nil = the link broke
}

func newTopics(random func() uint64) topics {
	return topics{book: topic.NewBook(random), more: make(chan struct{}, 1), missed: make(map[game.PlayerID]bool)}
}

// activity is what a player's friends see.
type activity struct {
	doing linkpb.Doing
	table game.TableID // with PLAYING
}

func (s *session) activityLocked() activity {
	switch {
	case s.state != open || s.out.closing:
		return activity{doing: linkpb.Doing_AWAY}
	case s.stream.live():
		return activity{linkpb.Doing_PLAYING, s.stream.table}
	case s.binding.ticket != 0:
		return activity{doing: linkpb.Doing_WAITING}
	}
	return activity{doing: linkpb.Doing_IDLE}
}

// changed returns the client's activity. news is true if that differs from the last report and is not AWAY, and the activity
// then counts as reported.
func (s *session) changed() (player game.PlayerID, doing linkpb.Doing, news bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.caller == nil {
		return 0, 0, false
	}
	now := s.activityLocked()
	news = now != s.told && now.doing != linkpb.Doing_AWAY // Hub.leave reports disconnects
	if news {
		s.told = now
	}
	return s.player, now.doing, news
}

// followLobby records whether a session follows the lobby's chat.
func (h *Hub) followLobby(s *session, follows bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	s.lobby.Store(follows)
	if follows && h.sessions[s.id] == s {
		h.lobby[s] = true
	} else {
		delete(h.lobby, s)
	}
}

// followers returns the sessions that get a topic's notices.
func (h *Hub) followers(topic string) []*session {
	switch topic {
	case topicNews:
		return h.all()
	case topicLobby:
		h.mu.RLock()
		defer h.mu.RUnlock()
		return slices.Collect(maps.Keys(h.lobby))
	}
	return nil
}

// tellNodes reports changes of the players' activity and of the followed topics to the nodes. due holds the sessions of this
// sweep, which include every session whose activity has changed.
func (h *Hub) tellNodes(due []*session) {
	if h.cfg.Nodes == nil {
		return
	}
	home, nodes, number := h.cfg.Nodes.Homes()
	followed := []string{topicNews}
	if h.cfg.Keys != nil {
		for _, key := range h.cfg.Keys() {
			followed = append(followed, link.TopicKey+key)
		}
	}
	h.mu.RLock()
	if len(h.lobby) > 0 {
		followed = append(followed, topicLobby)
	}
	h.mu.RUnlock()
	t := &h.topics
	t.mu.Lock()
	for _, s := range due {
		if player, doing, news := s.changed(); news {
			t.book.Set(player, s.epoch.Load(), doing)
		}
	}
	t.book.Topics(followed)
	if number != t.number {
		t.number, t.nodes = number, nodes
		t.book.Forget(func(name string) bool { return slices.Contains(nodes, name) })
		t.book.Homes(home)
	}
	t.mu.Unlock()
	for _, node := range nodes {
		h.askNode(node)
	}
	h.tellMissed()
}

// reportLogin reports a player to the home node at once. Call it before the login's reply: the node drops the notices for a player
// that it does not know, and a client that has read its lists after the login relies on notices from then on.
func (h *Hub) reportLogin(s *session) {
	if h.cfg.Nodes == nil {
		return
	}
	t := &h.topics
	t.mu.Lock()
	player, doing, news := s.firstActivity()
	if news {
		t.book.Set(player, s.epoch.Load(), doing)
	}
	home, ready := t.book.Ready(player)
	t.mu.Unlock()
	if ready {
		h.askNode(home)
	}
}

// firstActivity returns the activity to report at the login, which then counts as reported. A seated player counts as playing before
// the attach, so that friends do not see a reconnect. news is false if the session has closed, or if a sweep has reported the same.
func (s *session) firstActivity() (player game.PlayerID, doing linkpb.Doing, news bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.state != open || s.out.closing {
		return 0, 0, false
	}
	now := s.activityLocked()
	if s.binding.told != 0 {
		now = activity{linkpb.Doing_PLAYING, s.binding.told}
	}
	news = now != s.told
	s.told = now
	return s.player, now.doing, news
}

// noFollower records in the topic book that a session has closed.
func (h *Hub) noFollower(player game.PlayerID, epoch uint64) {
	if h.cfg.Nodes == nil || player == 0 {
		return
	}
	h.topics.mu.Lock()
	defer h.topics.mu.Unlock()
	h.topics.book.Gone(player, epoch)
}

// askNode sends the next long poll for notices to a node, if one is due.
func (h *Hub) askNode(node string) { h.topics.ask(h.cfg.Nodes, node) }

func (t *topics) ask(nodes Nodes, node string) {
	t.asks.Lock()
	defer t.asks.Unlock()
	t.mu.Lock()
	m, missed := t.book.Next(node)
	t.mu.Unlock()
	if m == nil {
		return
	}
	payload, err := proto.Marshal(m)
	if err == nil {
		err = nodes.Ask(node, &linkpb.Request{Method: link.MethodFollow, Payload: payload}, func(r *linkpb.Response, err error) {
			if err != nil {
				r = nil
			}
			t.answered(heard{node, m.Run, r})
		})
	}
	if err != nil { // the next periodic sweep sends the call again
		t.mu.Lock()
		t.book.Answered(node, m.Run, true)
		t.mu.Unlock()
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, id := range missed {
		t.missed[id] = true
	}
}

// answered queues an answer for hear. It runs on the goroutine that reads the link, where slow work would delay game traffic.
func (t *topics) answered(a heard) {
	t.mu.Lock()
	t.heard = append(t.heard, a)
	t.mu.Unlock()
	select {
	case t.more <- struct{}{}:
	default:
	}
}

// hear delivers the nodes' notices to clients until ctx ends. A node is polled again only after its last answer has been
// delivered, so a backlog builds up on the node, which limits it.
func (h *Hub) hear(ctx context.Context) {
	t := &h.topics
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.more:
		}
		t.mu.Lock()
		answers := t.heard
		t.heard = nil
		t.mu.Unlock()
		for _, a := range answers {
			m := new(linkpb.FollowReply)
			if a.r == nil || a.r.Code != wirepb.Code_OK || proto.Unmarshal(a.r.Payload, m) != nil {
				m = &linkpb.FollowReply{Anew: true}
			}
			h.tell(m.Told)
			t.mu.Lock()
			t.book.Answered(a.node, a.run, m.Anew)
			t.mu.Unlock()
			if m.Anew {
				h.doubtFriendLists()
			}
			if !m.Anew { // poll again at once, unless the node may be gone; then Hub.sweep polls it later
				h.askNode(a.node)
			}
		}
	}
}

// tell sends a node's notices to the clients, with one pass over each topic's followers.
func (h *Hub) tell(all []*linkpb.Told) {
	now := h.cfg.Now()
	public := make(map[string][][]byte)
	for _, m := range all {
		if m.Topic == topicNews {
			h.spectators.applyRemoval(m.Notice)
		}
		if m.Topic != "" {
			public[m.Topic] = append(public[m.Topic], m.Notice)
		}
		for _, player := range m.Players {
			h.mu.RLock()
			s := h.players[game.PlayerID(player)]
			h.mu.RUnlock()
			if s != nil {
				s.note(now, m.Notice)
			}
		}
	}
	for topic, notices := range public {
		for _, s := range h.followers(topic) {
			s.note(now, notices...)
		}
	}
}

// tellMissed sends Missed to up to missedAtOnce players that may have lost notices.
func (h *Hub) tellMissed() {
	told := new(linkpb.Told)
	h.topics.mu.Lock()
	for id := range h.topics.missed {
		if len(told.Players) == missedAtOnce {
			break
		}
		told.Players = append(told.Players, uint64(id))
		delete(h.topics.missed, id)
	}
	h.topics.mu.Unlock()
	if len(told.Players) == 0 {
		return
	}
	var err error
	if told.Notice, err = proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Missed{Missed: &wirepb.Missed{}}}); err != nil {
		panic(err) // cannot happen: the notice has no data
	}
	h.tell([]*linkpb.Told{told})
}

// note sends the client notices that a node has encoded.
func (s *session) note(now time.Time, notices ...[]byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.state != open || s.out.closing {
		return
	}
	for _, notice := range notices {
		if s.fits(len(notice)) {
			s.hub.stats.notices.Add(1)
			s.friends.noticed(notice)
			s.pushLocked(wire.Push{Kind: wirepb.Push_NOTICE, Payload: notice, TimeMs: ago(now, 0)}, now)
		}
	}
}
