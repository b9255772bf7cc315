package program

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/spf13/pflag"

	"teahouse/node/host"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/peer"
)

// prepared returns a node's configuration as its start completes it.
func prepared(ctx context.Context, t *testing.T, args string) (host.Config, error) {
	t.Helper()
	j := parsed(t, args)
	err := j.applySettings()
	if err == nil {
		err = j.prepare(ctx)
	}
	return *j.cfg, err
}

func parsed(t *testing.T, args string) *joining {
	t.Helper()
	cfg, flags := &host.Config{Logger: slog.New(slog.DiscardHandler)}, pflag.NewFlagSet("", pflag.ContinueOnError)
	cfg.AddFlags(flags)
	j := addJoinFlags(cfg, flags)
	if err := flags.Parse(strings.Fields(args)); err != nil {
		t.Error(err)
	}
	return j
}

func newMachine(t *testing.T) {
	t.Chdir(t.TempDir())
	home, _ := os.Getwd()
	t.Setenv("HOME", home)
}

func TestMistakesInJoinFlags(t *testing.T) {
	newMachine(t)
	for args, want := range map[string]string{
		"--init":                                  "--init needs --db",
		"--init --db sqlite:db --join a":          "does not go with",
		"--init --db sqlite:db --certs c":         "does not go with",
		"--init --join-token-file t":              "does not go with",
		"--init --db file:missing":                "missing",
		"--init --db sqlite:db --holds wrong":     "--holds",
		"--join 127.0.0.1":                        "add --join-token-file",
		"--join https://a --join-token-file t":    "want the host of a node",
		"--join-token-file t":                     "needs --join",
		"--join 127.0.0.1 --join-token-file none": "no such file",
	} {
		if _, err := prepared(t.Context(), t, args); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", args, err)
		}
	}
	if left, _ := filepath.Glob(".teahouse/node/*/*"); left != nil {
		t.Errorf("the mistakes have left %v", left)
	}
	cfg, err := prepared(t.Context(), t, "")
	if err = errors.Join(err, host.Run(t.Context(), cfg)); err == nil || !strings.Contains(err.Error(), "start a cluster with --init") {
		t.Errorf("without flags: %v", err)
	}
}

func TestDerivedAddress(t *testing.T) {
	newMachine(t)
	first, err := prepared(t.Context(), t, "--init --db sqlite:db")
	if err != nil || first.LinkListen != "127.0.0.1:7701" || first.Expect != 1 || first.TokenKeyFile != filepath.Join(os.Getenv("HOME"), ".teahouse/node/keys/session.key") {
		t.Fatalf("%+v, %v", first, err)
	}
	cases := map[string]string{
		"--advertise node.internal":                ":7701 node.internal",
		"--advertise node.internal --link :80":     ":80 node.internal",
		"--link 127.0.0.2:0":                       "127.0.0.2:0 ",
		"--link 0.0.0.0:80":                        "0.0.0.0:80 127.0.0.1",
		"--join 127.0.0.1:1":                       "127.0.0.1:7701 ",
		"--db mysql://u@127.0.0.1/t --expect 1":    "127.0.0.1:7701 ",
		"--expect 3":                               "--expect needs --registry",
		"--expect 3 --registry teahouse://[::1]:1": "127.0.0.1:7701 ",
		"--name other":                             "cannot be renamed",
	}
	own, _ := net.InterfaceAddrs()
	for _, a := range own { // looking up the route to this machine's own address sends nothing
		if ip := a.(*net.IPNet).IP; ip.To4() != nil && !ip.IsLoopback() {
			cases["--db mysql://u@"+ip.String()+"/t"] = ip.String() + ":7701 "
			cases["--join 127.0.0.1 --join "+ip.String()+" --link :80"] = ":80 " + ip.String()
		}
	}
	for args, want := range cases {
		cfg, err := prepared(t.Context(), t, args)
		if err == nil && (cfg.LinkListen+" "+cfg.Advertise != want || cfg.Name != first.Name) || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %s listens at %q and advertises %q, %v", args, cfg.Name, cfg.LinkListen, cfg.Advertise, err)
		}
	}
}

func TestStopWhileThereIsNoRoute(t *testing.T) {
	newMachine(t)
	if _, err := prepared(t.Context(), t, "--init --db sqlite:db"); err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		var log strings.Builder
		j := parsed(t, "--db mysql:u@tcp(127.0.0.1:99999)/t") // no route has such a port
		j.cfg.Logger = slog.New(slog.NewTextHandler(&log, nil))
		if err := j.prepare(ctx); err != nil || ctx.Err() == nil || j.cfg.LinkListen != "127.0.0.1:0" || strings.Count(log.String(), "waiting for a route") != 1 {
			t.Errorf("it has not waited, and listens at %s: %v\n%s", j.cfg.LinkListen, err, &log)
		}
		log.Reset()
		j.cfg.Database = "sqlite:db"
		if err := j.prepare(t.Context()); err != nil || !strings.Contains(log.String(), "other machines cannot join") {
			t.Errorf("on loopback: %v\n%s", err, &log)
		}
	})
}

func TestNodeWithCertificateKeepsItsName(t *testing.T) {
	newMachine(t)
	keys := enroll.Keys("data/keys")
	err := errors.Join(keys.Create(""), keys.AddIssuer())
	root, _ := peer.LoadAuthority(string(keys))
	bundle, _ := root.Issue(peer.RoleNode, "node-7", time.Hour)
	if err := errors.Join(err, bundle.Write("certs")); err != nil {
		t.Fatal(err)
	}
	if _, err := prepared(t.Context(), t, "--data data --certs certs --name other"); err == nil {
		t.Error("--name overrides the certificate")
	}
	for args, link := range [][2]string{{"--certs certs", "127.0.0.1:0"}, {"", "127.0.0.1:7701"}} {
		if cfg, err := prepared(t.Context(), t, "--data data "+link[0]); err != nil || cfg.Name != "node-7" || cfg.LinkListen != link[1] {
			t.Errorf("start %d: %s at %s, %v", args, cfg.Name, cfg.LinkListen, err)
		}
	}
}

// startNode runs a node until the test ends. The channel gets its link address, or why it has ended.
func startNode(t *testing.T, args string) <-chan string {
	outcome := make(chan string, 2)
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() {
		cfg, err := prepared(t.Context(), t, args+" --link 127.0.0.1:0 --stop-wait 0")
		if err == nil && t.Context().Err() == nil {
			cfg.Ready = func(addresses map[string]string) { outcome <- addresses["link"] }
			err = host.Run(t.Context(), cfg)
		}
		if err != nil {
			outcome <- err.Error()
		}
	})
	return outcome
}

func runAdmin(t *testing.T, args string) string {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	cmd := adminCommand(parsed(t, ""))
	var out strings.Builder
	cmd.SetOut(&out)
	cmd.SetErr(&out)
	cmd.SetArgs(strings.Fields(args))
	cmd.SilenceUsage = true
	cmd.ExecuteContext(ctx)
	return out.String()
}

func awaitAdmin(t *testing.T, args, want string) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) {
		got := runAdmin(t, args)
		if regexp.MustCompile(want).MatchString(got) {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("admin %s, want %s:\n%s", args, want, got)
		}
	}
}

func TestClusterFromTokens(t *testing.T) {
	newMachine(t)
	awaitAdmin(t, "health", "has no operator's certificate")
	addr := <-startNode(t, "--init --db sqlite:db --name first --watch-delay 7s")
	if !strings.HasPrefix(addr, "127.0.0.1:") {
		t.Fatal(addr)
	}
	if err := os.Remove(".teahouse/node/keys/" + peer.AuthorityFile); err != nil {
		t.Fatal(err)
	}
	join := "--join " + addr + " --join-token-file .teahouse/node/keys/node.token "
	for args, want := range map[string]string{
		"--init --db sqlite:db --data a":                "already belongs to cluster",
		join + "--data b --name first":                  "the name first belongs to another process",
		join + "--data c --registry teahouse://[::1]:1": "was started without --registry",
	} {
		if got := <-startNode(t, args); !strings.Contains(got, want) {
			t.Errorf("%s: %s", args, got)
		}
	}

	runAdmin(t, "admission manual")
	awaitAdmin(t, "joins", "need approval")
	second := startNode(t, join+"--data b --name second")
	awaitAdmin(t, "joins", "second")
	if enroll.Keys("b/keys").HasIssuer() {
		t.Error("a node has the issuer before an operator has admitted it")
	}
	runAdmin(t, "admit second")
	other := <-second
	if cfg, err := prepared(t.Context(), t, "--data b"); err != nil || cfg.WatchDelay != 7*time.Second || cfg.Name != "second" {
		t.Errorf("the second node is %s at %s, with --watch-delay %v: %v", cfg.Name, other, cfg.WatchDelay, err)
	}

	// An operator elsewhere needs only the keys and any node.
	remote := "--data nowhere --keys .teahouse/node/keys --join " + other
	awaitAdmin(t, remote+" members", "(?s)first.*second")
	awaitAdmin(t, remote+" audit", "(?s)join as node second.*OK.*admit second.*join as node first")
	awaitAdmin(t, "revoke .teahouse/node/keys/"+peer.IssuerFile, "still uses this issuer")
}
