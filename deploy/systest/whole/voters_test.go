package whole

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"testing"
	"time"

	"teahouse/bench/chaos"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// byVote names the members that vote in the coordinator's group, and the others.
func byVote(now operator.Nodes) (voters, others []string) {
	for _, n := range now.Nodes {
		if n.Votes {
			voters = append(voters, n.Name)
		} else {
			others = append(others, n.Name)
		}
	}
	return voters, others
}

// keptBy waits until these nodes and no others have a replica of the coordinator, and know of each other.
func (w *world) keptBy(nodes []string) {
	w.t.Helper()
	w.await(func() error {
		for _, name := range w.nodes {
			if w.running[name] == nil {
				continue
			}
			s, err := w.status(name)
			if err != nil {
				return err
			}
			has := len(s.Replicas) > 0 && s.Replicas[0].Group == 0
			if has != slices.Contains(nodes, name) || has && s.Replicas[0].Members != len(nodes) {
				return fmt.Errorf("%s has %+v, and %v are to keep the coordinator", name, s.Replicas, nodes)
			}
		}
		return nil
	})
}

// voters waits until exactly want nodes host a replica of the coordinator.
func (w *world) voters(want int) (voters, others []string) {
	w.t.Helper()
	if voters, others = byVote(w.rest()); len(voters) != want {
		w.t.Fatalf("%v vote, want %d", voters, want)
	}
	w.keptBy(voters)
	return voters, others
}

// drain decommissions a node, which then exits by itself.
func (w *world) drain(name string) {
	w.t.Helper()
	w.ask(&linkpb.Nodes{Drain: name})
	select {
	case <-w.running[name].ended:
		w.term(name)
	case <-time.After(5 * patience):
		w.t.Fatalf("%s is still there: %s", name, w.ask(nil).Missing())
	}
}

func TestOnlyVotersKeepTheCoordinator(t *testing.T) {
	slow(t)
	simulate(t, 1, 4, 1, nil, func(w *world) {
		sum := w.play(func() {
			voters, _ := w.voters(3)
			w.drain(voters[0])
			w.voters(3)
			for range 4 {
				w.add()
			}
			_, others := w.voters(5)
			w.drain(others[0])
			w.drain(others[1])
			w.voters(3)
		})
		t.Logf("longest outage %.0f ms", sum.LongestOutageMS)
		if sum.Disconnects != 0 {
			t.Errorf("%d connections are lost", sum.Disconnects)
		}
	})
}

func TestShardsStartWithoutTheCoordinator(t *testing.T) {
	simulate(t, 1, 5, 1, nil, func(w *world) {
		voters, others := w.voters(3)
		before := w.rest()
		w.kill(voters[:2]...)
		w.crash(0, others...)
		for _, name := range others {
			w.start(name)
		}
		var able []uint32 // shards with a majority
		for _, s := range before.Shards {
			if !slices.Contains(s.Replicas, voters[0]) || !slices.Contains(s.Replicas, voters[1]) {
				able = append(able, s.Group)
			}
		}
		if len(able) == 0 {
			t.Fatal("no shard has a majority")
		}
		w.await(func() error {
			unled := slices.Clone(able)
			for _, name := range append(others, voters[2]) {
				s, _ := w.status(name) // an unreachable node counts as leading nothing
				for _, r := range s.Replicas {
					unled = slices.DeleteFunc(unled, func(id uint32) bool { return id == r.Group && r.Serving })
				}
			}
			if len(unled) > 0 {
				return fmt.Errorf("nobody leads %v", unled)
			}
			return nil
		})
	})
}

// The test uses enough players that every node, including the non-voters, owns some.
func TestHomesWithoutAVoteKnowNamesAndLogouts(t *testing.T) {
	simulate(t, 1, 5, 1, nil, func(w *world) {
		clients, gateway := w.net.Start(chaos.Clients), w.addr("gateway-1", clientPort)
		defer clients.Kill()
		web := http.Client{Transport: &http.Transport{DisableKeepAlives: true, DialContext: func(ctx context.Context, _, addr string) (net.Conn, error) { return clients.Dial(ctx, addr) }}}
		me := func(token string) int {
			req, err := http.NewRequest(http.MethodGet, "http://"+gateway+"/api/v1/me", nil)
			w.must(err)
			req.Header.Set("Authorization", "Bearer "+token)
			resp, err := web.Do(req)
			w.must(errors.Join(err, resp.Body.Close()))
			return resp.StatusCode
		}
		for i := range uint64(30) {
			c, err := client.Dial(w.t.Context(), client.Config{Addr: gateway, Dial: clients.Dial})
			w.must(err)
			defer c.Close()
			said := new(wirepb.SayReply)
			w.must(c.Call(w.t.Context(), "chat.say", 0, &wirepb.SayRequest{Text: "hello", Key: 1 + i}, said))
			token := c.Token()
			if status := me(token); said.Line.Name == "" || status != http.StatusOK {
				w.t.Errorf("player %d speaks as %q, and his profile is %d", c.Player(), said.Line.Name, status)
			}
			w.must(c.Logout(w.t.Context()))
			time.Sleep(time.Second)
			if status := me(token); status != http.StatusUnauthorized {
				w.t.Errorf("a second after his logout the profile of player %d is %d", c.Player(), status)
			}
		}
	})
}
