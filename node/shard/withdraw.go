package shard

import (
	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const withdrawnReason = "The table could not be started because of a server failure."

// withdraw handles the tombstone of a creation whose players the coordinator has freed. It proposes a refusal, which uses up the
// number if the table was never created, and an End, which voids the table if it was. Only the End's answer matters: it is
// TABLE_UNAVAILABLE for as long as the table could still be created.
func (s *Shard) withdraw(spec *linkpb.CreateTable, req *linkpb.Request, reply func(*linkpb.Response)) error {
	refused, err := proto.Marshal(&linkpb.CreateTableReply{Refused: true})
	if err != nil {
		return err
	}
	refusal := &tablepb.Create{Spec: &linkpb.CreateTable{Table: spec.GetTable(), After: spec.After}, Refuse: "withdrawn"}
	err = s.propose(&tablepb.Command{Table: spec.GetTable(), Body: &tablepb.Command_Create{Create: refusal}}, req, func(*linkpb.Response) {})
	if err != nil {
		return err
	}
	return s.propose(s.aborting(game.TableID(spec.GetTable()), withdrawnReason), req, func(r *linkpb.Response) {
		if r.Code == wirepb.Code_OK || r.Code == wirepb.Code_TABLE_GONE {
			r = &linkpb.Response{Payload: refused}
		}
		reply(r)
	})
}
