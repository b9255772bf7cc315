package health

import (
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"time"

	"teahouse/pkg/cluster/peer"
)

// unregisteredAfter is the time in which the registry drops a dead gateway, and the other gateways report that.
const unregisteredAfter = 10 * time.Second

func refused(err error) bool { return errors.Is(err, syscall.ECONNREFUSED) }

// outOfDate reports whether a handshake has failed on the dates of the other side's certificate.
func outOfDate(err error) bool {
	invalid, ok := errors.AsType[x509.CertificateInvalidError](err)
	return ok && invalid.Reason == x509.Expired
}

// callNodes accounts for the members without a report.
func (d *diagnosis) callNodes() {
	var lost, replaced []Problem
	for _, name := range d.Members() {
		a, where := d.Nodes[name], label(peer.RoleNode, name)
		since, hasPeer := d.lastLink(name)
		down := func(kind, what string) {
			if d.unused(name) {
				what += fmt.Sprintf("; no group needs it, so start it or remove it with: admin drain %s --dead", name)
				replaced = append(replaced, newProblem(kind, since, what, where))
			} else {
				lost = append(lost, newProblem(kind, since, what, where))
			}
		}
		switch {
		case a.Report.GetProcess() != nil:
		case refused(a.Err) && (a.Report != nil || !hasPeer):
			down(ProcessDown, "is not running: it refuses connections")
		case outOfDate(a.Err):
			down(CertificateExpired, "its cluster certificate has expired or is not valid yet, so no process can link to it")
		case a.Report == nil && hasPeer:
			d.unchecked(where, "other nodes have a link to it, but its report did not arrive in time")
		case a.Err == nil:
			down(ProcessDown, "does not answer: it is down, frozen, starting or cut off")
		default:
			down(ProcessDown, fmt.Sprintf("does not answer: it is down, frozen, starting or cut off (%v)", a.Err))
		}
	}
	margin, urgent := quorumMargin(len(d.Members())-len(replaced), len(lost))
	for _, p := range lost {
		p.What += margin
		if urgent {
			p.Severity = page
		}
		d.add(p, true)
	}
	for _, p := range replaced {
		d.add(p, true)
	}
}

// unused reports whether the nodes that have answered agree that no group needs a member.
func (d *diagnosis) unused(name string) (agreed bool) {
	for _, a := range d.Nodes {
		if !a.Answered() {
			continue
		}
		if !slices.Contains(a.Report.Unused, name) {
			return false
		}
		agreed = true
	}
	return agreed
}

// quorumMargin says what the lost members mean for play, if the others are at most a bare quorum. With more than three members, that
// depends on where each group's replicas are.
func quorumMargin(members, lost int) (words string, urgent bool) {
	spare := members - lost - (members/2 + 1)
	switch {
	case spare > 0, members < 3:
		return "", false
	case spare == 0 && members == 3:
		return "; if another node fails, play stops", false
	case spare == 0:
		return "; if another node fails, play may stop", false
	case members == 3:
		return "; unless most nodes reach each other, play has stopped", true
	}
	return "; unless most nodes reach each other, play may have stopped", true
}

// lastLink returns since when a process has lacked its link to a node, and whether another node still has one.
func (d *diagnosis) lastLink(node string) (since time.Time, hasPeer bool) {
	since = d.Now
	for _, r := range d.live {
		if c := r.find(NodeUnlinked, node); c != nil {
			since = earlier(since, r.since(c))
		} else if r.isNode() {
			hasPeer = true
		}
	}
	return since, hasPeer
}

// callGateways accounts for the gateways without a current report, and checks that one is in service.
func (d *diagnosis) callGateways() {
	gateways := d.gateways()
	// A node that has just started may not have been dialed yet.
	informed := slices.ContainsFunc(d.ofRole(peer.RoleNode), func(r *reporter) bool { return ms(r.UptimeMs) >= settling })
	inService := slices.ContainsFunc(gateways, func(g gateway) bool { return !g.silent() && !g.Drained })
	lost, mayMissOne := 0, len(gateways) == 0 || len(d.ofRole(peer.RoleNode)) == 0
	for _, g := range gateways {
		where := label(peer.RoleGateway, g.Name)
		switch {
		case !g.silent() && g.Process == nil && !informed:
			mayMissOne = true
		case !g.silent() && g.Process == nil:
			d.unchecked(where, "it is linked to a node, but has not reported its health yet")
		case !g.silent():
		case g.at.IsZero() && !informed:
			mayMissOne = true
		default:
			p := d.lostGateway(g)
			if !inService {
				p.Severity = page
			}
			d.add(p, false)
			lost++
		}
	}
	switch {
	case !informed && mayMissOne:
		d.unchecked("gateways", "the nodes have just started, so some gateways may be missing")
	case inService, lost > 0:
	case len(gateways) == 0:
		d.add(newProblem(AllGatewaysDown, d.Now, "no gateway is running", wholeCluster), false)
	default:
		d.add(newProblem(AllGatewaysDown, d.Now, "every gateway is drained or stopped", wholeCluster), false)
	}
}

func (d *diagnosis) lostGateway(g gateway) Problem {
	where := label(peer.RoleGateway, g.Name)
	if g.at.IsZero() {
		return newProblem(NodeUnlinked, d.Now, "is running and registered, but no node hears it", where)
	}
	held := fmt.Sprintf("; its last report counted %d clients", g.Clients)
	certificate := g.Process.GetCertificate()
	end := time.UnixMilli(certificate.GetUntilUnixMs())
	switch {
	case d.revoked(certificate):
		return newProblem(CertificateRejected, g.at, "no node hears it, and its cluster certificate is revoked"+held, where)
	case certificate != nil && end.Before(d.Now):
		return newProblem(CertificateExpired, g.at, "no node hears it, and its cluster certificate expired at "+moment(end)+held, where)
	case g.registered && ms(g.AgeMs) > unregisteredAfter:
		return newProblem(NodeUnlinked, g.at, "is running and registered, but cut off from all nodes"+held, where)
	}
	return newProblem(ProcessDown, g.at, "no node hears it: it has crashed, or is frozen or cut off"+held, where)
}

// reachesNoNode is the diagnosis if no member has answered.
func (d *diagnosis) reachesNoNode() {
	where := wholeCluster
	if d.Asker != "" {
		where = label(peer.RoleGateway, d.Asker)
	}
	members, since, example := d.Members(), d.Now, "it knows no node's address"
	for _, name := range members {
		lacked, _ := d.lastLink(name)
		since, example = earlier(since, lacked), fmt.Sprintf("%s: %v", name, d.Nodes[name].Err)
	}
	p := newProblem(NodeUnlinked, since, fmt.Sprintf("reaches no node: it is cut off, or they are all down (%s)", example), where)
	p.Severity = page
	mayRun := func(name string) bool { return !refused(d.Nodes[name].Err) }
	switch {
	case len(members) > 0 && !slices.ContainsFunc(members, mayRun):
		p.Runbook, p.What = AllNodesDown, "reaches no node: connections to "+strings.Join(members, ", ")+" are refused"
	case d.Asker == "":
		p.Runbook, p.What = AllNodesDown, fmt.Sprintf("no node answers (%s)", example)
	}
	d.add(p, true)
	d.unchecked(wholeCluster, "no node has answered; try another gateway")
	for _, r := range d.live {
		if c := r.find(ClockSkew, ""); c != nil {
			skew := newProblem(ClockSkew, r.since(c), c.Text, r.String())
			skew.Severity = page
			d.add(skew, false)
		}
	}
}
