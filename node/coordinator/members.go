package coordinator

import (
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Arrange logs a planner step that was computed for the member list with this number. Leader only; done is called exactly
// once, from any goroutine. The code is UNAVAILABLE if the list has changed since, and BAD_REQUEST for an invalid step.
func (c *Coordinator) Arrange(step placement.Step, members uint64, done func(*linkpb.Response)) {
	c.command(state.Arrangement(step, members), done)
}

// Arranged logs that a group has reached the membership required by the member list with this number. Leader only; done is
// called exactly once, from any goroutine.
func (c *Coordinator) Arranged(group game.GroupID, members uint64, done func(*linkpb.Response)) {
	c.command(&coordpb.Command{Body: &coordpb.Command_Arranged{Arranged: &coordpb.Arranged{Group: uint32(group), Members: members}}}, done)
}

// Tend logs an operator's command for a node or the planner. Leader only; done is called exactly once, from any goroutine, with OK,
// NOT_FOUND (no such member or shard), BAD_REQUEST (a weight, zone or voter count above its limit) or UNAVAILABLE (shards would have
// fewer replicas, no node would be left, or the shard to retire is still opening).
func (c *Coordinator) Tend(t *coordpb.Tend, done func(*linkpb.Response)) {
	c.command(&coordpb.Command{Body: &coordpb.Command_Tend{Tend: t}}, done)
}

// Planned returns the planner's input, and the number of the member list that it reflects. The caller fills in the members'
// health.
func (c *Coordinator) Planned() (placement.Cluster, uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Planned(), c.state.View().GetMembers().GetNumber()
}

// Replaced logs that a node's new disk has become a member of a group.
// Leader only; done is called exactly once, from any goroutine.
func (c *Coordinator) Replaced(server string, group game.GroupID, done func(*linkpb.Response)) {
	c.command(&coordpb.Command{Body: &coordpb.Command_Replaced{Replaced: &coordpb.Replaced{Server: server, Group: uint32(group)}}}, done)
}

// Raise logs an increase of the cluster version (level). Leader only; done is called exactly once, from
// any goroutine, with OK, BAD_REQUEST (a name in without is not a member's) or UNAVAILABLE (see Unable).
func (c *Coordinator) Raise(level uint32, without []string, done func(*linkpb.Response)) {
	c.command(&coordpb.Command{Body: &coordpb.Command_Level{Level: &coordpb.Level{Level: level, Without: without}}}, done)
}

// checkVersions returns an error for versions that must not go into the log.
func checkVersions(v *linkpb.Versions) error {
	switch {
	case v == nil:
		return nil
	case versions.Unknown(v) != "":
		return game.Errorf(wirepb.Code_UNAVAILABLE, "the version report has fields that this leader's build does not know")
	case !(versions.Range{Min: v.GetMinLevel(), Max: v.GetMaxLevel()}).Valid() || len(v.GetGames()) > maxGames:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "no valid versions")
	}
	for _, g := range v.GetGames() {
		if len(g.GetName()) > state.MaxServer {
			return game.Errorf(wirepb.Code_BAD_REQUEST, "a name is too long")
		}
	}
	return nil
}

// maxGames limits the games that a node may report.
const maxGames = 64

// maxSerial limits the hexadecimal digits of a certificate's serial number.
const maxSerial = 40

// Distrust logs the revocation of a certificate. Leader only; done is called exactly once, from any goroutine.
func (c *Coordinator) Distrust(cert *linkpb.Certificate, done func(*linkpb.Response)) {
	if cert.GetSerial() == "" || len(cert.GetSerial()) > maxSerial {
		done(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "no serial number"})
		return
	}
	own := &linkpb.Certificate{Serial: cert.GetSerial(), UntilS: cert.GetUntilS(), NowS: c.cfg.Now().Unix()}
	c.put(request{reply: done, command: &coordpb.Command{Body: &coordpb.Command_Distrust{Distrust: own}}})
}

// DrainGateway puts the start or end of a gateway's drain into the log. Leader only; done is called exactly once, from any goroutine.
func (c *Coordinator) DrainGateway(m *coordpb.GatewayDrain, done func(*linkpb.Response)) {
	c.command(&coordpb.Command{Body: &coordpb.Command_GatewayDrain{GatewayDrain: m}}, done)
}
