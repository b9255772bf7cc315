package signed_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"teahouse/pkg/cluster/peer"
	"teahouse/registry"
	"teahouse/registry/registrytest"
	"teahouse/registry/signed"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// board is an in-memory registry without access control. It supports one watcher.
type board struct {
	mu    sync.Mutex
	list  map[string]registry.Instance // guarded by mu; by the key given to pin
	wrote int                          // guarded by mu; number of writes
	out   chan registry.Snapshot
	once  sync.Once
}

func newBoard() *board {
	return &board{list: make(map[string]registry.Instance), out: make(chan registry.Snapshot, 1)}
}

// pin stores an instance under the key at, or deletes that key if the instance has no ID, and notifies the watcher.
func (b *board) pin(at string, i registry.Instance) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.wrote++
	b.list[at] = i
	if i.ID == "" {
		delete(b.list, at)
	}
	s := registry.Snapshot{Instances: slices.SortedStableFunc(maps.Values(b.list), func(a, b registry.Instance) int { return strings.Compare(a.ID, b.ID) })}
	select {
	case <-b.out:
	default:
	}
	b.out <- s
}

func (b *board) at(at string) registry.Instance {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.list[at]
}

func (b *board) Register(_ context.Context, i registry.Instance) (registry.Registration, error) {
	b.pin(i.ID, i)
	return pinned{b, i.ID}, nil
}

func (b *board) Watch(context.Context, string) (<-chan registry.Snapshot, error) { return b.out, nil }
func (b *board) Close() error                                                    { b.once.Do(func() { close(b.out) }); return nil }

type pinned struct {
	*board
	id string
}

func (p pinned) Close(context.Context) error { p.pin(p.id, registry.Instance{}); return nil }

// side is one process's signed.Registry on top of a board.
type side struct {
	*signed.Registry
	*board
	log *bytes.Buffer
}

func (s side) Close() error { return s.Registry.Close() }
func (s side) Register(ctx context.Context, i registry.Instance) (registry.Registration, error) {
	return s.Registry.Register(ctx, i)
}
func (s side) Watch(ctx context.Context, role string) (<-chan registry.Snapshot, error) {
	return s.Registry.Watch(ctx, role)
}

func join(t *testing.T, b *board, creds *peer.Credentials) side {
	t.Helper()
	s := side{board: b, log: new(bytes.Buffer)}
	var err error
	if s.Registry, err = signed.New(signed.Config{Registry: b, Credentials: creds, Logger: slog.New(slog.NewTextHandler(s.log, nil))}); err != nil {
		t.Fatal(err)
	}
	return s
}

func who(cluster, role, name string) peer.Identity {
	return peer.Identity{Cluster: cluster, Role: role, Name: name}
}

func node(name string) registry.Instance {
	return registry.Instance{
		ID: name, Name: name, Role: registry.RoleNode, LinkAddr: "10.0.0.1:7801",
		Server: name + "-disk", Boot: 1, Meta: map[string]string{"zone": "a"},
	}
}

// entryOf returns the signed entry that a process with these credentials would register.
func entryOf(t *testing.T, creds *peer.Credentials, i registry.Instance) registry.Instance {
	t.Helper()
	s := join(t, newBoard(), creds)
	defer s.Close()
	if _, err := s.Register(t.Context(), i); err != nil {
		t.Fatal(err)
	}
	return s.at(i.ID)
}

// TestWhatProposes checks which entries for node-1 are accepted, each listed beside a genuine entry of node-2.
func TestWhatProposes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ids, forgers := new(registrytest.Identities), new(registrytest.Identities)
		one, two := ids.Of(t, who("ours", "node", "node-1")), ids.Of(t, who("ours", "node", "node-2"))
		genuine := entryOf(t, one, node("node-1"))
		with := func(change func(*registry.Instance)) registry.Instance {
			i := genuine
			i.Proof = bytes.Clone(i.Proof)
			change(&i)
			return i
		}
		server := func(i registry.Instance, server string) registry.Instance { i.Server = server; return i }
		stolen := node("node-1")
		stolen.LinkAddr = "10.6.6.6:1"

		for name, test := range map[string]struct {
			entry registry.Instance
			want  signed.Stats
			ok    bool
		}{
			"genuine":                      {entry: genuine, ok: true},
			"other plain fields":           {entry: with(func(i *registry.Instance) { i.LinkAddr, i.Server, i.Meta = "10.6.6.6:1", "x", nil }), ok: true},
			"no proof":                     {entry: stolen, want: signed.Stats{Unproven: 1}},
			"garbage":                      {entry: with(func(i *registry.Instance) { i.Proof = []byte("garbage") }), want: signed.Stats{Unproven: 1}},
			"half of it":                   {entry: with(func(i *registry.Instance) { i.Proof = i.Proof[:len(i.Proof)/2] }), want: signed.Stats{Unproven: 1}},
			"a changed byte":               {entry: with(func(i *registry.Instance) { i.Proof[bytes.Index(i.Proof, []byte("10.0.0.1"))]++ }), want: signed.Stats{Unproven: 1}},
			"a forged authority":           {entry: entryOf(t, forgers.Of(t, who("ours", "node", "node-1")), stolen), want: signed.Stats{Unproven: 1}},
			"another cluster":              {entry: entryOf(t, ids.Of(t, who("theirs", "node", "node-1")), stolen), want: signed.Stats{Foreign: 1}},
			"a copy under another's ID":    {entry: with(func(i *registry.Instance) { i.ID = "node-3" }), want: signed.Stats{Foreign: 1}},
			"a gateway among nodes":        {entry: entryOf(t, ids.Of(t, who("ours", "gateway", "node-1")), registry.Instance{ID: "node-1", Name: "node-1", Role: "gateway"}), want: signed.Stats{Foreign: 1}},
			"a node with another's server": {entry: entryOf(t, one, server(node("node-1"), "node-2-disk")), want: signed.Stats{Foreign: 1}},
		} {
			reader := join(t, newBoard(), ids.Of(t, who("ours", "gateway", "g")))
			snapshots, err := reader.Watch(t.Context(), registry.RoleNode)
			if err != nil {
				t.Fatal(err)
			}
			reader.pin("1", test.entry)
			reader.pin("2", entryOf(t, two, node("node-2")))
			synctest.Wait()
			want := []registry.Instance{node("node-2")}
			if test.ok {
				want = []registry.Instance{node("node-1"), node("node-2")}
			}
			if s := <-snapshots; !slices.EqualFunc(s.Instances, want, registry.Instance.Equal) {
				t.Errorf("%s: %+v", name, s.Instances)
			}
			if got := reader.Stats(); got != test.want {
				t.Errorf("%s: %+v, want %+v", name, got, test.want)
			}
			if logged := strings.Count(reader.log.String(), "\n"); logged != 0 && test.ok || logged != 1 && !test.ok {
				t.Errorf("%s: the log says\n%s", name, reader.log)
			}
			if err := reader.Close(); err != nil {
				t.Error(err)
			}
		}
	})
}

// A replayed entry is ignored once a newer one of the same server has been seen.
func TestOldEntryDoesNotReplaceNewer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ids := new(registrytest.Identities)
		creds := ids.Of(t, who("ours", "node", "node-1"))
		at := func(port int, server string, boot uint64) registry.Instance {
			i := node("node-1")
			i.LinkAddr, i.Server, i.Boot = fmt.Sprintf("10.0.0.1:%d", port), server, boot
			return i
		}
		reader := join(t, newBoard(), ids.Of(t, who("ours", "gateway", "g")))
		defer reader.Close()
		snapshots, err := reader.Watch(t.Context(), registry.RoleNode)
		if err != nil {
			t.Fatal(err)
		}
		shows := func(what string, ports ...int) {
			t.Helper()
			synctest.Wait()
			var got []int
			for _, i := range (<-snapshots).Instances {
				var port int
				fmt.Sscanf(i.LinkAddr, "10.0.0.1:%d", &port)
				got = append(got, port)
			}
			if !slices.Equal(got, ports) {
				t.Errorf("%s: %v, want %v", what, got, ports)
			}
		}
		first := entryOf(t, creds, at(1, "node-1-a", 1))
		time.Sleep(time.Second)
		second := entryOf(t, creds, at(2, "node-1-a", 1))
		third := entryOf(t, creds, at(3, "node-1-a", 2))

		reader.pin("x", first)
		shows("the first", 1)
		reader.pin("x", second)
		shows("a later one of the same start", 2)
		reader.pin("x", first)
		shows("the first again")
		reader.pin("x", third)
		shows("a later start", 3)
		reader.pin("x", second)
		reader.pin("y", third)
		synctest.Wait()
		select {
		case s := <-snapshots: // the watch may have seen the moment at which only the old entry was listed
			if len(s.Instances) != 1 {
				shows("both", 3)
			}
		default:
		}
		if got := reader.Stats().Outdated; got != 2 {
			t.Errorf("%d are counted, want 2", got)
		}
		time.Sleep(time.Minute)
		reader.pin("y", registry.Instance{})
		reader.pin("x", entryOf(t, creds, at(4, "node-1-b", 1)))
		shows("another disk", 4)
	})
}

// A running process renews its entry every ten minutes. After it stops, the entry expires in about an hour.
func TestEntriesStayValid(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ids := new(registrytest.Identities)
		b := newBoard()
		writer, reader := join(t, newBoard(), ids.Of(t, who("ours", "node", "node-1"))), join(t, b, ids.Of(t, who("ours", "gateway", "g")))
		defer reader.Close()
		snapshots, err := reader.Watch(t.Context(), registry.RoleNode)
		if err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		if _, err := writer.Register(t.Context(), node("node-1")); err != nil {
			t.Fatal(err)
		}
		for time.Since(began) < 3*time.Hour {
			b.pin("node-1", writer.at("node-1"))
			time.Sleep(time.Minute)
		}
		synctest.Wait()
		if got := <-snapshots; len(got.Instances) != 1 {
			t.Fatal(got)
		}
		if writer.wrote != 19 {
			t.Errorf("%d entries in three hours, want one every ten minutes and the first", writer.wrote)
		}
		if err := writer.Close(); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		select {
		case s := <-snapshots:
			t.Fatalf("renewed entries are told as news: %v", s)
		default:
		}
		last := time.Now()
		if got := <-snapshots; len(got.Instances) != 0 {
			t.Error(got)
		}
		if took := time.Since(last); took < 55*time.Minute || took > 66*time.Minute {
			t.Errorf("an entry without a process was believed for %v", took)
		}
		if reader.Stats() != (signed.Stats{Expired: 1}) {
			t.Errorf("%+v", reader.Stats())
		}
	})
}

// A process signs its entry again as soon as it has a new certificate, because the old one's CA may be about to be removed.
func TestNewCertificate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		authority, err := peer.NewAuthority("ours")
		if err != nil {
			t.Fatal(err)
		}
		dir := t.TempDir()
		renew := func() {
			t.Helper()
			bundle, err := authority.Issue("node", "node-1", peer.Life)
			if err == nil {
				err = bundle.Write(dir)
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		renew()
		creds, err := peer.Load(dir, nil)
		if err != nil {
			t.Fatal(err)
		}
		s := join(t, newBoard(), creds)
		defer s.Close()
		if _, err := s.Register(t.Context(), node("node-1")); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		renew()
		time.Sleep(time.Minute)
		synctest.Wait()
		if s.wrote != 2 {
			t.Errorf("%d entries, want the first and one for the new certificate", s.wrote)
		}
	})
}

// TestClocksDiffer checks entries that were signed with a clock that is behind or ahead of the reader's.
func TestClocksDiffer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ids := new(registrytest.Identities)
		creds := ids.Of(t, who("ours", "node", "node-1"))
		time.Sleep(time.Hour) // certificates are valid from an hour before they are issued
		early := entryOf(t, creds, node("node-1"))
		for _, test := range []struct {
			after time.Duration
			ok    bool
		}{{0, true}, {time.Hour + 4*time.Minute, true}, {2 * time.Minute, false}} {
			time.Sleep(test.after)
			reader := join(t, newBoard(), creds)
			snapshots, err := reader.Watch(t.Context(), registry.RoleNode)
			if err != nil {
				t.Fatal(err)
			}
			reader.pin("x", early)
			if got := <-snapshots; (len(got.Instances) == 1) != test.ok {
				t.Errorf("another %v later: %v", test.after, got)
			}
			if err := reader.Close(); err != nil {
				t.Fatal(err)
			}
		}
	})
}

// Only an instance's latest registration is renewed, and only closing that one removes the entry.
func TestReplacedEntryIsNotRenewed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := join(t, newBoard(), new(registrytest.Identities).Of(t, who("ours", "node", "node-1")))
		defer s.Close()
		var regs []registry.Registration
		for _, zone := range []string{"old", "new"} {
			i := node("node-1")
			i.Meta = map[string]string{"zone": zone}
			reg, err := s.Register(t.Context(), i)
			if err != nil {
				t.Fatal(err)
			}
			regs = append(regs, reg)
			time.Sleep(25 * time.Minute)
			if got := s.at("node-1").Meta["zone"]; got != zone {
				t.Errorf("%s stands there, not %s", got, zone)
			}
		}
		if err := regs[0].Close(t.Context()); err != nil || s.at("node-1").ID == "" {
			t.Errorf("the end of one that was replaced: %v, %+v", err, s.at("node-1"))
		}
		for range 2 {
			if err := regs[1].Close(t.Context()); err != nil {
				t.Error(err)
			}
		}
		time.Sleep(time.Hour)
		if got := s.at("node-1"); got.ID != "" {
			t.Errorf("still there: %+v", got)
		}
	})
}

// An attacker who keeps writing invalid entries cannot flood the log.
func TestLogIsNotFilled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		reader := join(t, newBoard(), new(registrytest.Identities).Of(t, who("ours", "gateway", "g")))
		defer reader.Close()
		if _, err := reader.Watch(t.Context(), registry.RoleNode); err != nil {
			t.Fatal(err)
		}
		for n := range 3600 {
			i := node("node-1")
			i.Proof = fmt.Appendf(nil, "%d", n)
			reader.pin("x", i)
			time.Sleep(time.Second)
		}
		if got := reader.Stats().Unproven; got != 3600 {
			t.Errorf("%d are counted", got)
		}
		if got := strings.Count(reader.log.String(), "\n"); got != 6 {
			t.Errorf("%d lines in an hour", got)
		}
	})
}

func TestOnlyItself(t *testing.T) {
	s := join(t, newBoard(), new(registrytest.Identities).Of(t, who("ours", "node", "node-1")))
	defer s.Close()
	gateway := node("node-1")
	gateway.Role = registry.RoleGateway
	for _, i := range []registry.Instance{node("node-2"), gateway} {
		if _, err := s.Register(t.Context(), i); !errors.Is(err, registry.ErrInvalidInstance) {
			t.Errorf("%s %s: %v", i.Role, i.Name, err)
		}
	}
}

// A process blames its own clock only if it disagrees with most other nodes.
func TestClockSkewed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ids := new(registrytest.Identities)
		entry := func(name string) registry.Instance {
			return entryOf(t, ids.Of(t, who("ours", "node", name)), node(name))
		}
		two, three := entry("node-2"), entry("node-3")
		time.Sleep(2 * time.Hour)
		reader := join(t, newBoard(), ids.Of(t, who("ours", "node", "node-1")))
		defer reader.Close()
		if _, err := reader.Watch(t.Context(), registry.RoleNode); err != nil {
			t.Fatal(err)
		}
		for i, step := range []struct {
			entry  registry.Instance
			skewed bool
		}{{entry("node-1"), false}, {two, true}, {three, true}, {entry("node-2"), false}} {
			reader.pin(step.entry.ID, step.entry)
			synctest.Wait()
			if reader.ClockSkewed() != step.skewed {
				t.Errorf("step %d: want %v", i, step.skewed)
			}
		}
	})
}
