package shard

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// For any waiting items: batches keep to their bounds (a single command may be larger), take as
// much as fits, keep the order and lose nothing; a barrier that waits behind a command is
// called only once that command has been applied.
func TestBatchesKeepTheirBounds(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var waiting []item
		type mark struct {
			size int // -1 = a function instead of a command
			n    byte
		}
		var all, out []mark
		for i := range rapid.IntRange(1, 30).Draw(t, "items") {
			m := mark{rapid.SampledFrom([]int{-1, 1, 2, 5, 9, 40}).Draw(t, "size"), byte(i)}
			it := item{}
			if m.size < 0 {
				it.barrier, it.after = true, func(*leadership) { out = append(out, m) }
			} else {
				it.command = make([]byte, m.size)
				it.command[0] = m.n
			}
			waiting, all = append(waiting, it), append(all, m)
		}
		ownCount := rapid.IntRange(0, 2).Draw(t, "own")
		n, size := rapid.IntRange(1, 5).Draw(t, "n"), rapid.IntRange(1, 12).Draw(t, "bytes")
		left := slices.Clone(all)
		for number := uint64(1); len(left) > 0; number++ {
			if number > 100 {
				t.Fatalf("stuck at %v", left)
			}
			var own []item
			if number == 1 {
				for range ownCount {
					own = append(own, item{command: []byte("own")})
				}
			}
			done := len(out)
			commands, due, rest := takeBatch(waiting, own, n, size)
			waiting = rest
			for _, f := range due {
				f(nil)
			}
			total := 0
			for i, it := range commands {
				c := it.command
				if i < len(own) {
					if string(c) != "own" {
						t.Fatalf("command %d is %q", i, c)
					}
					continue
				}
				total += len(c)
				out = append(out, mark{len(c), c[0]})
			}
			if len(commands) > max(n, len(own)) || total > size && len(commands) > 1 {
				t.Fatalf("a batch of %d commands and %d bytes, bounds are %d and %d", len(commands), total, n, size)
			}
			took := len(out) - done
			if !slices.Equal(out[done:], left[:took]) {
				t.Fatalf("taken %v of %v", out[done:], left)
			}
			left = left[took:]
			switch {
			case len(left) == 0:
			case left[0].size < 0:
				if len(commands) == 0 {
					t.Fatal("what nothing stands before waits")
				}
			case len(commands) < n && total+left[0].size <= size:
				t.Fatalf("%d bytes had room in a batch of %d, bounds are %d and %d", left[0].size, total, n, size)
			}
		}
		if !slices.Equal(out, all) {
			t.Fatalf("out %v, in %v", out, all)
		}
	})
}

// The mailbox limit refuses only commands, not functions.
func TestMailboxBound(t *testing.T) {
	s := (&cluster{t: t, results: &fakeResults{}}).newShard(0, func(c *Config) { c.Mailbox = 3 })
	refused := 0
	put := func(it item, want game.Code) {
		t.Helper()
		it.answer = func(*table.Reply) { refused++ }
		if got := s.put(it); got != want {
			t.Errorf("%v, want %v", got, want)
		}
	}
	request := item{command: []byte("x")}
	put(request, wirepb.Code_NOT_LEADER)
	s.OnState(true, 4)
	for range 3 {
		put(request, wirepb.Code_OK)
	}
	put(request, wirepb.Code_BUSY)
	put(item{after: func(*leadership) {}}, wirepb.Code_OK)
	s.proposed.add([]item{request, request})
	if st := s.Status(); st.Busy != 1 || st.Waiting != 6 {
		t.Errorf("%d busy, %d wait", st.Busy, st.Waiting)
	}
	if s.OnState(false, 4); refused != 4 || s.Status().Waiting != 2 {
		t.Errorf("%d requests are refused and %d wait once the leadership is over", refused, s.Status().Waiting)
	}
	put(request, wirepb.Code_NOT_LEADER)
}

// Functions that wait between commands, such as those for closed sessions, do not split the batch, and are called after it.
func TestFunctionsCutNoBatch(t *testing.T) {
	var waiting []item
	var called []int
	for i := range 200 {
		waiting = append(waiting, item{command: []byte{byte(i)}}, item{after: func(*leadership) { called = append(called, i) }})
	}
	for number, want := range [][2]int{{150, 0}, {50, 150}, {0, 200}} {
		commands, due, left := takeBatch(waiting, nil, 150, 1000)
		waiting = left
		for _, f := range due {
			f(nil)
		}
		if got := [2]int{len(commands), len(called)}; got != want || !slices.IsSorted(called) {
			t.Errorf("batch %d: commands and calls %v, want %v; called %v", number, got, want, called)
		}
	}
}

func TestLeadersOwnCommandsKeepTheBounds(t *testing.T) {
	commands := slices.Repeat([]item{{command: make([]byte, 10)}}, 5)
	for _, c := range []struct{ n, size, want int }{{9, 99, 5}, {3, 99, 3}, {9, 20, 2}, {9, 1, 1}} {
		if got := fitting(commands, c.n, c.size); got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}
