package health

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/token"
)

// compare checks what the processes must agree on. The majority counts as right, and among equals the first node.
func (d *diagnosis) compare() {
	d.compareClocks()
	d.compareKeys()
	levelsDiffer := d.compareValues(ReleasesDiffer, "the highest cluster level of its release", d.live, func(r *reporter) (string, bool) {
		return fmt.Sprint(r.MaxLevel), true
	})
	for _, role := range []string{peer.RoleNode, peer.RoleGateway} { // a node with a game of its own is another build than the gateways
		processes := d.ofRole(role)
		if !levelsDiffer {
			d.compareValues(ReleasesDiffer, "its build", processes, func(r *reporter) (string, bool) { return r.Release, true })
		}
		flags := make(map[string]string)
		for _, r := range processes {
			maps.Copy(flags, r.Settings)
		}
		delete(flags, acrossRoles)
		for _, flag := range slices.Sorted(maps.Keys(flags)) {
			d.compareSetting(flag, processes)
		}
	}
	d.compareSetting(acrossRoles, d.live)
}

// acrossRoles is the one setting on which nodes and gateways must agree with each other.
const acrossRoles = "timeout-multiplier"

func (d *diagnosis) compareSetting(flag string, processes []*reporter) {
	d.compareValues(SettingsDiffer, "its setting "+flag, processes, func(r *reporter) (string, bool) {
		value, has := r.Settings[flag]
		return fmt.Sprintf("%q", value), has
	})
}

// majority returns the first of the candidates with which most processes agree, or nil.
func majority(candidates, processes []*reporter, agrees func(candidate, r *reporter) bool) (best *reporter) {
	most := 0
	for _, candidate := range candidates {
		votes := 0
		for _, r := range processes {
			if agrees(candidate, r) {
				votes++
			}
		}
		if votes > most {
			best, most = candidate, votes
		}
	}
	return best
}

// compareValues adds a problem for each value but the usual one, and reports whether there is any.
func (d *diagnosis) compareValues(name, what string, processes []*reporter, valueOf func(*reporter) (value string, has bool)) (differ bool) {
	var values []string
	holders := make(map[string][]*reporter)
	for _, r := range processes {
		value, has := valueOf(r)
		if has && holders[value] == nil {
			values = append(values, value)
		}
		if has {
			holders[value] = append(holders[value], r)
		}
	}
	if len(values) < 2 {
		return false
	}
	usual := slices.MaxFunc(values, func(a, b string) int { return len(holders[a]) - len(holders[b]) })
	for _, value := range slices.DeleteFunc(values, func(value string) bool { return value == usual }) {
		odd := holders[value]
		started := odd[0].at.Add(-ms(odd[0].UptimeMs))
		text := fmt.Sprintf("%s is %s, but %s on %s", what, value, usual, strings.Join(labels(holders[usual]), ", "))
		d.add(newProblem(name, started, text, labels(odd)...), false)
	}
	return true
}

// noticed returns since when a process has had a condition, or the time of its report if it has not noticed it.
func noticed(r *reporter, name string) time.Time { return r.since(r.find(name, "")) }

func (d *diagnosis) compareClocks() {
	agrees := func(a, b *reporter) bool { return (a.ahead() - b.ahead()).Abs() <= maxSkew }
	right := majority(d.live, d.live, agrees)
	for _, r := range d.live {
		if !agrees(right, r) {
			d.add(newProblem(ClockSkew, noticed(r, ClockSkew), describeSkew(r.ahead()-right.ahead()), r.String()), false)
		}
	}
}

func (d *diagnosis) compareKeys() {
	signers := slices.DeleteFunc(d.ofRole(peer.RoleNode), func(r *reporter) bool { return len(r.TokenKeys) == 0 })
	agrees := func(signer, r *reporter) bool { return token.HasKey(r.TokenKeys, signer.TokenKeys[0]) }
	right := majority(signers, d.live, agrees)
	if right == nil {
		return
	}
	others := slices.DeleteFunc(signers, func(r *reporter) bool { return !agrees(right, r) })
	usual := strings.Join(labels(others), ", ")
	accepted := slices.ContainsFunc(d.ofRole(peer.RoleGateway), func(r *reporter) bool { return agrees(right, r) })
	for _, r := range d.live {
		if agrees(right, r) {
			continue
		}
		lacks := "its --token-public-file lacks the signing key of " + usual
		p := newProblem(TokenKeyMismatch, noticed(r, TokenKeyMismatch), lacks, r.String())
		switch {
		case r.isNode():
			p.What = "its --token-key-file has another key than " + usual
		case !accepted:
			p = newProblem(TokenKeyMismatch, noticed(right, TokenKeyMismatch), lacks+", and no other gateway reports that key", r.String())
			p.Severity = page
		}
		d.add(p, false)
	}
}
