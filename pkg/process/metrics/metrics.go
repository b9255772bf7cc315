// Package metrics exports a process's status to Prometheus:
//
//	http.Handle("GET /metrics", metrics.Handler(func() any { return status }))
//
// Each number in the status becomes a metric named after its path: disk.free_bytes is teahouse_disk_free_bytes. Adding a
// field adds a metric, with no registration. Times are converted to seconds. A uint64 is a counter and ends in _total; all
// other numbers are gauges. A tag overrides that:
//
//	Term   uint64          `json:"term" metric:"gauge"`
//	Moved  int64           `json:"moved" metric:"counter"`
//	Group  uint32          `json:"group" metric:"label=group"` // labels the other fields of a list element
//	Byes   map[Code]uint64 `metric:"label=code"`               // one series per key
//	Halted string          `metric:"said"`                     // 1 if not empty
//	Sample Process         `metric:"-"`
//
// A help tag describes the metric in one sentence, with its unit; fields without one are described in help.txt:
//
//	Queued int `json:"queued" help:"Jobs waiting for a worker."`
//
// Other strings are skipped, as are lists whose elements have no label: no metric may identify a player or a table. Only
// package status and tests import this package.
package metrics

import (
	"cmp"
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"teahouse/pkg/base/latency"
)

// Handler answers in the format that the client asks for. read returns a struct or a pointer to one.
func Handler(read func() any) http.Handler {
	all := prometheus.NewRegistry()
	all.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}), collectors.NewBuildInfoCollector(), status(read))
	return promhttp.HandlerFor(all, promhttp.HandlerOpts{})
}

type status func() any

// Describe sends no descriptors, because the set of metrics depends on the cluster.
func (status) Describe(chan<- *prometheus.Desc) {}

func (s status) Collect(to chan<- prometheus.Metric) {
	walk{to: to, name: "teahouse"}.value(reflect.ValueOf(s()), "")
}

// walk is a position in the traversal of a status.
type walk struct {
	to     chan<- prometheus.Metric
	list   *[]Metric // if set, collects descriptions instead of sending to to
	name   string
	path   string
	help   string   // the field's help tag
	labels []string // label names, parallel to values
	values []string
}

func (w walk) value(v reflect.Value, tag string) {
	switch one := v.Interface().(type) {
	case time.Time:
		if !one.IsZero() {
			w.name += "_timestamp_seconds"
			w.emit(prometheus.GaugeValue, float64(one.UnixMilli())/1000)
		}
		return
	case latency.Snapshot:
		w.histogram(one)
		return
	}
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		if !v.IsNil() {
			w.value(v.Elem(), tag)
		}
	case reflect.Struct:
		w.fields(v)
	case reflect.Slice:
		for i := range v.Len() {
			if own, ok := w.labelled(v.Index(i)); ok {
				own.fields(v.Index(i))
			}
		}
	case reflect.Map:
		name, ok := strings.CutPrefix(tag, "label=")
		for _, key := range v.MapKeys() {
			if ok {
				w.with(name, fmt.Sprint(key)).value(v.MapIndex(key), "")
			}
		}
	case reflect.Bool:
		n := 0.0
		if v.Bool() {
			n = 1
		}
		w.emit(prometheus.GaugeValue, n)
	case reflect.Int, reflect.Int32, reflect.Int64:
		kind := prometheus.GaugeValue
		if tag == "counter" {
			kind = prometheus.CounterValue
		}
		w.number(kind, float64(v.Int()))
	case reflect.Uint64:
		kind := prometheus.CounterValue
		if tag == "gauge" {
			kind = prometheus.GaugeValue
		}
		w.number(kind, float64(v.Uint()))
	case reflect.Uint32:
		w.number(prometheus.GaugeValue, float64(v.Uint()))
	case reflect.String:
		if tag == "said" {
			w.value(reflect.ValueOf(v.Len() > 0), "")
		}
	case reflect.Float64:
		w.number(prometheus.GaugeValue, v.Float())
	}
}

// fields walks the fields of a struct.
func (w walk) fields(v reflect.Value) {
	for i := range v.NumField() {
		f := v.Type().Field(i)
		tag := f.Tag.Get("metric")
		if !f.IsExported() || tag == "-" || strings.HasPrefix(tag, "label=") && f.Type.Kind() != reflect.Map {
			continue
		}
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		inner := w
		inner.help = f.Tag.Get("help")
		if !f.Anonymous || name != "" {
			if name == "" || name == "-" {
				name = f.Name
			}
			inner.name += "_" + snake(name)
			inner.path = strings.TrimPrefix(w.path+"."+name, ".")
		}
		inner.value(v.Field(i), tag)
	}
}

// labelled adds the labels of a list element to the walk, and reports whether it has any. Only a struct can.
func (w walk) labelled(v reflect.Value) (walk, bool) {
	if v.Kind() != reflect.Struct {
		return w, false
	}
	found := false
	for i := range v.NumField() {
		if name, ok := strings.CutPrefix(v.Type().Field(i).Tag.Get("metric"), "label="); ok && v.Field(i).Kind() != reflect.Map {
			w, found = w.with(name, fmt.Sprint(v.Field(i))), true
		}
	}
	return w, found
}

func (w walk) with(name, value string) walk {
	w.labels, w.values = append(slices.Clip(w.labels), name), append(slices.Clip(w.values), value)
	return w
}

// number emits a value, converting milliseconds and microseconds to seconds.
func (w walk) number(kind prometheus.ValueType, n float64) {
	for unit, times := range map[string]float64{"_ms": 1e3, "_us": 1e6} {
		if name, ok := strings.CutSuffix(w.name, unit); ok {
			w.name, n = name+"_seconds", n/times
		}
	}
	if kind == prometheus.CounterValue {
		w.name += "_total"
	}
	w.emit(kind, n)
}

func (w walk) metric(kind string) Metric {
	return Metric{Name: w.name, Type: kind, Labels: w.labels, Help: cmp.Or(w.help, helps()[w.name])}
}

func (w walk) desc() *prometheus.Desc {
	return prometheus.NewDesc(w.name, cmp.Or(w.metric("").Help, "Field "+w.path+" of /status."), w.labels, nil)
}

func (w walk) emit(kind prometheus.ValueType, n float64) {
	if w.list != nil {
		*w.list = append(*w.list, w.metric(strings.ToLower(kind.ToDTO().String())))
		return
	}
	w.to <- prometheus.MustNewConstMetric(w.desc(), kind, n, w.values...)
}

func (w walk) histogram(s latency.Snapshot) {
	w.name += "_seconds"
	if w.list != nil {
		*w.list = append(*w.list, w.metric("histogram"))
		return
	}
	below, n := make(map[float64]uint64, latency.Buckets), uint64(0)
	for i, count := range s.Counts {
		n += count
		if end := latency.Bound(i); end > 0 {
			below[end.Seconds()] = n
		}
	}
	w.to <- prometheus.MustNewConstHistogram(w.desc(), n, float64(s.SumUS)/1e6, below, w.values...)
}

// snake writes MaxConns as max_conns, and HTTP as http.
func snake(name string) string {
	var out strings.Builder
	letters := []rune(name)
	for i, r := range letters {
		if unicode.IsUpper(r) && i > 0 && (unicode.IsLower(letters[i-1]) || i+1 < len(letters) && unicode.IsLower(letters[i+1]) && letters[i-1] != '_') {
			out.WriteByte('_')
		}
		out.WriteRune(unicode.ToLower(r))
	}
	return out.String()
}
