package status

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"teahouse/pkg/cluster/httpcall"
)

// Client reads other processes' status endpoints. The zero value sends no token.
type Client struct {
	Token string
	HTTP  *http.Client // nil = http.DefaultClient
}

// ErrNoSuch means that the endpoint has no such route.
var ErrNoSuch = errors.New("the status endpoint has no such route")

// maxAnswer limits a response, in bytes. It is far above the status of a node with all its groups and peers.
const maxAnswer = 16 << 20

// Read decodes GET /status from addr, which is host:port or a URL that may end in /status.
func (c Client) Read(ctx context.Context, addr string, to any) error {
	return c.ask(ctx, http.MethodGet, addr, "/status", nil, to)
}

// Post sends a form to a path, and decodes the response into to unless that is nil. The error wraps ErrNoSuch if the route
// is missing, as it is on an endpoint without a token, and game.ErrOutcomeUnknown if the response was lost.
func (c Client) Post(ctx context.Context, addr, path string, form url.Values, to any) error {
	return c.ask(ctx, http.MethodPost, addr, path, form, to)
}

func (c Client) ask(ctx context.Context, method, addr, path string, form url.Values, to any) error {
	if !strings.Contains(addr, "://") {
		addr = "http://" + addr
	}
	addr = strings.TrimSuffix(strings.TrimSuffix(addr, "/"), "/status")
	var body io.Reader
	if len(form) > 0 {
		body = strings.NewReader(form.Encode())
	}
	ctx, classify := httpcall.TrackMethod(ctx, method)
	req, err := http.NewRequestWithContext(ctx, method, addr+path, body)
	if err != nil {
		return err
	}
	if body != nil {
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	if c.Token != "" {
		req.Header.Set("Authorization", "Bearer "+c.Token)
	}
	client := c.HTTP
	if client == nil {
		client = http.DefaultClient
	}
	resp, err := client.Do(req)
	if err != nil {
		return classify(err)
	}
	defer resp.Body.Close()
	if resp.StatusCode/100 != 2 {
		why, _ := io.ReadAll(io.LimitReader(resp.Body, 1<<10))
		err := fmt.Errorf("%s: %s", resp.Status, strings.TrimSpace(string(why)))
		if resp.StatusCode == http.StatusNotFound || resp.StatusCode == http.StatusMethodNotAllowed {
			err = fmt.Errorf("%w: %w", ErrNoSuch, err)
		}
		if resp.StatusCode == http.StatusBadGateway || resp.StatusCode == http.StatusGatewayTimeout { // the error comes from a proxy, so the request may have been processed
			return classify(err)
		}
		return err
	}
	if to == nil {
		return nil
	}
	return classify(json.NewDecoder(io.LimitReader(resp.Body, maxAnswer)).Decode(to))
}
