package operator

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// A health check first asks every node, and then has those that have answered ask the others. Both rounds end within Timeout.
const askWithin, relayWithin = 2200 * time.Millisecond, 1800 * time.Millisecond

// Health returns the cluster's problems. It needs no leader, and one node that it reaches is enough. A cluster that does not answer
// is a problem, so the error is only that of ctx.
func (l *Links) Health(ctx context.Context) (health.Result, error) {
	return health.Diagnose(l.findings(ctx)), ctx.Err()
}

func (l *Links) findings(ctx context.Context) health.Findings {
	addresses := maps.Clone(l.Addresses())
	f := health.Findings{Asker: l.Name, Nodes: make(map[string]health.Answer)}
	l.askNodes(ctx, askWithin, addresses, nil, func(name string, reply *linkpb.HealthReply, err error) {
		a := health.Answer{At: time.Now(), Err: err}
		for _, report := range reply.GetNodes() {
			if report.Name == name { // a stale address may belong to another node by now
				a.Report = report
			}
		}
		f.Nodes[name] = a
	})
	missing := slices.DeleteFunc(f.Members(), func(name string) bool { return f.Nodes[name].Answered() })
	maps.DeleteFunc(addresses, func(name, _ string) bool { return f.Nodes[name].Report.GetProcess() == nil })
	if len(missing) > 0 {
		l.askNodes(ctx, relayWithin, addresses, missing, func(_ string, reply *linkpb.HealthReply, _ error) {
			for _, report := range reply.GetNodes() {
				if a := f.Nodes[report.Name]; !a.Answered() {
					f.Nodes[report.Name] = health.Answer{Report: report, At: time.Now(), Err: a.Err}
				}
			}
		})
	}
	if l.Own != nil {
		f.Own = l.Own()
	}
	f.Now = time.Now()
	return f
}

// askNodes sends cluster.health to all these nodes at once. It calls answered once for each, one call at a time.
func (l *Links) askNodes(ctx context.Context, within time.Duration, addresses map[string]string, relay []string, answered func(name string, reply *linkpb.HealthReply, err error)) {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	var asking sync.WaitGroup
	var mu sync.Mutex
	for name, addr := range addresses {
		asking.Go(func() {
			reply, err := l.askHealth(ctx, addr, &linkpb.HealthQuery{Relay: relay})
			mu.Lock()
			defer mu.Unlock()
			answered(name, reply, err)
		})
	}
	asking.Wait()
}

func (l *Links) askHealth(ctx context.Context, addr string, query *linkpb.HealthQuery) (*linkpb.HealthReply, error) {
	payload, err := proto.Marshal(query)
	if err != nil {
		return nil, err
	}
	r, _, err := l.call(ctx, addr, &linkpb.Request{Method: link.MethodHealth, Payload: payload})
	switch {
	case err != nil:
		return nil, err
	case r.Code != wirepb.Code_OK:
		return nil, Refusal{r.Code, r.Detail}
	}
	reply := new(linkpb.HealthReply)
	if err := proto.Unmarshal(r.Payload, reply); err != nil {
		return nil, err
	}
	return reply, nil
}
