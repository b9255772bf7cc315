package objects

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store/blobstore"
)

func members(number uint64, names ...string) *linkpb.Members {
	m := &linkpb.Members{Number: number}
	for _, name := range names {
		m.Members = append(m.Members, &linkpb.Member{Name: name, Weight: 1})
	}
	return m
}

func layoutOf(t *testing.T, m *linkpb.Members) *layout {
	t.Helper()
	l, err := newLayout(m)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func TestLayout(t *testing.T) {
	m := members(1, "a", "b", "c", "d", "e")
	m.Members[0].Zone, m.Members[1].Zone, m.Members[2].Zone, m.Members[3].Zone = "x", "x", "y", "z"
	m.Members[4].Draining = true
	l := layoutOf(t, m)
	for i := range 100 {
		id := blobstore.Sum(fmt.Append(nil, i))
		holders, order := l.holders(id), l.order(id)
		if len(holders) != 3 || !slices.Contains(holders, "c") || !slices.Contains(holders, "d") {
			t.Errorf("holders %v: want one of each zone", holders)
		}
		if len(order) != 5 || !slices.Equal(order[:3], holders) || order[4] != "e" {
			t.Errorf("order %v: want the holders %v first, and last who is being emptied", order, holders)
		}
	}
	for n, want := range []int{1, 1, 2, 2, 2, 2} {
		if got := layoutOf(t, members(1, []string{"a", "b", "c", "d", "e"}[:n]...)).enough(); got != want {
			t.Errorf("of %d nodes %d are enough, want %d", n, got, want)
		}
	}
}

// model simulates one object on nodes that use different member lists and act on stale replies.
type model struct {
	lists []*layout
	goes  []int               // by node: the index of the member list that it uses
	has   []bool              // by node: whether it has the object
	heard []map[string][2]int // by node, then by peer: the list that the peer used, and whether it had the object
}

// TestNobodyDropsTheLast lets nodes decide at random moments, on stale replies. The last copy must never be dropped.
func TestNobodyDropsTheLast(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	names := []string{"a", "b", "c", "d", "e", "f", "g"}
	id := blobstore.Sum([]byte("object"))
	dropped, settled := 0, 0
	for seed := range uint64(3000) {
		r := rand.New(rand.NewPCG(seed, 1))
		m := model{goes: make([]int, len(names)), has: make([]bool, len(names)), heard: make([]map[string][2]int, len(names))}
		for number := range 4 {
			list := members(uint64(number+1), names...)
			for i := range list.Members { // at least three members are not draining
				list.Members[i].Draining = i >= 3 && r.IntN(2) == 0
			}
			r.Shuffle(len(names), func(i, j int) {
				list.Members[i].Draining, list.Members[j].Draining = list.Members[j].Draining, list.Members[i].Draining
			})
			m.lists = append(m.lists, layoutOf(t, list))
		}
		for i, name := range names {
			m.heard[i] = make(map[string][2]int)
			m.has[i] = slices.Contains(m.lists[0].holders(id), name)
		}
		act := func(i int) {
			l := m.lists[m.goes[i]]
			has := func(node string) bool {
				said := m.heard[i][node]
				return node == names[i] && m.has[i] || said[0] == int(l.number) && said[1] == 1
			}
			switch decide(names[i], l.holders(id), has) {
			case fetch:
				if slices.Contains(m.has, true) {
					m.has[i] = true
				}
			case drop:
				if m.has[i] {
					dropped++
				}
				m.has[i] = false
			}
			if n := count(m.has); n < replicationFactor {
				t.Fatalf("seed %d: %d copies are left, lists %v", seed, n, m.goes)
			}
		}
		hear := func(i, j int) { m.heard[i][names[j]] = [2]int{int(m.lists[m.goes[j]].number), btoi(m.has[j])} }
		for range 300 {
			i, j := r.IntN(len(names)), r.IntN(len(names))
			switch r.IntN(8) {
			case 0:
				if m.goes[i] < len(m.lists)-1 {
					m.goes[i]++
				}
			case 1, 2, 3, 4:
				hear(i, j)
			default:
				act(i)
			}
		}
		// Once all nodes use the last list and have current replies, exactly its holders have the object.
		for i := range names {
			m.goes[i] = len(m.lists) - 1
		}
		for range 3 {
			for i := range names {
				for j := range names {
					hear(i, j)
				}
				act(i)
			}
		}
		for i, name := range names {
			if m.has[i] != slices.Contains(m.lists[len(m.lists)-1].holders(id), name) {
				t.Fatalf("seed %d: in the end %v have it", seed, m.has)
			}
		}
		settled++
	}
	if dropped < settled {
		t.Errorf("%d copies were dropped in %d runs: the test tests nothing", dropped, settled)
	}
}

func count(all []bool) (n int) {
	for _, b := range all {
		n += btoi(b)
	}
	return n
}

func btoi(b bool) int {
	if b {
		return 1
	}
	return 0
}
