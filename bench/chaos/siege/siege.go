// Package siege runs all attacks of bench/chaos/attack on a running cluster while legitimate players play. It checks that the
// attackers are rejected as expected and that the players are unaffected:
//
//	r, err := siege.Run(ctx, siege.Config{State: file})
//	r.Print(os.Stdout)
//	r.Broken()
//
// table.go lists the expected rejections of each attack, and the state that it must not change. The attacks on one listener
// run concurrently, each from its own address in 127.1.0.0/16, until the expected rejections are seen. The players come from
// 127.2.0.0/16. The cluster must trust neither range, and the machine must have these addresses, as Linux does. Latencies are
// reported but not checked, because they depend on the machine. Only loopback addresses are attacked. Only bench imports it.
package siege

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"teahouse/bench/chaos/attack"
	"teahouse/bench/harness/origin"
	"teahouse/bench/load/swarm"
)

// Config says what is attacked, and how hard. State or Addr must be set.
type Config struct {
	State       string   // the cluster's state file; optional if Addr is set
	Addr        string   // gateway address; overrides the state file's
	Status      []string // status endpoints, if there is no state file
	StatusToken string   // token for the Status endpoints, if they need one

	Players  int           // legitimate players; default 40
	Size     int           // connections of each attack; default 50
	Calm     time.Duration // baseline play without attacks; default 10 s
	Least    time.Duration // minimum duration of each attack; default 5 s
	Patience time.Duration // timeout for an attack's expected outcome; default 60 s
	Only     []string      // attacks by name, such as client/guests; empty = all

	Logger *slog.Logger // default: none
}

func (c Config) withDefaults() (Config, error) {
	if c.Players < 0 || c.Size < 0 || c.Calm < 0 || c.Least < 0 || c.Patience < 0 {
		return c, errors.New("siege: values must not be negative")
	}
	c.Players = cmp.Or(c.Players, 40)
	c.Size = cmp.Or(c.Size, 50)
	c.Calm = cmp.Or(c.Calm, 10*time.Second)
	c.Least = cmp.Or(c.Least, 5*time.Second)
	c.Patience = cmp.Or(c.Patience, time.Minute)
	c.Logger = cmp.Or(c.Logger, slog.New(slog.DiscardHandler))
	return c, nil
}

// Run executes the attacks. An error means that it could not; violated expectations are in the Report.
func Run(ctx context.Context, cfg Config) (r Report, err error) {
	cfg, err = cfg.withDefaults()
	if err != nil {
		return r, err
	}
	trials, err := choose(cfg.Only)
	if err != nil {
		return r, err
	}
	f, err := survey(ctx, cfg)
	if err != nil {
		return r, err
	}
	calm, err := players(cfg, cfg.Calm)
	if err != nil {
		return r, err
	}
	if r.Calm, err = calm.Run(ctx); err != nil {
		return r, err
	}
	besieged, err := players(cfg, forever)
	if err != nil {
		return r, err
	}
	both, ctx := errgroup.WithContext(ctx)
	both.Go(func() (err error) {
		r.Attacked, err = besieged.Run(ctx)
		return err
	})
	both.Go(func() error {
		defer besieged.Stop()
		select {
		case <-besieged.Playing():
		case <-ctx.Done():
			return ctx.Err()
		}
		for _, door := range listeners() {
			results, missing, err := f.storm(ctx, cfg, door, trials)
			if err != nil {
				return err
			}
			r.Attacks = append(r.Attacks, results...)
			if missing != "" {
				r.NotAttacked = append(r.NotAttacked, door+": "+missing)
			}
		}
		return nil
	})
	if err := both.Wait(); err != nil {
		return r, err
	}
	return r, r.omitted(cfg.Only)
}

// forever is the duration of the swarm under attack; it is stopped long before.
const forever = 24 * time.Hour

// players returns a swarm of legitimate players.
func players(cfg Config, lasts time.Duration) (*swarm.Swarm, error) {
	from := new(origin.Addresses)
	if err := from.Set("127.2.0.0/16"); err != nil {
		return nil, err
	}
	return swarm.New(swarm.Config{
		State: cfg.State, Addr: cfg.Addr, Status: cfg.Status, StatusToken: cfg.StatusToken,
		From: from, Players: cfg.Players, Duration: lasts, Pace: 100 * time.Millisecond, Hurry: true, Logger: cfg.Logger,
	})
}

// storm runs all attacks on one listener concurrently. If the listener has no known address, missing says why.
func (f *field) storm(ctx context.Context, cfg Config, door string, all []trial) (results []Result, missing string, err error) {
	var trials []trial
	for _, t := range all {
		if t.listener == door {
			trials = append(trials, t)
		}
	}
	places := f.places[door]
	if door == overHTTP || door == socket || door == player {
		places = f.places[client]
	}
	switch {
	case len(trials) == 0:
		return nil, "", nil
	case len(places) == 0:
		return nil, f.missing[door], nil
	}
	before, counted := f.facts(ctx), f.counters(ctx, door)
	results = make([]Result, len(trials))
	errs := make([]error, len(trials))
	var running sync.WaitGroup
	for i, t := range trials {
		running.Go(func() { results[i], errs[i] = f.try(ctx, cfg, t, places[i%len(places)], counted) })
	}
	running.Wait()
	if err := errors.Join(append(errs, ctx.Err())...); err != nil {
		return nil, "", err
	}
	changed := f.changes(ctx, before, cfg.Patience)
	for i := range results {
		for _, fact := range results[i].Unchanged {
			if what := changed[fact]; what != "" {
				results[i].Broken = append(results[i].Broken, what)
			}
		}
	}
	return results, "", nil
}

// try runs one attack until its expected rejections are seen, or until cfg.Patience has passed.
func (f *field) try(ctx context.Context, cfg Config, t trial, addr string, before map[string]float64) (Result, error) {
	r := Result{Attack: t.name(), Does: t.Does, Expected: t.expected(), Unchanged: t.unchanged}
	if len(f.pages) == 0 { // the facts come from the status endpoints
		r.Unchanged = nil
	}
	from := new(origin.Addresses)
	if err := from.Set(t.from); err != nil {
		return r, err
	}
	ctx, cancel := context.WithTimeout(ctx, cfg.Patience)
	defer cancel()
	began, looked := time.Now(), time.Time{}
	var counted map[string]float64
	met := func(s attack.Seen) bool {
		if t.counted() && time.Since(looked) > time.Second {
			counted, looked = f.counters(ctx, t.listener), time.Now()
		}
		r.Refused = t.evidence(s, before, counted)
		return len(r.Refused) == len(t.refusals)
	}
	target := attack.Target{Addr: addr, From: from, Size: cfg.Size, Authority: f.authority, Token: f.token, Expired: f.expired}
	if t.listener == admin {
		target.Token = f.operators
	}
	target.Enough = func(s attack.Seen) bool { return time.Since(began) >= cfg.Least && met(s) }
	var err error
	if r.Seen, err = t.Run(ctx, target); err != nil {
		return r, fmt.Errorf("siege: %s: %w", t.name(), err)
	}
	if !met(r.Seen) {
		r.Broken = append(r.Broken, "not rejected as expected")
	}
	if t.barred && r.Seen.Answered > 0 {
		r.Broken = append(r.Broken, fmt.Sprintf("%d were admitted", r.Seen.Answered))
	}
	if r.Seen.Stolen > 0 {
		r.Broken = append(r.Broken, fmt.Sprintf("%d replies exposed another player's data", r.Seen.Stolen))
	}
	if r.Seen.Caught > 0 {
		r.Broken = append(r.Broken, fmt.Sprintf("%d connections came to the attacker", r.Seen.Caught))
	}
	return r, nil
}
