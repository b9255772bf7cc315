package webhook

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// oneRound is an outbox with one event.
type oneRound struct {
	store.Webhooks
	event store.Webhook
}

func (o oneRound) RoundEvent(context.Context, game.TableID) (store.Webhook, error) {
	return o.event, nil
}

func TestTooLargeEventIsSentWithoutItsView(t *testing.T) {
	large := `{"map":"` + strings.Repeat("x", 200<<10) + `"}`
	for _, c := range []struct {
		kind, format, view string
		limit              int64
		want               string // the expected requests and error
	}{
		{store.RoundEnded, store.ViewJSON, `{}`, 100 << 10, "view <nil>"},
		{store.RoundEnded, store.ViewJSON, large, 100 << 10, "view omitted <nil>"},
		{store.RoundVoided, store.ViewBinary, large, 100 << 10, "view omitted <nil>"},
		{store.RoundEnded, store.ViewJSON, large, 10, "view omitted HTTP 413"},
		{store.RoundVoided, "", "", 10, "none HTTP 413"},
	} {
		requests := make(chan string, 8)
		receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			var m struct{ Data map[string]any }
			err := json.NewDecoder(r.Body).Decode(&m)
			switch hasView, omitted := m.Data["view"] != nil || m.Data["view_base64"] != nil, m.Data["view_omitted"] == true; {
			case err != nil, r.Header.Get("Webhook-Id") != "evt_7", m.Data["ending"] != "played", hasView && omitted:
				requests <- "wrong "
			case hasView:
				requests <- "view "
			case omitted:
				requests <- "omitted "
			default:
				requests <- "none "
			}
			if r.ContentLength > c.limit {
				w.WriteHeader(http.StatusRequestEntityTooLarge)
			}
		}))
		listed := store.Webhook{ID: "evt_7", Type: c.kind, Table: 7, Result: store.WebhookResult{Ending: "played", ViewFormat: c.format}}
		whole := listed
		whole.View = []byte(c.view)
		s := NewSender(Config{
			Outbox: oneRound{event: whole}, Endpoint: Endpoint{receiver.URL, secretsOf(t, exampleSecret), receiver.Client()}, Logger: slog.New(slog.DiscardHandler),
		})
		a := s.deliver(t.Context(), listed, nil)
		receiver.Close()
		var got string
		for len(requests) > 0 {
			got += <-requests
		}
		if got += fmt.Sprint(a.err); got != c.want {
			t.Errorf("%s with %d bytes at a limit of %d: got %q, want %q", c.kind, len(c.view), c.limit, got, c.want)
		}
	}
}
