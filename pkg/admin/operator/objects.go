package operator

import (
	"bytes"
	"context"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Objects sends a request to the nodes' S3 endpoint, with an operator's rights. Its path is one of those that Buckets uses.
func (l *Links) Objects(r *http.Request) (*http.Response, error) {
	l.passing.Do(func() { l.nodes = passage.New(l.Transport, l.Addresses) })
	r = r.Clone(r.Context())
	r.Header.Set(passage.Asker, askerOf(r.Context()))
	resp, err := l.nodes.RoundTrip(r)
	if errors.Is(err, game.ErrOutcomeUnknown) {
		return nil, InDoubt(err)
	}
	return resp, err
}

// Buckets manages buckets, access keys and backups. Ask sends a request: Links.Objects, or its equivalent in the admin API.
type Buckets struct {
	Ask func(*http.Request) (*http.Response, error)
}

// List returns all buckets.
func (b Buckets) List(ctx context.Context) (all []store.Bucket, err error) {
	return all, b.do(ctx, http.MethodGet, "buckets", nil, &all)
}

// Set creates a bucket, or replaces its owner, quota and retention.
func (b Buckets) Set(ctx context.Context, one store.Bucket) error {
	return b.do(ctx, http.MethodPut, "buckets/"+url.PathEscape(one.Name), map[string]any{"owner": one.Owner, "quota": one.Quota, "keep": one.Keep}, nil)
}

// Change creates a bucket, or changes only the given settings.
func (b Buckets) Change(ctx context.Context, name string, change store.BucketChange) error {
	return b.do(ctx, http.MethodPatch, "buckets/"+url.PathEscape(name), change, nil)
}

// Drop deletes an empty bucket.
func (b Buckets) Drop(ctx context.Context, name string) error {
	return b.do(ctx, http.MethodDelete, "buckets/"+url.PathEscape(name), nil, nil)
}

// Keys returns all keys, without their secrets.
func (b Buckets) Keys(ctx context.Context) (all []store.BucketKey, err error) {
	return all, b.do(ctx, http.MethodGet, "keys", nil, &all)
}

// MakeKey creates an access key for an owner's buckets. Its secret is returned only this once.
func (b Buckets) MakeKey(ctx context.Context, owner string, readsOnly bool) (key store.BucketKey, err error) {
	return key, b.do(ctx, http.MethodPost, "keys", map[string]any{"owner": owner, "reads_only": readsOnly}, &key)
}

// DropKey revokes an access key. Nodes may accept it for a few more seconds.
func (b Buckets) DropKey(ctx context.Context, access string) error {
	return b.do(ctx, http.MethodDelete, "keys/"+url.PathEscape(access), nil, nil)
}

func (b Buckets) do(ctx context.Context, verb, path string, in, out any) error {
	var body io.Reader
	if in != nil {
		text, err := json.Marshal(in)
		if err != nil {
			return err
		}
		body = bytes.NewReader(text)
	}
	resp, err := b.ask(ctx, verb, "/manage/"+path, nil, body, nil)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if out == nil {
		return nil
	}
	if err = json.NewDecoder(resp.Body).Decode(out); verb != http.MethodGet {
		return InDoubt(err)
	}
	return err
}

// ask returns a successful response, or an error.
func (b Buckets) ask(ctx context.Context, verb, path string, query url.Values, body io.Reader, prepare func(*http.Request)) (*http.Response, error) {
	u := url.URL{Scheme: "http", Host: "teahouse", Path: path, RawQuery: query.Encode()}
	r, err := http.NewRequestWithContext(ctx, verb, u.String(), body)
	if err != nil {
		return nil, err
	}
	if prepare != nil {
		prepare(r)
	}
	resp, err := b.Ask(r)
	if err != nil || resp.StatusCode < 300 {
		return resp, err
	}
	defer resp.Body.Close()
	text, _ := io.ReadAll(io.LimitReader(resp.Body, 4<<10)) // a read error is ignored: the status already shows the failure
	var no struct{ Code, Message, Detail string }
	switch {
	case resp.Header.Get("Content-Type") == "application/problem+json" && json.Unmarshal(text, &no) == nil: // from the admin API
		if no.Code == wirepb.Code_OUTCOME_UNKNOWN.String() {
			return nil, Refusal{wirepb.Code_OUTCOME_UNKNOWN, no.Detail}
		}
		return nil, fmt.Errorf("%s: %s", resp.Status, no.Detail)
	case xml.Unmarshal(text, &no) == nil && no.Code != "":
		err = fmt.Errorf("%s: %s", no.Code, no.Message)
	default:
		err = fmt.Errorf("%s: %s", resp.Status, strings.TrimSpace(string(text)))
	}
	// As in S3, a server error does not say whether the change was stored.
	if verb != http.MethodGet && resp.StatusCode/100 == 5 && resp.StatusCode != http.StatusNotImplemented && resp.StatusCode != http.StatusInsufficientStorage {
		return nil, InDoubt(err)
	}
	return nil, err
}
