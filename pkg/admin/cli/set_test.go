package cli

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/store"
)

// changes is a cluster that records the last change that it was asked for.
type changes struct {
	admin.Cluster
	maintenance operator.Maintenance
	asked       string
}

func (c *changes) Objects(r *http.Request) (*http.Response, error) {
	if r.Method == http.MethodGet {
		all, err := json.Marshal([]store.Bucket{{Name: "clips"}, {Name: "films", Owner: "ann", Quota: 2000}})
		return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(string(all)))}, err
	}
	body, err := io.ReadAll(r.Body)
	c.asked = r.Method + " " + string(body)
	return httptest.NewRecorder().Result(), err
}

func (c *changes) Maintenance(_ context.Context, w operator.Works) (operator.Maintenance, error) {
	body, err := json.Marshal(w)
	c.asked = string(body)
	return c.maintenance, err
}

func TestCommandsSendOnlyWhatIsGiven(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		none, begun := operator.Maintenance{}, operator.Maintenance{From: time.Now(), Begun: true}
		for _, c := range []struct {
			line   string
			before operator.Maintenance
			want   string
		}{
			{"objects bucket set films --quota 2KB", none, `PATCH {"quota":2000}`},
			{"objects bucket set films --owner ann", none, `PATCH {"owner":"ann"}`},
			{"objects bucket set films --quota 0 --keep 0", none, `PATCH {"quota":0,"keep":0}`},
			{"maintenance on", none, `{"in":600000000000}`},
			{"maintenance on --in 1s", begun, `{"in":1000000000}`},
			{"maintenance on --testers 7", begun, `{"in":0,"testers":[7]}`},
			{"maintenance on --testers=", operator.Maintenance{From: time.Now().Add(time.Minute)}, `{"in":60000000000,"testers":[]}`},
		} {
			cluster := &changes{maintenance: c.before}
			cmd := New(func(context.Context) (admin.Cluster, error) { return cluster, nil })
			cmd.SetArgs(strings.Fields(c.line))
			var out strings.Builder
			cmd.SetOut(&out)
			if err := cmd.ExecuteContext(t.Context()); err != nil || cluster.asked != c.want {
				t.Errorf("%s: %s, %v; want %s", c.line, cluster.asked, err, c.want)
			}
			if words := strings.Join(strings.Fields(out.String()), " "); strings.HasPrefix(c.line, "objects") && !strings.HasSuffix(words, "retention films ann 0 B 2.0 kB forever") {
				t.Errorf("%s prints %s", c.line, words)
			}
		}
	})
}
