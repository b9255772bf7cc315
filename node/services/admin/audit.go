package admin

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"net/http"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	defaultEntries, maxEntries = 100, 1000 // per request

	// frequentTimeout is short so that a backend still gets its tables in time while the database hangs.
	frequentTimeout = 500 * time.Millisecond
	// maxPendingEntries bounds both the queue and a batch, so that an entry waits for at most one batch before its own.
	maxPendingEntries = 1024

	spoolEvery = 2 * time.Second
)

// AuditLog stores operator actions.
type AuditLog interface {
	Note(ctx context.Context, deeds ...store.Deed) error
	Noted(ctx context.Context, cluster string, before uint64, limit int) ([]store.Deed, error)
}

// Audited is a service.Auditor: it records the outcome of a call before the operator receives it. NOT_LEADER is not recorded,
// because the operator repeats the call at another node.
func (s *Service) Audited(m link.Method, handle service.Handler) service.Handler {
	return func(from string, req *linkpb.Request, reply service.Reply) {
		d := store.Deed{Who: from, From: req.Asker, What: m.Action(req.Payload)}
		if d.What == "" {
			handle(from, req, reply)
			return
		}
		if m.Target == link.ToNode {
			d.What += " " + s.cfg.Node
		}
		handle(from, req, func(r *linkpb.Response) {
			if r.Code == wirepb.Code_NOT_LEADER {
				reply(r)
				return
			}
			d.Outcome, d.Detail = r.Code.String(), r.Detail
			s.begin(&d)
			if m.Frequent {
				d.Cluster = s.frequentLog()
			}
			if err := s.submit(d, func() { reply(r) }); err != nil {
				s.postpone(err, d)
				reply(r)
			}
		})
	}
}

// Record writes an entry that no operator's call stands for, such as a join. It blocks for up to queryTimeout.
func (s *Service) Record(d store.Deed) {
	s.begin(&d)
	s.store(queryTimeout, d)
}

// AuditedHTTP records every request that is not a read. The handler may improve the entry with Describe.
func (s *Service) AuditedHTTP(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet || r.Method == http.MethodHead || r.Method == http.MethodOptions {
			next.ServeHTTP(w, r)
			return
		}
		who := passage.From(r.Context())
		d := &store.Deed{Who: who.Name, From: cmp.Or(r.Header.Get(passage.Asker), who.Addr), What: "objects " + r.Method + " " + r.URL.EscapedPath()}
		out := &auditedWriter{ResponseWriter: w, record: func(status int) {
			d.Outcome = wirepb.Code_OK.String()
			if status >= http.StatusBadRequest {
				d.Outcome, d.Detail = wirepb.Code_BAD_REQUEST.String(), cmp.Or(d.Detail, http.StatusText(status))
			}
			s.Record(*d)
		}}
		next.ServeHTTP(out, r.WithContext(context.WithValue(r.Context(), entryKey{}, d)))
		out.once(http.StatusOK)
	})
}

type entryKey struct{}

// Describe sets the text and the error of the entry that AuditedHTTP records for a request. It must precede the response.
func Describe(r *http.Request, what string, failed error) {
	if d, ok := r.Context().Value(entryKey{}).(*store.Deed); ok {
		if d.What = what; failed != nil {
			d.Detail = failed.Error()
		}
	}
}

// auditedWriter records a request when its response begins.
type auditedWriter struct {
	http.ResponseWriter
	record func(status int) // nil once called
}

func (w *auditedWriter) once(status int) {
	if record := w.record; record != nil && status >= http.StatusOK {
		w.record = nil
		record(status)
	}
}

func (w *auditedWriter) WriteHeader(status int) { w.once(status); w.ResponseWriter.WriteHeader(status) }

func (w *auditedWriter) Write(p []byte) (int, error) {
	w.once(http.StatusOK)
	return w.ResponseWriter.Write(p)
}

func (w *auditedWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// begin fills in an audit entry's cluster, time and nonce, and writes it to the process's log.
func (s *Service) begin(d *store.Deed) {
	d.Cluster, d.At, d.Nonce = s.cfg.Cluster, time.Now(), 1+rand.Int64N(math.MaxInt64)
	s.cfg.Logger.Info("operator action", "who", d.Who, "from", d.From, "what", d.What, "outcome", d.Outcome)
}

// frequentLog returns the pseudo cluster id under which the audit entries of link.Method.Frequent methods are stored. The column holds
// 64 bytes.
func (s *Service) frequentLog() string { return fmt.Sprintf("%.64s", "frequent/"+s.cfg.Cluster) }

// pendingEntry is an audit entry of a link.Method.Frequent method that waits to be stored in a batch.
type pendingEntry struct {
	store.Deed
	done func()
}

// submit stores an entry in the background and then calls done, unless it returns an error.
func (s *Service) submit(d store.Deed, done func()) error {
	if d.Cluster == s.frequentLog() {
		return s.frequent.Add(pendingEntry{d, done})
	}
	return s.cfg.Writes.Submit(func() {
		defer done()
		s.store(queryTimeout, d)
	})
}

// storeBatch commits the entries that have arrived during the previous commit.
func (s *Service) storeBatch(batch []pendingEntry) {
	deeds := make([]store.Deed, len(batch))
	for i, e := range batch {
		defer e.done()
		deeds[i] = e.Deed
	}
	s.store(frequentTimeout, deeds...)
}

// store writes entries to the database, or else to the spool.
func (s *Service) store(timeout time.Duration, deeds ...store.Deed) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	if err := s.cfg.Log.Note(ctx, deeds...); err != nil {
		s.postpone(err, deeds...)
	}
}

// postpone leaves entries of one log to runSpool.
func (s *Service) postpone(why error, deeds ...store.Deed) {
	limit := maxSpoolFiles
	if deeds[0].Cluster == s.frequentLog() {
		limit -= operatorsFiles
	}
	if err := s.spool.add(deeds, limit); err != nil {
		s.cfg.Logger.Error("cannot write the audit log; this line is the only record of the action", "error", why, "spool", err)
	}
}

// runSpool stores the entries that have missed the database, whether or not this node still leads, until ctx ends.
func (s *Service) runSpool(ctx context.Context) {
	duty.Poll{
		Job: duty.AuditLog, Every: spoolEvery,
		Step: func(ctx context.Context) error { return s.spool.drain(ctx, s.cfg.Log) },
	}.Run(ctx)
}

// audit lists entries, the last stored first. A gateway's note needs no database, so that its outcome is OK in an outage too.
func (s *Service) audit(c service.Call[linkpb.Audit]) {
	if c.Body.Done != "" && len(c.Body.Done) <= link.MaxAuditNote {
		c.Reply(service.OK(new(linkpb.AuditReply)))
		return
	}
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		switch {
		case len(c.Body.Done) > link.MaxAuditNote:
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "at most %d bytes of what was done", link.MaxAuditNote)
		case c.Body.Limit > maxEntries:
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "at most %d entries per request", maxEntries)
		}
		limit := int(cmp.Or(c.Body.Limit, defaultEntries))
		var deeds []store.Deed
		for _, log := range []string{s.cfg.Cluster, s.frequentLog()} {
			some, err := s.cfg.Log.Noted(ctx, log, c.Body.Before, limit)
			if err != nil {
				return nil, err
			}
			deeds = append(deeds, some...)
		}
		slices.SortFunc(deeds, func(a, b store.Deed) int { return cmp.Compare(b.ID, a.ID) })
		out := new(linkpb.AuditReply)
		for _, d := range deeds[:min(len(deeds), limit)] {
			out.Entries = append(out.Entries, &linkpb.AuditEntry{
				Id: d.ID, AtUnixMs: d.At.UnixMilli(), Who: d.Who, From: d.From, What: d.What, Outcome: d.Outcome, Detail: d.Detail,
			})
		}
		return out, nil
	})
}
