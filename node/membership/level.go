package membership

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/state"
	"teahouse/node/membership/admission"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/wire/wirepb"
)

// level reports the cluster's level, or raises it. Before a raise it checks that every member with a replica is responding, which the
// state machine cannot know. An unresponsive member could return with an older binary than it has reported.
func (o *operations) level(c service.Call[linkpb.Level]) {
	m, reply := c.Body, c.Reply
	refuse := func(code wirepb.Code, format string, args ...any) {
		reply(&linkpb.Response{Code: code, Detail: fmt.Sprintf(format, args...)})
	}
	group, ok := o.raft.Group(raftgroup.Coordinator)
	if !ok || !o.groups.ServesCoordinator() {
		refuse(wirepb.Code_NOT_LEADER, "")
		return
	}
	list := o.coord.View().Members
	silent, unheard := unanswered(o.attendance.Status(group), list)
	if m.Raise == 0 {
		o.answerLevel(list, silent, reply)
		return
	}
	if m.Raise <= state.Level(list) {
		refuse(wirepb.Code_BAD_REQUEST, "the cluster runs at level %d; the level cannot be lowered", state.Level(list))
		return
	}
	gateways := o.contacts.GatewayLevels()
	isNode := func(name string) bool {
		return slices.ContainsFunc(list.GetMembers(), func(m *linkpb.Member) bool { return m.Name == name })
	}
	for _, name := range m.Without {
		if _, isGateway := gateways[name]; !isGateway && !isNode(name) {
			refuse(wirepb.Code_BAD_REQUEST, "unknown node or gateway %q", name)
			return
		}
	}
	for _, name := range silent {
		if !hostsReplica(o.coord.View(), name) && !slices.Contains(m.Without, name) {
			m.Without = append(m.Without, name)
		}
	}
	var blocks []string
	for _, b := range state.Unable(list, m.Raise, m.Without) {
		if v := b.GetVersions(); v == nil {
			blocks = append(blocks, b.Name+" has not reported its levels")
		} else {
			blocks = append(blocks, fmt.Sprintf("%s supports %v", b.Name, versions.Range{Min: v.MinLevel, Max: v.MaxLevel}))
		}
	}
	for _, name := range append(unheard, silent...) {
		if !slices.Contains(m.Without, name) {
			blocks = append(blocks, name+" is unreachable")
		}
	}
	noNodeCan := len(state.Unable(list, m.Raise, nil)) == len(list.GetMembers()) && !o.levels.Holds(m.Raise)
	if noNodeCan {
		blocks = slices.Insert(blocks, 0, fmt.Sprintf("%d is the highest level of this release", o.levels.Max))
	} else {
		blocks = append(blocks, gatewayBlocks(gateways, m.Raise, m.Without)...)
	}
	if len(blocks) > 0 {
		refuse(wirepb.Code_UNAVAILABLE, "level %d: %s", m.Raise, strings.Join(blocks, "; "))
		return
	}
	if own := o.levels; !own.Holds(m.Raise) {
		refuse(wirepb.Code_UNAVAILABLE, "level %d: the leader %s supports %v", m.Raise, o.name, own)
		return
	}
	if m.DryRun {
		o.answerLevel(list, silent, reply)
		return
	}
	exemptNodes := slices.DeleteFunc(slices.Clone(m.Without), func(name string) bool { return !isNode(name) })
	o.coord.Raise(m.Raise, exemptNodes, func(r *linkpb.Response) {
		if r.Code != wirepb.Code_OK {
			reply(r)
			return
		}
		o.log.Warn("cluster level raised", "level", m.Raise, "without", m.Without)
		o.answerLevel(o.coord.View().Members, silent, reply)
	})
}

// gatewayBlocks returns a message, with advice, for each gateway that does not support a cluster level and is not listed in without.
func gatewayBlocks(gateways map[string]uint32, level uint32, without []string) (blocks []string) {
	for _, name := range slices.Sorted(maps.Keys(gateways)) {
		if gateways[name] >= level || slices.Contains(without, name) {
			continue
		}
		blocks = append(blocks, fmt.Sprintf("the gateway %s supports levels up to %d (upgrade it, or add --without %[1]s)", name, gateways[name]))
	}
	return blocks
}

// hostsReplica reports whether any group is assigned to a member.
func hostsReplica(v coordinator.View, name string) bool {
	return v.KeptBy(name, false) || slices.ContainsFunc(v.Shards, func(s coordinator.Shard) bool { return s.KeptBy(name, false) })
}

func (o *operations) answerLevel(list *linkpb.Members, silent []string, reply func(*linkpb.Response)) {
	reply(service.OK(&linkpb.LevelReply{Members: list, Silent: silent, Gateways: o.contacts.GatewayLevels()}))
}

// unanswered returns the members that do not currently answer the coordinator's leader. silent ones have not done so for admission.LostAfter.
// For unheard ones it is too early to tell, because the gap is short or the leader is new.
func unanswered(st raftgroup.Status, list *linkpb.Members) (silent, unheard []string) {
	for _, m := range list.GetMembers() {
		id := raftgroup.ServerID(m.Server)
		switch _, heard := st.Matched[id]; {
		case id == st.Leader || heard:
		case st.Silent[id] < admission.LostAfter:
			unheard = append(unheard, m.Name)
		default:
			silent = append(silent, m.Name)
		}
	}
	return silent, unheard
}

// revokeCertificate revokes a certificate across the cluster.
func (o *operations) revokeCertificate(c service.Call[linkpb.Distrust]) {
	m, reply := c.Body, c.Reply
	if !o.groups.ServesCoordinator() {
		reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		return
	}
	if issuer := o.transport.IssuerSerial(); issuer != "" && issuer == m.Certificate.GetSerial() {
		reply(service.Refuse(wirepb.Code_BAD_REQUEST, "%s still uses this issuer; first give every node the new one, and restart it", o.name))
		return
	}
	o.coord.Distrust(m.Certificate, func(r *linkpb.Response) {
		if r.Code == wirepb.Code_OK {
			o.log.Warn("certificate revoked", "serial", m.Certificate.GetSerial())
		}
		reply(r)
	})
}
