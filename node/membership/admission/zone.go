package admission

import (
	"context"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/membership/internal/notes"
	"teahouse/node/membership/roster"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// listingEvery is how often a node looks for itself in the member list.
const listingEvery = 300 * time.Millisecond

// ApplyZone makes the cluster take over this node's zone, if that setting has changed since the previous start. Otherwise the member
// list stands, because an operator may have overridden the setting.
func (j *Joiner) ApplyZone(ctx context.Context) error {
	previous, recorded, err := j.cfg.Data.Read(notes.Zone)
	if err != nil {
		return err
	}
	own, listed := j.cfg.Zone, j.awaitListing(ctx)
	changed := previous != strings.TrimSpace(own)
	if !recorded && j.cfg.Used && listed != "" { // release 0.10.0 wrote no file, and listed may be an override
		changed = false
	}
	for changed && listed != own && ctx.Err() == nil {
		timed, cancel := context.WithTimeout(ctx, membershipTimeout)
		req := &linkpb.Join{Name: j.cfg.Name, Server: string(j.cfg.Server), Zone: own, ZoneChanged: true}
		_ = j.cfg.Groups.Call(timed, game.Coordinator, link.MethodJoin, 0, req, new(linkpb.JoinReply)) // the next view shows the outcome
		cancel()
		retry.Sleep(ctx, membershipEvery)
		listed = j.awaitListing(ctx)
	}
	if ctx.Err() != nil {
		return nil
	}
	if own != "" && listed != own {
		j.cfg.Logger.Warn("this node keeps the zone that the cluster has for it instead of --zone; admin zone changes it", "zone", listed, "setting", own)
	}
	if err := j.cfg.Data.Write(notes.Zone, own); err != nil { // a full disk must not keep the node down
		j.cfg.Logger.Warn("cannot record this node's zone in its data directory; check the disk", "error", err)
	}
	return nil
}

// awaitListing waits until the member list has this disk or ctx ends, and returns the zone that it has.
func (j *Joiner) awaitListing(ctx context.Context) (zone string) {
	for {
		members := j.cfg.Roster.View().Members.GetMembers()
		if i := slices.IndexFunc(members, func(m *linkpb.Member) bool { return m.Server == string(j.cfg.Server) }); i >= 0 {
			return members[i].Zone
		}
		if !retry.Sleep(ctx, listingEvery) {
			return ""
		}
	}
}

// zoneChange returns the command for a member's request to change its zone, or nil if req is another kind of join.
func zoneChange(req *linkpb.Request, members *linkpb.Members) *coordpb.Tend {
	m := new(linkpb.Join)
	if proto.Unmarshal(req.Payload, m) != nil || !m.ZoneChanged || string(roster.Servers(members)[m.Name]) != m.Server {
		return nil
	}
	return &coordpb.Tend{Node: m.Name, Zone: &m.Zone}
}
