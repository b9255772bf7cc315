package backup

import (
	"context"
	"errors"
	"fmt"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/node/storage/objects"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/store/blobstore"
	"teahouse/registry/connect"
)

// reachWithin limits the wait for the links to the nodes.
const reachWithin = 15 * time.Second

// DialNodes returns the ring: store of the nodes that the registry lists, until ctx ends. cfg needs a node certificate whose name
// no node has. The caller does not register, and is no member.
func DialNodes(ctx context.Context, cfg connect.Config) (blobstore.Store, error) {
	nodes, err := connect.FollowNodes(ctx, cfg)
	if err != nil {
		return nil, err
	}
	addresses := nodes()
	self := cfg.Credentials.Self()
	if addresses[self.Name] != "" || self.Role != peer.RoleNode {
		return nil, fmt.Errorf("--backup-certs has the certificate of %s; it needs a node certificate with a name of its own, such as teahouse-backup", self)
	}
	transport, err := peer.New(peer.Config{Credentials: cfg.Credentials, Insecure: cfg.Insecure})
	if err != nil {
		return nil, err
	}
	pool, err := link.NewPool(link.PoolConfig{Link: link.Config{Transport: transport}})
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, pool.Close)
	pool.SetTargets(addresses)
	linking, cancel := context.WithTimeout(ctx, reachWithin)
	defer cancel()
	for len(pool.Conns()) < len(addresses) && linking.Err() == nil { // the others may have copies of what a silent node has
		retry.Sleep(linking, 20*time.Millisecond)
	}

	ring, err := objects.New(objects.Config{Ask: func(ctx context.Context, node string, m *linkpb.Object) (*linkpb.ObjectReply, error) {
		return ask(ctx, pool.Conn(node), m)
	}})
	if err != nil {
		return nil, err
	}
	// Weights and zones are unknown here. A read tries every node, and repairs move what is written to the wrong one.
	members := new(linkpb.Members)
	for name := range addresses {
		members.Members = append(members.Members, &linkpb.Member{Name: name})
	}
	ring.SetMembers(members)
	return ring, nil
}

func ask(ctx context.Context, conn *link.Conn, m *linkpb.Object) (*linkpb.ObjectReply, error) {
	if conn == nil {
		return nil, errors.New("the node is unreachable")
	}
	payload, err := proto.Marshal(m)
	if err != nil {
		return nil, err
	}
	r, err := conn.Call(ctx, &linkpb.Request{Method: link.MethodObject, Payload: payload})
	if err == nil {
		err = service.Refusal(link.MethodObject, r)
	}
	if err != nil {
		return nil, err
	}
	reply := new(linkpb.ObjectReply)
	return reply, proto.Unmarshal(r.Payload, reply)
}
