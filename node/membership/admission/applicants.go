package admission

import (
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/node/membership/roster"
	"teahouse/pkg/cluster/link/linkpb"
)

const (
	// maxApplicants limits the remembered nodes. Each of them has a certificate or a token of the cluster.
	maxApplicants = 100
	// asksWithin is how long a node is remembered after its last request. Nodes repeat theirs at least every two seconds.
	asksWithin = 10 * time.Second
	// approvedFor is how long a node with a token has, after its approval, to get its certificate and start.
	approvedFor = 10 * time.Minute
)

// Applicants are the nodes that have asked this node, as the coordinator's leader, to join, and that need an operator's approval.
// At maxApplicants, the one with the oldest request is dropped until it asks again. The zero value is ready to use.
type Applicants struct {
	mu     sync.Mutex
	byName map[string]applicant
}

// applicant has either a request to join, or the id of the key for which it wants a certificate.
type applicant struct {
	join     *linkpb.Join
	key      string
	approved bool // only with a key
	until    time.Time
}

// AskWithToken lists a node that has shown a token, and reports whether an operator has approved it. A name stays with the key that
// has asked for it first, so that no other machine gets the approval.
func (a *Applicants) AskWithToken(name, key string) (approved bool) {
	a.lock()
	defer a.mu.Unlock()
	old, known := a.byName[name]
	if !known || old.key == key && !old.approved {
		a.addLocked(name, applicant{key: key})
	}
	return old.approved && old.key == key
}

// askToJoin lists a node that has a certificate, unless an operator has already approved its token, which it reports.
func (a *Applicants) askToJoin(join *linkpb.Join) (approved bool) {
	a.lock()
	defer a.mu.Unlock()
	if a.byName[join.Name].approved {
		return true
	}
	a.addLocked(join.Name, applicant{join: join})
	return false
}

// lock also forgets those who have stopped asking.
func (a *Applicants) lock() {
	a.mu.Lock()
	maps.DeleteFunc(a.byName, func(_ string, old applicant) bool { return time.Now().After(old.until) })
}

func (a *Applicants) addLocked(name string, next applicant) {
	if a.byName == nil {
		a.byName = make(map[string]applicant)
	}
	if _, known := a.byName[name]; !known && len(a.byName) >= maxApplicants {
		delete(a.byName, slices.MinFunc(slices.Collect(maps.Keys(a.byName)), func(x, y string) int { return a.byName[x].until.Compare(a.byName[y].until) }))
	}
	next.until = time.Now().Add(asksWithin)
	a.byName[name] = next
}

// approve returns a node's request to join, or nil. It records the approval of a node that has only a token.
func (a *Applicants) approve(name string) *linkpb.Join {
	a.lock()
	defer a.mu.Unlock()
	found := a.byName[name]
	if found.key != "" {
		a.byName[name] = applicant{key: found.key, approved: true, until: time.Now().Add(approvedFor)}
	}
	return found.join
}

// Has reports whether a node is waiting, or has just been approved.
func (a *Applicants) Has(name string) bool {
	a.lock()
	defer a.mu.Unlock()
	_, has := a.byName[name]
	return has
}

// All lists the applicants that wait for an approval, by name.
func (a *Applicants) All(members *linkpb.Members) (list []*linkpb.Applicant) {
	a.lock()
	defer a.mu.Unlock()
	for _, name := range slices.Sorted(maps.Keys(a.byName)) {
		found := a.byName[name]
		hasJoined := found.join != nil && roster.Servers(members)[name] != ""
		if !found.approved && !hasJoined {
			list = append(list, &linkpb.Applicant{Name: name, Server: found.join.GetServer(), Zone: found.join.GetZone()})
		}
	}
	return list
}
