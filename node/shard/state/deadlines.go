package state

import (
	"container/heap"

	"teahouse/node/table"
	"teahouse/pkg/game"
)

// deadlines orders tables by their next deadline. It holds no pointers for the garbage collector to follow.
type deadlines struct {
	slots []deadline
	free  []int32                // unused slots
	order []int32                // heap of slots
	of    map[game.TableID]int32 // each table's slot
}

type deadline struct {
	table game.TableID
	due   uint64
	at    int // index in order
}

func newDeadlines() deadlines { return deadlines{of: make(map[game.TableID]int32)} }

// set updates the entry of a table to its next deadline.
func (d *deadlines) set(t *table.Table) {
	due, _ := t.NextDeadline()
	d.setDue(t.ID(), due)
}

// setDue updates the entry of a table; 0 = it has no deadline.
func (d *deadlines) setDue(id game.TableID, due uint64) {
	slot, has := d.of[id]
	switch {
	case due == 0:
		d.remove(id)
	case !has:
		heap.Push(d, deadline{table: id, due: due})
	case d.slots[slot].due != due:
		d.slots[slot].due = due
		heap.Fix(d, d.slots[slot].at)
	}
}

func (d *deadlines) remove(id game.TableID) {
	if slot, has := d.of[id]; has {
		heap.Remove(d, d.slots[slot].at)
	}
}

// next returns the earliest deadline.
func (d *deadlines) next() (due uint64, ok bool) {
	if len(d.order) == 0 {
		return 0, false
	}
	return d.at(0).due, true
}

// due lists at most n tables with a deadline at now or before. It visits only those nodes of the heap
// that are due, and their children.
func (d *deadlines) due(now uint64, n int) []game.TableID {
	var due []game.TableID
	todo := []int{0}
	for len(todo) > 0 && len(due) < n {
		i := todo[len(todo)-1]
		todo = todo[:len(todo)-1]
		if i < len(d.order) && d.at(i).due <= now {
			due = append(due, d.at(i).table)
			todo = append(todo, 2*i+1, 2*i+2)
		}
	}
	return due
}

// at returns a node of the heap.
func (d *deadlines) at(i int) *deadline { return &d.slots[d.order[i]] }

// The methods below implement heap.Interface.

func (d *deadlines) Len() int           { return len(d.order) }
func (d *deadlines) Less(i, j int) bool { return d.at(i).due < d.at(j).due }
func (d *deadlines) Swap(i, j int) {
	d.order[i], d.order[j] = d.order[j], d.order[i]
	d.at(i).at, d.at(j).at = i, j
}
func (d *deadlines) Push(x any) {
	e, slot := x.(deadline), int32(len(d.slots))
	e.at = len(d.order)
	if n := len(d.free) - 1; n >= 0 {
		slot, d.free = d.free[n], d.free[:n]
		d.slots[slot] = e
	} else {
		d.slots = append(d.slots, e)
	}
	d.order, d.of[e.table] = append(d.order, slot), slot
}
func (d *deadlines) Pop() any {
	n := len(d.order) - 1
	delete(d.of, d.at(n).table)
	d.order, d.free = d.order[:n], append(d.free, d.order[n])
	return nil
}
