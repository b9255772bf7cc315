package scale

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"teahouse/bench/harness/target"
	"teahouse/bench/report"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
)

// Step is one change of the cluster's size and the quiet time after it, which is at least as long.
type Step struct {
	From int `json:"from"` // 0 = no change, only a measurement
	To   int `json:"to"`

	MovedS float64 `json:"moved_s"` // until the placement had converged
	RestS  float64 `json:"rest_s"`  // until the retiring shards' last tables had also ended
	Killed string  `json:"killed"`  // the node killed during the step; "" = none
	During Felt    `json:"during"`

	QuietS    float64    `json:"quiet_s"`
	Quiet     Felt       `json:"quiet"`
	Elections int        `json:"elections"`       // in the quiet period
	MovesPerS float64    `json:"moves_per_s"`     // in the quiet period
	CPU       report.CPU `json:"cpu_us_per_move"` // in the quiet period

	Tables     float64 `json:"tables_max_mean"`   // maximum over mean of tables per node, by weight; 1 = even
	TablesMean float64 `json:"tables_mean"`       // mean tables per node, by weight; placement aims at no more than 1.25 times this, plus one
	Replicas   float64 `json:"replicas_max_mean"` // maximum over mean of replicas per node, by weight
	Leaders    float64 `json:"leaders_max_mean"`  // maximum over mean of shards led per node, by weight
	Usage      Usage   `json:"usage"`             // the maximum of each figure over the nodes

	Busiest Work `json:"busiest_node"` // in the quiet period; the maximum of each figure
	Mean    Work `json:"mean_node"`
}

// Felt is the players' worst experience in a period.
type Felt struct {
	GapMS    float64 `json:"longest_gap_ms"` // longest wait for a move's reply
	OutageMS float64 `json:"longest_outage_ms"`
}

func (s *Scale) felt() Felt {
	ms := func(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }
	return Felt{ms(s.swarm.LongestGap()), ms(s.swarm.LongestOutage())}
}

// step resizes the cluster, unless from is 0, and then measures the quiet period, unless that is disabled.
func (s *Scale) step(ctx context.Context, from, to int) (step Step, err error) {
	step = Step{From: from, To: to}
	if from != 0 {
		if err := s.change(ctx, &step); err != nil {
			return step, err
		}
	}
	if s.cfg.Calm < 0 {
		return step, nil
	}
	s.swarm.Lap()
	terms, totals := s.target.Terms(ctx), s.totals(ctx)
	began, before, moves := time.Now(), s.spent(ctx), s.swarm.Moves()
	if !retry.Sleep(ctx, max(s.cfg.Calm, time.Duration(step.RestS*float64(time.Second)))) {
		return step, ctx.Err()
	}
	moves = s.swarm.Moves() - moves
	step.Quiet, step.QuietS = s.felt(), time.Since(began).Seconds()
	step.MovesPerS = float64(moves) / step.QuietS
	if moves > 0 {
		after := s.spent(ctx)
		step.CPU = report.CPU{
			Gateway: float64((after.Gateway - before.Gateway).Microseconds()) / float64(moves),
			Nodes:   float64((after.Nodes - before.Nodes).Microseconds()) / float64(moves),
			Swarm:   float64((after.Swarm - before.Swarm).Microseconds()) / float64(moves),
		}
	}
	step.Busiest, step.Mean = workBetween(totals, s.totals(ctx))
	if n := target.Elections(terms, s.target.Terms(ctx)); n != nil {
		step.Elections = *n
	}
	now, err := s.client.Nodes(ctx, nil)
	if err != nil {
		return step, err
	}
	step.Tables, step.TablesMean = unevenness(now.Nodes, func(n operator.Node) int { return n.Tables })
	step.Replicas, _ = unevenness(now.Nodes, func(n operator.Node) int { return n.Keeps })
	step.Leaders, _ = unevenness(now.Nodes, func(n operator.Node) int { return n.Leads })
	step.Usage, err = s.usage(ctx)
	return step, err
}

// change resizes the cluster under load.
func (s *Scale) change(ctx context.Context, step *Step) (err error) {
	ctx, cancel := context.WithTimeout(ctx, s.cfg.Heal)
	defer cancel()
	s.swarm.Lap()
	began := time.Now()
	moving, moved := context.WithCancel(ctx)
	defer moved()
	killed := make(chan error, 1)
	go func() {
		var err error
		step.Killed, err = s.kill(ctx, moving)
		killed <- err
	}()
	if step.From == step.To {
		err = s.renew(ctx, step.To)
	} else {
		err = s.bring(ctx, step.To)
	}
	moved()
	err = errors.Join(err, <-killed)
	if err == nil && step.Killed != "" { // the kill may have come after convergence
		err = s.bring(ctx, step.To)
	}
	if err != nil {
		return err
	}
	step.MovedS = time.Since(began).Seconds()
	if err := s.playedOut(ctx); err != nil {
		return err
	}
	step.RestS, step.During = time.Since(began).Seconds(), s.felt()
	return nil
}

// bring resizes the cluster to n nodes, and waits until it has converged and is healthy.
func (s *Scale) bring(ctx context.Context, n int) error {
	if err := s.resize(ctx, n); err != nil {
		return err
	}
	if err := s.client.AwaitRest(ctx, s.say); err != nil {
		return err
	}
	return s.client.AwaitHealthy(ctx)
}

// renew replaces the oldest of n nodes with a new one.
func (s *Scale) renew(ctx context.Context, n int) error {
	now, err := s.client.Nodes(ctx, nil)
	if err != nil {
		return err
	}
	if err := s.bring(ctx, n+1); err != nil {
		return err
	}
	oldest := now.Nodes[0].Name
	err = s.insist(ctx, func() error {
		_, err := s.client.Drain(ctx, &linkpb.Nodes{Drain: oldest, Shrink: true, Force: true})
		return err
	})
	if err == nil {
		err = s.client.AwaitGone(ctx, oldest, s.say)
	}
	if err != nil {
		return err
	}
	return s.bring(ctx, n)
}

// resize adds or drains nodes.
func (s *Scale) resize(ctx context.Context, n int) error {
	return s.insist(ctx, func() error {
		_, leave, err := s.client.Scale(ctx, n, "", s.say)
		if err == nil && len(leave) > 0 {
			err = s.client.AwaitGone(ctx, leave[len(leave)-1], s.say)
		}
		return err
	})
}

// insist retries do if kills are enabled, because a kill may have interrupted it.
func (s *Scale) insist(ctx context.Context, do func() error) error {
	for {
		err := do()
		if err == nil || s.cfg.Kill == "" {
			return err
		}
		s.cfg.Logger.Warn("restarting the step", "err", err)
		if !retry.Sleep(ctx, pollEvery) {
			return err
		}
	}
}

// playedOut waits until the retiring shards have finished their tables and closed, and until every other shard
// is led by its preferred node.
func (s *Scale) playedOut(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, s.cfg.Heal)
	defer cancel()
	for {
		if err := s.client.AwaitRest(ctx, s.say); err != nil {
			return err
		}
		now, err := s.client.Nodes(ctx, nil)
		if err != nil {
			return err
		}
		pending := slices.ContainsFunc(now.Shards, func(s operator.Shard) bool {
			return s.Retiring || s.Group != 0 && slices.Index(s.Replicas, s.Leader) != 0
		})
		if now.AtRest() && !pending {
			return nil
		}
		if !retry.Sleep(ctx, pollEvery) {
			return fmt.Errorf("a retiring shard still has running tables, or a leadership transfer is pending: %w", ctx.Err())
		}
	}
}

// pollEvery is the interval between cluster queries during a wait.
const pollEvery = 250 * time.Millisecond

func (s *Scale) say(what string) { s.cfg.Logger.Info("waiting", "for", what) }

// unevenness returns the maximum per-weight count over the nodes divided by the mean, and the mean. If all are 0, the ratio is 1.
func unevenness(nodes []operator.Node, has func(operator.Node) int) (ratio, mean float64) {
	var most float64
	sum, weights := 0, 0
	for _, n := range nodes {
		weight := max(1, int(n.Weight))
		sum, weights = sum+has(n), weights+weight
		most = max(most, float64(has(n))/float64(weight))
	}
	if sum == 0 {
		return 1, 0
	}
	mean = float64(sum) / float64(weights)
	return most / mean, mean
}
