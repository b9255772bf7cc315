package admin

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"teahouse/pkg/admin/health"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/httpcall"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Client calls a Server. It returns the same errors as operator.Links.
type Client struct {
	Addr  string // host:port, or a URL
	Token string // "" = none
}

var _ Cluster = Client{}

// maxAnswer limits a response, in bytes. It is far above what the largest cluster returns.
const maxAnswer = 16 << 20

// Nodes is as in operator.Links.
func (c Client) Nodes(ctx context.Context, change *linkpb.Nodes) (now operator.Nodes, err error) {
	switch m := change; {
	case m.GetSuccessor() != "":
		err = c.post(ctx, "replace", replace{m.Drain, m.Successor, m.DryRun}, &now)
	case m.GetTransfer() != 0:
		err = c.post(ctx, "transfer", transfer{m.Transfer, m.Leader, m.DryRun}, &now)
	case m.GetDrain() != "":
		err = c.post(ctx, "drain", drain{m.Drain, m.Shrink, m.Dead, m.Force, m.DryRun}, &now)
	case m.GetLost() != 0:
		err = c.post(ctx, "lost", lost{m.Lost, m.DryRun}, &now)
	case m.GetRetire() != 0:
		err = c.post(ctx, "retire", retire{m.Retire, m.DryRun}, &now)
	case m.GetMove() != nil:
		err = c.post(ctx, "move", move{&m.Move.Shard, m.Move.From, m.Move.To, m.DryRun}, &now)
	case m.GetZone() != nil:
		err = c.post(ctx, "zone", zone{m.Zone.Node, &m.Zone.Name, m.DryRun}, &now)
	case m != nil && m.Voters != nil:
		err = c.post(ctx, "voters", voters{m.Voters, m.DryRun}, &now)
	case m != nil && m.Manual != nil:
		err = c.post(ctx, "admission", admission{m.Manual, m.DryRun}, &now)
	case m.GetAdmit() != "":
		err = c.post(ctx, "admit", admit{m.Admit, m.DryRun}, &now)
	case m.GetUndrain() != "":
		err = c.post(ctx, "undrain", undrain{m.Undrain, m.DryRun}, &now)
	case m.GetWeigh() != "":
		err = c.post(ctx, "weigh", weigh{m.Weigh, m.Weight, m.DryRun}, &now)
	case m != nil && m.Hold != nil:
		err = c.post(ctx, "hold", hold{m.Hold, m.DryRun}, &now)
	default:
		err = c.do(ctx, http.MethodGet, "nodes", nil, &now)
	}
	return now, err
}

// Check is as in operator.Links.
func (c Client) Check(ctx context.Context, node string) (out operator.Check, err error) {
	err = c.do(ctx, http.MethodGet, "check/"+url.PathEscape(node), nil, &out)
	return out, err
}

// Level is as in operator.Links.
func (c Client) Level(ctx context.Context, to uint32, without []string, dryRun bool) (now operator.Level, err error) {
	if to == 0 {
		err = c.do(ctx, http.MethodGet, "level", nil, &now)
	} else {
		err = c.post(ctx, "level/raise", raise{to, without, dryRun}, &now)
	}
	return now, err
}

// Queues is as in operator.Links.
func (c Client) Queues(ctx context.Context, file []byte, dryRun bool) ([]byte, error) {
	method, path := http.MethodPut, fmt.Sprint("queues?dry_run=", dryRun)
	if len(file) == 0 {
		method, path = http.MethodGet, "queues"
	}
	var now json.RawMessage
	err := c.do(ctx, method, path, file, &now)
	return now, err
}

// Health is as in operator.Links.
func (c Client) Health(ctx context.Context) (out health.Result, err error) {
	err = c.do(ctx, http.MethodGet, "health", nil, &out)
	return out, err
}

// Ban is as in operator.Links.
func (c Client) Ban(ctx context.Context, player game.PlayerID, what linkpb.Ban_What) (code string, err error) {
	var out banned
	err = c.post(ctx, strings.ToLower(what.String()), ban{playerID(player)}, &out)
	return out.Code, err
}

// Mute is as in operator.Links.
func (c Client) Mute(ctx context.Context, player game.PlayerID, lasts time.Duration) error {
	return c.post(ctx, "mute", mute{playerID(player), lasts.Milliseconds()}, new(banned))
}

// Revoke is as in operator.Links.
func (c Client) Revoke(ctx context.Context, serial string, until time.Time) error {
	return c.post(ctx, "revoke", revoke{serial, until}, new(struct{}))
}

// Announce is as in operator.Links.
func (c Client) Announce(ctx context.Context, what *linkpb.Announcement) (id uint64, err error) {
	var out announced
	err = c.post(ctx, "announce", announce{what.En, what.Zh, what.UntilUnixMs, what.AtLogin}, &out)
	return out.ID, err
}

// Rebuild is as in operator.Links.
func (c Client) Rebuild(ctx context.Context) error {
	return c.post(ctx, "boards/rebuild", struct{}{}, new(struct{}))
}

// RestartGateway hot-restarts the gateway at Addr from the binary on its disk. It returns the new process ID.
func (c Client) RestartGateway(ctx context.Context) (pid int, err error) {
	var out restarted
	err = c.post(ctx, restartPath, struct{}{}, &out)
	return out.PID, err
}

// Why is as in operator.Links.
func (c Client) Why(ctx context.Context, player game.PlayerID) (w operator.Whereabouts, err error) {
	err = c.do(ctx, http.MethodGet, fmt.Sprint("why/", uint64(player)), nil, &w)
	return w, err
}

// Bundle is as in operator.Links.
func (c Client) Bundle(ctx context.Context, w io.Writer) error {
	resp, err := c.send(ctx, http.MethodGet, "bundle", nil)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	_, err = io.Copy(w, resp.Body)
	return err
}

// Audit is as in operator.Links.
func (c Client) Audit(ctx context.Context, before uint64, limit int) (deeds []operator.Deed, err error) {
	err = c.do(ctx, http.MethodGet, fmt.Sprintf("audit?before=%d&limit=%d", before, limit), nil, &deeds)
	return deeds, err
}

// Retention is as in operator.Links.
func (c Client) Retention(ctx context.Context, due bool) (kept operator.Retention, err error) {
	err = c.do(ctx, http.MethodGet, fmt.Sprint("retention?due=", due), nil, &kept)
	return kept, err
}

// Maintenance is as in operator.Links.
func (c Client) Maintenance(ctx context.Context, p operator.Works) (now operator.Maintenance, err error) {
	if p.In == nil && !p.End {
		err = c.do(ctx, http.MethodGet, "maintenance", nil, &now)
		return now, err
	}
	body := maintenance{End: p.End}
	if p.Testers != nil {
		body.Testers = []string{}
	}
	if p.In != nil {
		body.In = p.In.String()
	}
	for _, id := range p.Testers {
		body.Testers = append(body.Testers, fmt.Sprint(uint64(id)))
	}
	err = c.post(ctx, "maintenance", body, &now)
	return now, err
}

// Place is as in operator.Links.
func (c Client) Place(ctx context.Context, p operator.Placement) (placed operator.Placed, err error) {
	body := place{Queue: p.Queue, Mode: p.Mode, Stake: p.Stake, Hands: p.Hands}
	for _, id := range p.Players {
		body.Players = append(body.Players, fmt.Sprint(uint64(id)))
	}
	err = c.post(ctx, "place", body, &placed)
	return placed, err
}

// LogLevels is as in operator.Links.
func (c Client) LogLevels(ctx context.Context, w operator.Verbosity) (now []operator.LogLevel, err error) {
	if w.Level == "" {
		err = c.do(ctx, http.MethodGet, "log-level", nil, &now)
	} else {
		err = c.post(ctx, "log-level", logLevel{w.Level, w.Lasts.Milliseconds(), w.Processes}, &now)
	}
	return now, err
}

// Objects is as in operator.Links.
func (c Client) Objects(r *http.Request) (*http.Response, error) {
	base, err := url.Parse(c.base())
	if err != nil {
		return nil, err
	}
	isObject := strings.HasPrefix(r.URL.Path, "/objects/") && !r.URL.Query().Has("list-type") // a stored object may be HTML
	ctx, classify := httpcall.Track(r.Context())
	r = r.Clone(ctx)
	u := *base
	u.Path, u.RawQuery = base.Path+forObjects+r.URL.Path, r.URL.RawQuery
	r.URL, r.Host = &u, ""
	c.authorize(r)
	resp, err := http.DefaultTransport.RoundTrip(r)
	if errors.Is(classify(err), game.ErrOutcomeUnknown) {
		return nil, inDoubt(r.Method, err)
	}
	if err == nil && !isObject && isPage(resp) {
		resp.Body.Close()
		return nil, c.wrongServer()
	}
	return resp, err
}

// base is the server's URL without a slash at its end.
func (c Client) base() string {
	base := c.Addr
	if !strings.Contains(base, "://") {
		base = "http://" + base
	}
	return strings.TrimSuffix(base, "/")
}

func (c Client) authorize(r *http.Request) {
	if c.Token != "" {
		r.Header.Set("Authorization", "Bearer "+c.Token)
	}
}

func (c Client) post(ctx context.Context, path string, body, to any) error {
	text, err := json.Marshal(body)
	if err != nil {
		return err
	}
	return c.do(ctx, http.MethodPost, path, text, to)
}

func (c Client) do(ctx context.Context, method, path string, body []byte, to any) error {
	ctx, cancel := context.WithTimeout(ctx, timeoutOf(prefix+path))
	defer cancel()
	resp, err := c.send(ctx, method, path, body)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(io.LimitReader(resp.Body, maxAnswer))
	if err != nil {
		return inDoubt(method, err)
	}
	if file, ok := to.(*json.RawMessage); ok {
		*file = text
		return nil
	}
	return json.Unmarshal(text, to)
}

// inDoubt returns the error for a request that was sent and not answered. For any method but GET, its code is OUTCOME_UNKNOWN.
func inDoubt(method string, err error) error {
	if method == http.MethodGet {
		return err
	}
	return operator.InDoubt(err)
}

// send returns a response with the status 200, or an error.
func (c Client) send(ctx context.Context, method, path string, body []byte) (*http.Response, error) {
	ctx, classify := httpcall.Track(ctx)
	req, err := http.NewRequestWithContext(ctx, method, c.base()+prefix+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	if body != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	req.Close = true // a pooled connection could meet the server's idle timeout, and net/http does not retry a POST
	c.authorize(req)
	resp, err := http.DefaultClient.Do(req)
	if errors.Is(classify(err), game.ErrOutcomeUnknown) {
		return nil, inDoubt(method, err)
	}
	if err != nil {
		return nil, err
	}
	if resp.StatusCode == http.StatusOK && !isPage(resp) {
		return resp, nil
	}
	defer resp.Body.Close()
	isProblem := strings.HasPrefix(resp.Header.Get("Content-Type"), "application/problem+json")
	noRoute := resp.StatusCode == http.StatusNotFound && !isProblem
	if noRoute || isPage(resp) || resp.StatusCode == http.StatusMethodNotAllowed {
		return nil, c.wrongServer()
	}
	text, err := io.ReadAll(io.LimitReader(resp.Body, maxAnswer))
	if err != nil {
		return nil, inDoubt(method, err)
	}
	if resp.StatusCode >= http.StatusInternalServerError && !isProblem { // the error comes from a proxy, so the gateway may have run the request
		return nil, inDoubt(method, c.refusal(resp.Status, text))
	}
	return nil, c.refusal(resp.Status, text)
}

// isPage reports whether a response is a web page, such as the client port serves at any path.
func isPage(resp *http.Response) bool {
	return resp.StatusCode == http.StatusOK && strings.HasPrefix(resp.Header.Get("Content-Type"), "text/html")
}

func (c Client) wrongServer() error {
	return fmt.Errorf("%s does not serve this command: it is not a gateway's admin listener (gateway --admin), or the gateway runs an older release", c.Addr)
}

func (c Client) refusal(status string, text []byte) error {
	var p problem
	if json.Unmarshal(text, &p) != nil || p.Detail+p.Code == "" {
		return fmt.Errorf("%s: %s: %.200s", c.Addr, status, bytes.TrimSpace(text))
	}
	switch code, known := wirepb.Code_value[p.Code]; {
	case p.Code == wirepb.Code_NOT_LEADER.String():
		// The rest of the detail says why each node did not answer, such as a revoked certificate.
		if reasons, ok := strings.CutPrefix(p.Detail, operator.ErrNoLeader.Error()+"\n"); ok {
			return errors.Join(operator.ErrNoLeader, errors.New(reasons))
		}
		return operator.ErrNoLeader
	case known:
		return operator.Refusal{Code: wirepb.Code(code), Detail: p.Detail}
	}
	return errors.New(p.Detail)
}
