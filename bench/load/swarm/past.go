package swarm

import (
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// past lists a player's recent tables, to detect a stale leader's Matched notice for one of them.
type past struct {
	mu     sync.Mutex
	tables []game.TableID
}

const maxPast = 256

func (p *past) left(table game.TableID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.tables = append(p.tables[max(0, len(p.tables)+1-maxPast):], table)
}

func (p *past) holds(table game.TableID) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Contains(p.tables, table)
}

// notice checks that a notice is well-formed and does not name a table that the player has left.
func (p *player) notice(push *wirepb.Push) {
	n := &wirepb.Notice{}
	if err := proto.Unmarshal(push.Payload, n); err != nil {
		p.s.book.stray("player %d: invalid hint: %v", p.id, err)
		return
	}
	if progress := n.GetProgress(); progress != nil {
		p.seating.progress.Store(progress)
		if progress.Full {
			p.lane.fullAt.Store(new(time.Now()))
		}
	}
	if m := n.GetMatched(); m != nil && p.past.holds(game.TableID(m.Table)) {
		p.s.book.stray("player %d was called to table %v after leaving it", p.id, game.TableID(m.Table))
	}
}
