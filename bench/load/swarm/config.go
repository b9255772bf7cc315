package swarm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"strings"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/games/proof"
	"teahouse/bench/harness/origin"
	"teahouse/bench/harness/target"
	"teahouse/bench/report"
	"teahouse/node/shard/scriptpool"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// Config configures a swarm. Only State or Addr must be set.
type Config struct {
	State       string   // the cluster's state file; optional if Addr is set
	Addr        string   // gateway address; overrides that of the state file
	DB          string   // DSN of the database; overrides that of the state file
	Status      []string // status endpoints of nodes and gateways, for use without a state file
	StatusToken string   // token for the status endpoints, if they need one

	From *origin.Addresses // source addresses, one per player; nil = chosen by the system
	// Dial replaces From for all connections, for a simulation. Run then does not check first that a gateway answers.
	Dial func(ctx context.Context, addr string) (net.Conn, error)

	Players     int           // at the start of steady play; default 200
	MaxPlayers  int           // limit of Swarm.Resize; default Players
	Stages      []Stage       // the course of steady play, instead of Players and Duration
	Duration    time.Duration // length of steady play, from when all are logged in; default 30 s
	UntilStop   bool          // steady play lasts until Stop is called; Duration is then used only for progress reports
	Queue       string        // default "bench"
	Mode        string        // mode of the queue; "" = its first
	Mix         []Share       // several queues, instead of Queue and Mode
	Binary      string        // node binary with the mode's game, if that is not built in; default: that of the state file
	Player      string        // command of a player script, or of a scripted game for its bot; "" = the bot of a local cluster's game
	Hands       uint32        // hands per round; default 1, which in an open-ended mode selects the mode's own number
	Stay        float64       // mean number of hands after which a player leaves an open table; default 5
	Vanish      float64       // share of departures from open tables in which the player disconnects and keeps the chair, from 0 to 1
	Drop        float64       // share of the players who drop their connections without a goodbye and resume, from 0 to 1
	DropEvery   time.Duration // mean time between two drops of such a player; default 30 s
	Pace        time.Duration // mean thinking time, exponential; 0 = at once
	Rate        float64       // moves a second of all players together, instead of Pace: an open loop; 0 = none
	SpawnRate   float64       // logins per second; 0 = unlimited
	ArrivalRate float64       // players a second who log in and play without waiting for the others, instead of SpawnRate; 0 = none
	Seed        uint64        // seed for think times and the players' random choices
	Grace       time.Duration // limit of the wind-down; default 60 s plus the time for which it holds moves back or a timed phase runs, 30 min at most

	// Hurry is for a swarm that only witnesses a fault. Its wind-down speeds up while the cluster keeps up, and any round that is still
	// open at its end fails the audit.
	Hurry bool

	// Ranked lets the players appear on the leaderboards like any other guests.
	Ranked bool

	LoginTimeout time.Duration // the ramp-up fails when no login succeeds for this long; default 60 s
	Memory       int           // bytes of received messages that wait for their audit; default 256 MiB
	Auditors     int           // number of audit workers; default 2

	// Acknowledged is called, from any goroutine, for each acknowledged move, once its
	// player has left the table. May be nil.
	Acknowledged func(game.TableID, game.PlayerID, audit.Move)

	// LostTurn is called, from any goroutine, for each lost turn that the audit finds. May be nil.
	LostTurn func(audit.LostTurn)

	// Answered is called, from any goroutine, with a move's latency and whether its player has ever lost its connection. May be nil.
	Answered func(took time.Duration, cut bool)

	// Proof is called, from any goroutine, for each hand that a player has played. If it is set,
	// players answer commitments with nonces. May be nil.
	Proof func(*proof.Record)

	// Timeline records the run, and appears in the summary. Several swarms may share it in sequence; the caller then marks the faults.
	// If it is nil, the swarm makes its own, and marks the processes that stop and return.
	Timeline *report.Recorder

	Profile  io.Writer      // gets a CPU profile of the play; nil = none
	Progress func(Progress) // called about once a second; may be nil
	Logger   *slog.Logger   // default: none
}

// Endless is the Config.Duration of a run that lasts until it is stopped.
const Endless = 100 * 365 * 24 * time.Hour

// Length returns the planned length of steady play.
func (c Config) Length() time.Duration {
	length, _ := span(c.Stages)
	return cmp.Or(length, c.Duration)
}

// Title describes the load in a few words.
func (c Config) Title() string {
	if _, peak := span(c.Stages); peak > 0 {
		return fmt.Sprintf("up to %d players for %v", peak, c.Length())
	}
	if c.Duration == Endless {
		return fmt.Sprintf("%d players until stopped", c.Players)
	}
	return fmt.Sprintf("%d players for %v", c.Players, c.Duration)
}

func (c Config) withDefaults() (Config, error) {
	if err := (target.Target{State: c.State, Addr: c.Addr}).Check("swarm"); err != nil {
		return c, err
	}
	if c.Players < 0 || c.MaxPlayers < 0 || c.DropEvery < 0 || c.Duration < 0 || c.Pace < 0 || !(c.Rate >= 0) || !(c.Stay >= 0) || !(c.SpawnRate >= 0) || !(c.ArrivalRate >= 0) || c.Grace < 0 || c.LoginTimeout < 0 || c.Memory < 0 || c.Auditors < 0 {
		return c, errors.New("swarm: values must not be negative")
	}
	if !(c.Vanish >= 0 && c.Vanish <= 1) {
		return c, errors.New("swarm: --vanish is a share from 0 to 1")
	}
	if !(c.Drop >= 0 && c.Drop <= 1) {
		return c, errors.New("swarm: --drop is a share from 0 to 1")
	}
	if c.DropEvery > 0 && c.DropEvery < minDropEvery {
		return c, fmt.Errorf("swarm: --drop-every must be at least %v", minDropEvery)
	}
	if c.Stages != nil {
		if c.Players > 0 || c.Duration > 0 || c.SpawnRate > 0 || c.ArrivalRate > 0 {
			return c, errors.New("swarm: --stages sets the players over time; leave out --players, --duration, --spawn-rate and --arrival-rate")
		}
		if c.Rate > 0 {
			return c, errors.New("swarm: --rate needs all players from the start; with --stages, use --pace")
		}
		c.Players = 1
		c.Duration, c.MaxPlayers = span(c.Stages)
	}
	if c.Player != "" {
		if _, err := scriptpool.ParseCommand(c.Player); err != nil {
			return c, fmt.Errorf("swarm: --player: %w", err)
		}
		if c.Rate > 0 {
			return c, errors.New("swarm: a script decides when its players move; with --player, use --pace instead of --rate")
		}
	}
	if c.Mix != nil && (c.Queue != "" || c.Mode != "") {
		return c, errors.New("swarm: --mix names the queues and their modes; leave out --queue and --mode")
	}
	if c.ArrivalRate > 0 && c.SpawnRate > 0 {
		return c, errors.New("swarm: --arrival-rate and --spawn-rate are two kinds of ramp-up; choose one")
	}
	if c.ArrivalRate > 0 && c.Rate > 0 {
		return c, errors.New("swarm: --rate needs all players from the start; with --arrival-rate, use --pace")
	}
	if c.Queue == "" && c.Mix == nil {
		c.Queue = store.LoadTestQueue
	}
	unranked := func(s Share) bool { return strings.HasPrefix(s.Queue+"/", store.LoadTestQueue+"/") }
	if c.Ranked && (c.Queue == store.LoadTestQueue || slices.ContainsFunc(c.Mix, unranked)) {
		return c, errors.New("swarm: rounds in the queue bench reach no leaderboard; with --ranked, choose another with --queue")
	}
	c.Players = cmp.Or(c.Players, 200)
	c.MaxPlayers = max(c.MaxPlayers, c.Players)
	if c.MaxPlayers < len(c.Mix) {
		return c, fmt.Errorf("swarm: %d players are too few for the %d queues of --mix", c.MaxPlayers, len(c.Mix))
	}
	c.DropEvery = cmp.Or(c.DropEvery, 30*time.Second)
	c.Duration = cmp.Or(c.Duration, 30*time.Second)
	c.Hands = cmp.Or(c.Hands, 1)
	c.Stay = cmp.Or(c.Stay, 5)
	c.LoginTimeout = cmp.Or(c.LoginTimeout, 60*time.Second)
	c.Memory = cmp.Or(c.Memory, 256<<20)
	c.Auditors = cmp.Or(c.Auditors, 2)
	if c.Acknowledged == nil {
		c.Acknowledged = func(game.TableID, game.PlayerID, audit.Move) {}
	}
	c.Logger = cmp.Or(c.Logger, slog.New(slog.DiscardHandler))
	return c, nil
}
