package enrollment

import (
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
)

const day = 24 * time.Hour

func (c *cluster) files(keys enroll.Keys) string {
	entries, _ := os.ReadDir(string(keys))
	var names []string
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return strings.Join(names, " ")
}

// accepted returns the identity with which the cluster's operator, whose certificate is from the root, sees a gateway's files.
func (c *cluster) accepted(p enroll.Process) peer.Identity {
	c.Helper()
	own, err := peer.Load(string(p.Keys), nil)
	c.must(err)
	root, err := peer.LoadAuthority(string(c.keys))
	c.must(err)
	bundle, err := root.Issue(peer.RoleAdmin, "operator", time.Hour)
	c.must(err)
	operator, err := bundle.Credentials()
	c.must(err)
	signature, err := own.Sign("test", nil)
	c.must(err)
	who, err := operator.Check("test", nil, signature)
	c.must(err)
	return who
}

func (c *cluster) fails(err error, want string) {
	c.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		c.Errorf("got %v, want an error with %q", err, want)
	}
}

func TestEachTokenYieldsOnlyItsRole(t *testing.T) {
	run(t, func(c *cluster) {
		n, g := c.machine(peer.RoleNode), c.machine(peer.RoleGateway)
		c.must(errors.Join(c.join(n), c.join(g)))
		if got := c.files(n.Keys); got != "issuer.pem session.key session.pub" {
			c.Errorf("a node has %s", got)
		}
		if got := c.files(g.Keys); got != "ca.crt registry.token session.pub settings.json tls.crt tls.key" {
			c.Errorf("a gateway has %s", got)
		}
		name := c.accepted(g).Name
		if who := c.accepted(g); who.Cluster != "c" || who.Role != peer.RoleGateway {
			c.Errorf("the gateway is %v", who)
		}
		settings, err := g.Keys.GatewaySettings()
		c.must(err)
		if token, _ := os.ReadFile(settings.RegistryTokenFile); settings.TimeoutMultiplier != 3 || settings.Registry == "" || string(token) != "the registry's token\n" {
			c.Errorf("the gateway's settings are %+v", settings)
		}
		if len(c.audit) != 2 || c.audit[1].Outcome != "OK" || c.audit[1].From == "" || !strings.Contains(c.audit[1].What, "gateway "+name) {
			c.Errorf("audit: %+v", c.audit)
		}

		// The new node answers too, and neither process needs its token or another process again.
		c.addresses = []string{c.start("second", n.Keys).addr}
		c.must(c.join(c.machine(peer.RoleGateway)))
		c.addresses = nil
		for _, file := range []string{"", filepath.Join(c.TempDir(), "deleted")} {
			n.TokenFile, g.TokenFile = file, file
			c.must(errors.Join(c.join(n), c.join(g)))
		}

		n.TokenFile, g.Name = c.newKeys("other").Token(peer.RoleNode), "renamed"
		c.fails(c.join(n), "belongs to cluster c")
		c.fails(c.join(g), "cannot be renamed")
		n.Name = "renamed"
		_, err = n.SettleName()
		c.fails(err, "cannot be renamed")
	})
}

func TestRefusals(t *testing.T) {
	change := func(req func(id string) *linkpb.JoinTokens) func(*cluster, *enroll.Process) {
		return func(c *cluster, _ *enroll.Process) {
			_, err := c.manage(req(idOf(c.tokens[1])))
			c.must(err)
		}
	}
	edit := func(edit func(string) string) func(*cluster, *enroll.Process) {
		return func(c *cluster, p *enroll.Process) { p.TokenFile = c.tokenFile(edit(c.tokenText(p.Role))) }
	}
	named := func(h holder) func(*cluster, *enroll.Process) {
		return func(c *cluster, p *enroll.Process) { p.Name, c.holders["taken"] = "taken", h }
	}
	for want, test := range map[string]struct {
		role    string
		prepare func(*cluster, *enroll.Process)
		audited bool
	}{
		"the token is wrong":       {prepare: edit(func(s string) string { return s[:len(s)-58] + strings.Repeat("A", 26) + s[len(s)-32:] })},
		"does not know this token": {prepare: func(c *cluster, _ *enroll.Process) { c.tokens = nil }},
		"was derived for another":  {prepare: func(c *cluster, p *enroll.Process) { p.Name = "gateway--abcdefghij" }},
		"is incomplete":            {prepare: edit(func(s string) string { return s[:len(s)-1] })},
		"is not a join token":      {prepare: edit(func(string) string { return "" })},
		"is a node's token":        {prepare: func(c *cluster, p *enroll.Process) { p.TokenFile = c.keys.Token(peer.RoleNode) }},
		"not a file's name":        {prepare: func(c *cluster, p *enroll.Process) { p.TokenFile = c.tokenText(p.Role) }},
		"no such file":             {prepare: func(c *cluster, p *enroll.Process) { p.TokenFile += ".missing" }},
		"add --join-token-file":    {prepare: func(c *cluster, p *enroll.Process) { p.TokenFile = "" }},
		"chmod 600":                {prepare: func(c *cluster, p *enroll.Process) { os.Chmod(p.TokenFile, 0o644) }},
		"want 1 to 128 characters": {prepare: func(c *cluster, p *enroll.Process) { p.Name = "a/b" }},
		"has not made it": {role: peer.RoleNode, prepare: func(c *cluster, p *enroll.Process) {
			p.TokenFile = c.tokenFile(strings.Replace(c.tokenText(peer.RoleGateway), "gateway", "node", 1))
		}},
		"is a node of cluster c, but the token is for cluster other": {prepare: func(c *cluster, p *enroll.Process) { p.TokenFile = c.newKeys("other").Token(p.Role) }},
		"does not have the issuer that the token names":              {prepare: func(c *cluster, p *enroll.Process) { p.TokenFile = c.newKeys("c").Token(p.Role) }},
		"has been revoked": {prepare: func(c *cluster, _ *enroll.Process) { c.revoked = []string{c.first.cfg.Issuer.Serial()} }},

		"was revoked at 2000-01-01":        {audited: true, prepare: change(func(id string) *linkpb.JoinTokens { return &linkpb.JoinTokens{Revoke: id} })},
		"expired at 2000-01-01":            {audited: true, prepare: change(func(id string) *linkpb.JoinTokens { return &linkpb.JoinTokens{Expire: id} })},
		"the name taken":                   {audited: true, prepare: named(holder{peer.RoleGateway, true})},
		"the name taken belongs":           {audited: true, prepare: named(holder{peer.RoleNode, false})},
		"the name taken belongs to":        {audited: true, role: peer.RoleNode, prepare: named(holder{peer.RoleNode, true})},
		"name taken belongs to another pr": {audited: true, role: peer.RoleNode, prepare: named(holder{peer.RoleGateway, true})},
	} {
		t.Run(want, func(t *testing.T) {
			run(t, func(c *cluster) {
				role := test.role
				if role == "" {
					role = peer.RoleGateway
				}
				p := c.machine(role)
				test.prepare(c, &p)
				err := c.join(p)
				c.fails(err, want)
				if strings.Contains(fmt.Sprint(err), c.first.cfg.Issuer.Pin()) {
					c.Errorf("the error quotes the token: %v", err)
				}
				if got := c.files(p.Keys); got != "" && got != "joining.key" {
					c.Errorf("it got %s", got)
				}
				if (len(c.audit) == 1) != test.audited || test.audited && (c.audit[0].Outcome == "OK" || c.audit[0].Detail == "") {
					c.Errorf("audit: %+v", c.audit)
				}

				// With the cause corrected, the same directory joins.
				c.revoked = nil
				created, err := c.manage(&linkpb.JoinTokens{Create: role})
				c.must(err)
				p.TokenFile, p.Name = c.tokenFile("\ufeff"+created.Secret+"\r\n"), "free"
				c.must(c.join(p))
			})
		})
	}
}

func TestJoinWaitsAndSaysWhy(t *testing.T) {
	for want, obstruct := range map[string]func(c *cluster, on bool){
		"has no reachable leader": func(c *cluster, on bool) { c.noLeader = on },
		"no reachable leader":     func(c *cluster, on bool) { c.busy = on },
		"cannot use its database": func(c *cluster, on bool) { c.down = on },
		"admin admit waiting":     func(c *cluster, on bool) { c.manual = on },
		"admin level raise":       func(c *cluster, on bool) { c.level = map[bool]uint32{true: 17, false: 18}[on] },
		"cannot read what it has to pass on": func(c *cluster, on bool) {
			names := map[bool]string{true: c.keys.SessionSecret(), false: c.keys.SessionSecret() + ".away"}
			c.must(os.Rename(names[on], names[!on]))
		},
		"cannot be reached": func(c *cluster, on bool) {
			c.addresses = []string{map[bool]string{true: c.net.Start("empty").Addr(7701), false: c.first.addr}[on]}
		},
		"takes no tokens": func(c *cluster, on bool) {
			c.addresses = []string{c.first.addr}
			if on {
				creds, _ := c.first.cfg.Issuer.Credentials(peer.RoleNode, "old", nil)
				c.addresses = []string{c.listen("old", creds, nil).addr}
			}
		},
	} {
		t.Run(want, func(t *testing.T) {
			run(t, func(c *cluster) {
				p := c.machine(peer.RoleNode)
				p.Name = "waiting"
				obstruct(c, true)
				if err := c.join(p); !errors.Is(err, context.DeadlineExceeded) || p.Keys.HasIssuer() {
					c.Fatalf("it has not waited: %v", err)
				}
				if n := strings.Count(c.log.String(), want); n < 1 || n > 3 {
					c.Errorf("the cause is logged %d times in a minute:\n%s", n, &c.log)
				}
				time.AfterFunc(10*time.Second, func() { c.set(func() { obstruct(c, false) }) })
				c.must(c.join(p))
			})
		})
	}
}

func TestAnyWorkingAddressSuffices(t *testing.T) {
	run(t, func(c *cluster) {
		frozen := c.net.Start("frozen")
		ln, err := frozen.Listen(frozen.Addr(7701))
		c.must(err)
		defer ln.Close()
		c.addresses = append(c.addresses, frozen.Addr(7701), c.net.Start("empty").Addr(7701), c.start("stranger", c.newKeys("other")).addr)
		for range 8 {
			began := time.Now()
			c.must(c.join(c.machine(peer.RoleGateway)))
			if took := time.Since(began); took > 2*time.Second { // of simulated time
				c.Errorf("the join waited %v for a frozen node", took)
			}
		}
	})
}

func TestTokenGoesOnlyToAProvenNode(t *testing.T) {
	run(t, func(c *cluster) {
		gateway, err := c.first.cfg.Issuer.Credentials(peer.RoleGateway, "gateway", nil)
		c.must(err)
		other, err := peer.LoadIssuer(string(c.newKeys("c")))
		c.must(err)
		namesake, err := other.Credentials(peer.RoleNode, "first", nil)
		c.must(err)
		for name, creds := range map[string]*peer.Credentials{"a gateway of the cluster": gateway, "a node of another cluster with this id": namesake} {
			heard := make(chan []byte, 1)
			c.addresses = []string{c.listen(name, creds, &peer.Entrance{Credentials: creds, Serve: func(_ context.Context, conn *tls.Conn) {
				text, _ := io.ReadAll(conn)
				heard <- text
			}}).addr}
			if err := c.join(c.machine(peer.RoleNode)); err == nil || errors.Is(err, context.DeadlineExceeded) {
				c.Errorf("%s: %v", name, err)
			}
			if text := <-heard; len(text) > 0 {
				c.Errorf("%s has received %s", name, text)
			}
		}
	})
}

func TestSkewedClocks(t *testing.T) {
	run(t, func(c *cluster) {
		public, _, _ := ed25519.GenerateKey(nil)
		for skew, works := range map[time.Duration]bool{4 * time.Minute: true, -4 * time.Minute: true, 6 * time.Minute: false, -6 * time.Minute: false} {
			req := enroll.Request{Token: c.tokenText(peer.RoleGateway), Name: "gateway", Now: time.Now().Add(skew)}
			reply := c.first.answer(c.Context(), req, &x509.Certificate{PublicKey: public}, "10.0.0.9")
			if (reply.Grant.Certificate != nil) != works || !works && (!reply.OnlyHere || !strings.Contains(reply.Refused, "clock says")) {
				c.Errorf("%v: %+v", skew, reply)
			}
		}

		// To a machine whose clock is far ahead, the node's certificate has expired.
		dir := c.TempDir()
		public, key, _ := ed25519.GenerateKey(nil)
		chain, err := c.first.cfg.Issuer.Certify(peer.RoleNode, "slow", public)
		c.must(err)
		for name, text := range map[string][]byte{peer.CertFile: chain, peer.KeyFile: peer.EncodeKey(key), peer.RootsFile: c.first.cfg.Issuer.Roots()} {
			c.must(os.WriteFile(filepath.Join(dir, name), text, 0o600))
		}
		creds, err := peer.Load(dir, nil)
		c.must(err)
		c.addresses = []string{c.listen("slow", creds, &peer.Entrance{Credentials: creds, Serve: c.first.Serve}).addr}
		time.Sleep(8 * day)
		c.fails(c.join(c.machine(peer.RoleNode)), "but this machine's clock says 2000-01-09")
	})
}

func TestManyJoinAtOnce(t *testing.T) {
	for name, want := range map[string]int{"": 10, "same": 1} {
		run(t, func(c *cluster) {
			var joining sync.WaitGroup
			var names []string
			for range 10 {
				p := c.machine(peer.RoleNode)
				p.Name = name
				joining.Go(func() {
					if err := c.join(p); err != nil {
						c.fails(err, "has just joined under the name same")
						return
					}
					own, _ := p.SettleName()
					c.set(func() { names = append(names, own) })
				})
			}
			joining.Wait()
			if slices.Sort(names); len(names) != want || len(slices.Compact(names)) != want {
				c.Errorf("--name %q: joined as %v", name, names)
			}

			// A member that is down can be replaced under its name.
			c.holders[names[0]] = holder{peer.RoleNode, false}
			time.Sleep(time.Minute)
			p := c.machine(peer.RoleNode)
			p.Name = names[0]
			c.must(c.join(p))
		})
	}
}

func TestInterruptedJoinIsRepeated(t *testing.T) {
	// A directory in the place of a file stops the join at that file.
	for role, files := range map[string][]string{
		peer.RoleNode:    {"session.key", "session.pub"},
		peer.RoleGateway: {"settings.json", "session.pub", "ca.crt", "registry.token", "tls.key"},
	} {
		for _, file := range files {
			run(t, func(c *cluster) {
				p := c.machine(role)
				c.must(os.MkdirAll(filepath.Join(string(p.Keys), file, "obstacle"), 0o700))
				if err := c.join(p); err == nil || p.Keys.HasIssuer() || p.Keys.HasCertificate() {
					c.Fatalf("%s was not interrupted at %s: %v", role, file, err)
				}
				c.must(os.RemoveAll(filepath.Join(string(p.Keys), file)))
				c.must(c.join(p))
				if c.audit[0].What != c.audit[1].What {
					c.Errorf("the name or key has changed: %+v", c.audit)
				}
			})
		}
	}
}

func TestAttemptsAreLimitedPerAddress(t *testing.T) {
	run(t, func(c *cluster) {
		public, _, _ := ed25519.GenerateKey(nil)
		answered := func(from string) (n int) {
			for range 100 {
				if !c.first.answer(c.Context(), enroll.Request{Token: "guess", Now: time.Now()}, &x509.Certificate{PublicKey: public}, from).Temporary {
					n++
				}
			}
			return n
		}
		first, other := answered("10.0.0.8"), answered("10.0.0.9")
		time.Sleep(5 * time.Second)
		if later := answered("10.0.0.8"); first != 30 || other != 30 || later != 10 {
			c.Errorf("answered %d, %d of another address, and %d after five seconds", first, other, later)
		}
		for i := range 2 * maxAddresses {
			c.first.attempts.allow(fmt.Sprint(i))
		}
		if n := len(c.first.attempts.limits); n > maxAddresses {
			c.Errorf("it remembers %d addresses", n)
		}
	})
}

// keepRenewed runs a gateway for a time.
func (c *cluster) keepRenewed(p enroll.Process, d time.Duration) {
	ctx, cancel := context.WithTimeout(c.Context(), d)
	defer cancel()
	p.KeepRenewed(ctx)
}

func TestRenewalsWhileANodeIsOff(t *testing.T) {
	run(t, func(c *cluster) {
		n, g := c.machine(peer.RoleNode), c.machine(peer.RoleGateway)
		c.must(errors.Join(c.join(n), c.join(g)))
		n.TokenFile, g.TokenFile = "", ""
		second := c.start("second", n.Keys)
		c.addresses = append(c.addresses, second.addr)
		running, err := peer.Load(string(g.Keys), c.logger())
		c.must(err)
		second.stop()
		c.noLeader, c.down = true, true // a renewal needs neither

		ends := []time.Time{running.Until()}
		for range 20 {
			time.Sleep(day - time.Minute)
			c.keepRenewed(g, time.Minute)
			ends = append(ends, running.Until())
			if left := time.Until(running.Until()); left < 3*day {
				c.Fatalf("the certificate has %v left", left)
			}
		}
		if n := len(slices.Compact(ends)) - 1; n != 5 || strings.Contains(c.log.String(), "WARN") {
			c.Errorf("%d renewals in 20 days:\n%s", n, &c.log)
		}

		// The node returns after three lives of its certificate, and the first one goes.
		c.first.stop()
		time.Sleep(4 * day)
		c.keepRenewed(g, 5*time.Minute)
		if n := strings.Count(c.log.String(), "not renewed yet"); n != 1 {
			c.Errorf("%d warnings without a node:\n%s", n, &c.log)
		}
		c.must(c.join(n))
		c.start("second", n.Keys)
		c.keepRenewed(g, time.Minute)
		if left := time.Until(running.Until()); left < 6*day || c.accepted(g).Role != peer.RoleGateway {
			c.Errorf("the certificate has %v left", left)
		}
	})
}

func TestReturnWithAnExpiredCertificate(t *testing.T) {
	for name, test := range map[string]struct {
		away, clusterOff time.Duration
		revoked          bool
		refused          string
	}{
		"the whole cluster was off":  {away: 1000 * day, clusterOff: 990 * day},
		"only the gateway was off":   {away: 36 * day},
		"it was off for much longer": {away: 38 * day, refused: "has run for over 30 days since"},
		"its key is revoked":         {away: 8 * day, revoked: true, refused: "is revoked"},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(c *cluster) {
				g := c.machine(peer.RoleGateway)
				c.must(c.join(g))
				before, err := peer.Load(string(g.Keys), nil)
				c.must(err)
				if test.revoked {
					c.revoked = []string{before.Serial()}
				}
				c.off = test.clusterOff
				time.Sleep(test.away)
				tokenless := g
				tokenless.TokenFile = ""
				if err := c.join(tokenless); test.refused == "" {
					c.must(err)
				} else {
					c.fails(err, test.refused)
				}
				c.must(c.join(g))
				after, err := peer.Load(string(g.Keys), nil)
				c.must(err)
				if hasNewKey := after.Serial() != before.Serial(); hasNewKey == (c.accepted(g) == before.Self()) || hasNewKey != (test.refused != "") {
					c.Errorf("it was %v, and is %v; new key: %t", before.Self(), after.Self(), hasNewKey)
				}
			})
		})
	}
}

func TestOnlyAGatewayOfThisIssuerRenews(t *testing.T) {
	run(t, func(c *cluster) {
		other, err := peer.LoadIssuer(string(c.newKeys("c")))
		c.must(err)
		public, _, _ := ed25519.GenerateKey(nil)
		for role, issuer := range map[string]*peer.Issuer{peer.RoleGateway: other, peer.RoleNode: c.first.cfg.Issuer} {
			text, _ := issuer.Certify(role, "x", public)
			chain, _ := peer.ParseCertificates(text)
			if reply := c.first.answer(c.Context(), enroll.Request{Now: time.Now()}, chain[0], "10.0.0.9"); reply.Refused == "" || reply.Grant.Certificate != nil {
				c.Errorf("%s: %+v", role, reply)
			}
		}
	})
}

func TestJoinAgainWithANewIssuer(t *testing.T) {
	run(t, func(c *cluster) {
		n, g := c.machine(peer.RoleNode), c.machine(peer.RoleGateway)
		c.must(errors.Join(c.join(n), c.join(g)))
		name, _ := n.SettleName()
		stolen := c.tokenFile(c.tokenText(peer.RoleNode))
		stale, err := c.keys.Tokens()
		c.must(err)
		c.first.stop()
		c.must(c.keys.AddIssuer())
		c.first = c.start("first", c.keys)
		fresh, err := c.keys.Tokens()
		c.must(err)
		c.must(AcceptTokens(c.Context(), c, c.first.cfg.Issuer, append(stale, fresh...)))
		time.Sleep(time.Minute)

		c.must(errors.Join(c.join(n), c.join(g)))
		if len(c.audit) != 2 || strings.Count(c.log.String(), "is not used; to join with it, delete") != 2 {
			c.Errorf("a token has replaced keys, or no process has said that it does not:\n%s", &c.log)
		}
		c.must(errors.Join(os.Remove(filepath.Join(string(n.Keys), peer.IssuerFile)), os.Remove(filepath.Join(string(g.Keys), peer.CertFile))))
		c.must(errors.Join(c.join(n), c.join(g)))
		held, err := peer.LoadIssuer(string(n.Keys))
		c.must(err)
		if held.Pin() != c.first.cfg.Issuer.Pin() || !strings.Contains(c.audit[2].What, name) || len(c.tokens) != 4 || len(c.audit) != 4 {
			c.Errorf("tokens %+v, audit %+v", c.tokens, c.audit)
		}
		thief := c.machine(peer.RoleNode)
		thief.TokenFile = stolen
		c.fails(c.join(thief), "before the cluster's issuer was replaced")
	})
}

func TestOperatorsManageTokens(t *testing.T) {
	run(t, func(c *cluster) {
		const hour = uint64(time.Hour / time.Millisecond)
		created, err := c.manage(&linkpb.JoinTokens{Create: peer.RoleGateway, LastsMs: 2 * hour})
		c.must(err)
		id := created.Tokens[0].Id
		works := func() error {
			p := c.machine(peer.RoleGateway)
			p.TokenFile = c.tokenFile(created.Secret)
			return c.join(p)
		}
		for want, req := range map[string]*linkpb.JoinTokens{
			"for a node or a gateway": {Create: peer.RoleAdmin},
			"at most 100 years":       {Create: peer.RoleNode, LastsMs: 1 << 63},
			"at most one change":      {Create: peer.RoleNode, Revoke: id},
			"one change":              {Expire: id, Revoke: id},
			"no token with this id":   {Revoke: id[:4]},
			"cannot be extended":      {Expire: id, LastsMs: 3 * hour},
		} {
			_, err := c.manage(req)
			c.fails(err, want)
		}
		_, err = c.manage(&linkpb.JoinTokens{Expire: id, LastsMs: hour})
		c.must(err)
		time.Sleep(59 * time.Minute)
		c.must(works())
		time.Sleep(2 * time.Minute)
		c.fails(works(), "expired at 2000-01-01T01:00:00Z")
		_, err = c.manage(&linkpb.JoinTokens{Expire: id})
		c.must(err)

		// A revoked token stays so, although the first node still has its file.
		_, err = c.manage(&linkpb.JoinTokens{Revoke: idOf(c.tokens[0])})
		c.must(err)
		files, err := c.keys.Tokens()
		c.must(err)
		c.must(AcceptTokens(c.Context(), c, c.first.cfg.Issuer, files))
		c.fails(c.join(c.machine(peer.RoleNode)), "was revoked")
		list, err := c.manage(new(linkpb.JoinTokens))
		c.must(err)
		if len(list.Tokens) != 3 || list.Secret != "" || list.Tokens[1].ExpiresUnixMs-list.Tokens[1].CreatedUnixMs != int64(hour) || list.Tokens[2].RevokedUnixMs == 0 {
			c.Errorf("list: %v", list)
		}

		c.down = true
		for _, req := range []*linkpb.JoinTokens{{}, {Create: peer.RoleNode}} {
			_, err = c.manage(req)
			c.fails(err, databaseDown)
		}
		c.first.cfg.Issuer = nil
		_, err = c.manage(&linkpb.JoinTokens{Create: peer.RoleNode})
		c.fails(err, "has no issuer.pem")
	})
}

func TestStrangersGetNothing(t *testing.T) {
	run(t, func(c *cluster) {
		ecdsaKey, _ := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
		_, key, _ := ed25519.GenerateKey(nil)
		request := func(name string) string {
			text, _ := json.Marshal(enroll.Request{Token: c.tokenText(peer.RoleGateway), Name: name, Now: time.Now()})
			return string(text)
		}
		for name, test := range map[string]struct {
			key         crypto.Signer
			sends, gets string
		}{
			"silence":         {key, "", ""},
			"junk":            {key, "GET / HTTP/1.1\r\n", ""},
			"too much":        {key, request(strings.Repeat("x", 5000)), ""},
			"another key":     {ecdsaKey, request("g"), "not an Ed25519 key"},
			"an invalid name": {key, request("a\nb"), "want 1 to 128 characters"},
		} {
			der, err := x509.CreateCertificate(rand.Reader, new(x509.Certificate), new(x509.Certificate), test.key.Public(), test.key)
			c.must(err)
			nc, err := c.net.Start(name).Dial(c.Context(), c.first.addr)
			c.must(err)
			conn := tls.Client(nc, &tls.Config{
				InsecureSkipVerify: true, NextProtos: []string{peer.EnrollProtocol}, Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: test.key}},
			})
			began := time.Now()
			io.WriteString(conn, test.sends)
			got, _ := io.ReadAll(conn)
			conn.Close()
			if !strings.Contains(string(got), test.gets) || test.gets == "" && len(got) > 0 || strings.Contains(string(got), "Grant") || time.Since(began) > requestTimeout+time.Second {
				c.Errorf("%s: got %s after %v", name, got, time.Since(began))
			}
		}
		if len(c.audit) > 0 || strings.Count(c.log.String(), "refused a certificate") != 2 {
			c.Errorf("audit %+v, log:\n%s", c.audit, &c.log)
		}
	})
}

func TestOneNodesRefusalDoesNotEndAJoin(t *testing.T) {
	run(t, func(c *cluster) {
		creds, err := c.first.cfg.Issuer.Credentials(peer.RoleNode, "skewed", nil)
		c.must(err)
		skewed := c.listen("skewed", creds, &peer.Entrance{Credentials: creds, Serve: func(_ context.Context, conn *tls.Conn) {
			enroll.ReadRequest(conn)
			json.NewEncoder(conn).Encode(refuseHere("a wrong clock"))
		}})
		c.addresses = []string{skewed.addr}
		c.fails(c.join(c.machine(peer.RoleNode)), skewed.addr+" refuses: a wrong clock")
		c.addresses = append(c.addresses, c.first.addr)
		for range 8 {
			c.must(c.join(c.machine(peer.RoleNode)))
		}

		// The cluster's own refusal is final, although another address has yet to answer.
		c.addresses, c.tokens = []string{c.net.Start("empty").Addr(7701), c.first.addr}, nil
		c.fails(c.join(c.machine(peer.RoleNode)), "does not know this token")
	})
}
