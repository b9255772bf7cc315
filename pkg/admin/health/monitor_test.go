package health

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// monitored runs a node's Monitor with a certificate in dir.
func monitored(t *testing.T, dir string, life time.Duration, cfg Config) *Monitor {
	must(0, must(must(peer.NewAuthority("c")).Issue(peer.RoleNode, "a", life)).Write(dir))
	cfg.Transport = must(peer.New(peer.Config{Credentials: must(peer.Load(dir, nil))}))
	if cfg.Files == nil {
		cfg.Files = func() map[string]string { return nil }
	}
	m := NewMonitor(cfg)
	ctx, cancel := context.WithCancel(t.Context())
	t.Cleanup(cancel)
	go m.Run(ctx)
	synctest.Wait()
	return m
}

// exports returns the names of the problems in a status, which must agree with its metric.
func exports(t *testing.T, m *Monitor) string {
	s := m.Status()
	var names []string
	for _, p := range s.Own {
		names = append(names, p.Runbook)
	}
	for name, holds := range s.Problems {
		if holds != strings.Contains(fmt.Sprint(names), name) {
			t.Errorf("the metric of %s is %v, and the problems are %v", name, holds, names)
		}
	}
	return strings.Join(names, " ")
}

func TestConditionsBecomeProblems(t *testing.T) {
	for name, c := range map[string]struct {
		conditions string
		pattern    string // one character a second; x = the conditions hold
		want       string
	}{
		"too brief":                {GatewayFull, "xxxxx", ""},
		"lasting":                  {GatewayFull, "xxxxxx", GatewayFull},
		"ended":                    {GatewayFull, "xxxxxx.", ""},
		"interrupted":              {GatewayFull, "xxxx.xxxx.xxxx.xxxx", ""},
		"service fails twice":      {RegistryDegraded, "x.x......", ""},
		"service keeps failing":    {RegistryDegraded, "x.x.x...x.", RegistryDegraded},
		"service has recovered":    {RegistryDegraded, "x.x.x" + strings.Repeat(".", 20), ""},
		"a job has its own cause":  {JobFailing + " " + DatabaseDegraded, strings.Repeat("x", 62), JobFailing + " " + DatabaseDegraded},
		"cause explains an effect": {HandUnsettled + " " + DatabaseDegraded, "xxxxxx", DatabaseDegraded},
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			m := monitored(t, t.TempDir(), peer.Life, Config{Observe: func(all *Conditions) {
				for name := range strings.FieldsSeq(c.conditions) {
					if c.pattern[int(time.Since(began).Seconds())] == 'x' {
						all.Add(name, "", "has it")
					}
				}
			}})
			time.Sleep(time.Duration(len(c.pattern))*time.Second - time.Second/2)
			if got := exports(t, m); got != c.want {
				t.Errorf("%s: %q, want %q", name, got, c.want)
			}
			if own := m.Status().Own; name == "lasting" && (!own[0].Since.Equal(began) || own[0].Where[0] != "node a") {
				t.Errorf("%+v", own)
			}
		})
	}
}

func TestFailingPathCountsFromItsFirstFault(t *testing.T) {
	for failingMS, want := range map[uint64]string{0: "", 4999: "", 5000: DatabaseDegraded} {
		synctest.Test(t, func(t *testing.T) {
			m := monitored(t, t.TempDir(), peer.Life, Config{Observe: func(c *Conditions) { c.AddDatabasePath(&linkpb.DatabasePath{FailingMs: failingMS}) }})
			if got := exports(t, m); got != want {
				t.Errorf("after %d ms: %q", failingMS, got)
			}
		})
	}
}

func TestCertificatesAreWatched(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir, other := t.TempDir(), t.TempDir()
		must(0, must(must(peer.NewAuthority("c")).Issue(peer.RoleNode, "b", renewWithin+10*time.Second)).Write(other))
		public := Certificate{Use: "site.crt", Public: true, Until: time.Now().Add(renewPublicWithin + 20*time.Second)}
		m := monitored(t, dir, 30*time.Second, Config{
			Observe: func(*Conditions) {}, Certificates: func() []Certificate { return []Certificate{public} },
			Files: func() map[string]string {
				return map[string]string{"ssl-cert": filepath.Join(other, "tls.crt"), "ssl-ca": filepath.Join(other, "ca.crt"), "unset": "", "absent": "absent"}
			},
		})
		for _, want := range []string{
			"CertificateEnds", "CertificateEnds CertificateEnds", "CertificateEnds CertificateEnds PublicCertificateExpiring",
			"CertificateEnds PublicCertificateExpiring CertificateExpired",
		} {
			if got := exports(t, m); got != want {
				t.Errorf("%q, want %q", got, want)
			}
			time.Sleep(11500 * time.Millisecond)
		}
		r, all := m.Report(), m.Status().Certificates
		if len(all) != 5 || r.Certificate.UntilUnixMs != all[0].Until.UnixMilli() || !all[1].Until.After(all[0].Until) || r.RestartObstacles != nil {
			t.Errorf("%v\n%v", all, r)
		}
		if c := r.Certificate; len(c.Issuers) != 1 || c.Issuers[0] != c.Trusted[0] {
			t.Errorf("it does not trust its own CA: %v", c)
		}
		must(0, os.Remove(filepath.Join(dir, "tls.key")))
		time.Sleep(13 * time.Second)
		if len(m.Report().RestartObstacles) != 1 || !strings.Contains(exports(t, m), CertificateNotLoaded) {
			t.Errorf("without its key: %v", m.Report())
		}
	})
}

func TestEndOfAFile(t *testing.T) {
	dir := t.TempDir()
	must(0, must(must(peer.NewAuthority("c")).Issue(peer.RoleNode, "a", time.Hour)).Write(dir))
	leaf, ca := must(os.ReadFile(filepath.Join(dir, "tls.crt"))), must(os.ReadFile(filepath.Join(dir, "ca.crt")))
	if chain := endOf(append(leaf, ca...)); time.Until(chain) > time.Hour || time.Until(endOf(ca)) < peer.Life || !endOf([]byte("text")).IsZero() {
		t.Errorf("the chain ends at %v, and its CA at %v", chain, endOf(ca))
	}
}

func TestStuckMonitorDoesNotVouch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var calls atomic.Int32
		m := monitored(t, t.TempDir(), peer.Life, Config{Observe: func(*Conditions) {
			if calls.Add(1) > 1 {
				<-t.Context().Done()
			}
		}})
		time.Sleep(stuckAfter + time.Second)
		if got := exports(t, m); got != ProcessPausing {
			t.Errorf("%q", got)
		}
	})
}

func TestPauses(t *testing.T) {
	const milli = time.Millisecond
	for name, c := range map[string]struct {
		count  int
		length time.Duration
		want   bool
	}{
		"three long ones": {3, 750 * milli, true}, "two": {2, 5 * time.Second, false},
		"many short ones": {24, 250 * milli, true}, "too few short ones": {23, 250 * milli, false},
	} {
		if got := pausing(false, slices.Repeat([]time.Duration{c.length}, c.count)); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

// Pauses around the limit make one problem and one warning, which ends only well below the limit.
func TestPausingEndsBelowItsLimit(t *testing.T) {
	var log strings.Builder
	m := NewMonitor(Config{Logger: slog.New(slog.NewTextHandler(&log, nil))})
	var got []bool
	for _, count := range []int{23, 24, 23, 24, 12, 11, 12} {
		m.notePauses(slices.Repeat([]time.Duration{250 * time.Millisecond}, count))
		got = append(got, m.pausing)
	}
	if want := []bool{false, true, true, true, true, false, false}; !slices.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
	if strings.Count(log.String(), "\n") != 1 || !strings.Contains(log.String(), "longest=250ms") {
		t.Errorf("the log is %s", &log)
	}
}

func TestDatabasePathGivesItsError(t *testing.T) {
	var c Conditions
	c.AddDatabasePath(&linkpb.DatabasePath{Impaired: true, Late: true})
	if len(c) != 1 || kindOf(c[0].Name).severity != ticket {
		t.Errorf("lateness alone: %v", c)
	}
	c.AddDatabasePath(&linkpb.DatabasePath{FailingMs: 1, Error: "too many open files"})
	if c = c.withoutEffects(); len(c) != 1 || !strings.HasSuffix(c[0].Text, "database: too many open files") {
		t.Error(c)
	}
}

// A text that cannot be encoded would cost the gateway its whole load report.
func TestAnyTextCanBeSent(t *testing.T) {
	var c Conditions
	c.Add(DiskLow, "\xff", "%s", "\xff"+strings.Repeat("茶", maxText))
	c.Add(DiskLow, "\xff", "again")
	if _, err := proto.Marshal(c[0]); err != nil || len(c[0].Text) > maxText+3 || len(c) != 1 {
		t.Errorf("%v, %v", c, err)
	}
}
