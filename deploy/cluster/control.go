package cluster

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"sync"
	"syscall"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/httpcall"
)

// control serves the supervisor's address. Every request carries the token of
// the state file.
type control struct {
	sup      *Supervisor
	token    string
	listener net.Listener
	server   *http.Server
}

func newControl(s *Supervisor) (*control, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	c := &control{sup: s, token: rand.Text(), listener: l}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /state", c.state)
	mux.HandleFunc("POST /kill", c.kill)
	mux.HandleFunc("POST /start", c.start)
	mux.HandleFunc("POST /wipe", c.wipe)
	mux.HandleFunc("POST /add", c.add)
	mux.HandleFunc("POST /pause", c.pause)
	mux.HandleFunc("POST /release", c.release)
	mux.HandleFunc("POST /max-level", c.maxLevel)
	mux.HandleFunc("POST /probe", c.probe)
	mux.HandleFunc("POST /install", c.install)
	mux.HandleFunc("POST /stop", c.stop)
	c.server = &http.Server{Handler: c.authorized(mux), ReadHeaderTimeout: 5 * time.Second}
	return c, nil
}

func (c *control) address() string { return c.listener.Addr().String() }
func (c *control) serve()          { c.server.Serve(c.listener) }
func (c *control) close()          { c.server.Close(); c.listener.Close() }

func (c *control) authorized(next http.Handler) http.Handler {
	want := []byte("Bearer " + c.token)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), want) != 1 {
			http.Error(w, "the supervisor token from the state file is required", http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	})
}

func (c *control) state(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(c.sup.State())
}

func (c *control) kill(w http.ResponseWriter, r *http.Request) {
	signal, err := strconv.Atoi(r.FormValue("signal"))
	if err != nil || signal < 1 || signal > 64 {
		http.Error(w, "signal: want 1 to 64", http.StatusBadRequest)
		return
	}
	if name := r.FormValue("name"); name != Everything {
		answer(w, c.sup.Kill(name, syscall.Signal(signal)))
		return
	}
	answer(w, c.sup.KillAll(syscall.Signal(signal)))
}

func (c *control) wipe(w http.ResponseWriter, r *http.Request) {
	answer(w, c.sup.Wipe(r.Context(), r.FormValue("name")))
}

func (c *control) start(w http.ResponseWriter, r *http.Request) {
	if name := r.FormValue("name"); name != Everything {
		answer(w, c.sup.Start(r.Context(), name))
		return
	}
	answer(w, c.sup.StartAll(r.Context()))
}

func (c *control) add(w http.ResponseWriter, r *http.Request) {
	n, err := strconv.Atoi(r.FormValue("number"))
	if err != nil {
		http.Error(w, "number: want an integer", http.StatusBadRequest)
		return
	}
	if err := c.sup.cfg.Autoscale.refuseResize(); err != nil {
		answer(w, err)
		return
	}
	names, err := c.sup.Add(r.Context(), n, r.FormValue("zone"))
	if err != nil {
		answer(w, err)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(names)
}

// pause answers once the autoscaler has finished its step, and keeps it from the next until the client closes the response. So a client
// that dies cannot leave it paused.
func (c *control) pause(w http.ResponseWriter, r *http.Request) {
	_ = c.sup.lockSize(r.Context(), func() error { // it fails only if the client has gone
		if err := http.NewResponseController(w).Flush(); err != nil {
			return err
		}
		<-r.Context().Done()
		return nil
	})
}

func (c *control) release(w http.ResponseWriter, r *http.Request) {
	answer(w, c.sup.Release(r.FormValue("name")))
}

func (c *control) maxLevel(w http.ResponseWriter, r *http.Request) {
	level, err := strconv.ParseUint(r.FormValue("level"), 10, 32)
	if err != nil {
		http.Error(w, "level: want a number", http.StatusBadRequest)
		return
	}
	answer(w, c.sup.setMaxLevel(r.FormValue("name"), uint32(level)))
}

func (c *control) probe(w http.ResponseWriter, r *http.Request) {
	newest, err := c.sup.probeGames(r.Context(), r.FormValue("file"))
	if err != nil {
		answer(w, err)
		return
	}
	json.NewEncoder(w).Encode(newest)
}

func (c *control) install(w http.ResponseWriter, r *http.Request) {
	answer(w, c.sup.install(r.Context(), r.FormValue("file")))
}

func (c *control) stop(w http.ResponseWriter, _ *http.Request) {
	answer(w, nil)
	c.sup.stop()
}

// refusals are the errors that a client must be able to recognize, by the HTTP status that carries them.
var refusals = map[int]error{
	http.StatusNotFound: ErrUnknownProcess,
	http.StatusConflict: ErrRunning,
	http.StatusGone:     ErrNotRunning,
}

func answer(w http.ResponseWriter, err error) {
	if err == nil {
		w.WriteHeader(http.StatusNoContent)
		return
	}
	for status, kind := range refusals {
		if errors.Is(err, kind) {
			http.Error(w, err.Error(), status)
			return
		}
	}
	http.Error(w, err.Error(), http.StatusInternalServerError)
}

// refusal is an error of the supervisor, as the client received it.
type refusal struct {
	text string
	kind error // one of refusals, or nil
}

func (r refusal) Error() string { return r.text }
func (r refusal) Unwrap() error { return r.kind }

// Client controls a running supervisor.
type Client struct {
	// Insist is how long to retry a request while the coordinator has no leader (see operator.Links). Set it before the first call.
	Insist time.Duration
	// Force lets Scale drain nodes even if the others cannot carry the seated players.
	Force bool

	file           string // the state file
	address, token string
	http           *http.Client
}

// Open reads a state file and returns a client for its supervisor.
func Open(stateFile string) (*Client, error) {
	state, err := ReadState(stateFile)
	if err != nil {
		return nil, err
	}
	return &Client{file: stateFile, address: state.Control, token: state.Token, http: new(http.Client)}, nil
}

// State returns the current state of the cluster.
func (c *Client) State(ctx context.Context) (State, error) {
	var state State
	body, err := c.do(ctx, http.MethodGet, "/state", nil)
	if err != nil {
		return state, err
	}
	return state, json.Unmarshal(body, &state)
}

// Kill sends a signal to a process, or to all at once if name is Everything. It does not wait for the
// effect. The error is ErrNotRunning for a process that is down or was sent SIGKILL before.
func (c *Client) Kill(ctx context.Context, name string, signal syscall.Signal) error {
	_, err := c.do(ctx, http.MethodPost, "/kill", url.Values{"name": {name}, "signal": {strconv.Itoa(int(signal))}})
	return err
}

// Restart hot-restarts a gateway from the binary on disk, and waits until the new process has taken over.
func (c *Client) Restart(ctx context.Context, name string) error {
	pid := func() (int, error) {
		state, err := c.State(ctx)
		for _, p := range state.Processes {
			if p.Name == name && p.Role == roleGateway {
				return p.PID, nil
			}
		}
		return 0, errors.Join(err, fmt.Errorf("%s: %w", name, ErrUnknownProcess))
	}
	before, err := pid()
	if err != nil {
		return err
	}
	if err := c.Kill(ctx, name, syscall.SIGUSR2); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	for {
		now, err := pid()
		switch {
		case ctx.Err() != nil: // the select below reports the timeout
		case err != nil:
			return err
		case now == 0:
			return fmt.Errorf("%s %w any more", name, ErrNotRunning)
		case now != before:
			return nil
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return fmt.Errorf("%s did not restart and the old process is still serving; see its log (%w)", name, ctx.Err())
		}
	}
}

// Wipe kills a node and deletes its data.
func (c *Client) Wipe(ctx context.Context, name string) error {
	_, err := c.do(ctx, http.MethodPost, "/wipe", url.Values{"name": {name}})
	return err
}

// Start starts a stopped process, or all of them if name is Everything, and waits until it serves. If the
// process is still stopping, Start first waits for it to exit. The error is ErrRunning if it already serves,
// or does not exit.
func (c *Client) Start(ctx context.Context, name string) error {
	_, err := c.doWhileAlive(ctx, "/start", url.Values{"name": {name}})
	return err
}

// pauseAutoscaler waits until the autoscaler has finished its step. The autoscaler then starts and stops no node until ctx ends.
func (c *Client) pauseAutoscaler(ctx context.Context) error {
	ctx, giveUp := context.WithCancel(ctx)
	limit := time.AfterFunc(2*readyTimeout, giveUp)
	defer limit.Stop()
	req, err := c.request(ctx, http.MethodPost, "/pause", nil)
	if err != nil {
		return err
	}
	resp, err := c.http.Do(req)
	if err != nil {
		return fmt.Errorf("cannot pause the autoscaler: %w", err)
	}
	context.AfterFunc(ctx, func() { resp.Body.Close() })
	if resp.StatusCode != http.StatusOK && resp.StatusCode != http.StatusNotFound { // a supervisor of release 0.10.0 cannot pause
		return fmt.Errorf("cannot pause the autoscaler: %s", resp.Status)
	}
	return nil
}

// SetMaxLevel sets the highest cluster level that a node can run at, from its next start on, as if another
// build was installed. For tests.
func (c *Client) SetMaxLevel(ctx context.Context, name string, level uint32) error {
	_, err := c.do(ctx, http.MethodPost, "/max-level", url.Values{"name": {name}, "level": {strconv.FormatUint(uint64(level), 10)}})
	return err
}

// Stop shuts the cluster down and waits until it has cleaned up.
func (c *Client) Stop(ctx context.Context) error {
	if _, err := c.do(ctx, http.MethodPost, "/stop", nil); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	for {
		if state, err := ReadState(c.file); err != nil || state.Token != c.token {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("the cluster did not stop: %w", ctx.Err())
		case <-tick.C:
		}
	}
}

// maxAnswer limits a response of the supervisor, in bytes.
const maxAnswer = 1 << 20

// do sends a request that the supervisor answers within a fixed time.
func (c *Client) do(ctx context.Context, method, path string, form url.Values) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*readyTimeout)
	defer cancel()
	return c.send(ctx, method, path, form)
}

// doWhileAlive posts a request that starts nodes, which takes as long as their schema migration. It gives up if the supervisor stops responding.
func (c *Client) doWhileAlive(ctx context.Context, path string, form url.Values) ([]byte, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	var checking sync.WaitGroup
	defer checking.Wait()
	defer cancel(nil)
	checking.Go(func() {
		for retry.Sleep(ctx, readyTimeout) {
			if _, err := c.State(ctx); err != nil {
				cancel(err)
			}
		}
	})
	return c.send(ctx, http.MethodPost, path, form)
}

func (c *Client) request(ctx context.Context, method, path string, form url.Values) (*http.Request, error) {
	req, err := http.NewRequestWithContext(ctx, method, "http://"+c.address+path, bytes.NewBufferString(form.Encode()))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Authorization", "Bearer "+c.token)
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	return req, nil
}

func (c *Client) send(ctx context.Context, method, path string, form url.Values) ([]byte, error) {
	ctx, classify := httpcall.TrackMethod(ctx, method)
	req, err := c.request(ctx, method, path, form)
	if err != nil {
		return nil, err
	}
	resp, err := c.http.Do(req)
	if err != nil {
		return nil, fmt.Errorf("the supervisor is unreachable: %w", classify(err))
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxAnswer))
	if err != nil {
		return nil, classify(err)
	}
	if resp.StatusCode >= 300 {
		return nil, refusal{string(bytes.TrimSpace(body)), refusals[resp.StatusCode]}
	}
	return body, nil
}
