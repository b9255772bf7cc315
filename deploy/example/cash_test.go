package main

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/services/backend"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/game"
)

// The test binary is also every process of its cluster.
func TestMain(m *testing.M) {
	if len(os.Args) == 2 && os.Args[1] == cluster.RoleArgument {
		main()
		return
	}
	os.Exit(m.Run())
}

const cashHands = 200

// cashTable is an open poker table of a backend, on three nodes.
type cashTable struct {
	*testing.T
	ctx     context.Context
	cluster *cluster.Client
	links   atomic.Pointer[operator.Links]
	address string
	id      game.TableID
	dealt   atomic.Uint32

	mu    sync.Mutex
	hooks map[string]webhook // by id
	stays []*stay
}

type webhook struct {
	Type string
	Data struct {
		Hand  uint32
		Key   string `json:"arrival_key"`
		Score int64
		Seats []struct {
			Player game.PlayerID `json:",string"`
			Score  int64
		}
	}
}

// Eight players share six chairs for 200 hands, while each node is killed once.
func TestCashTable(t *testing.T) {
	c := openCashTable(t)
	var players sync.WaitGroup
	gamblers := make(map[game.PlayerID]*gambler)
	for i := range 8 {
		g := c.newGambler(i)
		gamblers[g.client.Player()] = g
		players.Go(g.comeAndGo)
	}
	defer players.Wait()
	for i := range uint32(3) {
		c.await("the next kill", func() bool { return c.dealt.Load() >= 50*(i+1) })
		node := fmt.Sprint("node-", i+1)
		c.must(c.cluster.Kill(c.ctx, node, syscall.SIGKILL))
		killedAt := c.dealt.Load()
		t.Logf("%s: %s is killed in hand %d", time.Now().Format(time.TimeOnly), node, killedAt)
		c.await("hands without "+node, func() bool { return c.dealt.Load() >= min(killedAt+10, cashHands) })
		c.must(c.cluster.Start(c.ctx, node))
		c.must(c.cluster.AwaitHealthy(c.ctx))
		c.connect()
	}
	players.Wait()
	c.await("the departures", func() bool { return len(c.webhooks("player.left")) >= len(c.stays) })
	c.must(c.links.Load().CancelTable(c.ctx, c.id, "Closing time."))
	c.await("the end of the round", func() bool {
		return len(c.webhooks("round.voided")) == 1 && len(c.webhooks("hand.settled")) >= int(c.dealt.Load())
	})

	c.checkChips()
	settled := make(map[uint32]bool)
	for _, hook := range c.webhooks("hand.settled") {
		if settled[hook.Data.Hand] {
			t.Errorf("hand %d is settled twice", hook.Data.Hand)
		}
		settled[hook.Data.Hand] = true
		c.checkHand(hook, gamblers)
	}
	c.checkEvidence()
	t.Logf("%d hands, %d stays", len(settled), len(c.stays))
}

func openCashTable(t *testing.T) *cashTable {
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute)
	c, dir := &cashTable{T: t, ctx: ctx, hooks: make(map[string]webhook)}, t.TempDir()
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var hook webhook
		if json.NewDecoder(r.Body).Decode(&hook) == nil { // a killed node may leave half a request
			c.mu.Lock()
			defer c.mu.Unlock()
			c.hooks[r.Header.Get("webhook-id")] = hook
		}
	}))
	t.Cleanup(receiver.Close)
	secret, stateFile := filepath.Join(dir, "secret"), filepath.Join(dir, "state.json")
	c.must(os.WriteFile(secret, []byte("whsec_"+base64.StdEncoding.EncodeToString([]byte(rand.Text()))), 0o600))
	executable, err := os.Executable()
	c.must(err)
	supervisor, err := cluster.New(cluster.Config{
		Executable: executable, State: stateFile, Listen: "127.0.0.1:0", Nodes: 3, Backend: backend.Config{SecretFile: secret, WebhookURL: receiver.URL},
	})
	c.must(err)
	ended := make(chan error, 1)
	go func() { ended <- supervisor.Run(ctx) }()
	t.Cleanup(func() { cancel(); <-ended })
	var state cluster.State
	c.await("the cluster", func() bool {
		if c.cluster, err = cluster.Open(stateFile); err == nil && c.cluster.AwaitHealthy(ctx) == nil {
			state, err = c.cluster.State(ctx)
		}
		return err == nil && state.Address != ""
	})
	c.address = state.Address
	c.connect()
	opened, err := c.links.Load().OpenTable(ctx, operator.TableOrder{Key: "cash", Game: "poker", Seats: 6, TurnLimit: "5m"})
	c.must(err)
	c.id = opened.Table
	return c
}

// connect gives the backend the nodes' present addresses. A restarted node has new ones.
func (c *cashTable) connect() {
	state, err := c.cluster.State(c.ctx)
	c.must(err)
	links, err := state.Operator()
	c.must(err)
	links.Insist = time.Minute
	c.Cleanup(links.Share())
	c.links.Store(links)
}

// noteHand records that a hand has been dealt. Numbers may be skipped: if all players of a hand have just arrived, none receives its deal.
func (c *cashTable) noteHand(hand uint32) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.dealt.Store(max(c.dealt.Load(), hand))
}

func (c *cashTable) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c *cashTable) await(what string, done func() bool) {
	c.Helper()
	for !done() {
		if c.ctx.Err() != nil || c.Failed() {
			c.Fatalf("gave up waiting for %s in hand %d", what, c.dealt.Load())
		}
		time.Sleep(10 * time.Millisecond)
	}
}

func (c *cashTable) webhooks(kind string) (all []webhook) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, hook := range c.hooks {
		if hook.Type == kind {
			all = append(all, hook)
		}
	}
	return all
}
