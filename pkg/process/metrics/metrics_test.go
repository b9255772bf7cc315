package metrics

import (
	"io"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil/promlint"

	"teahouse/pkg/base/latency"
)

type reason int

func (r reason) String() string { return [...]string{"FULL", "LATE"}[r] }

type part struct {
	Name   string `json:"name" metric:"label=peer"`
	Linked bool   `json:"linked" help:"1 if the part is linked, else 0."`
	Inner
}

type Inner struct {
	Tables int `json:"tables"`
}

type page struct {
	Node     string `json:"node"`
	Free     uint64 `json:"free_bytes" metric:"gauge"`
	HTTP     struct{ Got uint64 }
	MaxConns int
	SinceMS  int64     `json:"since_ms"`
	Until    time.Time `json:"until"`
	Never    time.Time `json:"never"`
	Parts    []part    `json:"parts"`
	Players  []struct{ ID int }
	Byes     map[reason]uint64 `metric:"label=code"`
	Secret   map[string]int
	Halted   string           `json:"halted" metric:"said"`
	Took     latency.Snapshot `json:"took"`
	Process  struct{ N int }  `metric:"-"`
	None     *Inner           `json:"none"`
}

// Each status field is exported according to its type and tag, and no others appear.
func TestMetrics(t *testing.T) {
	var took latency.Histogram
	took.Observe(100 * time.Microsecond)
	took.Observe(3 * time.Millisecond)
	p := page{
		Node: "node-1", Free: 7, MaxConns: 8, SinceMS: 1500, Until: time.Unix(1000, 0), Parts: []part{{"a", true, Inner{3}}, {"b", false, Inner{4}}},
		Players: []struct{ ID int }{{9}}, Byes: map[reason]uint64{0: 1, 1: 2}, Secret: map[string]int{"player": 1}, Took: took.Snapshot(),
	}
	p.HTTP.Got = 5
	answer := httptest.NewRecorder()
	Handler(func() any { return p }).ServeHTTP(answer, httptest.NewRequest("GET", "/metrics", nil))
	body, err := io.ReadAll(answer.Body)
	if err != nil || answer.Code != 200 {
		t.Fatalf("%d, %v: %s", answer.Code, err, body)
	}
	var own []string
	for _, line := range strings.Split(string(body), "\n") {
		if strings.HasPrefix(line, "teahouse_") && !strings.HasPrefix(line, "teahouse_took_seconds_bucket") {
			own = append(own, line)
		}
	}
	want := `teahouse_byes_total{code="FULL"} 1
teahouse_byes_total{code="LATE"} 2
teahouse_free_bytes 7
teahouse_halted 0
teahouse_http_got_total 5
teahouse_max_conns 8
teahouse_parts_linked{peer="a"} 1
teahouse_parts_linked{peer="b"} 0
teahouse_parts_tables{peer="a"} 3
teahouse_parts_tables{peer="b"} 4
teahouse_since_seconds 1.5
teahouse_took_seconds_sum 0.0031
teahouse_took_seconds_count 2
teahouse_until_timestamp_seconds 1000`
	if got := strings.Join(own, "\n"); got != want {
		t.Errorf("it says\n%s\nwant\n%s", got, want)
	}
	for _, part := range []string{`teahouse_took_seconds_bucket{le="0.000128"} 1`, `teahouse_took_seconds_bucket{le="0.004096"} 2`, "# HELP teahouse_parts_linked 1 if the part is linked, else 0.\n", "go_goroutines", "process_open_fds", "go_build_info"} {
		if !strings.Contains(string(body), part) {
			t.Errorf("%s is missing", part)
		}
	}
	problems, err := promlint.New(strings.NewReader(string(body))).Lint()
	for _, p := range problems {
		if strings.HasPrefix(p.Metric, "teahouse_") {
			t.Errorf("%s: %s", p.Metric, p.Text)
		}
	}
	if err != nil {
		t.Error(err)
	}
}

// Describe also finds the metrics behind nil pointers, empty lists and maps, and zero times.
func TestDescribe(t *testing.T) {
	var got []string
	for _, m := range Describe(page{}) {
		got = append(got, strings.Join(append([]string{strings.TrimPrefix(m.Name, "teahouse_"), m.Type}, m.Labels...), " "))
	}
	const want = "byes_total counter code, free_bytes gauge, halted gauge, http_got_total counter, max_conns gauge, never_timestamp_seconds gauge, " +
		"none_tables gauge, parts_linked gauge peer, parts_tables gauge peer, since_seconds gauge, took_seconds histogram, until_timestamp_seconds gauge"
	if got := strings.Join(got, ", "); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
