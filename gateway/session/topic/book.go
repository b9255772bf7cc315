// Package topic tracks, for one gateway, what each node has been told about the connected players and what is still to be sent.
//
//	b := topic.NewBook(random)
//	b.Set(7, epoch, linkpb.Doing_IDLE)
//	b.Homes(home)                 // when nodes, or links to them, have changed
//	m, missed := b.Next("node-1") // send m, notify the players in missed, and pass the reply to Answered
//
// The package is pure, apart from the random source that it is given: no clock, network or lock. gateway/session drives it,
// and node/services/topic is the other end.
package topic

import (
	"slices"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// maxFollowers limits the players in one call. The rest go in the next.
const maxFollowers = 10_000

// maxOpen limits the unanswered calls to one node that Ready allows.
const maxOpen = 16

// Book holds the connected players, and the state of the reports to each node.
type Book struct {
	random  func() uint64
	home    func(game.PlayerID) string
	topics  []string
	players map[game.PlayerID]*player
	nodes   map[string]*node
}

type player struct {
	epoch uint64
	doing linkpb.Doing
	home  string // the player's home node; "" = none is reachable
	known bool   // the player has been reported to some node
	// behind means that the player may have missed notices. Its client is told so only once the player has been reported to a
	// node again, so that no notice is lost after the client has reloaded its state.
	behind bool
}

// node is the state of the reports to one node.
type node struct {
	run     uint64 // random id of the current series of calls; 0 = none yet
	number  uint64
	open    int // calls without an answer
	topics  []string
	changed map[game.PlayerID]bool // players to report, for the first time or again
	gone    []*linkpb.Follower     // players to report as gone
}

// NewBook returns an empty Book. random generates the ids of runs, which are the series of calls to a node.
func NewBook(random func() uint64) *Book {
	return &Book{
		random: random, home: func(game.PlayerID) string { return "" },
		players: make(map[game.PlayerID]*player), nodes: make(map[string]*node),
	}
}

// Topics sets the topics that this gateway's clients follow.
func (b *Book) Topics(topics []string) { b.topics = topics }

// Set records the activity of a connected player. Of two sessions, the one with the higher epoch counts.
func (b *Book) Set(id game.PlayerID, epoch uint64, doing linkpb.Doing) {
	p := b.players[id]
	if p == nil {
		p = &player{home: b.home(id)}
		b.players[id] = p
	}
	if epoch < p.epoch {
		return
	}
	p.epoch, p.doing = epoch, doing
	b.tell(id, p)
}

// Gone records that a player's session has closed.
func (b *Book) Gone(id game.PlayerID, epoch uint64) {
	p := b.players[id]
	if p == nil || p.epoch != epoch {
		return
	}
	delete(b.players, id)
	b.away(id, p, false)
}

// Behind records a player that was adopted in a hot restart, and so may have missed notices.
func (b *Book) Behind(id game.PlayerID, epoch uint64) {
	if p := b.players[id]; p == nil || p.epoch < epoch {
		b.players[id] = &player{epoch: epoch, home: b.home(id), behind: true}
	}
}

// Forsake is like Gone but does not notify the nodes, because another process now serves the player.
func (b *Book) Forsake(id game.PlayerID, epoch uint64) {
	p := b.players[id]
	if p == nil || p.epoch != epoch {
		return
	}
	delete(b.players, id)
	if p.home != "" {
		delete(b.node(p.home).changed, id)
	}
}

// Homes sets the function that maps a player to its home node, and moves the players whose home has changed.
func (b *Book) Homes(home func(game.PlayerID) string) {
	b.home = home
	for id, p := range b.players {
		if now := home(id); now != p.home {
			b.away(id, p, true)
			p.home, p.behind = now, p.known || p.behind
			b.tell(id, p)
		}
	}
}

func (b *Book) tell(id game.PlayerID, p *player) {
	if p.home != "" {
		b.node(p.home).changed[id] = true
	}
}

func (b *Book) away(id game.PlayerID, p *player, moved bool) {
	if p.home == "" {
		return
	}
	n := b.node(p.home)
	delete(n.changed, id)
	if n.run != 0 && p.known {
		n.gone = append(n.gone, &linkpb.Follower{Player: uint64(id), Epoch: p.epoch, Moved: moved})
	}
}

func (b *Book) node(name string) *node {
	n := b.nodes[name]
	if n == nil {
		n = &node{changed: make(map[game.PlayerID]bool)}
		b.nodes[name] = n
	}
	return n
}

// Ready returns a player's home node, and whether a call may go there ahead of the next periodic one. It may not if the last call
// has failed, or if many are unanswered; the call after the next answer then reports all waiting players together.
func (b *Book) Ready(id game.PlayerID) (home string, ready bool) {
	p := b.players[id]
	if p == nil {
		return "", false
	}
	n := b.nodes[p.home]
	return p.home, n != nil && n.run != 0 && n.open < maxOpen
}

// Next returns the call to send to a reachable node now, or nil. Once it is sent, the caller must notify the players in missed
// that they may have missed notices.
func (b *Book) Next(name string) (_ *linkpb.Follow, missed []game.PlayerID) {
	n := b.node(name)
	if n.run == 0 {
		n.run = b.random()
	} else if n.open > 0 && len(n.changed) == 0 && len(n.gone) == 0 && slices.Equal(n.topics, b.topics) {
		return nil, nil
	}
	n.number++
	n.open++
	n.topics = b.topics
	m := &linkpb.Follow{Run: n.run, Number: n.number, Followers: n.gone, Topics: n.topics}
	n.gone = nil
	for id := range n.changed {
		if len(m.Followers) >= maxFollowers {
			break
		}
		p := b.players[id]
		if p.behind {
			missed = append(missed, id)
		}
		p.known, p.behind = true, false
		m.Followers = append(m.Followers, &linkpb.Follower{Player: uint64(id), Epoch: p.epoch, Doing: p.doing})
		delete(n.changed, id)
	}
	return m, missed
}

// Answered records a node's answer to a call; run identifies the series of calls. Set anew if the node has lost its state or the
// call has failed. All of that node's players are then reported again.
func (b *Book) Answered(name string, run uint64, anew bool) {
	n := b.nodes[name]
	if n == nil || n.run != run {
		return
	}
	n.open--
	if !anew {
		return
	}
	*n = node{changed: n.changed}
	for id, p := range b.players {
		if p.home == name {
			n.changed[id] = true
			p.behind = p.behind || p.known
		}
	}
}

// Forget drops the state of nodes that are no longer members.
func (b *Book) Forget(member func(name string) bool) {
	for name := range b.nodes {
		if !member(name) {
			delete(b.nodes, name)
		}
	}
}
