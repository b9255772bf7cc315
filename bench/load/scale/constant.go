package scale

import (
	"context"
	"errors"
	"fmt"
	"time"

	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/pkg/base/retry"
)

// constantLoad measures each size of the plan with Config.PlayersPerNode players for each node. Running tables do not move
// between shards, so each size gets a new swarm. It stops at the first size that fails its audit.
func (s *Scale) constantLoad(ctx context.Context) (r Result, err error) {
	for _, nodes := range s.cfg.Plan {
		if s.stopped() {
			break
		}
		var step Step
		if step, r.Swarm, err = s.measureSize(ctx, nodes); err != nil {
			return r, fmt.Errorf("%d nodes: %w", nodes, err)
		}
		r.Steps = append(r.Steps, step)
		s.cfg.Report(step)
		if !r.Held() {
			break
		}
	}
	return r, nil
}

func (s *Scale) measureSize(ctx context.Context, nodes int) (step Step, sum report.Summary, err error) {
	resizing, resized := context.WithTimeout(ctx, s.cfg.Heal)
	defer resized()
	if err := s.bring(resizing, nodes); err != nil {
		return step, sum, err
	}
	if err := s.playedOut(resizing); err != nil {
		return step, sum, err
	}
	s.swarm, err = swarm.New(swarm.Config{
		State: s.cfg.State, Players: nodes * s.cfg.PlayersPerNode, Pace: s.cfg.Pace, Hurry: true, Seed: s.cfg.Seed, UntilStop: true, Logger: s.cfg.Logger,
		Queue: s.cfg.Play.Queue, Mode: s.cfg.Play.Mode, Binary: s.cfg.Play.Binary,
	})
	if err != nil {
		return step, sum, err
	}
	played := make(chan error, 1)
	go func() {
		var err error
		sum, err = s.swarm.Run(ctx)
		played <- err
	}()
	select {
	case <-s.swarm.Playing():
	case err := <-played:
		return step, sum, fmt.Errorf("swarm: %w", err)
	}
	retry.Sleep(ctx, min(s.cfg.Calm/2, maxWarmUp))
	if err = ctx.Err(); err == nil {
		step, err = s.step(ctx, 0, nodes)
	}
	s.swarm.Stop()
	if failed := <-played; failed != nil {
		err = errors.Join(err, fmt.Errorf("swarm: %w", failed))
	}
	return step, sum, err
}

// maxWarmUp limits the time that players get to reach their tables before a size is measured.
const maxWarmUp = 5 * time.Second
