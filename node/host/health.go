package host

import (
	"context"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
	"teahouse/registry/signed"
)

const (
	// fetchWithin limits the wait for another node's report. It is shorter than the operator's wait for the relayed ones.
	fetchWithin = 1200 * time.Millisecond
	// relayWorkers answer the queries for other nodes' reports. They share no pool with calls that wait for the database.
	relayWorkers, maxRelays = 4, 64
	// inheritAfter is how long after its start a node has links to its peers.
	inheritAfter = 3 * time.Second
)

// healthService answers admin health.
func (n *node) healthService() service.Service[Status] {
	watch := new(diskWatch)
	n.monitor = health.NewMonitor(health.Config{
		Transport: n.transport, Files: n.certificateFiles, Logger: n.log,
		Observe: func(c *health.Conditions) { n.observe(c, watch) },
	})
	relays := make(chan service.Call[linkpb.HealthQuery], maxRelays)
	query := func(c service.Call[linkpb.HealthQuery]) {
		if len(c.Body.Relay) == 0 {
			c.Reply(service.OK(&linkpb.HealthReply{Nodes: []*linkpb.NodeReport{n.healthReport()}}))
			return
		}
		select {
		case relays <- c:
		default:
			c.Reply(service.Refuse(wirepb.Code_BUSY, "too many health checks are in progress"))
		}
	}
	return service.Service[Status]{
		Name: "health",
		Methods: service.Methods{
			link.MethodHealth:     service.Typed(query),
			link.MethodNodeReport: func(_ string, _ *linkpb.Request, reply service.Reply) { reply(service.OK(n.healthReport())) },
		},
		Run: func(ctx context.Context) error {
			var running sync.WaitGroup
			defer running.Wait()
			for range relayWorkers {
				running.Go(func() { n.relay(ctx, relays) })
			}
			running.Go(func() { n.inheritGateways(ctx) })
			running.Go(func() { n.traffic.KeepLost(ctx, filepath.Join(n.cfg.Data, gatewaysFile)) })
			return n.monitor.Run(ctx)
		},
	}
}

func (n *node) certificateFiles() map[string]string {
	ca, own := n.store.CertificateFiles()
	return map[string]string{"ssl-ca": ca, "ssl-cert": own, "redis-ca-file": n.cfg.RedisAccess.CAFile, "redis-cert-file": n.cfg.RedisAccess.CertFile}
}

// healthReport does not block.
func (n *node) healthReport() *linkpb.NodeReport {
	own := n.monitor.Report()
	own.MaxLevel, own.TokenKeys, own.Settings = n.cfg.levels().Max, [][]byte{n.signingKey()}, n.comparedSettings()
	own.RestartObstacles = append(own.RestartObstacles, addressObstacle(n.cfg.LinkListen, n.proposals())...)
	view := n.member.View()
	return &linkpb.NodeReport{Name: n.name, Process: own, Members: view.Members, Unused: view.Unused(), Gateways: n.traffic.Heard()}
}

func addressObstacle(listen string, registry signed.Stats) []string {
	if registry.Degraded && strings.HasSuffix(listen, ":0") {
		return []string{"would get a new port, and cannot use the registry to announce it"}
	}
	return nil
}

func (n *node) relay(ctx context.Context, queries <-chan service.Call[linkpb.HealthQuery]) {
	for {
		select {
		case <-ctx.Done():
			return
		case c := <-queries:
			wanted := slices.DeleteFunc(n.otherMembers(), func(name string) bool { return !slices.Contains(c.Body.Relay, name) })
			c.Reply(service.OK(&linkpb.HealthReply{Nodes: n.fetchReports(ctx, wanted)}))
		}
	}
}

func (n *node) otherMembers() []string {
	return slices.DeleteFunc(n.memberNames(), func(name string) bool { return name == n.name })
}

func (n *node) fetchReports(ctx context.Context, names []string) []*linkpb.NodeReport {
	ctx, cancel := context.WithTimeout(ctx, fetchWithin)
	defer cancel()
	reports := make([]*linkpb.NodeReport, len(names))
	var fetching sync.WaitGroup
	for i, name := range names {
		fetching.Go(func() {
			reports[i] = reportIn(n.peers.Ask(ctx, name, &linkpb.Request{Method: link.MethodNodeReport}))
			reports[i].Name = name
		})
	}
	fetching.Wait()
	return reports
}

func reportIn(r *linkpb.Response, err error) *linkpb.NodeReport {
	report := new(linkpb.NodeReport)
	if err == nil {
		err = service.Refusal(link.MethodNodeReport, r)
	}
	if err == nil {
		err = proto.Unmarshal(r.Payload, report)
	}
	if err != nil {
		return &linkpb.NodeReport{Failure: err.Error()}
	}
	return report
}

// inheritGateways takes over the other nodes' memory of the gateways, so that a rolling restart does not hide a lost one.
func (n *node) inheritGateways(ctx context.Context) {
	if !retry.Sleep(ctx, inheritAfter) {
		return
	}
	for _, report := range n.fetchReports(ctx, n.otherMembers()) {
		n.traffic.Inherit(report.Gateways)
	}
}
