package enrollment

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/simnet"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// cluster has real ports, protocols and key files on a simulated network and clock. It fakes the database and the members.
type cluster struct {
	*testing.T
	net   *simnet.Net
	keys  enroll.Keys
	first *node
	log   lockedBuffer

	mu        sync.Mutex
	addresses []string
	tokens    []gormstore.JoinToken
	off       time.Duration // for how long all nodes have been off
	down      bool          // the database
	noLeader  bool
	busy      bool
	level     uint32
	holders   map[string]holder
	manual    bool
	revoked   []string
	audit     []store.Deed
}

type holder struct {
	role    string
	running bool
}

type node struct {
	*Service
	addr string
	stop func()
}

type lockedBuffer struct {
	sync.Mutex
	text bytes.Buffer
}

func (b *lockedBuffer) Write(p []byte) (int, error) {
	b.Lock()
	defer b.Unlock()
	return b.text.Write(p)
}

func (b *lockedBuffer) String() string {
	b.Lock()
	defer b.Unlock()
	return b.text.String()
}

func run(t *testing.T, test func(*cluster)) {
	synctest.Test(t, func(t *testing.T) {
		c := &cluster{T: t, net: simnet.New(1), level: versions.JoinTokens.Level(), holders: make(map[string]holder)}
		c.keys = c.newKeys("c")
		c.first = c.start("first", c.keys)
		c.addresses = []string{c.first.addr}
		tokens, err := c.keys.Tokens()
		c.must(err)
		c.must(AcceptTokens(t.Context(), c, c.first.cfg.Issuer, tokens))
		test(c)
		for _, token := range tokens {
			if secret := token.Text()[strings.LastIndex(token.Text(), ":"):]; strings.Contains(c.log.String(), secret) {
				t.Errorf("the log has a token:\n%s", &c.log)
			}
		}
	})
}

func (c *cluster) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c *cluster) set(change func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	change()
}

func (c *cluster) logger() *slog.Logger { return slog.New(slog.NewTextHandler(&c.log, nil)) }

func (c *cluster) newKeys(id string) enroll.Keys {
	keys := enroll.Keys(filepath.Join(c.TempDir(), "keys"))
	c.must(keys.Create(id))
	c.must(keys.AddIssuer())
	return keys
}

// start starts a node that has its keys.
func (c *cluster) start(name string, keys enroll.Keys) *node {
	issuer, err := peer.LoadIssuer(string(keys))
	c.must(err)
	creds, err := issuer.Credentials(peer.RoleNode, name, nil)
	c.must(err)
	s := New(Config{Issuer: issuer, Store: c, Cluster: c, Pool: c, Logger: c.logger()})
	n := c.listen(name, creds, &peer.Entrance{Credentials: creds, Serve: s.Serve})
	n.Service = s
	return n
}

func (c *cluster) listen(name string, creds *peer.Credentials, entrance *peer.Entrance) *node {
	host := c.net.Start(name)
	ln, err := host.Listen(host.Addr(7701))
	c.must(err)
	transport, err := peer.New(peer.Config{Credentials: creds})
	c.must(err)
	port := transport.Port(ln)
	if entrance != nil {
		port.SetEntrance(*entrance)
	}
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { port.Run(ctx) })
	n := &node{addr: host.Addr(7701), stop: func() {
		cancel()
		running.Wait()
		host.Kill()
	}}
	c.Cleanup(n.stop)
	return n
}

// machine returns a process on a new machine, with the cluster's first token for its role.
func (c *cluster) machine(role string) enroll.Process {
	data := filepath.Join(c.TempDir(), "data")
	return enroll.Process{
		Role: role, Data: data, Keys: enroll.Keys(filepath.Join(data, enroll.KeysDir)), TokenFile: c.keys.Token(role),
		Client: enroll.Client{Connect: c.net.Start(data).Dial, Logger: c.logger(), Nodes: func(context.Context, string) ([]string, error) {
			c.mu.Lock()
			defer c.mu.Unlock()
			return slices.Clone(c.addresses), nil
		}},
	}
}

// join gives a process a minute to get its keys.
func (c *cluster) join(p enroll.Process) error {
	ctx, cancel := context.WithTimeout(c.Context(), time.Minute)
	defer cancel()
	if p.Role == peer.RoleGateway {
		return p.JoinAsGateway(ctx, "")
	}
	return p.JoinAsNode(ctx, func(enroll.Grant) error { return nil })
}

func (c *cluster) tokenFile(text string) string {
	file := filepath.Join(c.TempDir(), "token")
	c.must(os.WriteFile(file, []byte(text), 0o600))
	return file
}

func (c *cluster) tokenText(role string) string {
	token, err := enroll.ReadToken(c.keys.Token(role))
	c.must(err)
	return token.Text()
}

func (c *cluster) manage(req *linkpb.JoinTokens) (*linkpb.JoinTokensReply, error) {
	reply := new(linkpb.JoinTokensReply)
	return reply, c.AskLeader(c.Context(), link.MethodJoinTokens, req, reply)
}

func (c *cluster) JoinTokens(context.Context) ([]gormstore.JoinToken, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.tokens), c.databaseLocked()
}

func (c *cluster) SaveJoinToken(_ context.Context, t gormstore.JoinToken) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.tokens = append(slices.DeleteFunc(c.tokens, func(old gormstore.JoinToken) bool { return old.Digest == t.Digest }), t)
	return c.databaseLocked()
}

func (c *cluster) Uptime(_ context.Context, from, to time.Time) (time.Duration, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return to.Sub(from) - c.off, c.databaseLocked()
}

func (c *cluster) databaseLocked() error {
	if c.down {
		return errors.New("down")
	}
	return nil
}

func (c *cluster) AskLeader(_ context.Context, method string, req, reply proto.Message) error {
	payload, _ := proto.Marshal(req)
	answer := make(chan *linkpb.Response, 1)
	c.first.Methods()[method]("node", &linkpb.Request{Payload: payload}, func(r *linkpb.Response) { answer <- r })
	r := <-answer
	return errors.Join(service.Refusal(method, r), proto.Unmarshal(r.Payload, reply))
}

func (c *cluster) Answer(reply service.Reply, job func(service.Reply)) error {
	var busy bool
	if c.set(func() { busy = c.busy }); busy {
		return errors.New("busy")
	}
	job(reply)
	return nil
}

func (c *cluster) Level() (level uint32) {
	c.set(func() { level = c.level })
	return level
}

func (c *cluster) Leads() (leads bool) {
	c.set(func() { leads = !c.noLeader })
	return leads
}

func (c *cluster) Holder(name string) (role string, running bool) {
	c.set(func() { role, running = c.holders[name].role, c.holders[name].running })
	return role, running
}

func (c *cluster) Approved(_, _ string) (approved bool) {
	c.set(func() { approved = !c.manual })
	return approved
}

func (c *cluster) IsRevoked(serial string) (revoked bool) {
	c.set(func() { revoked = slices.Contains(c.revoked, serial) })
	return revoked
}

func (c *cluster) Audit(entry store.Deed) { c.set(func() { c.audit = append(c.audit, entry) }) }

func (c *cluster) Grant(role string) (g enroll.Grant, err error) {
	g.SessionPublic, err = os.ReadFile(c.keys.SessionPublic())
	if role == peer.RoleGateway {
		g.TimeoutMultiplier, g.Registry, g.RegistryToken = 3, "teahouse://registry:8500", "the registry's token"
		return g, err
	}
	g.SessionSecret, err = os.ReadFile(c.keys.SessionSecret())
	return g, err
}
