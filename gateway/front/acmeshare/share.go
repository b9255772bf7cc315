// Package acmeshare shares pending ACME challenges between the gateways of one domain, because the CA may validate at any of them.
//
// The ordering gateway offers its challenge to every node (node/services/acmeboard), and the gateway that the CA reaches asks
// every node. The links authenticate both. One node that both reach is enough: neither the registry nor a quorum is needed.
package acmeshare

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	offerEvery   = time.Second // a tenth of the time for which a node keeps an offered challenge
	replyTimeout = 2 * time.Second
	turnTimeout  = 10 * time.Minute
)

// Nodes gives access to the nodes that a gateway has links to. *upstream.Upstream implements it.
type Nodes interface {
	Addresses() map[string]string
	Ask(node string, req *linkpb.Request, done func(*linkpb.Response, error)) error
}

// Client is one gateway's access to the shared challenges. Its methods may be called from any goroutine.
type Client struct {
	nodes   Nodes
	log     *slog.Logger
	lookups singleflight.Group // merges concurrent lookups of a domain, because any client can cause one
}

// New returns a client that uses the given links.
func New(nodes Nodes, log *slog.Logger) *Client { return &Client{nodes: nodes, log: log} }

// Publish waits until the domain has no other pending challenge, and then shares this one until withdraw is called or ctx ends.
// It also succeeds if no node takes the challenge, because the CA may still reach this gateway.
func (c *Client) Publish(ctx context.Context, challenge *linkpb.AcmeChallenge) (withdraw func(), err error) {
	turn, cancel := context.WithTimeout(ctx, turnTimeout)
	defer cancel()
	for !c.claim(challenge) {
		c.withdraw(challenge)
		if !retry.Sleep(turn, offerEvery/2+rand.N(offerEvery/2)) {
			return nil, fmt.Errorf("waiting for another gateway's validation of %s: %w", challenge.Domain, turn.Err())
		}
	}
	ctx, stop := context.WithCancel(ctx)
	var offering sync.WaitGroup
	offering.Go(func() {
		for retry.Sleep(ctx, offerEvery) {
			c.send(challenge, c.names()...)
		}
		c.withdraw(challenge)
	})
	return func() {
		stop()
		offering.Wait()
	}, nil
}

// claim offers the challenge to one node after another, and fails at the first that has another one. All gateways use the same
// order, so one of several competitors succeeds.
func (c *Client) claim(challenge *linkpb.AcmeChallenge) bool {
	shared := false
	for _, node := range c.names() {
		held := c.ask(challenge, node)
		if held == nil {
			continue
		}
		if held.KeyAuthorization != challenge.KeyAuthorization {
			return false
		}
		shared = true
	}
	if !shared {
		c.log.Warn("no node took an ACME challenge; other gateways may fail to answer it", "domain", challenge.Domain)
	}
	return true
}

func (c *Client) withdraw(challenge *linkpb.AcmeChallenge) {
	c.send(&linkpb.AcmeChallenge{Domain: challenge.Domain, KeyAuthorization: challenge.KeyAuthorization, Withdraw: true}, c.names()...)
}

// Pending returns the domain's pending challenge, or nil. The caller must not modify it.
func (c *Client) Pending(domain string) *linkpb.AcmeChallenge {
	found, _, _ := c.lookups.Do(domain, func() (any, error) {
		return c.ask(&linkpb.AcmeChallenge{Domain: domain}, c.names()...), nil
	})
	return found.(*linkpb.AcmeChallenge)
}

func (c *Client) names() []string { return slices.Sorted(maps.Keys(c.nodes.Addresses())) }

// ask returns the first challenge with which one of the nodes replies in time, or nil.
func (c *Client) ask(req *linkpb.AcmeChallenge, nodes ...string) *linkpb.AcmeChallenge {
	replies := c.send(req, nodes...)
	timeout := time.After(replyTimeout)
	for range nodes {
		select {
		case held := <-replies:
			if held.GetKeyAuthorization() != "" {
				return held
			}
		case <-timeout:
			return nil
		}
	}
	return nil
}

// send sends req to the nodes without waiting. The returned channel buffers one reply per node, which is nil after a failure or if
// the node's release lacks the method.
func (c *Client) send(req *linkpb.AcmeChallenge, nodes ...string) <-chan *linkpb.AcmeChallenge {
	replies := make(chan *linkpb.AcmeChallenge, len(nodes))
	done := func(r *linkpb.Response, err error) {
		held := new(linkpb.AcmeChallenge)
		if err != nil || r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, held) != nil {
			held = nil
		}
		replies <- held
	}
	for _, node := range nodes {
		payload, err := proto.Marshal(req)
		if err == nil {
			err = c.nodes.Ask(node, &linkpb.Request{Method: link.MethodACME, Payload: payload}, done)
		}
		if err != nil {
			done(nil, err)
		}
	}
	return replies
}
