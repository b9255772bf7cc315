package failover

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"syscall"
	"time"

	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
)

// longPlay is the duration of a try's swarm; it is stopped long before.
const longPlay = time.Hour

// undisturbed is the delay after a fault before nodes are polled, because status requests would take CPU from the elections.
// No precision is lost: nodes record when they began to serve.
const undisturbed = 100 * time.Millisecond

// try runs a swarm, injects the fault, restores the victim and audits.
func (f *Failover) try(ctx context.Context, number uint64) (Try, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if err := f.healthy(ctx); err != nil {
		return Try{}, err
	}
	s, err := swarm.New(swarm.Config{
		State: f.cfg.State, Addr: f.cfg.Addr, Players: f.cfg.Players, Hands: f.cfg.Hands, Pace: f.cfg.Pace, Hurry: true,
		Seed: f.cfg.Seed + number, Duration: longPlay, Acknowledged: f.cfg.Acknowledged, Logger: f.cfg.Logger,
		Timeline: &f.timeline, Progress: f.cfg.Progress, Queue: f.cfg.Play.Queue, Mode: f.cfg.Play.Mode, Binary: f.cfg.Play.Binary,
		Player: f.cfg.Play.Player,
	})
	if err != nil {
		return Try{}, err
	}
	type outcome struct {
		sum report.Summary
		err error
	}
	done := make(chan outcome, 1)
	go func() {
		sum, err := s.Run(ctx)
		done <- outcome{sum, err}
	}()
	select {
	case <-s.Playing():
	case o := <-done:
		return Try{}, fmt.Errorf("swarm: %w", o.err)
	}

	try, err := f.fault(ctx, s)
	if err != nil {
		cancel() // there is nothing to audit
		return Try{}, errors.Join(err, ignore((<-done).err, context.Canceled))
	}
	s.Stop()
	o := <-done
	if o.err != nil {
		return Try{}, fmt.Errorf("swarm: %w", o.err)
	}
	if err := o.sum.Incomplete(); err != nil {
		return Try{}, err
	}
	try.Signals, try.ScriptLimit = o.sum.Signals, o.sum.ScriptLimit
	try.Resumes, try.Departures, try.Snapshots = o.sum.Resumes, o.sum.Departures, o.sum.Snapshots
	try.GapMS, try.Disconnects, try.Audit = o.sum.LongestGapMS, o.sum.Disconnects, o.sum.Audit
	try.OutageMS, try.OutageCause, try.Felt = o.sum.LongestOutageMS, o.sum.Outages.Cause, o.sum.Outages.Felt
	try.Unreachable, try.NotAudited = o.sum.PromptsUnreachable, strings.Join(o.sum.NotAudited, "\n")
	try.Turnout, try.GeneratorShort = o.sum.Turnout, o.sum.GeneratorShort
	try.Moves, try.Hands = o.sum.MovesAcked, o.sum.HandsFinished
	return try, nil
}

func ignore(err, kind error) error {
	if errors.Is(err, kind) {
		return nil
	}
	return err
}

// fault injects the fault while s plays, waits until play resumes without the victim,
// restores it and waits until the cluster has healed.
func (f *Failover) fault(ctx context.Context, s *swarm.Swarm) (try Try, err error) {
	if !retry.Sleep(ctx, f.cfg.Warmup) {
		return try, ctx.Err()
	}
	if f.cfg.Role == Follower {
		if err := f.demote(ctx); err != nil {
			return try, err
		}
		s.ForgetGap() // demote may have restarted a node; do not attribute the resulting delays to the fault
	}
	v, err := f.choose(ctx)
	if err != nil {
		return try, err
	}
	try.Victim, try.Fault = v.name, f.cfg.Fault.String()
	busy := func() int { return s.Busy(v.serves) }
	if err := f.aim(ctx, busy); err != nil {
		return try, err
	}
	s.Lap() // exclude the initial burst, when all tables start at once
	began, moves := time.Now(), s.Moves()
	if err := f.hit(ctx, v); err != nil {
		return try, err
	}
	f.timeline.Mark(began, report.Fault, v.name+": "+f.cfg.Fault.String())
	try.InFlight = f.inFlight(ctx, busy)
	broken := true
	defer func() {
		if broken { // after an error, leave no stopped or missing process behind
			err = errors.Join(err, f.revive(context.WithoutCancel(ctx), v))
		}
	}()

	if f.cfg.Fault.Wipe {
		if err := f.client.Wipe(ctx, v.name); err != nil {
			return try, err
		}
	}

	if !retry.Sleep(ctx, time.Until(began.Add(undisturbed))) {
		return try, ctx.Err()
	}
	next, err := f.newLeaders(ctx, v, began)
	if err != nil {
		return try, err
	}
	try.LeaderMS, try.AllMS = next.first, next.last
	rest := max(f.cfg.Calm, time.Until(began.Add(f.cfg.Fault.Stop+f.cfg.Fault.Down)))
	if !retry.Sleep(ctx, rest) {
		return try, ctx.Err()
	}
	try.FaultGapMS, try.FaultOutMS = lap(s)
	if f.cfg.Role == Database && !f.cfg.Fault.None {
		if try.Outage, err = f.outage(ctx, s.Moves()-moves); err != nil {
			return try, err
		}
	}
	broken = false
	f.timeline.Mark(time.Now(), report.Back, v.name+" restarts")
	if err := f.revive(ctx, v); err != nil {
		return try, err
	}
	if try.Outage != nil {
		if try.Outage.DrainMS, err = f.drain(ctx); err != nil {
			return try, err
		}
	}
	if err := f.healthy(ctx); err != nil {
		return try, err
	}
	if try.DetectionMS, err = f.detection(ctx, v, began); err != nil {
		return try, err
	}
	retry.Sleep(ctx, f.cfg.Calm)
	err = ctx.Err()
	try.BackGapMS, try.BackOutMS = lap(s)
	try.HealGapMS, try.HealOutMS = max(try.FaultGapMS, try.BackGapMS), max(try.FaultOutMS, try.BackOutMS)
	if err == nil && f.cfg.Fault.Wipe {
		err = f.prove(ctx, s, v)
	}
	return try, err
}

// lap returns the longest gap and outage since the last lap, in milliseconds.
func lap(s *swarm.Swarm) (gap, outage float64) {
	defer s.Lap()
	return float64(s.LongestGap().Microseconds()) / 1000, float64(s.LongestOutage().Microseconds()) / 1000
}

// hit injects the fault. For a wipe it only kills: the caller deletes the data after counting the moves in flight.
func (f *Failover) hit(ctx context.Context, v victim) error {
	switch {
	case f.cfg.Fault.None:
		return nil
	case f.cfg.Fault.Disk != "":
		return Spoil(ctx, f.pages, v.process, f.cfg.Fault)
	}
	return f.client.Kill(ctx, v.name, f.cfg.Fault.signal())
}

// aim waits up to aimFor until moves are in flight on the victim, so that the fault hits some.
func (f *Failover) aim(ctx context.Context, busy func() int) error {
	deadline := time.Now().Add(aimFor)
	for busy() < 2 && time.Now().Before(deadline) {
		if !retry.Sleep(ctx, 50*time.Microsecond) {
			return ctx.Err()
		}
		if time.Until(deadline) < aimFor/2 && busy() > 0 {
			return nil // after half of the time, one move in flight is enough
		}
	}
	return nil
}

const aimFor = 2 * time.Second

// inFlight counts the unanswered moves just after the fault. Some faults, such as the loss of a follower or a graceful shutdown,
// do not block moves, so the count may be 0 by chance. For those, it waits up to Config.Calm for a move in flight.
func (f *Failover) inFlight(ctx context.Context, busy func() int) (n int) {
	deadline := time.Now().Add(f.cfg.Calm)
	waits := f.cfg.Fault.None || f.cfg.Fault.Term || f.cfg.Role == Follower || f.cfg.Role.isExternal()
	for {
		n = busy()
		if n > 0 || !waits || time.Now().After(deadline) {
			return n
		}
		if !retry.Sleep(ctx, 50*time.Microsecond) {
			return n
		}
	}
}

// revive ends the fault.
func (f *Failover) revive(ctx context.Context, v victim) error {
	switch {
	case f.cfg.Fault.None:
		return nil
	case f.cfg.Fault.Disk != "":
		return f.clearDiskFault(ctx, v)
	case f.cfg.Fault.Stop > 0:
		return f.client.Kill(ctx, v.name, syscall.SIGCONT)
	}
	return f.start(ctx, v.name)
}

func (f *Failover) start(ctx context.Context, name string) error {
	err := f.client.Start(ctx, name)
	if errors.Is(err, cluster.ErrRunning) && isRunning(ctx, f.client, name) {
		return nil // a supervisor with --respawn was faster
	}
	return err
}

func isRunning(ctx context.Context, c *cluster.Client, name string) bool {
	state, err := c.State(ctx)
	if err != nil {
		return false
	}
	for _, p := range state.Processes {
		if p.Name == name {
			return p.Runs()
		}
	}
	return false
}

// healthy waits until every group has a leader and its replicas have caught up.
func (f *Failover) healthy(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, f.cfg.Heal)
	defer cancel()
	return f.client.AwaitHealthy(ctx)
}

// serves says whether a move at table, sent through gateway, needs the victim.
func (v victim) serves(table game.TableID, gateway string) bool {
	switch v.role {
	case roleGateway:
		return gateway == v.name
	case string(Database), string(Registry), string(All):
		return true
	}
	return v.groups[uint32(table.Shard())] || v.follows[uint32(table.Shard())]
}
