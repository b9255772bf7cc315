package dashboard

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"teahouse/gateway/upstream"
	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/wire/wirepb"
)

const (
	// mostStreams limits the open dashboard streams. It is well below the connection limit of the admin listener.
	mostStreams = 16
	// reads is the write timeout for one message to a browser.
	reads = 5 * time.Second
	// audited is the number of audit log entries that the dashboard shows.
	audited = 100
	// starts is the write timeout for a demo request, which may wait for a process to start.
	starts = time.Minute
)

// Routes registers the dashboard's handlers. Their paths begin with admin.Prefix.
func (b *Board) Routes(mux *http.ServeMux) {
	const at = admin.Prefix + "dashboard/"
	mux.HandleFunc("GET "+at+"stream", b.stream)
	mux.HandleFunc("GET "+at+"{panel}", b.panel)
	if demo := b.cfg.Demo; demo != nil {
		toys := http.NewServeMux()
		mux.HandleFunc(admin.Prefix+"demo/", func(w http.ResponseWriter, r *http.Request) {
			http.NewResponseController(w).SetWriteDeadline(time.Now().Add(starts))
			toys.ServeHTTP(w, r)
		})
		b.toy(toys, "kill", killed, func(ctx context.Context, name string) (string, error) {
			own := b.cfg.Own()
			b.note(func(s *story) { s.killing(time.Now(), name, own) }) // recorded first, because the link may be lost before Kill returns
			at, err := demo.Kill(ctx, name)
			b.note(func(s *story) { s.killedAt(at, name) })
			return name, err
		})
		b.toy(toys, "start", started, func(ctx context.Context, name string) (string, error) { return name, demo.Start(ctx, name) })
		b.toy(toys, "drain", upstream.Draining, func(ctx context.Context, name string) (string, error) { return name, demo.Drain(ctx, name) })
		b.toy(toys, "add", added, func(ctx context.Context, _ string) (string, error) { return demo.Add(ctx) })
	}
}

// process is the request and response body of a demo action. It names the affected process.
type process struct {
	Name string `json:"name"`
}

// toy registers a demo action. A successful action goes into the event list and the audit log, except for a drain, which
// the cluster records itself.
func (b *Board) toy(mux *http.ServeMux, path, kind string, do func(context.Context, string) (string, error)) {
	admin.Post(mux, "demo/"+path, func(ctx context.Context, p process) (any, error) {
		began := time.Now()
		name, err := do(ctx, p.Name)
		if err == nil && kind != killed && kind != upstream.Draining { // a kill is already recorded; a drain shows in the member list
			b.note(func(s *story) {
				s.add(time.Now(), Happening{Kind: kind, Node: name, TookUS: time.Since(began).Microseconds()})
			})
		}
		if err == nil && kind != upstream.Draining {
			b.cfg.Note(ctx, "demo: "+path+" "+name)
		}
		return process{name}, err
	})
}

func (b *Board) note(write func(*story)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	write(&b.story)
	b.wakeLocked()
}

// rows returns a panel's rows as a slice of structs.
func (b *Board) rows(ctx context.Context, panel string) (rows any, err error) {
	v := b.View()
	switch panel {
	case "history":
		return b.after(0), nil
	case "gateways":
		return v.Gateways, nil
	case "nodes":
		return v.Nodes, nil
	case "tables":
		return v.Tables, nil
	case "matches":
		return v.Matches, nil
	case "queues":
		return v.Queues, nil
	case "events":
		return v.Events, nil
	case "audit":
		return b.cfg.Audit(ctx, 0, audited)
	case "settings":
		return settings(b.cfg.Settings())
	}
	const panels = "nodes, gateways, tables, matches, queues, events, audit, settings or history"
	return nil, operator.Refusal{Code: wirepb.Code_NOT_FOUND, Detail: fmt.Sprintf("unknown panel %.64q: want %s, and the suffix .csv for CSV or none for JSON", panel, panels)}
}

func (b *Board) panel(w http.ResponseWriter, r *http.Request) {
	b.mu.Lock()
	b.seen = time.Now()
	b.mu.Unlock()
	name, asText := strings.CutSuffix(r.PathValue("panel"), ".csv")
	rows, err := b.rows(r.Context(), name)
	if err != nil || !asText {
		admin.Answer(w, rows, err)
		return
	}
	w.Header().Set("Content-Type", "text/csv; charset=utf-8; header=present")
	w.Header().Set("Content-Disposition", `attachment; filename="`+name+`.csv"`)
	writeCSV(w, rows)
}

// after returns the samples whose number is above the given one.
func (b *Board) after(number uint64) []Sample {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.afterLocked(number)
}

func (b *Board) afterLocked(number uint64) []Sample {
	all := []Sample{}
	for _, s := range b.samples {
		if s.Number > number {
			all = append(all, s)
		}
	}
	return all
}

// message is one server-sent event of a stream.
type message struct {
	Samples []Sample `json:"samples"` // the samples that the browser has not received yet
	View    View     `json:"view"`
}

// stream sends messages until the browser disconnects or stops reading, its token is withdrawn, or the Board stops.
func (b *Board) stream(w http.ResponseWriter, r *http.Request) {
	wake, has, err := b.enter(r.Header.Get("Last-Event-ID"))
	if err != nil {
		w.Header().Set("Retry-After", "10")
		http.Error(w, err.Error(), http.StatusTooManyRequests)
		return
	}
	defer b.leave(wake)
	w.Header().Set("Content-Type", "text/event-stream")
	control := http.NewResponseController(w)
	for {
		next, ended := b.next(has)
		text, err := json.Marshal(next)
		if err != nil || ended || !admin.StillAdmitted(r) {
			return
		}
		if n := len(next.Samples); n > 0 {
			has = next.Samples[n-1].Number
		}
		var out bytes.Buffer
		out.WriteString("id: " + b.run + "-" + strconv.FormatUint(has, 10) + "\ndata: ")
		out.Write(text)
		out.WriteString("\n\n")
		control.SetWriteDeadline(time.Now().Add(reads))
		if _, err := w.Write(out.Bytes()); err != nil || control.Flush() != nil {
			return
		}
		select {
		case <-wake:
		case <-r.Context().Done():
			return
		}
	}
}

var errFull = errors.New("too many dashboards are open: close one")

// enter registers a stream. last is the browser's Last-Event-ID. has is the number of the last sample that the browser has
// received from this process, or 0.
func (b *Board) enter(last string) (wake chan struct{}, has uint64, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.streams) >= mostStreams {
		return nil, 0, errFull
	}
	if run, number, ok := strings.Cut(last, "-"); ok && run == b.run {
		has, _ = strconv.ParseUint(number, 10, 64) // after a syntax error has is 0, so all samples are sent
	}
	wake = make(chan struct{}, 1)
	b.streams[wake] = struct{}{}
	return wake, has, nil
}

func (b *Board) leave(wake chan struct{}) {
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.streams, wake)
	b.seen = time.Now()
}

func (b *Board) next(has uint64) (m message, ended bool) {
	view := b.View()
	b.mu.Lock()
	defer b.mu.Unlock()
	return message{b.afterLocked(has), view}, b.ended
}
