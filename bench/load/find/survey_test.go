package find

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
)

func TestSurveyMeasuresFromItsLastReading(t *testing.T) {
	var readings atomic.Uint64
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		n := readings.Add(1)
		status, _ := quiet(int(n))
		status.Raft.Syncs, status.Raft.SentBytes, status.Raft.LogBytes = n, 2*n, 4*n
		json.NewEncoder(w).Encode(status)
	}))
	defer node.Close()
	s := survey{pages: []string{strings.TrimPrefix(node.URL, "http://")}}
	if u := s.usage(t.Context()); u != nil {
		t.Errorf("one reading gave %+v", u)
	}
	if u := s.usage(t.Context()); u == nil || u.Syncs <= 0 || u.RaftBytes != 2*u.Syncs || u.LogBytes != 4*u.Syncs {
		t.Errorf("two readings gave %+v", u)
	}
}
