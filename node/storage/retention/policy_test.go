package retention

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/store"
)

// site is a database's marks, and a cluster of which the node "a" leads. It runs in a synctest bubble.
type site struct {
	*testing.T
	nodes map[string]*member

	mu      sync.Mutex
	marks   map[string]int64
	members []string
}

type member struct {
	*Policy
	stop         func()
	storesEvents bool
}

func withSite(t *testing.T, run func(*site)) {
	synctest.Test(t, func(t *testing.T) {
		run(&site{T: t, nodes: make(map[string]*member), marks: make(map[string]int64), members: []string{"a", "b", "c"}})
	})
}

func (s *site) set(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}

func (s *site) Marks(_ context.Context, prefix string) (found map[string]int64, _ error) {
	s.set(func() { found = maps.Clone(s.marks) })
	maps.DeleteFunc(found, func(name string, _ int64) bool { return !strings.HasPrefix(name, prefix) })
	return found, nil
}

func (s *site) SaveMarks(_ context.Context, replace, higher map[string]int64) error {
	s.set(func() {
		maps.Copy(s.marks, replace)
		for name, value := range higher {
			s.marks[name] = max(s.marks[name], value)
		}
	})
	return nil
}

// start starts or restarts nodes, each of which has a letter as its name, and lets them all notice.
func (s *site) start(names string, settings Settings) {
	for _, name := range strings.Split(names, "") {
		if old := s.nodes[name]; old != nil {
			old.stop()
			synctest.Wait()
		}
		m := new(member)
		var err error
		m.Policy, err = NewPolicy(PolicyConfig{
			Store: s, Node: name, Settings: settings, Logger: slog.New(slog.DiscardHandler),
			Members: func() (all []string) { s.set(func() { all = s.members }); return all },
			Leads:   func() bool { return name == "a" }, StoreEvents: func(on bool) { s.set(func() { m.storesEvents = on }) },
		})
		if err != nil || m.Load(s.Context()) != nil {
			s.Fatal(err)
		}
		ctx, stop := context.WithCancel(s.Context())
		m.stop, s.nodes[name] = stop, m
		go m.Run(ctx)
	}
	time.Sleep(3 * lookEvery)
	synctest.Wait()
}

func (s *site) limits() Limits {
	l, err := s.nodes["a"].InForce(s.Context())
	if err != nil {
		s.Fatal(err)
	}
	return l
}

// want checks the days for which chat is kept, and which nodes report a difference.
func (s *site) want(why string, days int, differing string) {
	s.Helper()
	var names string
	for _, name := range []string{"a", "b", "c", "d"} {
		if m := s.nodes[name]; m != nil && m.Difference() != "" {
			names += name
		}
	}
	if got := s.limits().Days[store.OldLines]; got != days || names != differing {
		s.Errorf("%s: chat is kept for %d days and %q differ, want %d and %q", why, got, names, days, differing)
	}
}

func chat(days int) Settings { return Settings{Keep: Days{store.OldLines: days}} }

func TestOnlyAllNodesTogetherShortenARetention(t *testing.T) {
	withSite(t, func(s *site) {
		s.start("abc", chat(0))
		s.want("all agree", 0, "")
		s.start("a", Settings{})
		s.want("the leader omits it", 0, "a")
		if got := s.nodes["a"].Difference(); !strings.Contains(got, "is --keep chat=0, but") || !strings.HasSuffix(got, "--keep chat=90") {
			s.Error(got)
		}
		s.start("bc", Settings{})
		s.want("all omit it", 0, "abc")
		s.start("ab", chat(30))
		s.want("one still omits it", 0, "abc")
		s.start("c", chat(0))
		s.nodes["c"].stop()
		s.start("ab", chat(30))
		s.want("the node that keeps it is down", 0, "ab")
		s.start("c", chat(40))
		s.want("all state less", 40, "ab")
		s.start("c", chat(30))
		s.want("all state the same", 30, "")

		s.set(func() { s.members = []string{"a", "b", "c", "d"} })
		s.want("a member has yet to record its settings", 0, "")
		s.start("d", Settings{})
		s.want("a new node has the default", 90, "abc")
	})
}

func TestRetentionSurvivesRestores(t *testing.T) {
	withSite(t, func(s *site) {
		s.start("abc", chat(30))
		var dump map[string]int64
		s.set(func() { dump = maps.Clone(s.marks) })
		s.start("c", chat(500))
		s.set(func() { s.marks = dump })
		time.Sleep(3 * lookEvery)
		s.want("an older dump under running nodes", 500, "ab")

		s.nodes["b"].stop()
		s.nodes["c"].stop()
		s.nodes = map[string]*member{"a": s.nodes["a"]}
		s.set(func() { s.members = []string{"a"} })
		s.start("a", chat(30))
		s.want("the only node states less", 30, "")
		s.start("a", chat(500))
		s.set(func() { s.members = []string{"a", "d"} })
		s.start("ad", Settings{})
		s.want("new nodes without the setting", 500, "ad")
	})
}

func TestNothingIsLimitedBesideAnEarlierRelease(t *testing.T) {
	withSite(t, func(s *site) {
		s.start("ab", Settings{})
		old := &shelf{old: map[string]int64{store.OldLines: 7, store.OldHands: 7, store.OldAccounts: 7}}
		k := keeper(s.T, old, func() (uint64, bool) { return 1, true })
		k.cfg.Limits = s.nodes["a"].InForce
		want := func(left, failure string) {
			s.Helper()
			if err := k.pass(s.Context(), 1); fmt.Sprint(old.old[store.OldLines], old.old[store.OldHands], old.old[store.OldAccounts]) != left || !strings.Contains(fmt.Sprint(err), failure) {
				s.Errorf("%v are left, %v; want %s", old.old, err, left)
			}
		}
		want("7 7 0", "the --keep of c is unknown")
		if got := s.limits().WebhookBacklog; got != MaxBacklog {
			s.Errorf("the backlog is limited to %d", got)
		}
		s.start("c", chat(0))
		want("7 0 0", "<nil>")
	})
}

func TestALongerRetentionStopsARunningPass(t *testing.T) {
	withSite(t, func(s *site) {
		s.start("abc", Settings{})
		old := &shelf{old: map[string]int64{store.OldLines: 1000 * batch}}
		k := keeper(s.T, old, func() (uint64, bool) { return 1, true })
		k.cfg.Limits = s.nodes["a"].InForce
		go k.pass(s.Context(), 1)
		time.Sleep(5 * time.Second)
		left := old.left(store.OldLines)
		s.start("c", chat(0))
		if now := old.left(store.OldLines); left == 1000*batch || now < left-2*batch || k.Stats().Passes != 1 {
			s.Errorf("%d messages were left, and now %d", left, now)
		}
	})
}

func TestWebhookSettingsBelongToTheCluster(t *testing.T) {
	withSite(t, func(s *site) {
		want := func(why string, backlog int, stored bool) {
			s.Helper()
			got := s.limits().WebhookBacklog
			s.set(func() {
				if got != backlog || s.nodes["a"].storesEvents != stored || s.nodes["b"].storesEvents != stored {
					s.Errorf("%s: the backlog is %d, want %d, and events stored: %t", why, got, backlog, stored)
				}
			})
		}
		s.start("abc", Settings{Webhooks: true, WebhookBacklog: 5e6})
		s.start("ab", Settings{})
		want("two omit them", 5e6, true)
		s.start("c", Settings{})
		want("all omit them", 5e6, false)
		s.start("abc", Settings{WebhookBacklog: 10})
		want("all state less", 10, false)
	})
}

// The days record who has played, so a guest would expire early if they went first.
func TestDaysOutlastGuests(t *testing.T) {
	withSite(t, func(s *site) {
		s.start("abc", Settings{Keep: Days{store.OldGuests: 200}})
		s.start("abc", Settings{Keep: Days{store.OldDays: 100}})
		if days := s.limits().Days; days[store.OldGuests] != 200 || days[store.OldDays] != 200 {
			s.Error(days)
		}
	})
}
