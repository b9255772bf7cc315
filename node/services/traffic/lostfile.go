package traffic

import (
	"context"
	"os"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
)

const (
	// saveEvery is how often a node checks whether its file of gateways is still right.
	saveEvery = 5 * time.Second
	// refreshEvery is how often it updates the times in that file.
	refreshEvery = time.Minute
)

// KeepLost keeps a file of the gateways that are lost unless they report again, so that a restart of all nodes hides none. Until ctx
// ends, that includes the running ones, which may crash together with the nodes. The file is a NodeReport with only them and the time.
// It is a cache: an unreadable one is ignored, and a failed write is repeated.
func (s *Service) KeepLost(ctx context.Context, file string) {
	saved, savedAt := readLost(file), time.Now()
	s.Inherit(saved)
	sameGateway := func(a, b *linkpb.HeardGateway) bool {
		return a.Name == b.Name && a.Process.GetRun() == b.Process.GetRun()
	}
	save := func(keep func(*linkpb.HeardGateway) bool) {
		now := slices.DeleteFunc(s.Heard(), func(g *linkpb.HeardGateway) bool { return !keep(g) })
		current := slices.EqualFunc(now, saved, sameGateway) && time.Since(savedAt) < refreshEvery
		if !current && writeLost(file, now) == nil {
			saved, savedAt = now, time.Now()
		}
	}
	for retry.Sleep(ctx, saveEvery) {
		save(expected)
	}
	save(lost) // the others may shut down gracefully while this node is stopped
}

func readLost(file string) []*linkpb.HeardGateway {
	var saved linkpb.NodeReport
	data, err := os.ReadFile(file)
	if err != nil || proto.Unmarshal(data, &saved) != nil {
		return nil
	}
	elapsed := max(0, time.Now().UnixMilli()-saved.Process.GetNowUnixMs())
	for _, g := range saved.Gateways {
		g.AgeMs = max(g.AgeMs+uint64(elapsed), uint64(reportLifetime.Milliseconds())+1) // never a current report
		g.Linked = false
	}
	return saved.Gateways
}

func writeLost(file string, gateways []*linkpb.HeardGateway) error {
	data, err := proto.Marshal(&linkpb.NodeReport{Process: &linkpb.ProcessReport{NowUnixMs: time.Now().UnixMilli()}, Gateways: gateways})
	if err != nil {
		return err
	}
	return durable.Replace(file, data, 0o600)
}
