package webhook

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// The example of the Standard Webhooks libraries.
const exampleSecret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"

func secretsOf(t *testing.T, text string) *Secrets {
	keys, err := parseSecrets(text)
	if err != nil {
		t.Fatal(err)
	}
	s := new(Secrets)
	s.keys.Store(&keys)
	return s
}

func TestSignature(t *testing.T) {
	s := secretsOf(t, "# rotation\nwhsec_"+base64.StdEncoding.EncodeToString(make([]byte, 32))+"\r\n"+exampleSecret+" # old\n")
	got := strings.Fields(s.sign("msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", []byte(`{"test": 2432232314}`)))
	if len(got) != 2 || got[1] != "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=" {
		t.Errorf("signatures %q", got)
	}
	for _, bad := range []string{"", "# none", exampleSecret[6:], "whsec_c2hvcnQ=", exampleSecret + "!"} {
		if _, err := parseSecrets(bad); err == nil || strings.Contains(err.Error(), "MfKQ") {
			t.Errorf("%q: %v", bad, err)
		}
	}
}

func TestTurnEvent(t *testing.T) {
	e := store.Webhook{Type: store.TurnStarted, Table: 1 << 60, Result: store.WebhookResult{
		Game: "gomoku", Queue: "q", BackendKey: "k", Hand: 1, Players: []game.PlayerID{7}, DeadlineMs: 1_800_000_000_500,
	}}
	got, err := json.Marshal(messageOf(e, subjects{7: {Issuer: "https://id.example", Subject: "ann"}}).Data)
	want := `{"table":"1152921504606846976","idempotency_key":"k","game":"gomoku","queue":"q","hand":1,"seat":0,"player":"7",` +
		`"issuer":"https://id.example","subject":"ann","deadline":"2027-01-15T08:00:00.5Z"}`
	if err != nil || string(got) != want {
		t.Errorf("%s, %v", got, err)
	}
	e.Type, e.Result.Players = store.DrawOffered, []game.PlayerID{7, 8}
	got, err = json.Marshal(messageOf(e, nil).Data)
	if want := `{"table":"1152921504606846976","idempotency_key":"k","game":"gomoku","queue":"q","hand":1,"seat":0,"player":"7","by":"8"}`; err != nil || string(got) != want {
		t.Errorf("%s, %v", got, err)
	}
}

// world is an outbox and a receiver in memory.
type world struct {
	store.Webhooks
	mu       sync.Mutex
	events   []store.Webhook
	status   func(id string) int // 0 = the connection fails; -1 = no answer
	requests int
}

func (w *world) RoundTrip(r *http.Request) (*http.Response, error) {
	w.mu.Lock()
	w.requests++
	status := w.status(r.Header.Get("Webhook-Id"))
	w.mu.Unlock()
	if status < 0 {
		<-r.Context().Done()
	}
	if status <= 0 {
		return nil, errors.New("connection refused")
	}
	answer := httptest.NewRecorder()
	answer.WriteHeader(status)
	return answer.Result(), nil
}

func (w *world) in(state store.WebhookState) (all []store.Webhook) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, e := range w.events {
		if e.State == state {
			all = append(all, e)
		}
	}
	return all
}

func (w *world) DueWebhooks(_ context.Context, now time.Time, limit int) (due []store.Webhook, _ error) {
	for _, e := range w.in(store.WebhookPending) {
		if !e.Due.After(now) {
			due = append(due, e)
		}
	}
	slices.SortStableFunc(due, func(a, b store.Webhook) int { return a.Due.Compare(b.Due) })
	return due[:min(len(due), limit)], nil
}

func (w *world) RecordWebhooks(_ context.Context, _ time.Time, attempts []store.Webhook) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, a := range attempts {
		e := &w.events[a.Number]
		if e.Attempts, e.Due, e.Failure = e.Attempts+1, a.Due, a.Failure; a.Failure == "" {
			e.State = store.WebhookDelivered
		}
	}
	return nil
}

func (w *world) WebhookBacklog(context.Context) (store.WebhookBacklog, error) {
	return store.WebhookBacklog{Pending: int64(len(w.in(store.WebhookPending))), Dropped: int64(len(w.in(store.WebhookDropped)))}, nil
}

func (w *world) DropWebhooks(_ context.Context, _ time.Time, n int) (int, error) {
	oldest := w.in(store.WebhookPending)[:n]
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, e := range oldest {
		w.events[e.Number].State = store.WebhookDropped
	}
	return n, nil
}

func (w *world) RedeliverWebhooks(_ context.Context, now time.Time, f store.WebhookFilter, _ uint64) (int, uint64, error) {
	oldest := w.in(f.State)
	oldest = oldest[:min(len(oldest), f.Limit, 100)]
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, e := range oldest {
		e.State, e.Due, e.Attempts = store.WebhookPending, now, 0
		w.events[e.Number] = e
	}
	return len(oldest), 0, nil
}

func (w *world) ExpireWebhooks(context.Context, time.Time, int) (int, error) { return 0, nil }

func (w *world) add(prefix string, n int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for range n {
		w.events = append(w.events, store.Webhook{Number: uint64(len(w.events)), ID: fmt.Sprint(prefix, len(w.events)), Type: store.RoundVoided})
	}
}

func (w *world) run(t *testing.T) *Sender {
	s := NewSender(Config{
		Outbox: w, Endpoint: Endpoint{"http://backend.example/?key=hidden", secretsOf(t, exampleSecret), &http.Client{Transport: w}},
		Subjects: func(context.Context, []game.PlayerID) (subjects, error) { return nil, nil },
		Leads:    func() bool { return true }, Backlog: func(context.Context) (int, error) { return 900, nil }, Logger: slog.New(slog.DiscardHandler),
	})
	go s.Run(t.Context())
	return s
}

func TestBadEventsStayPendingAndDelayNoOthers(t *testing.T) {
	for status, bad := range map[int]int{302: 1, 304: 1, 400: batch + 1, 401: 1, 404: 1, 410: 1, 429: 1, 500: 3 * atOnce, 503: 1, 0: 1, -1: atOnce - 1} {
		synctest.Test(t, func(t *testing.T) {
			w := &world{status: func(id string) int {
				if strings.HasPrefix(id, "bad") {
					return status
				}
				return http.StatusOK
			}}
			w.add("bad", bad)
			w.run(t)
			for i, quiet := range []time.Duration{time.Second, 20 * time.Second, 50 * time.Second} {
				time.Sleep(quiet)
				w.add("good", 1)
				time.Sleep(2 * pollEvery) // one poll sends it, and the next records it
				synctest.Wait()
				if delivered := w.in(store.WebhookDelivered); len(delivered) != i+1 || delivered[i].Attempts != 1 {
					t.Fatalf("status %d: %d events are delivered, want %d with one attempt each", status, len(delivered), i+1)
				}
			}
			if left := w.in(store.WebhookPending); len(left) != bad || !slices.ContainsFunc(left, func(e store.Webhook) bool { return e.Attempts > 1 }) {
				t.Errorf("status %d: %d events are pending, want %d and some retries", status, len(left), bad)
			}
		})
	}
}

func TestOutageOfTheReceiver(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{status: func(string) int { return 0 }}
		w.add("evt_", 2700)
		s := w.run(t)
		time.Sleep(time.Minute)
		synctest.Wait()
		if got := s.Stats(); got.Pending != 900 || got.Dropped != 1800 || got.Usage != 3 || got.Failed == 0 || got.Failed > 10*2*atOnce {
			t.Errorf("during the outage: %+v", got)
		}

		w.mu.Lock()
		for _, e := range w.events { // The scheduler decides which events of a batch were attempted.
			if (e.Attempts > 0) != (e.Failure == "connection refused") {
				t.Errorf("after %d attempts, the failure is recorded as %q", e.Attempts, e.Failure)
			}
		}
		if !slices.ContainsFunc(w.events, func(e store.Webhook) bool { return e.Attempts > 0 }) {
			t.Error("no attempt was recorded")
		}
		w.status = func(id string) int {
			if id == "evt_2000" {
				return http.StatusInternalServerError
			}
			return http.StatusNoContent
		}
		w.mu.Unlock()
		time.Sleep(10 * time.Minute)
		synctest.Wait()
		if left := w.in(store.WebhookPending); len(left) != 1 || left[0].Failure != "HTTP 500" || left[0].Attempts > 12 || s.Stats().Delivered != 2699 || s.Stats().Dropped != 1800 {
			t.Errorf("%d events are left: %+v; %+v", len(left), left[:min(len(left), 1)], s.Stats())
		}
	})
}

func FuzzSecrets(f *testing.F) {
	f.Add("# old\r\nwhsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw # new\r\n")
	f.Add("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw")
	f.Fuzz(func(t *testing.T, text string) {
		keys, err := parseSecrets(text)
		if (err == nil) != (len(keys) > 0) {
			t.Fatalf("%d keys and the error %v", len(keys), err)
		}
		var again strings.Builder
		for _, key := range keys {
			if len(key) < minSecret || len(key) > maxSecret {
				t.Errorf("a key of %d bytes", len(key))
			}
			fmt.Fprintln(&again, secretPrefix+base64.StdEncoding.EncodeToString(key))
		}
		if read, _ := parseSecrets(again.String()); fmt.Sprint(read) != fmt.Sprint(keys) {
			t.Errorf("%x reads back as %x", keys, read)
		}
	})
}
