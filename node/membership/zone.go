package membership

import (
	"context"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// zoneFile has the node's own setting of its zone, as the cluster last took it over.
const zoneFile = "zone"

// applyZone makes the cluster take over this node's zone, if that setting has changed since the previous start. Otherwise the member
// list stands, because an operator may have overridden the setting.
func (n *Node) applyZone(ctx context.Context) error {
	previous, recorded, err := n.readNote(zoneFile)
	if err != nil {
		return err
	}
	own, listed := n.cfg.Zone, n.awaitListing(ctx)
	changed := previous != strings.TrimSpace(own)
	if !recorded && n.used && listed != "" { // release 0.10.0 wrote no file, and listed may be an override
		changed = false
	}
	for changed && listed != own && ctx.Err() == nil {
		timed, cancel := context.WithTimeout(ctx, membershipTimeout)
		req := &linkpb.Join{Name: n.name, Server: string(n.server), Zone: own, ZoneChanged: true}
		_ = n.Call(timed, game.Coordinator, link.MethodJoin, 0, req, new(linkpb.JoinReply)) // the next view shows the outcome
		cancel()
		retry.Sleep(ctx, membershipEvery)
		listed = n.awaitListing(ctx)
	}
	if ctx.Err() != nil {
		return nil
	}
	if own != "" && listed != own {
		n.log.Warn("this node keeps the zone that the cluster has for it instead of --zone; admin zone changes it", "zone", listed, "setting", own)
	}
	if err := n.writeNote(zoneFile, own); err != nil { // a full disk must not keep the node down
		n.log.Warn("cannot record this node's zone in its data directory; check the disk", "error", err)
	}
	return nil
}

// awaitListing waits until the member list has this disk or ctx ends, and returns the zone that it has.
func (n *Node) awaitListing(ctx context.Context) (zone string) {
	for {
		members := n.roster.View().Members.GetMembers()
		if i := slices.IndexFunc(members, func(m *linkpb.Member) bool { return m.Server == string(n.server) }); i >= 0 {
			return members[i].Zone
		}
		if !retry.Sleep(ctx, surveyEvery) {
			return ""
		}
	}
}

// zoneChange returns the command for a member's request to change its zone, or nil if req is another kind of join.
func zoneChange(req *linkpb.Request, members *linkpb.Members) *coordpb.Tend {
	m := new(linkpb.Join)
	if proto.Unmarshal(req.Payload, m) != nil || !m.ZoneChanged || string(servers(members)[m.Name]) != m.Server {
		return nil
	}
	return &coordpb.Tend{Node: m.Name, Zone: &m.Zone}
}
