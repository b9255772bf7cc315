package placement

import (
	"fmt"
	"slices"
)

// failed reports whether a member's replicas are to be rebuilt elsewhere. That pauses as soon as the member is healthy again.
func (p *planner) failed(name string) bool {
	return p.members[name].Failed && !p.members[name].Starting
}

// broken reports whether a node's replica of a shard is to be rebuilt elsewhere.
func (p *planner) broken(s Shard, name string) bool {
	return p.failed(name) || slices.Contains(s.Broken, name)
}

// stuck reports whether a shard cannot finish a move as planned. Such a move copies nothing, and must not hold up others.
func (p *planner) stuck(s Shard) bool {
	return s.Leaderless || slices.ContainsFunc(s.Filling, func(name string) bool { return p.broken(s, name) })
}

// repair replaces broken replicas. Their nodes stay members, and a shard keeps a broken replica until it has a successor.
func (p *planner) repair() (wait Step) {
	for _, s := range p.Shards {
		for _, name := range s.Replicas {
			if !p.broken(s, name) || !p.stays(name) {
				continue
			}
			switch next := p.successor(s, name); {
			case s.Leaderless:
				wait.Why = fmt.Sprintf("shard %d has no leader, so its replica on %s cannot be rebuilt", s.ID, name)
			case next == "":
				wait.Why = p.lack(fmt.Sprintf("shard %d instead of %s", s.ID, name))
			case s.Moving && len(s.Filling) > 0 || p.busy(next):
				wait.Why = fmt.Sprintf("waiting to rebuild the replicas of %s", name)
			default:
				return p.replace(s, name, next, "instead of "+name+", which has failed")
			}
		}
	}
	return wait
}

// unreliable reports whether a member's replicas are to move because it is on probation. They stay while most members are, because
// the few others could not carry the load.
func (p *planner) unreliable(name string) bool {
	if p.members[name].Probation == "" || !p.stays(name) {
		return false
	}
	onProbation := 0
	for _, other := range p.stay {
		onProbation += truth(p.members[other].Probation != "")
	}
	return onProbation <= len(p.active)
}

// inGrace reports whether a member with replicas has just become unreachable, and may be about to fail.
func (p *planner) inGrace(m Member) bool {
	return !m.Fit && !m.Starting && !m.Failed && m.Probation == "" && p.stays(m.Name) && p.hosts(m.Name)
}

// evacuate moves replicas from unreliable members to healthy ones. A replica that no healthy member can take stays, and holds up nothing.
func (p *planner) evacuate() (wait Step) {
	if slices.ContainsFunc(p.Members, p.inGrace) { // keep the spare nodes for a member that may be about to fail
		return wait
	}
	for _, s := range p.Shards {
		for _, name := range s.Replicas {
			if s.Leaderless || !p.unreliable(name) {
				continue
			}
			switch next := p.best(s, without(s.Replicas, name)); {
			case next == "", slices.Contains(s.Barred, next):
			case s.Moving || p.busy(next):
				wait.Why = fmt.Sprintf("waiting to rebuild the replicas of %s", name)
			default:
				return p.replace(s, name, next, "instead of "+name+", which is on probation")
			}
		}
	}
	return wait
}

// starting says which member is about to become fit, or returns "".
func (p *planner) starting() string {
	for _, name := range p.stay {
		if p.members[name].Starting {
			return "waiting for " + name + " to catch up"
		}
	}
	return ""
}

// lack says why no node can host something yet.
func (p *planner) lack(what string) string {
	if why := p.starting(); why != "" {
		return why
	}
	if len(p.reserve) > 0 {
		return fmt.Sprintf("no other healthy node can host %s while %s is on probation", what, p.reserve[0])
	}
	return "no other healthy node can host " + what
}

// pause says why rebalancing must wait, or returns "". An unhealthy member that hosts nothing is no reason.
func (p *planner) pause() string {
	for _, name := range p.stay {
		switch m := p.members[name]; {
		case m.Fit, m.Starting, !p.hosts(name) && p.enough():
		case m.Stopping && p.enough():
			return name + " is stopping or has stopped: waiting for it to return before its replicas are rebuilt"
		case m.Stopping:
			return name + " is stopping or has stopped, and too few nodes stay: waiting for a node to return, or for a new one"
		case m.Halted:
			return name + " has a halted replica: see its /readyz"
		case !p.enough():
			return name + " is unreachable: waiting for it to return, or for a new node"
		default:
			return name + " is unreachable: waiting for it to return before its replicas are rebuilt"
		}
	}
	if p.Replacing != "" {
		return p.Replacing + " has a new disk, which is receiving its replicas"
	}
	if why := p.starting(); why != "" {
		return why
	}
	for _, s := range p.Shards {
		switch {
		case s.Moving:
		case s.Leaderless:
			return fmt.Sprintf("shard %d has no leader", s.ID)
		case s.Problem != "":
			return s.Problem
		}
	}
	return ""
}
