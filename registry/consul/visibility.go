package consul

import (
	"slices"
	"time"

	"github.com/hashicorp/consul/api"
)

// failing returns a check of the instance or its machine that does not pass, or nil. Such an instance is left out of snapshots.
func failing(e *api.ServiceEntry) *api.HealthCheck {
	for _, check := range e.Checks {
		if check.Status != api.HealthPassing {
			return check
		}
	}
	return nil
}

// checkVisible reports why this process is not discovered or gets an incomplete list, and logs each change. Consul answers 200
// and omits what a token may not read, and it reports the filtering only to requests that carry a token.
func (w *watch) checkVisible(entries []*api.ServiceEntry, filtered bool) {
	service := w.registry.service(w.role)
	own := w.registry.ownExclusion(service, entries)
	found := own.problem
	if filtered {
		found = filteredOut
	}
	w.registry.report(w, found)
	if found == w.logged {
		return
	}
	w.logged = found
	log := w.registry.log.With("service", service)
	switch {
	case own.problem == filteredOut:
		log.Warn("this process cannot see its own registration, although the registry accepted it; on Consul, give the token service:read for this service and node:read for all nodes", "instance", own.instance)
	case filtered:
		log.Warn("Consul ACLs hide instances from this process; give the token service:read for this service and node:read for all nodes")
	case found == maintenance:
		log.Warn("Consul maintenance mode is on for this process or its machine; it keeps serving and is not drained, but new processes cannot discover it until consul maint -disable", "instance", own.instance, "service_id", own.serviceID)
	case found == failingCheck:
		log.Warn("a Consul health check fails for this process or its machine; it keeps serving, but new processes cannot discover it", "instance", own.instance, "check", own.check)
	default:
		log.Info("the registry no longer hides instances")
	}
}

// exclusion says why an instance is left out of snapshots. The zero value means that it is listed.
type exclusion struct {
	problem   problem
	instance  string
	check     string // id of the failing check, if problem is failingCheck
	serviceID string // the argument for `consul maint -service`, if problem is maintenance
}

// ownExclusion returns the exclusion of this process's instance of the service. The catalog lags behind the agent, so anything but
// maintenance counts only after the agent has accepted the instance for two TTLs.
func (r *Registry) ownExclusion(service string, entries []*api.ServiceEntry) exclusion {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id, g := range r.kept {
		if g.service.Name != service {
			continue
		}
		// A process that has moved is listed once for each agent.
		own := slices.DeleteFunc(slices.Clone(entries), func(e *api.ServiceEntry) bool { return e.Service == nil || e.Service.ID != g.service.ID })
		since := g.accepted.Load()
		switch {
		case slices.ContainsFunc(own, func(e *api.ServiceEntry) bool { return failing(e) == nil }):
		case slices.ContainsFunc(own, func(e *api.ServiceEntry) bool { return e.Checks.AggregatedStatus() == api.HealthMaint }):
			return exclusion{problem: maintenance, instance: id, serviceID: g.service.ID}
		case since == nil || time.Since(*since) <= 2*r.cfg.TTL:
		case len(own) == 0:
			return exclusion{problem: filteredOut, instance: id}
		default:
			return exclusion{problem: failingCheck, instance: id, check: failing(own[0]).CheckID}
		}
	}
	return exclusion{}
}
