package measure

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"testing/synctest"
	"time"

	"teahouse/pkg/game"
)

const ms = time.Millisecond

// second is what a node does in each second.
type second struct {
	cores                float64
	used, waited, paused time.Duration
	applied              [2]time.Duration // on two shards
	commands             int              // in entries of 100 at most, one of which is always in flight
	worked               time.Duration    // by two workers together
	stalled              time.Duration    // the part of worked in which they waited for a CPU
}

type machine struct {
	each    second
	seconds time.Duration
}

func (m *machine) Worked() (time.Duration, int) { return m.each.worked * m.seconds, 2 }

func measure(each second, seconds int) *Meter {
	m := &machine{each: each}
	meter := New(Config{
		CPU: func() (time.Duration, time.Duration, float64) {
			return each.used * m.seconds, each.waited * m.seconds, each.cores
		},
		Paused:  func(time.Duration) time.Duration { return each.paused },
		Scripts: map[string]Workers{"quiz": m},
		Waits:   map[string]func() time.Duration{"quiz": func() time.Duration { return each.stalled * m.seconds }},
	})
	meter.sample()
	for range seconds {
		time.Sleep(time.Second)
		m.seconds++
		meter.Applied(1, each.applied[0])
		meter.Applied(2, each.applied[1])
		meter.Committed(1, each.commands, 100, time.Second)
		meter.Played(game.MakeTableID(1, 1), each.applied[0], true)
		meter.Called("quiz", game.MakeTableID(1, 1), each.worked/2, true)
		meter.Called("quiz", game.MakeTableID(2, 1), each.worked/4, false)
		meter.Called("quiz", game.MakeTableID(2, 1), each.worked/4, true)
		meter.sample()
	}
	return meter
}

func TestBusiestResource(t *testing.T) {
	for name, c := range map[string]struct {
		second
		want string
	}{
		"idle":                    {second{cores: 2}, "CPU 0%, workers 0%"},
		"rules against a quota":   {second{cores: 0.5, used: 400 * ms, applied: [2]time.Duration{60 * ms, 60 * ms}}, "CPU 80%, workers 0%"},
		"other work":              {second{cores: 2, used: 1500 * ms, applied: [2]time.Duration{300 * ms}}, "CPU 75%, workers 0%"},
		"above its quota":         {second{cores: 0.5, used: 600 * ms}, "CPU 100%, workers 0%"},
		"a starved node":          {second{cores: 8, used: 1000 * ms, waited: 4000 * ms}, "CPU wait 80%, workers 0%"},
		"a throttled node":        {second{cores: 0.5, used: 250 * ms, waited: 1000 * ms}, "CPU wait 80%, workers 0%"},
		"little work, busy host":  {second{cores: 2, used: 200 * ms, waited: 1800 * ms}, "CPU wait 90% contended, workers 0%"},
		"brief throttling":        {second{cores: 0.2, used: 120 * ms, waited: 500 * ms}, "CPU 60%, workers 0%"},
		"only wake-ups":           {second{cores: 2, used: 10 * ms, waited: 90 * ms}, "CPU wait 9% contended, workers 0%"},
		"one shard's rules":       {second{cores: 8, used: 1000 * ms, applied: [2]time.Duration{200 * ms, 700 * ms}}, "commit pipeline 70%, workers 0%"},
		"a slow disk":             {second{cores: 2, commands: 5}, "commit pipeline 5%, workers 0%"},
		"full entries":            {second{cores: 2, commands: 120}, "commit pipeline 100%, workers 0%"},
		"workers":                 {second{cores: 2, worked: 1200 * ms}, "CPU 0%, workers 60%"},
		"a call of some seconds":  {second{cores: 2, worked: 3000 * ms}, "CPU 0%, workers 100%"},
		"pauses are not the work": {second{cores: 2, worked: 1800 * ms, applied: [2]time.Duration{750 * ms}, paused: 700 * ms}, "commit pipeline 5%, workers 20%"},
	} {
		synctest.Test(t, func(t *testing.T) {
			var all []string
			for _, r := range measure(c.second, 100).Report().Resources {
				text := fmt.Sprintf("%s %.0f%%", r.Name, 100*r.Busy)
				if r.Contended {
					text += " contended"
				}
				all = append(all, text)
			}
			if got := strings.Join(all, ", "); got != c.want {
				t.Errorf("%s: %s, want %s", name, got, c.want)
			}
		})
	}
}

func TestTablesPayForWhatTheyCause(t *testing.T) {
	for name, c := range map[string]struct {
		second
		want string // for the shared resources and the workers: the tables' part, the node's own use, and the waits
	}{
		"light play":       {second{cores: 2, used: 200 * ms, applied: [2]time.Duration{20 * ms}}, "3 of 10 + 0, 0 of 0 + 0"},
		"heavy play":       {second{cores: 1, used: 700 * ms, applied: [2]time.Duration{100 * ms}}, "70 of 70 + 0, 0 of 0 + 0"},
		"a rush of logins": {second{cores: 1, used: 900 * ms, applied: [2]time.Duration{5 * ms}}, "6 of 90 + 0, 0 of 0 + 0"},
		"a busy host":      {second{cores: 2, used: 200 * ms, waited: 1800 * ms, applied: [2]time.Duration{200 * ms}}, "3 of 20 + 70, 0 of 0 + 0"},
		"waiting workers":  {second{cores: 8, used: 400 * ms, worked: 1200 * ms, stalled: 800 * ms}, "5 of 5 + 0, 20 of 20 + 40"},
	} {
		synctest.Test(t, func(t *testing.T) {
			var all []string
			for _, r := range measure(c.second, 100).Report().Resources {
				var tables float32
				for _, use := range r.Tables {
					tables += use.Busy
				}
				all = append(all, fmt.Sprintf("%.0f of %.0f + %.0f", 100*tables, 100*r.GetLatest(), 100*r.Waiting))
			}
			if got := strings.Join(all, ", "); got != c.want {
				t.Errorf("%s: %s, want %s", name, got, c.want)
			}
		})
	}
}

func TestManyTablesAreSampled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		meter := measure(second{cores: 1}, 0)
		for i := range uint64(4 * maxTables) {
			meter.Played(game.MakeTableID(1, i), ms, true)
		}
		time.Sleep(time.Second)
		meter.sample()
		if r := meter.Report().Resources[0]; len(r.Tables) != maxTables || r.Each != 4 || r.Tables[0].Moves != 1 {
			t.Errorf("%d tables, each for %v; the first is %v", len(r.Tables), r.Each, r.Tables[0])
		}
	})
}

func TestSignalsCountForTheirTable(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		meter := New(Config{
			CPU:    func() (time.Duration, time.Duration, float64) { return time.Duration(time.Now().UnixNano() / 5), 0, 1 },
			Paused: func(time.Duration) time.Duration { return 0 },
		})
		meter.sample()
		meter.Relayed(game.MakeTableID(1, 1), 90*ms)
		time.Sleep(time.Second)
		meter.sample()
		if tables := meter.Report().Resources[0].Tables; len(tables) != 1 || fmt.Sprintf("%.2f %v %v", tables[0].Busy, tables[0].Moves, tables[0].Signals) != "0.09 0 1" {
			t.Errorf("the tables are %v, want one that uses 9%% with a signal and no moves", tables)
		}
	})
}

func TestUnattendedTablesAndStoredDataAreReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		meter := measure(second{cores: 1}, 0)
		meter.cfg.Stored = func() Stored { return Stored{map[uint32]float64{2: 0.5}, 10, 40} }
		id := game.MakeTableID(1, 1)
		for _, unattended := range []bool{true, false} {
			meter.Called("quiz", id, ms, true)
			if unattended {
				meter.Unattended(id)
			}
			time.Sleep(time.Second)
			meter.sample()
			for _, r := range meter.Report().Resources {
				if len(r.Tables) != 1 || r.Tables[0].Unattended != unattended {
					t.Errorf("%s has %v, want unattended %t", r.Name, r.Tables, unattended)
				}
			}
		}
		if u := meter.Report(); u.MatchMemory[2] != 0.5 || u.ObjectBytes != 10 || u.ObjectSpace != 40 {
			t.Errorf("the report is %v", u)
		}
	})
}

func TestAveragesAndStaleness(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if r := measure(second{cores: 1}, 0).Report(); r != nil {
			t.Errorf("before the first period: %v", r)
		}
		meter := measure(second{cores: 1, used: time.Second, commands: 10}, int(Memory/time.Second))
		shared, quiz := meter.Report().Resources[0], meter.Report().Resources[1]
		got := fmt.Sprintf("%.2f %s", shared.Busy, quiz.Game)
		if want := "0.63 quiz"; got != want {
			t.Errorf("%s, want %s", got, want)
		}
		time.Sleep(staleAfter + ms)
		if r := meter.Report(); r != nil {
			t.Errorf("without samples: %v", r)
		}
	})
}

func TestThreadsComeAndGo(t *testing.T) {
	dir := t.TempDir()
	for id, text := range map[string]string{"7": "500 30 2\n", "8": "900 12 4\n", "9": ""} {
		if err := os.CopyFS(filepath.Join(dir, id), fstest.MapFS{"schedstat": {Data: []byte(text)}}); err != nil {
			t.Fatal(err)
		}
	}
	waits := threadWaits(dir)
	if want := map[int]time.Duration{7: 30, 8: 12}; !maps.Equal(waits, want) {
		t.Fatalf("%v, want %v", waits, want)
	}
	var s sum
	s.add(waits)
	if total := s.add(map[int]time.Duration{7: 35, 10: 1}); total != 48 {
		t.Errorf("total %d, want 48", total)
	}
}

func TestWorkersCountAsCPU(t *testing.T) {
	if _, err := os.Stat("/proc/self/stat"); err != nil {
		t.Skip("this system has no /proc")
	}
	self := []int{os.Getpid(), 0} // this process stands for its own worker, beside one that has ended
	for processTimes(self)[self[0]] == 0 {
	}
	alone, _, _ := ProcessCPU(func() []int { return nil })()
	worker := processTimes(self)[self[0]]
	used, _, cores := ProcessCPU(func() []int { return self })()
	if used < alone+worker || cores <= 0 {
		t.Errorf("%v on %v cores, but the process has used %v and its worker %v", used, cores, alone, worker)
	}
}
