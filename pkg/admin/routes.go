package admin

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math"
	"math/big"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/base/value"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/game"
)

// Prefix is the common prefix of the API's paths.
const Prefix = "/admin/api/v1/"

const prefix = Prefix

// Request and response bodies of the mutating routes.
type (
	drain struct {
		Node   string `json:"node"`
		Shrink bool   `json:"shrink,omitempty"` // proceed even if shards end up with fewer replicas
		Dead   bool   `json:"dead,omitempty"`   // proceed even if the node is unreachable
		Force  bool   `json:"force,omitempty"`  // proceed even if the other nodes cannot carry the seated players
		DryRun bool   `json:"dry_run,omitempty"`
	}
	replace struct {
		Old    string `json:"old"`
		New    string `json:"new"`
		DryRun bool   `json:"dry_run,omitempty"`
	}
	transfer struct {
		Shard  uint32 `json:"shard"`
		Node   string `json:"node"`
		DryRun bool   `json:"dry_run,omitempty"`
	}
	lost struct {
		Shard  uint32 `json:"shard"`
		DryRun bool   `json:"dry_run,omitempty"`
	}
	retire struct {
		Shard  uint32 `json:"shard"`
		DryRun bool   `json:"dry_run,omitempty"`
	}
	move struct {
		Shard  *uint32 `json:"shard"` // 0 = the coordinator group
		From   string  `json:"from"`
		To     string  `json:"to"`
		DryRun bool    `json:"dry_run,omitempty"`
	}
	zone struct {
		Node   string  `json:"node"`
		Zone   *string `json:"zone"` // empty = none
		DryRun bool    `json:"dry_run,omitempty"`
	}
	voters struct {
		Voters *uint32 `json:"voters"` // 3 or 5; 0 = chosen by cluster size
		DryRun bool    `json:"dry_run,omitempty"`
	}
	admission struct {
		Manual *bool `json:"manual"`
		DryRun bool  `json:"dry_run,omitempty"`
	}
	logLevel struct {
		Level     string   `json:"level"`
		LastsMS   int64    `json:"lasts_ms,omitempty"`  // 0 = until the processes exit
		Processes []string `json:"processes,omitempty"` // empty = all processes
	}
	admit struct {
		Node   string `json:"node"`
		DryRun bool   `json:"dry_run,omitempty"`
	}
	undrain struct {
		Node   string `json:"node"`
		DryRun bool   `json:"dry_run,omitempty"`
	}
	weigh struct {
		Node   string `json:"node"`
		Weight uint32 `json:"weight"`
		DryRun bool   `json:"dry_run,omitempty"`
	}
	hold struct {
		Hold   *bool `json:"hold"`
		DryRun bool  `json:"dry_run,omitempty"`
	}
	raise struct {
		Level   uint32   `json:"level"`
		Without []string `json:"without,omitempty"` // nodes and gateways that need not support the level
		DryRun  bool     `json:"dry_run,omitempty"`
	}
	ban struct {
		Player playerID `json:"player"`
	}
	maintenance struct {
		In      string   `json:"in,omitempty"` // in the syntax of value.Duration
		End     bool     `json:"end,omitempty"`
		Testers []string `json:"testers,omitzero"` // player IDs; absent = unchanged
	}
	place struct {
		Players []string `json:"players"` // player IDs
		Queue   string   `json:"queue"`
		Mode    string   `json:"mode,omitempty"`
		Stake   uint32   `json:"stake,omitempty"`
		Hands   uint32   `json:"hands,omitempty"`
	}
	banned struct {
		Code string `json:"code,omitempty"` // the secret recovery code; set only by a reset
	}
	mute struct {
		Player  playerID `json:"player"`
		LastsMS int64    `json:"lasts_ms,omitempty"` // 0 = indefinitely
	}
	revoke struct {
		Serial string    `json:"serial"` // hexadecimal
		Until  time.Time `json:"until"`
	}
	announce struct {
		En          string `json:"en,omitempty"`
		Zh          string `json:"zh,omitempty"`
		UntilUnixMS int64  `json:"until_unix_ms,omitempty"` // 0 = never expires
		AtLogin     bool   `json:"at_login,omitempty"`
	}
	restarted struct {
		PID int `json:"pid"`
	}
	announced struct {
		ID uint64 `json:"id,string"`
	}
)

func (s *Server) routes() *http.ServeMux {
	mux, c := http.NewServeMux(), s.cfg.Cluster
	get(mux, "nodes", func(ctx context.Context) (any, error) { return c.Nodes(ctx, nil) })
	get(mux, "shards", func(ctx context.Context) (any, error) {
		n, err := c.Nodes(ctx, nil)
		return n.Shards, err
	})
	get(mux, "plan", func(ctx context.Context) (any, error) {
		n, err := c.Nodes(ctx, nil)
		return n.Plan, err
	})
	get(mux, "moves", func(ctx context.Context) (any, error) {
		n, err := c.Nodes(ctx, nil)
		return n.Moves(), err
	})
	get(mux, "joins", func(ctx context.Context) (any, error) {
		n, err := c.Nodes(ctx, nil)
		return n.Admission, err
	})
	get(mux, "level", func(ctx context.Context) (any, error) { return c.Level(ctx, 0, nil, false) })
	get(mux, "queues", func(ctx context.Context) (any, error) {
		file, err := c.Queues(ctx, nil, false)
		return json.RawMessage(file), err
	})
	mux.HandleFunc("PUT "+prefix+"queues", func(w http.ResponseWriter, r *http.Request) {
		dryRun, err := onlyFlag(r, "dry_run")
		if err != nil {
			answer(w, nil, err)
			return
		}
		file, err := body(w, r)
		if err == nil {
			file, err = c.Queues(r.Context(), file, dryRun)
		}
		answer(w, json.RawMessage(file), err)
	})
	mux.HandleFunc("GET "+prefix+"bundle", func(w http.ResponseWriter, r *http.Request) {
		http.NewResponseController(w).SetWriteDeadline(time.Now().Add(bundleTimeout))
		w.Header().Set("Content-Type", "application/gzip")
		w.Header().Set("Content-Disposition", `attachment; filename="teahouse.tar.gz"`)
		if c.Bundle(r.Context(), w) != nil {
			panic(http.ErrAbortHandler) // otherwise a truncated bundle would look complete
		}
	})
	mux.HandleFunc("GET "+prefix+"why/{player}", func(w http.ResponseWriter, r *http.Request) {
		player, err := strconv.ParseUint(r.PathValue("player"), 10, 64)
		if err != nil {
			answer(w, nil, badRequest("the player must be a numeric player ID"))
			return
		}
		out, err := c.Why(r.Context(), game.PlayerID(player))
		hideAddresses(w, out.Connections)
		answer(w, out, err)
	})
	mux.HandleFunc("GET "+prefix+"check/{node}", func(w http.ResponseWriter, r *http.Request) {
		out, err := c.Check(r.Context(), r.PathValue("node"))
		answer(w, out, err)
	})
	mux.HandleFunc("GET "+prefix+"retention", func(w http.ResponseWriter, r *http.Request) {
		due, err := value.Bool(cmp.Or(r.URL.Query().Get("due"), "false"))
		if err != nil {
			answer(w, nil, badRequest("due: "+err.Error()))
			return
		}
		kept, err := c.Retention(r.Context(), due)
		answer(w, kept, err)
	})
	mux.HandleFunc("GET "+prefix+"audit", func(w http.ResponseWriter, r *http.Request) {
		before, limit, err := page(r.URL.Query())
		var deeds []operator.Deed
		if err == nil {
			deeds, err = c.Audit(r.Context(), before, limit)
		}
		answer(w, deeds, err)
	})

	change := func(ctx context.Context, says bool, change *linkpb.Nodes) (any, error) {
		if !says { // the cluster would treat an empty change as a query
			return nil, badRequest("the body specifies no change")
		}
		return c.Nodes(ctx, change)
	}
	post(mux, "drain", func(ctx context.Context, b drain) (any, error) {
		return change(ctx, b.Node != "", &linkpb.Nodes{Drain: b.Node, Shrink: b.Shrink, Dead: b.Dead, Force: b.Force, DryRun: b.DryRun})
	})
	post(mux, "replace", func(ctx context.Context, b replace) (any, error) {
		return change(ctx, b.Old != "" && b.New != "", &linkpb.Nodes{Drain: b.Old, Successor: b.New, DryRun: b.DryRun})
	})
	post(mux, "transfer", func(ctx context.Context, b transfer) (any, error) {
		return change(ctx, b.Shard != 0 && b.Node != "", &linkpb.Nodes{Transfer: b.Shard, Leader: b.Node, DryRun: b.DryRun})
	})
	post(mux, "lost", func(ctx context.Context, b lost) (any, error) {
		return change(ctx, b.Shard != 0, &linkpb.Nodes{Lost: b.Shard, DryRun: b.DryRun})
	})
	post(mux, "retire", func(ctx context.Context, b retire) (any, error) {
		return change(ctx, b.Shard != 0, &linkpb.Nodes{Retire: b.Shard, DryRun: b.DryRun})
	})
	post(mux, "move", func(ctx context.Context, b move) (any, error) {
		says := b.Shard != nil && b.From != "" && b.To != ""
		if !says {
			b.Shard = new(uint32)
		}
		return change(ctx, says, &linkpb.Nodes{Move: &linkpb.Nodes_Move{Shard: *b.Shard, From: b.From, To: b.To}, DryRun: b.DryRun})
	})
	post(mux, "zone", func(ctx context.Context, b zone) (any, error) {
		if b.Zone == nil {
			return nil, badRequest(`"zone" is required; "" removes the zone`)
		}
		return change(ctx, b.Node != "", &linkpb.Nodes{Zone: &linkpb.Nodes_Zone{Node: b.Node, Name: *b.Zone}, DryRun: b.DryRun})
	})
	post(mux, "voters", func(ctx context.Context, b voters) (any, error) {
		return change(ctx, b.Voters != nil, &linkpb.Nodes{Voters: b.Voters, DryRun: b.DryRun})
	})
	post(mux, "admission", func(ctx context.Context, b admission) (any, error) {
		return change(ctx, b.Manual != nil, &linkpb.Nodes{Manual: b.Manual, DryRun: b.DryRun})
	})
	post(mux, "admit", func(ctx context.Context, b admit) (any, error) {
		return change(ctx, b.Node != "", &linkpb.Nodes{Admit: b.Node, DryRun: b.DryRun})
	})
	post(mux, "undrain", func(ctx context.Context, b undrain) (any, error) {
		return change(ctx, b.Node != "", &linkpb.Nodes{Undrain: b.Node, DryRun: b.DryRun})
	})
	post(mux, "weigh", func(ctx context.Context, b weigh) (any, error) {
		return change(ctx, b.Node != "", &linkpb.Nodes{Weigh: b.Node, Weight: b.Weight, DryRun: b.DryRun})
	})
	post(mux, "hold", func(ctx context.Context, b hold) (any, error) {
		return change(ctx, b.Hold != nil, &linkpb.Nodes{Hold: b.Hold, DryRun: b.DryRun})
	})
	post(mux, "level/raise", func(ctx context.Context, b raise) (any, error) {
		if b.Level == 0 {
			return nil, badRequest("the body specifies no level")
		}
		return c.Level(ctx, b.Level, b.Without, b.DryRun)
	})
	get(mux, "log-level", func(ctx context.Context) (any, error) { return c.LogLevels(ctx, operator.Verbosity{}) })
	post(mux, "log-level", func(ctx context.Context, b logLevel) (any, error) {
		if b.Level == "" || b.LastsMS < 0 || b.LastsMS > math.MaxUint32 {
			return nil, badRequest("want a level, and a duration below 49 days")
		}
		return c.LogLevels(ctx, operator.Verbosity{Level: b.Level, Lasts: time.Duration(b.LastsMS) * time.Millisecond, Processes: b.Processes})
	})
	post(mux, "mute", func(ctx context.Context, b mute) (any, error) {
		if b.LastsMS < 0 || b.LastsMS > math.MaxInt64/int64(time.Millisecond) {
			return nil, badRequest("invalid time")
		}
		return banned{}, c.Mute(ctx, b.Player.id(), time.Duration(b.LastsMS)*time.Millisecond)
	})
	post(mux, "revoke", func(ctx context.Context, b revoke) (any, error) {
		serial, ok := new(big.Int).SetString(b.Serial, 16)
		if !ok || b.Until.IsZero() {
			return nil, badRequest("want the certificate's serial number and expiry time")
		}
		return struct{}{}, c.Revoke(ctx, serial.Text(16), b.Until) // normalized as the processes write it: lower case, no leading zeros
	})
	post(mux, "announce", func(ctx context.Context, b announce) (any, error) {
		id, err := c.Announce(ctx, &linkpb.Announcement{En: b.En, Zh: b.Zh, UntilUnixMs: b.UntilUnixMS, AtLogin: b.AtLogin})
		return announced{id}, err
	})
	post(mux, "ban", s.ban)
	for what, name := range linkpb.Ban_What_name {
		if linkpb.Ban_What(what) == linkpb.Ban_MUTE || linkpb.Ban_What(what) == linkpb.Ban_BAN {
			continue
		}
		post(mux, strings.ToLower(name), func(ctx context.Context, b ban) (any, error) {
			code, err := c.Ban(ctx, b.Player.id(), linkpb.Ban_What(what))
			return banned{code}, err
		})
	}
	get(mux, "maintenance", func(ctx context.Context) (any, error) { return c.Maintenance(ctx, operator.Works{}) })
	post(mux, "maintenance", func(ctx context.Context, b maintenance) (any, error) {
		testers, err := playerIDs(b.Testers)
		p := operator.Works{End: b.End, Testers: testers}
		if b.In != "" && err == nil {
			var in time.Duration
			in, err = value.Duration(b.In)
			p.In = &in
		}
		if err != nil || (b.In == "") != b.End {
			return nil, badRequest(`give either "in" (a duration such as "10m") or "end", and player IDs as strings`)
		}
		return c.Maintenance(ctx, p)
	})
	post(mux, "place", func(ctx context.Context, b place) (any, error) {
		players, err := playerIDs(b.Players)
		if err != nil || len(players) == 0 || b.Queue == "" {
			return nil, badRequest("want player IDs as strings, and a queue")
		}
		return c.Place(ctx, operator.Placement{Players: players, Queue: b.Queue, Mode: b.Mode, Stake: b.Stake, Hands: b.Hands})
	})
	backendRoutes(mux, c)
	if s.cfg.Restart != nil {
		post(mux, restartPath, func(ctx context.Context, _ struct{}) (any, error) {
			pid, err := s.cfg.Restart(ctx)
			return restarted{pid}, err
		})
	}
	get(mux, "health", func(ctx context.Context) (any, error) { return c.Health(ctx) })
	rpcRoutes(mux, c, link.Methods())
	if s.cfg.Also != nil {
		s.cfg.Also(mux)
	}
	post(mux, "boards/rebuild", func(ctx context.Context, _ struct{}) (any, error) { return struct{}{}, c.Rebuild(ctx) })
	return mux
}

// A hot restart takes longer than other requests, so its route has its own timeout.
const (
	restartPath   = "gateway/restart"
	restartWithin = 2 * time.Minute
)

// playerID is a string in JSON, because JavaScript numbers cannot hold 64 bits.
type playerID game.PlayerID

func (p playerID) id() game.PlayerID { return game.PlayerID(p) }

func (p playerID) MarshalText() ([]byte, error) { return strconv.AppendUint(nil, uint64(p), 10), nil }

func (p *playerID) UnmarshalText(text []byte) error {
	id, err := strconv.ParseUint(string(text), 10, 64)
	if err != nil {
		return fmt.Errorf("%.64q is not a player ID; rpc/search finds the ID for a name", text)
	}
	*p = playerID(id)
	return nil
}

// playerIDs parses decimal player IDs, as clients see them.
func playerIDs(texts []string) (all []game.PlayerID, err error) {
	if texts != nil { // an empty list differs from none
		all = []game.PlayerID{}
	}
	for _, text := range texts {
		id, err := strconv.ParseUint(text, 10, 64)
		if err != nil {
			return nil, err
		}
		all = append(all, game.PlayerID(id))
	}
	return all, nil
}

// forObjects is the path prefix that is proxied to the nodes' object storage endpoint; objects are too large for this API's
// responses. These requests must bypass the mux, whose path cleaning would change object names.
const forObjects = prefix + "objects"

func (s *Server) objects(w http.ResponseWriter, r *http.Request) {
	all := passage.Forward{
		To: asker(s.cfg.Cluster.Objects),
		Change: func(out *http.Request) {
			out.URL.Path, out.URL.RawPath = strings.TrimPrefix(r.URL.Path, forObjects), ""
			out.Header.Del("Authorization")
		},
		Failed: func(err error) { answer(w, nil, err) },
	}.Serve(w, r)
	if !all {
		panic(http.ErrAbortHandler)
	}
}

type asker func(*http.Request) (*http.Response, error)

func (a asker) RoundTrip(r *http.Request) (*http.Response, error) { return a(r) }

// page parses the pagination parameters: the entry to list before (0 = start at the newest) and the page size.
func page(q url.Values) (before uint64, limit int, err error) {
	limit = usualLimit
	if text := q.Get("before"); text != "" {
		before, err = strconv.ParseUint(text, 10, 64)
	}
	if text := q.Get("limit"); text != "" && err == nil {
		limit, err = strconv.Atoi(text)
	}
	if err != nil || limit < 1 || limit > mostLimit {
		return 0, 0, badRequest(fmt.Sprintf("want before=ID and limit=1 to %d, or neither", mostLimit))
	}
	return before, limit, nil
}

// bundleTimeout is the write timeout of a support bundle. Each unreachable node delays it by operator.Timeout.
const bundleTimeout = 5 * time.Minute

const usualLimit, mostLimit = 100, 1000

func get(mux *http.ServeMux, path string, read func(context.Context) (any, error)) {
	mux.HandleFunc("GET "+prefix+path, func(w http.ResponseWriter, r *http.Request) {
		out, err := read(r.Context())
		answer(w, out, err)
	})
}

// Post registers a POST route below Prefix, for use in Config.Also. It requires a JSON body, which cross-site forms cannot send.
func Post[Body any](mux *http.ServeMux, path string, do func(context.Context, Body) (any, error)) {
	post(mux, path, do)
}

func post[Body any](mux *http.ServeMux, path string, do func(context.Context, Body) (any, error)) {
	mux.HandleFunc("POST "+prefix+path, func(w http.ResponseWriter, r *http.Request) {
		text, err := body(w, r)
		var b Body
		if err == nil {
			err = decode(text, &b)
		}
		var out any
		if err == nil {
			out, err = do(r.Context(), b)
		}
		answer(w, out, err)
	})
}

var _ Cluster = (*operator.Links)(nil)

// onlyFlag reads a query that is empty or has one boolean. A misspelled dry_run must not be ignored.
func onlyFlag(r *http.Request, name string) (bool, error) {
	if r.URL.RawQuery == "" {
		return false, nil
	}
	text, ok := strings.CutPrefix(r.URL.RawQuery, name+"=")
	set, err := value.Bool(text)
	if !ok || err != nil {
		return false, badRequest("the only query parameter is " + name + "=true or " + name + "=false")
	}
	return set, nil
}
