package health

import (
	"fmt"
	"slices"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
)

// restartWithin is how long certificates must remain valid for a process to be safe to stop.
const restartWithin = 10 * time.Minute

func (f Findings) revoked(c *linkpb.ClusterCertificate) bool {
	return c != nil && slices.ContainsFunc(f.members().GetRevoked(), func(r *linkpb.Certificate) bool { return r.Serial == c.Serial })
}

// trustEachOther is true for processes without certificates.
func trustEachOther(a, b *reporter) bool {
	accepts := func(own, other *linkpb.ClusterCertificate) bool {
		return slices.ContainsFunc(other.Issuers, func(ca uint64) bool { return slices.Contains(own.Trusted, ca) })
	}
	if a.Certificate == nil || b.Certificate == nil {
		return true
	}
	return accepts(a.Certificate, b.Certificate) && accepts(b.Certificate, a.Certificate)
}

// checkCertificates finds the processes whose next handshake fails. One with an expired certificate reports that by itself.
func (d *diagnosis) checkCertificates() {
	for _, r := range d.live {
		d.cutOff[r] = slices.ContainsFunc([]string{useCluster, useIssued, useClusterCA}, func(use string) bool { return r.find(CertificateExpired, use) != nil })
		if d.revoked(r.Certificate) {
			d.cutOff[r] = true
			d.add(newProblem(CertificateRejected, d.Now, "its cluster certificate is revoked", r.String()), r.isNode())
		}
	}
	var edges []edge
	pairs(d.live, func(a, b *reporter) {
		if !trustEachOther(a, b) {
			edges = append(edges, edge{a, b, CertificateRejected, d.Now})
		}
	})
	for _, s := range stars(edges) {
		d.cutOff[s.hub] = true
		d.add(s.problem(CertificateRejected, distrust(s.hub.String(), s.peers(CertificateRejected))), true)
	}
}

func distrust(process, peers string) string {
	return fmt.Sprintf("%s cannot open a link with %s: one side's ca.crt lacks the other's CA", process, peers)
}

// reachesDatabase reports whether a process is a node whose database would let it start. One that is behind does.
func reachesDatabase(r *reporter) bool {
	own := Conditions(r.Conditions)
	return r.isNode() && (!own.Has(DatabaseDegraded) || own.Has(DatabaseBehind))
}

// Obstacles says why a process could not start again, or it or its peers could not link again, if it were restarted. Open links hide
// the latter, because only a handshake checks a certificate.
func (f Findings) Obstacles(role, name string) (obstacles []string) {
	live := f.reporters()
	i := slices.IndexFunc(live, func(r *reporter) bool { return r.role == role && r.name == name })
	if i >= 0 {
		for _, why := range live[i].RestartObstacles {
			obstacles = append(obstacles, fmt.Sprintf("%v %s", live[i], why))
		}
		if live[i].isNode() && !slices.ContainsFunc(live, reachesDatabase) {
			obstacles = append(obstacles, fmt.Sprintf("no node can use the database, and %v cannot start again until the database is back", live[i]))
		}
	} else if role == peer.RoleNode && outOfDate(f.Nodes[name].Err) {
		obstacles = append(obstacles, "the cluster certificate of "+label(role, name)+" has expired; renew it first")
	}
	for j, r := range live {
		isPeer := j != i && (r.isNode() || role == peer.RoleNode)
		if j != i && !isPeer {
			continue
		}
		end := time.UnixMilli(r.Certificate.GetUntilUnixMs())
		switch {
		case r.Certificate == nil:
		case f.revoked(r.Certificate):
			obstacles = append(obstacles, fmt.Sprintf("the cluster certificate of %v is revoked; replace it first", r))
		case end.Sub(f.Now) < restartWithin:
			obstacles = append(obstacles, fmt.Sprintf("the cluster certificate of %v is valid only until %s, so it could open no new link; renew it first", r, moment(end)))
		case isPeer && i >= 0 && !trustEachOther(live[i], r):
			obstacles = append(obstacles, distrust(live[i].String(), r.String()))
		}
	}
	return obstacles
}
