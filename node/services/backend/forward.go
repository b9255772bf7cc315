package backend

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"
	"unicode/utf8"

	"teahouse/node/app"
	"teahouse/node/services/webhook"
	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/cluster/httpcall"
	"teahouse/pkg/game"
)

// maxBody limits the backend's response, in bytes.
const maxBody = utf8json.MaxGrowth * maxJSON

var errNoSuchRPC = errors.New("HTTP 404: the backend has no such custom RPC, or --app-url is wrong")

// forward is the handler that asks the HTTP backend.
func (r *rpcs) forward(method string) app.Handler {
	type call struct {
		Player  game.PlayerID   `json:"player,string"`
		Guest   bool            `json:"guest"`
		Issuer  string          `json:"issuer,omitempty"`
		Subject string          `json:"subject,omitempty"`
		OID     string          `json:"oid,omitempty"`
		Key     string          `json:"idempotency_key,omitempty"`
		Request json.RawMessage `json:"request"`
	}
	return func(ctx context.Context, who app.Caller, request json.RawMessage) (any, error) {
		ctx, classify := httpcall.Track(ctx)
		resp, err := r.s.endpoint(r.s.cfg.AppURL).Post(ctx, callID(method, who), webhook.Message{
			Type: method, Timestamp: time.Now().UTC(), Data: call{who.Player, who.Guest, who.Issuer, who.Subject, who.ObjectID, who.IdempotencyKey, request},
		})
		if err = classify(err); errors.Is(err, game.ErrOutcomeUnknown) {
			return nil, err
		} else if err != nil {
			return nil, unavailable{err}
		}
		defer resp.Body.Close()
		switch body, err := io.ReadAll(io.LimitReader(resp.Body, maxBody+1)); {
		case err != nil:
			return nil, httpcall.Lost(err)
		case resp.StatusCode/100 != 2:
			return nil, failureOf(resp, body)
		case len(body) > maxBody:
			return nil, errTooLong
		case len(body) == 0:
			return nil, nil
		case json.Valid(body) && utf8.Valid(body):
			return json.RawMessage(body), nil
		}
		return nil, httpcall.Lost(errors.New("the backend's reply is not JSON"))
	}
}

// callID is a call's webhook-id. Retries with an idempotency key share it, and two players never do.
func callID(method string, who app.Caller) string {
	if who.IdempotencyKey == "" {
		return "call_" + rand.Text()
	}
	return fmt.Sprintf("call_%d_%.16x", uint64(who.Player), sha256.Sum256([]byte(method+" "+who.IdempotencyKey)))
}

// failureOf interprets a status other than 2xx. Web frameworks add {"error": …} to their own responses, so the status
// decides first whether the backend's code has refused the player.
func failureOf(resp *http.Response, body []byte) error {
	var refusal struct{ Error string }
	isJSON := json.Unmarshal(body, &refusal) == nil
	status := resp.StatusCode
	err := fmt.Errorf("HTTP %d", status)
	switch {
	case status == http.StatusNotFound:
		return errNoSuchRPC
	case status == http.StatusUnauthorized, status == http.StatusForbidden && (refusal.Error == "" || strings.EqualFold(refusal.Error, "forbidden")):
		return fmt.Errorf("%w: check that the backend has the secret of --backend-secret-file", err)
	case status == http.StatusMethodNotAllowed, status == http.StatusProxyAuthRequired, status/100 == 3 && status != http.StatusSeeOther:
		return fmt.Errorf("%w: check --app-url", err)
	case status/100 == 4 && refusal.Error != "":
		return &app.Refusal{Message: refusal.Error}
	case status == http.StatusTooManyRequests,
		// A 503 with a text body does not prove that the call had no effect: some proxies send it when the backend dies mid-request.
		status == http.StatusServiceUnavailable && (len(body) == 0 || isJSON || resp.Header.Get("Retry-After") != ""):
		return unavailable{err}
	case status/100 == 4:
		return err
	}
	return httpcall.Lost(err)
}
