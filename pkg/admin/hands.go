package admin

import (
	"cmp"
	"encoding/json"
	"net/http"
	"strconv"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// readHand returns a page of a hand's events with every seat, to the backend that has created the table.
func readHand(r *http.Request, cluster Cluster, id game.TableID) (json.RawMessage, error) {
	hand, badHand := strconv.ParseUint(r.PathValue("hand"), 10, 32)
	from, badFrom := strconv.ParseUint(cmp.Or(r.URL.Query().Get("from"), "0"), 10, 32)
	if badHand != nil || badFrom != nil {
		return nil, badRequest("the hand and from must be whole numbers")
	}
	text, err := cluster.ReadTable(r.Context(), id) // refuses another backend's table
	if err != nil {
		return nil, err
	}
	var table struct{ State string }
	if err := json.Unmarshal(text, &table); err != nil {
		return nil, err
	}
	if table.State != "running" && table.State != "ended" { // every backend may learn that a table is lost
		return nil, operator.Refusal{Code: wirepb.Code_NOT_FOUND, Detail: "a restore has lost the record of this table's backend"}
	}
	want := &linkpb.Evidence{Table: uint64(id), Hand: uint32(hand), From: uint32(from), WholeViews: true}
	evidence, events := new(linkpb.EvidenceReply), new(wirepb.EventsReply)
	if err := cluster.Ask(r.Context(), link.MethodEvidence, want, evidence); err != nil {
		return nil, err
	}
	if err := proto.Unmarshal(evidence.Events, events); err != nil {
		return nil, err
	}
	return protojson.MarshalOptions{UseProtoNames: true}.Marshal(events)
}
