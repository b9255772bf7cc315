package limit

import (
	"encoding/binary"
	"net/netip"
	"testing"
	"time"

	"pgregory.net/rapid"
)

var start = time.Unix(1_700_000_000, 0)

// In any period a bucket grants at most its burst plus the refill at its rate, and a caller that waits for the refill gets a token.
func TestBucket(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := Rate{rapid.IntRange(1, 1000).Draw(t, "rate"), rapid.IntRange(1, 1000).Draw(t, "burst")}
		var b Bucket
		var taken []time.Time
		now := start
		for range rapid.IntRange(1, 300).Draw(t, "tries") {
			now = now.Add(time.Duration(rapid.Int64Range(0, int64(2*r.every())).Draw(t, "pause")))
			rested := b.rested(now)
			switch ok := b.Take(r, now); {
			case ok:
				taken = append(taken, now)
			case rested:
				t.Fatal("a fresh bucket gives nothing")
			case !b.has(r, now.Add(r.every())):
				t.Fatal("nothing has come back in time")
			}
		}
		for i := range taken {
			for j := i; j < len(taken); j++ {
				if most := r.Burst + int(taken[j].Sub(taken[i])/r.every()); j-i+1 > most {
					t.Fatalf("%d in %v, at most %d", j-i+1, taken[j].Sub(taken[i]), most)
				}
			}
		}
	})
}

func TestRateIsAFlag(t *testing.T) {
	for text, ok := range map[string]bool{"50:500": true, "1:1": true, "0:5": false, "5:0": false, "50": false, "x:1": false, "5:5:5": false, "-1:5": false, "1000001:1": false} {
		var r Rate
		if err := r.Set(text); (err == nil) != ok || ok && r.String() != text {
			t.Errorf("%q: %v, %v", text, r, err)
		}
	}
}

func address6(n uint64) netip.Addr {
	b := [16]byte{0x20, 0x01, 0x0d, 0xb8} // all addresses are in 2001:db8::/32
	binary.BigEndian.PutUint32(b[4:], uint32(n))
	b[15] = byte(n >> 32) // the high bits of n select a host within the /64
	return netip.AddrFrom16(b)
}

func newAddresses(t testing.TB, l Limits, seats, memory int) *Addresses {
	t.Helper()
	l, err := l.WithDefaults()
	if err != nil {
		t.Fatal(err)
	}
	return NewAddresses(l, seats, memory)
}

// No sequence of connects and disconnects exceeds a per-address or total limit. Once all have left and their rate limits have refilled, no
// state remains.
func TestAddresses(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		l, err := Limits{Conns: 5, New: Rate{2, 10}}.WithDefaults()
		if err != nil {
			t.Fatal(err)
		}
		const seats, memory = 40, 1000
		a := NewAddresses(l, seats, memory)
		now := start
		var visits []*Visit
		conns := map[netip.Prefix]int{}
		t.Repeat(map[string]func(*rapid.T){
			"enter": func(t *rapid.T) {
				from := netip.AddrFrom4([4]byte{10, 0, 0, rapid.Byte().Draw(t, "host") % 12})
				if rapid.Bool().Draw(t, "six") {
					from = address6(rapid.Uint64Range(0, 1<<33).Draw(t, "six"))
				}
				free, home := seats-a.used, prefixes(from)[0].name
				v, why := a.Enter(from, now)
				switch {
				case why == Welcome:
					visits = append(visits, v)
					conns[home]++
				case v != nil:
					t.Fatal("refused and let in")
				case free > 0 && conns[home] == 0 && why != TooOften && from.Is4():
					t.Fatalf("a newcomer is refused by %d although %d seats are free", why, free)
				}
			},
			"trusted": func(t *rapid.T) {
				free := seats - a.used
				v, why := a.EnterTrusted()
				if (why == Welcome) != (free > 0) {
					t.Fatalf("%d with %d seats free", why, free)
				}
				if v != nil {
					visits = append(visits, v)
				}
			},
			"leave": func(t *rapid.T) {
				if len(visits) == 0 {
					t.Skip()
				}
				i := rapid.IntRange(0, len(visits)-1).Draw(t, "visit")
				if from := visits[i].from; len(from) > 0 {
					conns[from[0].name]--
				}
				visits[i].Leave(now)
				visits = append(visits[:i], visits[i+1:]...)
			},
			"hold": func(t *rapid.T) {
				if len(visits) == 0 {
					t.Skip()
				}
				v := visits[rapid.IntRange(0, len(visits)-1).Draw(t, "visit")]
				v.Hold(rapid.IntRange(-v.held, 300).Draw(t, "bytes"))
			},
			"wait": func(t *rapid.T) {
				now = now.Add(time.Duration(rapid.IntRange(0, 2000).Draw(t, "ms")) * time.Millisecond)
			},
			"": func(t *rapid.T) {
				if u := a.Usage(); u.Conns != len(visits) || u.Conns > seats || u.Held > memory || u.Held < 0 {
					t.Fatalf("%+v with %d visits", u, len(visits))
				}
				for _, from := range a.known {
					if from.conns > l.Conns*from.times || from.conns < 0 || from.held < 0 || (from.conns == 0) != (from.rest != nil) {
						t.Fatalf("%+v", from)
					}
				}
			},
		})
		for _, v := range visits {
			v.Leave(now)
		}
		now = now.Add(time.Hour)
		for range len(a.known) + 1 {
			a.forget(now)
		}
		if u := a.Usage(); u != (Usage{}) {
			t.Fatalf("what is left: %+v", u)
		}
	})
}

// A few addresses that take all they can still leave connection slots and memory for others.
func TestAFewLeaveSomethingToAll(t *testing.T) {
	const seats, memory = 20_000, 64 << 20
	a := newAddresses(t, Limits{Conns: 20_000, New: Rate{maxRate, maxRate}}, seats, memory)
	for range seats {
		for host := range byte(9) {
			if v, why := a.Enter(netip.AddrFrom4([4]byte{10, 0, 0, host}), start); why == Welcome {
				for v.Hold(4096) && v.held < 64<<10 {
				}
			}
		}
	}
	if u := a.Usage(); u.Conns > seats*9/10+9 || u.Held > memory*9/10+9*4096 {
		t.Errorf("nine addresses have taken %+v", u)
	}
	v, why := a.Enter(netip.MustParseAddr("192.0.2.1"), start)
	if why != Welcome || !v.Hold(64<<10) {
		t.Errorf("a tenth one is told %d", why)
	}
}

// An IPv6 network with any number of /64s can neither take all connection slots nor fill the table of idle addresses.
func TestNetworkOfHomes(t *testing.T) {
	const seats = 1000
	a := newAddresses(t, Limits{}, seats, 1<<20)
	for home := range uint64(4 * seats) {
		a.Enter(address6(home), start)
	}
	if u := a.Usage(); u.Conns > seats*4/5+1 {
		t.Errorf("one network has %d of %d seats", u.Conns, seats)
	}
	a = newAddresses(t, Limits{New: Rate{1, maxRate}}, seats, 1<<20)
	for home := range uint64(2 * maxResting) {
		v, why := a.Enter(address6(home), start)
		if why != Welcome {
			t.Fatalf("home %d is told %d", home, why)
		}
		v.Leave(start)
	}
	if u := a.Usage(); u.Known > maxResting+4 || u.Forgotten < maxResting {
		t.Errorf("%+v", u)
	}
}

// After a gateway failure, 1,000 players behind one NAT address can all resume within seconds.
func TestMassReconnect(t *testing.T) {
	a := newAddresses(t, Limits{}, 20_000, 1<<20)
	campus := netip.MustParseAddr("192.0.2.1")
	waiting, now := 1000, start
	for waiting > 0 {
		var in []*Visit
		for range waiting {
			if v, why := a.Enter(campus, now); why == Welcome {
				in = append(in, v)
			}
		}
		now = now.Add(50 * time.Millisecond) // time for Hello, Welcome and auth.resume
		for _, v := range in {
			if !v.Resume(now) {
				t.Fatal("a resume is refused")
			}
			v.Resumed()
			waiting--
		}
		now = now.Add(time.Second) // refused clients retry after a second
	}
	if took := now.Sub(start); took > 3*time.Second+200*time.Millisecond {
		t.Errorf("all are back after %v", took)
	}
	// A client that keeps reconnecting with a valid token is still rate-limited.
	resumes := 0
	for range 10_000 {
		if v, why := a.Enter(campus, now); why == Welcome {
			if v.Resume(now) {
				v.Resumed()
				resumes++
			}
			v.Leave(now)
		}
	}
	if resumes > 1024 {
		t.Errorf("%d resumes at once", resumes)
	}
}

func BenchmarkBucket(b *testing.B) {
	var bucket Bucket
	now := start
	for b.Loop() {
		now = now.Add(time.Millisecond)
		bucket.Take(Rate{50, 200}, now)
	}
}

func BenchmarkEnterAndLeave(b *testing.B) {
	a := newAddresses(b, Limits{New: Rate{maxRate, maxRate}}, 20_000, 1<<20)
	now := start
	b.ReportAllocs()
	for n := uint64(0); b.Loop(); n++ {
		now = now.Add(time.Millisecond)
		v, why := a.Enter(address6(n%100_000), now)
		if why != Welcome {
			b.Fatal(why)
		}
		v.Leave(now)
	}
}
