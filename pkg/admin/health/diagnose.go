package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
)

// Result is the health of a cluster.
type Result struct {
	Healthy   bool        `json:"healthy"`  // everything was checked, and there is no problem
	Problems  []Problem   `json:"problems"` // the worst first
	Unchecked []Unchecked `json:"unchecked"`
}

// Problem is something that needs an operator's action.
type Problem struct {
	Severity string `json:"severity"` // "page" needs action now, and "ticket" can wait for working hours
	// Where names the processes at fault, both ends of a link, or else the database, the registry, Redis or the cluster.
	Where   []string  `json:"where"`
	What    string    `json:"what"`
	Since   time.Time `json:"since"` // the earliest time at which it is known to have existed
	Runbook string    `json:"runbook"`
}

// Unchecked is a part of the cluster whose health is unknown.
type Unchecked struct {
	Where string `json:"where"`
	Why   string `json:"why"`
}

// wholeCluster is the place of a problem that no single process has.
const wholeCluster = "cluster"

func newProblem(name string, since time.Time, what string, where ...string) Problem {
	return Problem{Severity: kindOf(name).severity, Where: where, What: what, Since: since.UTC().Truncate(time.Second), Runbook: name}
}

// subjectOf returns the place of a condition that a process has reported.
func subjectOf(c *linkpb.Condition, reporter string) string {
	switch c.Name {
	case NodeOnProbation, NodeSlow:
		return label(peer.RoleNode, c.About)
	case DuplicateName:
		return label(peer.RoleGateway, c.About)
	case GroupDegraded, ClusterFull, NoSpareCapacity, ZoneLost:
		return wholeCluster
	}
	return reporter
}

// diagnosis is the state of one call of Diagnose.
type diagnosis struct {
	Findings
	live      []*reporter
	result    Result
	cutOff    map[*reporter]bool // the processes with a problem that explains their broken links
	disrupted []int              // the indexes of the problems that disrupt a node
}

// Diagnose returns the problems that the findings show. It is a pure function.
func Diagnose(f Findings) Result {
	d := &diagnosis{Findings: f, live: f.reporters(), cutOff: make(map[*reporter]bool), result: Result{Problems: []Problem{}, Unchecked: []Unchecked{}}}
	d.checkCertificates()
	if slices.ContainsFunc(f.Members(), func(name string) bool { return f.Nodes[name].Answered() }) {
		d.callNodes()
		d.callGateways()
		d.checkNames()
		d.checkLinks()
		d.compare()
		d.addConditions(own)
		d.checkLeaders()
	} else {
		d.reachesNoNode()
		d.addConditions(own)
	}
	if len(d.disrupted) == 0 {
		d.addConditions(symptom)
	}
	r := d.result
	slices.SortStableFunc(r.Problems, func(a, b Problem) int {
		return cmp.Or(cmp.Compare(a.Severity, b.Severity), cmp.Compare(rank(a.Runbook), rank(b.Runbook))) // "page" sorts before "ticket"
	})
	r.Healthy = len(r.Problems)+len(r.Unchecked) == 0
	return r
}

// add adds a problem. onNode says whether a node has it, or is an end of its link.
func (d *diagnosis) add(p Problem, onNode bool) {
	i := slices.IndexFunc(d.result.Problems, func(q Problem) bool { return q.What == keepsPausing && p.What == keepsPausing })
	if i < 0 {
		i = len(d.result.Problems)
		d.result.Problems = append(d.result.Problems, p)
	} else {
		d.result.Problems[i] = d.merged(d.result.Problems[i], p)
	}
	if onNode && kindOf(p.Runbook).disrupts {
		d.disrupted = append(d.disrupted, i)
	}
}

// merged returns one problem for the processes of two that have the same words.
func (d *diagnosis) merged(p, q Problem) Problem {
	named := slices.Concat(p.Where, q.Where)
	p.Where = slices.DeleteFunc(labels(d.live), func(process string) bool { return !slices.Contains(named, process) })
	p.Since = earlier(p.Since, q.Since)
	return p
}

func (d *diagnosis) unchecked(where, why string) {
	d.result.Unchecked = append(d.result.Unchecked, Unchecked{where, why})
}

func (d *diagnosis) ofRole(role string) []*reporter {
	return slices.DeleteFunc(slices.Clone(d.live), func(r *reporter) bool { return r.role != role })
}

// addConditions adds the processes' conditions of one source. Those with the same words become one problem.
func (d *diagnosis) addConditions(from source) {
	type finding struct {
		*linkpb.Condition
		by    []*reporter
		since time.Time
	}
	var all []*finding
	for _, r := range d.live {
		for _, c := range Conditions(r.Conditions).Lasting() {
			explained := d.cutOff[r] && c.Name == RegistryDegraded
			if kindOf(c.Name).source != from || explained {
				continue
			}
			i := slices.IndexFunc(all, func(f *finding) bool { return f.Name == c.Name && f.About == c.About && f.Text == c.Text })
			if i < 0 {
				i, all = len(all), append(all, &finding{Condition: c, since: d.Now})
			}
			all[i].by, all[i].since = append(all[i].by, r), earlier(all[i].since, r.since(c))
		}
	}
	blamed := make(map[string]bool)
	for _, f := range all {
		p := newProblem(f.Name, f.since, f.Text, labels(f.by)...)
		subject := subjectOf(f.Condition, f.by[0].String())
		switch service := kindOf(f.Name).service; {
		case from == symptom, subject == wholeCluster:
			p.Where = []string{subject}
		case blamed[service]:
			continue
		case f.Name == DatabaseSlow && d.allUsersHave(f.Name):
			p.Where, p.What = []string{service}, "answers every node late"
		case service != "" && d.allUsersHave(f.Name):
			blamed[service] = true
			p.Where, p.What = []string{service}, fmt.Sprintf("fails for every process that uses it (%v %s)", f.by[0], f.Text)
		}
		d.add(p, f.by[0].isNode())
	}
}

// allUsersHave reports whether an outside service fails for all the processes that use it, and these are several.
func (d *diagnosis) allUsersHave(name string) bool {
	users := d.ofRole(peer.RoleNode)
	if name == RegistryDegraded {
		users = d.live
	}
	return len(users) > 1 && !slices.ContainsFunc(users, func(r *reporter) bool { return !Conditions(r.Conditions).Has(name) })
}

// checkLeaders reports the groups for which no node knows a leader. Whatever has disrupted the nodes is then urgent too.
func (d *diagnosis) checkLeaders() {
	nodes := d.ofRole(peer.RoleNode)
	if len(nodes) == 0 {
		return
	}
	var groups []string
	since := d.Now
	for _, c := range Conditions(nodes[0].Conditions).Lasting() {
		knowsLeader := func(r *reporter) bool { return r.find(ShardWithoutLeader, c.About) == nil }
		if c.Name == ShardWithoutLeader && !slices.ContainsFunc(nodes, knowsLeader) {
			groups, since = append(groups, c.About), earlier(since, nodes[0].since(c))
		}
	}
	if len(groups) == 0 {
		return
	}
	for _, i := range d.disrupted {
		if p := &d.result.Problems[i]; p.Runbook != DatabaseSlow { // elections need no database
			p.Severity = page
		}
	}
	slices.SortFunc(groups, func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }) // shard 9 before shard 10
	what := "there is no leader of " + strings.Join(groups, ", ")
	if d.Asker != "" && 2*len(nodes) < len(d.Members()) {
		what += ", unless this gateway is cut off together with the nodes that have answered; try another gateway"
	}
	d.add(newProblem(ShardWithoutLeader, since, what, wholeCluster), true)
}

func earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}
