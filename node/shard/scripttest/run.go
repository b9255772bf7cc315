// Package scripttest plays hands of a scripted game without a cluster, as package typedtest does for a Go game. It uses
// a node's own worker pool and turn logic, so it accepts exactly what a node accepts.
package scripttest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"teahouse/node/shard/scriptpool"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/gamecase"
)

// Config describes a test. Its strings are JSON, and may be empty.
type Config struct {
	Hands    int // hands to play at each table size
	Seed     uint64
	Rules    string   // options; empty = alternate between the defaults and random values
	Data     string   // the table's setup data
	SeatData []string // the seats' setup data, assigned round-robin
	Moves    []string // moves to try where the game lists none
	Cases    string   // a directory, not JSON, with cases to replay first; empty = gamecase.Dir

	Inventories []string // the seats' inventories, assigned round-robin; none = the initial one
	Requests    []string // a player's requests, which change each inventory in this order before the hands
}

func (c *Config) check() error {
	if c.Hands < styles {
		return fmt.Errorf("%d hands, want at least %d", c.Hands, styles)
	}
	flags := map[string][]string{
		"rules": {c.Rules}, "setup-data": {c.Data}, "seat-data": c.SeatData, "move": c.Moves, "inventory": c.Inventories, "request": c.Requests,
	}
	for _, flag := range slices.Sorted(maps.Keys(flags)) {
		for _, text := range flags[flag] {
			if text != "" && !json.Valid([]byte(text)) {
				return fmt.Errorf("--%s %.100q is not JSON; a string needs double quotes", flag, text)
			}
		}
	}
	return nil
}

// Run tests the game of a pool, whose Logger and Notice it replaces. Warnings, exceptions and a summary go to out.
func Run(ctx context.Context, pool scriptpool.Config, cfg Config, out io.Writer) error {
	if err := cfg.check(); err != nil {
		return err
	}
	var mu sync.Mutex
	var notices atomic.Int64
	print := func(text string) {
		mu.Lock()
		defer mu.Unlock()
		fmt.Fprintln(out, text)
	}
	output := &scriptOutput{print: print}
	pool.Logger = slog.New(output)
	pool.Notice = func(text string) {
		notices.Add(1)
		print(text)
	}
	workers, err := scriptpool.Start(ctx, pool)
	output.release(err)
	if err != nil {
		return err
	}
	defer workers.Close()
	w := &traced{Worker: workers}
	g, err := script.New(w)
	if err != nil {
		return err
	}

	if err := replayCases(direct{g, ctx}, cmp.Or(cfg.Cases, gamecase.Dir), print); err != nil {
		return err
	}

	second, err := startSecond(ctx, pool)
	if err != nil {
		return fmt.Errorf("a second process of the script: %w", err)
	}
	defer second.Close()
	quiet := &traced{Worker: second}
	silent, err := script.New(quiet)
	if err != nil {
		return err
	}
	p := newPlayer(direct{g, ctx}, second, cfg)
	p.inventories, err = inventories(g, cfg, print)
	if err != nil {
		return err
	}
	played, least := 0, g.Traits().MinSeats
	for _, seats := range slices.Compact([]int{least, (least + g.Seats()) / 2, g.Seats()}) {
		report := func(text string) { print(fmt.Sprintf("%s: %d seats: %s", g.Name(), seats, text)) }
		s, err := p.setup(seats, cfg.Rules)
		if err != nil {
			report(fmt.Sprintf("skipped: %q", err))
			continue
		}
		played++
		if err = p.playTable(s, report); err != nil {
			p.warn(print)
			return fmt.Errorf("%w\n%s", err, w.last())
		}
		if played > 1 {
			continue
		}
		p.junkFinding, err = sendJunk(direct{silent, ctx}, s, cfg)
		if err != nil {
			_, _ = w.Call(ctx, &quiet.request) // it fails again, and this worker prints the exception
			p.warn(print)
			return fmt.Errorf("%w\n%s", err, quiet.last())
		}
	}
	if !g.Checks() {
		print(g.Name() + ": warning: " + scriptpool.OutdatedLibrary)
	}
	verdict := ": ok"
	if p.warn(print) || !g.Checks() {
		verdict += ", but see the warnings above"
	}
	switch {
	case notices.Load() > 0:
		return errors.New("the game has warnings or exceptions; see above")
	case played == 0:
		return errors.New("every setup was refused; see --rules, --setup-data and --seat-data")
	}
	print(g.Name() + verdict)
	return nil
}

// startSecond starts a silent process whose views are compared with the first one's. It has another hash seed, because a fixed seed
// keeps the order of Python's sets only within one version of Python.
func startSecond(ctx context.Context, pool scriptpool.Config) (*scriptpool.Pool, error) {
	pool.Command.Env = append([]string{"PYTHONHASHSEED=1"}, pool.Command.Env...)
	pool.Workers, pool.Notice, pool.Logger = 1, nil, slog.New(slog.DiscardHandler)
	return scriptpool.Start(ctx, pool)
}

// replayCases replays a game's cases in a directory, and prints the result of each.
func replayCases(g game.Game, dir string, print func(string)) error {
	paths, err := gamecase.Files(dir)
	if errors.Is(err, fs.ErrNotExist) && filepath.Base(dir) == gamecase.Dir { // a project need not have cases
		_, err = os.Stat(filepath.Dir(dir))
	}
	if err != nil {
		return fmt.Errorf("cases: %w", err)
	}
	failed := 0
	for _, path := range paths {
		c, err := gamecase.Read(path)
		if err != nil {
			return err
		}
		result := "ok"
		if c.Game != g.Name() {
			result = fmt.Sprintf("skipped, because it is a case of %.64q", c.Game)
		} else if err := c.Replay(g); err != nil {
			result = "FAILED: " + err.Error()
			failed++
		}
		print(scriptpool.Printable(fmt.Sprintf("%s: %s: %s", g.Name(), path, result)))
	}
	if failed > 0 {
		return fmt.Errorf("%d of %d cases failed; see above", failed, len(paths))
	}
	return nil
}

// traced keeps the last request. It is not safe for concurrent use.
type traced struct {
	script.Worker
	request script.Request
}

func (w *traced) Call(ctx context.Context, r *script.Request) (*script.Reply, error) {
	w.request = *r
	return w.Worker.Call(ctx, r)
}

// last describes the last request, so that the author can repeat it.
func (w *traced) last() string {
	r := &w.request
	text := "the last call: " + scriptpool.Function(r.Op, w.Describe().AfterHand)
	if r.Op != script.Conclude {
		text += fmt.Sprint(" for seat ", r.Seat)
	}
	text += fmt.Sprintf(", options %s", r.Options)
	if r.Totals != nil {
		text += fmt.Sprintf(", hand %d, totals %s", r.Hand, r.Totals)
	}
	if r.Carried != nil {
		text += fmt.Sprintf(", carried %.2000s", r.Carried)
	}
	if r.Move != nil {
		text += fmt.Sprintf(", move %.200s", r.Move)
	}
	if r.State != nil {
		text += fmt.Sprintf(", state %.2000s", r.State)
	}
	return text
}

// scriptOutput is a log handler that passes on only what the script prints. It holds the lines back until the script has started.
type scriptOutput struct {
	print func(string)

	mu       sync.Mutex
	released bool
	held     []string // the pool limits a worker's lines per second, and the time of its start
}

func (*scriptOutput) Enabled(context.Context, slog.Level) bool { return true }
func (o *scriptOutput) WithAttrs([]slog.Attr) slog.Handler     { return o }
func (o *scriptOutput) WithGroup(string) slog.Handler          { return o }

func (o *scriptOutput) Handle(_ context.Context, r slog.Record) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	for a := range r.Attrs {
		if r.Level == slog.LevelInfo && a.Key == "text" {
			o.held = append(o.held, scriptpool.Printable(a.Value.String()))
		}
	}
	if o.released {
		o.flushLocked()
	}
	return nil
}

// release passes on the held lines, except the last ones if the error of the start quotes them.
func (o *scriptOutput) release(startErr error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for startErr != nil && len(o.held) > 0 && strings.Contains(startErr.Error(), o.held[len(o.held)-1]) {
		o.held = o.held[:len(o.held)-1]
	}
	o.released = true
	o.flushLocked()
}

func (o *scriptOutput) flushLocked() {
	for _, line := range o.held {
		o.print("printed: " + line)
	}
	o.held = nil
}
