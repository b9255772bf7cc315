package simulation

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	minBoot, maxBoot = 20, 2 * minute
	stopWait         = 4 * minute
	zones, ledShards = 3, 2
)

type phase int

const (
	booting phase = iota // also after a crash
	running
	gone
)

// machine is a node's name, with its process and its disk.
type machine struct {
	name, zone  string
	server      raftgroup.ServerID
	phase       phase
	bootAt      int  // when booting ends
	termAt      int  // when it got SIGTERM; 0 = it has not
	brokenUntil int  // it cannot start before
	returns     bool // it starts by itself then

	run                       uint64
	graceful, rejoined, going bool   // as in placement.Report
	objects                   uint64 // one bit for each part of the objects

	seated int // the players who play at the tables that it leads
	work   [resources]work
	busy   [resources]float64 // averages
	usage  *linkpb.Usage
}

func (w *world) release() *linkpb.Versions {
	levels := versions.Levels()
	return &linkpb.Versions{MinLevel: levels.Min, MaxLevel: levels.Max, Games: []*linkpb.GameVersion{{Name: gameName, Newest: uint32(w.version)}}}
}

func newWorld(t *testing.T, s scenario) *world {
	w := &world{
		scenario: s, t: t, rng: rand.New(rand.NewPCG(s.seed, 0)), state: state.New(),
		servers: make(map[raftgroup.ServerID]*machine), groups: make(map[game.GroupID]*group),
		fate: rand.New(rand.NewPCG(s.seed, 1)), events: make(map[string]int), players: players{version: 1, cost: moveCost},
	}
	birth := &coordpb.Birth{Cluster: "days", LedShards: ledShards, Replicas: 3, Level: versions.Levels().Max}
	for range 3 {
		m := w.addMachine()
		m.objects = allObjects
		w.startProcess(m)
		birth.Members = append(birth.Members, &linkpb.Member{Name: m.name, Server: string(m.server), Zone: m.zone, Versions: w.release()})
	}
	w.must(&coordpb.Command{Body: &coordpb.Command_Birth{Birth: birth}})
	w.must(&coordpb.Command{Body: &coordpb.Command_TookOver{TookOver: &coordpb.TookOver{Node: "node-1", Settings: w.settings()}}})
	w.groups[game.Coordinator] = newGroup(w.view.Wanted(game.Coordinator))
	return w
}

func (w *world) addMachine() *machine {
	m := &machine{name: fmt.Sprint("node-", len(w.machines)+1), phase: gone}
	if w.zoned {
		m.zone = fmt.Sprint(len(w.machines) % zones)
	}
	w.machines = append(w.machines, m)
	w.emptyDisk(m)
	return m
}

func (w *world) emptyDisk(m *machine) {
	m.server = raftgroup.ServerID(fmt.Sprint(m.name, ".", len(w.servers)))
	m.objects, m.graceful = 0, false
	w.servers[m.server] = m
}

func (w *world) up(id raftgroup.ServerID) bool {
	m := w.servers[id]
	return m != nil && m.server == id && m.phase == running
}

func (w *world) member(name string) *linkpb.Member {
	i := slices.IndexFunc(w.view.Members.Members, func(m *linkpb.Member) bool { return m.Name == name })
	if i < 0 {
		return nil
	}
	return w.view.Members.Members[i]
}

// those returns the machines in a phase that have not got SIGTERM.
func (w *world) those(p phase) (found []*machine) {
	for _, m := range w.machines {
		if m.phase == p && m.termAt == 0 {
			found = append(found, m)
		}
	}
	return found
}

func (w *world) runMachines() {
	for _, m := range w.machines {
		switch {
		case m.phase == booting && w.now >= m.bootAt && w.join(m):
			w.startProcess(m)
		case m.phase == running && m.termAt != 0:
			w.tryToStop(m)
		}
	}
	for _, m := range w.view.Members.Members {
		if m.Stopped && w.leader != nil && w.up(raftgroup.ServerID(m.Server)) {
			w.try(tend(&coordpb.Tend{Node: m.Name, Stopped: new(false)}))
		}
	}
}

func tend(t *coordpb.Tend) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Tend{Tend: t}}
}

// join reports whether a machine is a member with its disk, and otherwise asks to become one.
func (w *world) join(m *machine) bool {
	member := w.member(m.name)
	switch {
	case member.GetDraining():
		return false
	case member.GetServer() == string(m.server):
		return true
	case w.leader == nil:
		return false
	}
	if slices.Contains(w.view.Members.Retired, string(m.server)) {
		m.rejoined = !m.graceful
		w.emptyDisk(m)
	}
	replace := &coordpb.Replace{Name: m.name, Server: string(m.server), Fresh: true, Zone: m.zone, Versions: w.release()}
	return w.try(&coordpb.Command{Body: &coordpb.Command_Replace{Replace: replace}}).Code == wirepb.Code_OK
}

func (w *world) startProcess(m *machine) {
	w.runs++
	m.phase, m.run, m.going, m.usage, m.busy = running, w.runs, false, nil, [resources]float64{}
	for _, g := range w.groups {
		if g.has(m.server) {
			g.behind[m.server] = 3
		}
	}
}

// tryToStop lets a node that has got SIGTERM exit if the cluster can spare it, and checks that it could.
func (w *world) tryToStop(m *machine) {
	m.going = false
	why := w.needs(m)
	waited := w.now - m.termAt
	if why != "" && waited < stopWait {
		return
	}
	if why != "" {
		w.errorf("%s is still needed at the end of its wait: %s", m.name, why)
	}
	if w.leader != nil {
		w.try(tend(&coordpb.Tend{Node: m.name, Stopped: new(true)}))
	}
	w.figures.longestStop = max(w.figures.longestStop, waited)
	quorate, readable := w.quorateGroups(), w.readableObjects()
	m.phase, m.termAt, m.graceful, m.rejoined = gone, 0, true, false
	if after := w.quorateGroups(); !slices.Equal(after, quorate) {
		w.errorf("the stop of %s has cost a quorum: of the groups %v, only %v have one", m.name, quorate, after)
	}
	if w.readableObjects() != readable {
		w.errorf("the stop of %s has taken the last copy of an object", m.name)
	}
}

// needs says why a node cannot stop yet, or returns "".
func (w *world) needs(m *machine) string {
	s := placement.Stop{Name: m.name, Members: len(w.view.Members.Members), Reports: w.reports()}
	for _, id := range w.groupIDs() {
		g := placement.Group{ID: uint32(id)}
		for _, wanted := range w.view.Wanted(id) {
			g.Wanted = append(g.Wanted, w.servers[wanted.ID].name)
		}
		if w.groups[id].has(m.server) {
			for _, server := range w.groups[id].voters() {
				g.Voters = append(g.Voters, w.nameOf(server))
			}
		}
		if slices.Contains(g.Wanted, m.name) || slices.Contains(g.Voters, m.name) {
			s.Groups = append(s.Groups, g)
		}
	}
	for _, member := range w.view.Members.Members {
		if member.Stopped {
			s.Stopped = append(s.Stopped, member.Name)
		}
	}
	if why := s.Needed(); why != "" || s.Shutdown() {
		return why
	}
	return w.secure(m, s.Staying())
}

// secure gives a staying node one part of the objects that none of them has, and says so.
func (w *world) secure(m *machine, staying []string) string {
	var taker *machine
	alone := m.objects
	for _, name := range staying {
		taker = w.servers[raftgroup.ServerID(w.member(name).Server)]
		alone &^= taker.objects
	}
	if alone == 0 || taker == nil {
		return ""
	}
	taker.objects |= alone & -alone
	m.going = true
	return "it has objects that no staying node has"
}

// nameOf returns the name of a server's node, or its id if the disk has been replaced.
func (w *world) nameOf(id raftgroup.ServerID) string {
	if name := w.servers[id].name; w.member(name).GetServer() == string(id) {
		return name
	}
	return string(id)
}

// reports returns what the running members say about themselves.
func (w *world) reports() map[string]*placement.Report {
	reports := make(map[string]*placement.Report)
	for _, member := range w.view.Members.Members {
		id := raftgroup.ServerID(member.Server)
		if m := w.servers[id]; w.up(id) {
			reports[m.name] = &placement.Report{
				Replicas: make(map[uint32]placement.Condition), Run: m.run, Graceful: m.graceful, Rejoined: m.rejoined,
				Waits: m.termAt != 0, Going: m.going,
			}
		}
	}
	for id, g := range w.groups {
		for _, member := range g.members {
			if w.up(member.ID) && g.leader != "" {
				if r := reports[w.servers[member.ID].name]; r != nil {
					r.Replicas[uint32(id)] = g.condition(member)
				}
			}
		}
	}
	return reports
}
