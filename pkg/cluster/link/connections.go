package link

import (
	"fmt"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/wire/wirepb"
)

// gatewayTimeout limits a node's wait for a gateway's answer. It is shorter than the operator's timeout for the node's own answer.
const gatewayTimeout = 1500 * time.Millisecond

// ListConnections relays the payload of a MethodConnections call to every linked gateway process. It does not block, and calls done
// once. The reply also names the gateways that did not answer, and those whose link was lost in the last ten minutes.
func (c *Contacts) ListConnections(payload []byte, done func(*linkpb.ListConnectionsReply)) {
	links, lost := c.gateways()
	reply := &linkpb.ListConnectionsReply{Gateways: lost}
	if len(links) == 0 {
		done(reply)
		return
	}
	var mu sync.Mutex
	for _, conn := range links {
		conn.listConnections(payload, func(answer *linkpb.GatewayConnections) {
			answer.Gateway = conn.peer.Name
			mu.Lock()
			defer mu.Unlock()
			reply.Gateways = append(reply.Gateways, answer)
			if len(reply.Gateways) == len(lost)+len(links) {
				done(reply)
			}
		})
	}
}

func (c *Contacts) gateways() (links []*Conn, lost []*linkpb.GatewayConnections) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for who, p := range c.peers {
		if who.role != peer.RoleGateway {
			continue
		}
		links = append(links, p.links...)
		if since := time.Since(p.heard); len(p.links) == 0 && since < forgetAfter {
			failed := fmt.Sprintf("stopped or unreachable for %v", since.Round(time.Second))
			lost = append(lost, &linkpb.GatewayConnections{Gateway: who.name, Failed: failed})
		}
	}
	return links, lost
}

// listConnections asks one gateway, and calls done once within gatewayTimeout.
func (c *Conn) listConnections(payload []byte, done func(*linkpb.GatewayConnections)) {
	id, err := c.Go(&linkpb.Request{Method: MethodConnections, Payload: payload}, func(r *linkpb.Response, err error) {
		done(gatewayAnswer(r, err))
	})
	if err != nil {
		done(gatewayAnswer(nil, err))
		return
	}
	time.AfterFunc(gatewayTimeout, func() {
		if c.Forget(id) {
			done(&linkpb.GatewayConnections{Failed: fmt.Sprintf("timed out after %v", gatewayTimeout)})
		}
	})
}

func gatewayAnswer(r *linkpb.Response, err error) *linkpb.GatewayConnections {
	answer := new(linkpb.GatewayConnections)
	switch {
	case err != nil:
		answer.Failed = err.Error()
	case r.Code != wirepb.Code_OK:
		answer.Failed = r.Code.String()
	case proto.Unmarshal(r.Payload, answer) != nil:
		return &linkpb.GatewayConnections{Failed: "malformed answer"}
	}
	return answer
}
