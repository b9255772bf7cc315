// Package webhook sends requests to the operator's backend, signed as the Standard Webhooks specification describes, and
// delivers the events of the outbox that way.
//
//	secrets, err := webhook.LoadSecrets(file, log)
//	sender := webhook.NewSender(webhook.Config{Outbox: store, Endpoint: webhook.Endpoint{URL: url, Secrets: secrets, Client: client}, …})
//	sender.Run(ctx)
//
// Settlement only writes the outbox, so a receiver can never delay a game. node/services/backend imports this package.
package webhook

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"teahouse/pkg/base/utf8json"
)

// Endpoint is a URL of the operator's backend.
type Endpoint struct {
	URL     string
	Secrets *Secrets
	Client  *http.Client
}

// Message is the body of a request.
type Message struct {
	Type      string    `json:"type"`
	Timestamp time.Time `json:"timestamp"`
	Data      any       `json:"data"`
}

// Post sends a signed message. The caller closes the response's body. Errors omit the URL, which may contain a secret.
func (e Endpoint) Post(ctx context.Context, id string, m Message) (*http.Response, error) {
	body, err := utf8json.Marshal(m)
	if err != nil {
		return nil, err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, e.URL, bytes.NewReader(body))
	if err != nil {
		return nil, withoutURL(err)
	}
	now := strconv.FormatInt(time.Now().Unix(), 10)
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("User-Agent", "Teahouse")
	req.Header.Set("Webhook-Id", id)
	req.Header.Set("Webhook-Timestamp", now)
	req.Header.Set("Webhook-Signature", e.Secrets.sign(id, now, body))
	resp, err := e.Client.Do(req)
	return resp, withoutURL(err)
}

func withoutURL(err error) error {
	if u, ok := errors.AsType[*url.Error](err); ok {
		return u.Err
	}
	return err
}
