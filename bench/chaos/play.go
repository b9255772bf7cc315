package chaos

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"teahouse/bench/chaos/failover"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/deploy/systest/netlab"
	"teahouse/pkg/admin/operator"
)

// play executes the plan while the swarm runs.
type play struct {
	cfg    Config
	lab    *netlab.Lab
	client *cluster.Client
	swarm  *swarm.Swarm
	watch  *watch

	timeline *report.Recorder

	sections []Section
	begun    time.Time // start of the current section
	moves    int       // move count at the start of the current section
	terms    int       // Raft term count at the start of the current section

	faults faults
	crowd  crowd
}

// run executes the steps. It returns when Calm has passed after the last one, when ctx is done, or when a step fails.
func (p *play) run(ctx context.Context) ([]Section, error) {
	if !p.warm(ctx) {
		return nil, nil
	}
	begun := time.Now()
	p.faults.begun = begun
	p.begin("the start")
	defer p.end()
	defer p.crowd.leave()
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	steps, before := p.cfg.Plan.Steps, 0
	timer := time.NewTimer(steps[0].At)
	defer timer.Stop()
	var over <-chan time.Time // nil until the last step is taken, however late
	for {
		now := Second{}
		select {
		case <-ctx.Done():
			return p.sections, nil
		case <-over:
			return p.sections, nil
		case <-timer.C:
			now.Step = steps[0].Text
		case <-tick.C:
		}
		moves := p.swarm.Moves()
		now.At, now.Moves, now.Outage = time.Since(begun), moves-before, p.swarm.LongestOutage()
		now.Replicas = p.watch.latest()
		before = moves
		p.crowd.note(time.Now(), moves)
		p.cfg.Report(now)
		if now.Step == "" {
			continue
		}
		p.end()
		p.timeline.Mark(time.Now(), steps[0].kind(), steps[0].Text)
		p.faults.note(time.Now(), steps[0])
		if err := p.take(ctx, steps[0]); err != nil {
			return p.sections, fmt.Errorf("%s: %w", steps[0].Text, err)
		}
		p.begin(steps[0].Text)
		if steps = steps[1:]; len(steps) > 0 {
			timer.Reset(time.Until(begun.Add(steps[0].At)))
		} else {
			over = time.After(Calm)
		}
	}
}

// warm waits for half as many moves or signals as there are players: a fault on an idle cluster would show nothing.
func (p *play) warm(ctx context.Context) bool {
	select {
	case <-p.swarm.Playing():
	case <-ctx.Done():
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for ctx.Err() == nil && p.swarm.Actions() < p.cfg.Players/2 {
		time.Sleep(20 * time.Millisecond)
	}
	return ctx.Err() == nil
}

func (p *play) begin(after string) {
	p.begun, p.moves, p.terms = time.Now(), p.swarm.Moves(), p.watch.latest().Terms
	p.swarm.Lap()
	p.sections = append(p.sections, Section{After: after})
}

func (p *play) end() {
	s := &p.sections[len(p.sections)-1]
	s.Seconds, s.Moves = time.Since(p.begun).Seconds(), p.swarm.Moves()-p.moves
	s.OutageMS = float64(p.swarm.LongestOutage().Microseconds()) / 1000
	replicas := p.watch.latest()
	s.Terms, s.Behind = replicas.Terms-p.terms, replicas.Behind
	s.GapMS = float64(p.swarm.LongestGap().Microseconds()) / 1000
}

func (p *play) take(ctx context.Context, s Step) error {
	if signal, ok := signals[s.Action]; ok {
		return p.each(s.From, func(name string) error { return p.client.Kill(ctx, name, signal) })
	}
	switch s.Action {
	case "mend":
		p.lab.Mend()
	case "wipe":
		return p.each(s.From, func(name string) error { return p.client.Wipe(ctx, name) })
	case "disk":
		return p.each(s.From, func(name string) error { return p.spoil(ctx, name, s.Disk) })
	case "add":
		_, err := p.client.Add(ctx, 1, "")
		return err
	case "moving":
		return p.moving(ctx)
	case "overload":
		before := p.sections[len(p.sections)-1]
		return p.crowd.come(ctx, float64(before.Moves)/before.Seconds)
	case "relief":
		p.crowd.leave()
	case "address":
		return p.lab.Move(virtual, s.From[0])
	case "start":
		return p.each(s.From, func(name string) error { return p.client.Start(ctx, name) })
	default:
		for _, from := range s.From {
			for _, to := range s.To {
				p.lab.Set(host(from), host(to), s.Line)
				if s.Action == "between" {
					p.lab.Set(host(to), host(from), s.Line)
				}
			}
		}
	}
	return nil
}

func (p *play) spoil(ctx context.Context, name string, fault failover.Fault) error {
	state, err := p.client.State(ctx)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(state.Processes, func(p cluster.Process) bool { return p.Name == name && p.Runs() })
	if i < 0 {
		return fmt.Errorf("%s is not running", name)
	}
	return failover.Spoil(ctx, state.Pages(), state.Processes[i], fault)
}

// kind returns the step's marker kind on a timeline.
func (s Step) kind() string {
	switch s.Action {
	case "mend", "start", "add", "cont", "relief":
		return report.Back
	}
	return report.Fault
}

// moving waits until a replica is being copied to a node.
func (p *play) moving(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, patience, errors.New("no replica is being moved"))
	defer cancel()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for {
		now, err := p.client.Nodes(ctx, nil)
		if err == nil && slices.ContainsFunc(now.Shards, func(s operator.Shard) bool { return len(s.Filling) > 0 }) {
			return nil
		}
		select {
		case <-ctx.Done():
			return errors.Join(context.Cause(ctx), err)
		case <-tick.C:
		}
	}
}

func (p *play) each(names []string, do func(name string) error) error {
	for _, name := range names {
		if err := do(name); err != nil {
			return err
		}
	}
	return nil
}

// host is the lab's name of a plan's host.
func host(name string) string {
	if name == Clients {
		return netlab.Here
	}
	return name
}
