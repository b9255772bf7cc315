package consul

// problem is the state of one watch or registration. Higher values take precedence in reports.
type problem int

const (
	healthy problem = iota
	connecting
	maintenance
	failingCheck
	filteredOut
	unreachable
	denied
)

func problemOf(err error) problem {
	switch {
	case err == nil:
		return healthy
	case isDenied(err):
		return denied
	}
	return unreachable
}

// report records the state of a task: a watch, or the registration of an instance ID.
func (r *Registry) report(task any, p problem) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if p == healthy {
		delete(r.problems, task)
	} else {
		r.problems[task] = p
	}
}

// Problem returns "" while all watches and registrations work. Otherwise it returns "denied" (status 403), "unreachable" (any other
// failure), "hidden" (ACLs filter the instances), "unhealthy" (a Consul check of this process or its machine fails), "maintenance"
// (`consul maint`) or "connecting" (no response yet).
func (r *Registry) Problem() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	worst := healthy
	for _, p := range r.problems {
		worst = max(worst, p)
	}
	return [...]string{
		connecting: "connecting", maintenance: "maintenance", failingCheck: "unhealthy", filteredOut: "hidden", unreachable: "unreachable", denied: "denied",
	}[worst]
}
