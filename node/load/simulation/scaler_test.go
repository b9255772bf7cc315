package simulation

import (
	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/raftgroup"
)

// autoscale only starts processes and sends SIGTERM. It also restarts the machines of a zone that returns.
func (w *world) autoscale() {
	wanted := int(w.state.NodesWanted().GetCount())
	for _, m := range w.machines {
		if m.returns && w.now >= m.brokenUntil {
			w.boot(m)
		}
	}
	switch {
	case w.now%15 != 0 || wanted == 0:
	case w.statefulSet:
		w.keepFirst(wanted)
	default:
		for range wanted - len(w.those(booting)) - len(w.those(running)) {
			w.startAny()
		}
		for range len(w.those(running)) - wanted {
			w.stopAny()
		}
	}
}

// keepFirst runs the first machines as far as they work, and stops the others.
func (w *world) keepFirst(wanted int) {
	for len(w.machines) < wanted {
		w.addMachine()
	}
	for i, m := range w.machines {
		switch {
		case i < wanted && m.phase == gone && w.now >= m.brokenUntil:
			w.boot(m)
		case i >= wanted && m.phase == booting:
			m.phase = gone
		case i >= wanted && m.phase == running && m.termAt == 0:
			m.termAt = w.now
		}
	}
}

// sound returns how many nodes the autoscaler can run for a count.
func (w *world) sound(wanted int) int {
	left := wanted
	for _, m := range w.machines[:min(wanted, len(w.machines))] {
		if w.statefulSet && w.now < m.brokenUntil {
			left--
		}
	}
	return left
}

// startAny starts a machine under a new name, or under an old one with its disk or with none.
func (w *world) startAny() {
	var m *machine
	if old := w.those(gone); len(old) > 0 && w.rng.IntN(4) > 0 {
		m = old[w.rng.IntN(len(old))]
	}
	switch {
	case m == nil, w.now < m.brokenUntil:
		m = w.addMachine()
	case w.rng.IntN(2) == 0 && w.member(m.name) == nil:
		w.emptyDisk(m)
	}
	w.boot(m)
}

func (w *world) boot(m *machine) {
	m.phase, m.bootAt, m.returns = booting, w.now+w.between(minBoot, maxBoot), false
}

// stopAny sends SIGTERM to a node. It spares the last, because stopping all is the way to stop a cluster.
func (w *world) stopAny() bool {
	candidates := w.those(running)
	if len(candidates) < 2 {
		return false
	}
	candidates[w.rng.IntN(len(candidates))].termAt = w.now
	return true
}

// reclaim takes machines away. A StatefulSet replaces a pod only once it has ended, so its disruption budget allows one, and only while
// the cluster has all its copies.
func (w *world) reclaim(machines int) {
	if w.statefulSet && !w.replicated() {
		return
	}
	if w.statefulSet {
		machines = 1
	}
	for range machines {
		if w.stopAny() {
			w.figures.noteLoss(w.now)
		}
	}
}

// crashAny kills a node, which restarts. Only a cluster that has all its copies may also lose the machine, with its disk.
func (w *world) crashAny() {
	candidates := w.those(running)
	if len(candidates) < 2 {
		return
	}
	m, forGood := candidates[w.rng.IntN(len(candidates))], w.replicated() && w.rng.IntN(2) == 0
	m.phase, m.bootAt, m.graceful = booting, w.now+w.between(5, maxBoot), false
	if forGood {
		m.phase, m.brokenUntil = gone, w.now+w.between(15*minute, hour)
		w.emptyDisk(m)
	}
	w.figures.noteLoss(w.now)
}

// failZone kills the nodes of a zone in a cluster that has all its copies. They start again when the zone returns.
func (w *world) failZone(zone string, until int) {
	if !w.replicated() {
		return
	}
	for _, m := range w.machines {
		if m.zone != zone {
			continue
		}
		if m.phase == running {
			m.graceful, m.returns = false, true
			w.figures.noteLoss(w.now)
		}
		m.phase, m.termAt, m.brokenUntil = gone, 0, until
	}
}

// upgrade gives all nodes the next version of the game, whose moves have another cost. The restarts of a rollout are drawn as stops.
func (w *world) upgrade(cost float64) {
	if w.leader == nil || !w.atRest() {
		return
	}
	w.version++
	w.cost = cost
	for _, m := range w.view.Members.Members {
		replace := &coordpb.Replace{Name: m.Name, Server: m.Server, Zone: w.servers[raftgroup.ServerID(m.Server)].zone, Versions: w.release()}
		w.must(&coordpb.Command{Body: &coordpb.Command_Replace{Replace: replace}})
	}
}
