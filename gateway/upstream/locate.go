package upstream

import (
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Locate is Call for cluster.locate, but does not wait for the coordinator to get a leader: tables must not depend on it.
func (u *Upstream) Locate(table game.TableID, done func(*linkpb.Response)) {
	u.mu.Lock()
	leader := u.dispatcher.snapshot.Leader(game.Coordinator).Node
	u.mu.Unlock()
	if leader == "" {
		done(&linkpb.Response{Code: wirepb.Code_NOT_SENT})
		return
	}
	payload, _ := proto.Marshal(&linkpb.Locate{Table: uint64(table)}) // cannot fail: the message holds only a number
	u.Call(&linkpb.Request{Method: link.MethodLocate, Payload: payload}, wirepb.Scope_CLUSTER, done)
}
