package coordinator

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/wire/wirepb"
)

// The leader's own commands that keep the cluster's settings and the presence of waiting players current.

// settings is what the leader has written, or tried to write, about the cluster itself.
type settings struct {
	bootstrapRefused bool
	bootstrapAt      time.Time // time of the next attempt to bootstrap; zero = now, or never after a refusal

	level      uint32                 // cluster level of the settings that this leader has written; 0 = none yet
	declared   []*coordpb.Declaration // the games in those settings
	comparedAt time.Time              // when declared was last compared with the node's games
}

// bootstrap returns the command that starts the cluster, if it has not started and its members are known.
func (l *leadership) bootstrap() []*coordpb.Command {
	if l.settings.bootstrapRefused || l.c.View().Cluster != "" || l.Now().Before(l.settings.bootstrapAt) {
		return nil
	}
	l.settings.bootstrapAt = l.Now().Add(l.c.cfg.RetryEvery)
	b := l.c.cfg.Birth()
	if len(b.Members) == 0 {
		return nil
	}
	birth := &coordpb.Birth{
		Cluster: b.Cluster, Members: b.Members, LedShards: uint32(l.c.cfg.LedShards), Replicas: uint32(l.c.cfg.Replicas), LogMs: b.Log,
		Level: b.Level,
	}
	return []*coordpb.Command{{Body: &coordpb.Command_Birth{Birth: birth}}}
}

// checkBootstrap stops the attempts once the state has refused one.
func (l *leadership) checkBootstrap(commands []*coordpb.Command, done *state.Effects) {
	if birth := commands[0].GetBirth(); birth != nil && done.Results[0].Code != wirepb.Code_OK {
		l.settings.bootstrapRefused, l.settings.bootstrapAt = true, time.Time{}
		l.c.cfg.Logger.Error("the proposed members cannot begin a cluster", "members", len(birth.GetMembers()))
	}
}

// raiseToBase returns the commands that take the cluster of an earlier release to versions.BaseLevel. They exempt every member, because
// the log has what the members reported before the upgrade. One that still runs a release without that level halts.
func (l *leadership) raiseToBase() []*coordpb.Command {
	members := l.c.View().Members
	raise := &coordpb.Level{Level: versions.BaseLevel}
	for _, m := range members.GetMembers() {
		raise.Without = append(raise.Without, m.Name)
	}
	l.c.cfg.Logger.Warn("raising the cluster level to the lowest that this build serves", "from", state.Level(members), "level", raise.Level)
	return []*coordpb.Command{{Body: &coordpb.Command_Level{Level: raise}}, l.takeOver(raise.Level)}
}

// settingsOrPresence rewrites the settings after a level raise or a script reload. Otherwise it logs
// which waiting players have left or returned.
func (l *leadership) settingsOrPresence() []*coordpb.Command {
	level := state.Level(l.c.View().Members)
	if level > l.settings.level || l.redeclared(level) {
		return []*coordpb.Command{l.takeOver(level)}
	}
	if !l.agenda.Timed {
		return nil
	}
	var m *coordpb.Presence
	var again []state.Push
	l.c.mu.Lock()
	l.c.attend(func(a *state.Attendance) { m, again = a.Look(l.c.state, l.c.cfg.Limits.Absence) })
	l.c.mu.Unlock()
	l.c.push(again)
	if m == nil {
		return nil
	}
	return []*coordpb.Command{{Body: &coordpb.Command_Presence{Presence: m}}}
}

// takeOver returns the command that makes all replicas use this leader's settings.
func (l *leadership) takeOver(level uint32) *coordpb.Command {
	settings := l.c.cfg.settings().Message(level)
	settings.Games = l.c.cfg.declarations(level)
	l.settings.level, l.settings.declared = level, settings.Games
	return &coordpb.Command{Body: &coordpb.Command_TookOver{TookOver: &coordpb.TookOver{Node: l.c.cfg.Node, Settings: settings}}}
}

// redeclared reports whether a reloaded script has changed its declaration. It looks at most once a second.
func (l *leadership) redeclared(level uint32) bool {
	if l.Now().Sub(l.settings.comparedAt) < time.Second {
		return false
	}
	l.settings.comparedAt = l.Now()
	return !slices.EqualFunc(l.settings.declared, l.c.cfg.declarations(level), func(a, b *coordpb.Declaration) bool { return proto.Equal(a, b) })
}

// maintenanceAt returns when the planned maintenance begins; zero = none is planned.
func (l *leadership) maintenanceAt() time.Time {
	if m := l.agenda.Maintenance; m != nil {
		return time.UnixMilli(m.GetFromUnixMs())
	}
	return time.Time{}
}

// beginMaintenance logs that the planned time has come, because the state has no wall clock.
func (l *leadership) beginMaintenance() []*coordpb.Command {
	m := l.agenda.Maintenance
	if m == nil || l.Now().Before(l.maintenanceAt()) {
		return nil
	}
	begun := &coordpb.Maintenance{FromUnixMs: m.GetFromUnixMs(), Begun: true, Testers: m.GetTesters()}
	return []*coordpb.Command{{Body: &coordpb.Command_Maintenance{Maintenance: begun}}}
}
