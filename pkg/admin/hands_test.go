package admin

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// ownTables has the records of all tables, and the states of those that the caller may read.
type ownTables struct {
	Cluster
	states map[game.TableID]string
}

func (o ownTables) ReadTable(_ context.Context, id game.TableID) (json.RawMessage, error) {
	if o.states[id] == "" {
		return nil, operator.Refusal{Code: wirepb.Code_NOT_FOUND, Detail: "another backend's"}
	}
	return json.Marshal(map[string]string{"state": o.states[id]})
}

func (ownTables) Ask(_ context.Context, _ string, req, reply proto.Message) (err error) {
	want := req.(*linkpb.Evidence)
	reply.(*linkpb.EvidenceReply).Events, err = proto.Marshal(&wirepb.EventsReply{Total: 100*want.Hand + want.From})
	return err
}

func TestBackendReadsOnlyItsOwnHands(t *testing.T) {
	mux := http.NewServeMux()
	tableRoutes(mux, ownTables{states: map[game.TableID]string{1: "ended", 2: "lost"}})
	for path, want := range map[string]int{"1/hands/3?from=7": 200, "2/hands/3?from=7": 404, "3/hands/3?from=7": 404, "1/hands/x": 400, "1/hands/3?from=-1": 400} {
		w := httptest.NewRecorder()
		mux.ServeHTTP(w, httptest.NewRequest(http.MethodGet, prefix+"tables/"+path, nil))
		if w.Code != want || strings.Contains(w.Body.String(), "307") != (want == http.StatusOK) {
			t.Errorf("%s: %d %s", path, w.Code, w.Body)
		}
	}
}
