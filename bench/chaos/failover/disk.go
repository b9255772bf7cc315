package failover

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/base/value"
	"teahouse/pkg/process/status"
)

// The faults of a node's log store, as the nodes name them. A node has them only if
// it was built with the tag "faults".
const (
	diskError = "error" // syncs fail, and the process exits
	diskStall = "stall" // writes and syncs wait, for Fault.Stop
	diskFull  = "full"  // the disk is full, and the process exits
)

// errNoDiskFaults explains how to build a cluster with disk fault injection.
var errNoDiskFaults = errors.New("this cluster cannot inject disk faults; build deploy/local with -tags faults")

// parseDisk reads what follows "disk-": "error", "full" or "stall:DURATION".
func parseDisk(s string) (Fault, error) {
	if s == diskError || s == diskFull {
		return Fault{Disk: s}, nil
	}
	kind, text, _ := strings.Cut(s, ":")
	d, err := value.Duration(text)
	if kind != diskStall || err != nil || d <= 0 {
		return Fault{}, fmt.Errorf("fault disk-%s: want disk-error, disk-full or, for example, disk-stall:2s", s)
	}
	return Fault{Disk: diskStall, Stop: d}, nil
}

func (f Fault) diskString() string {
	s := "disk-" + f.Disk
	if f.Disk == diskStall {
		s += ":" + f.Stop.String()
	}
	return s
}

// checkDiskFaultSupport returns an error unless all running nodes support disk fault injection.
func checkDiskFaultSupport(ctx context.Context, state cluster.State) error {
	for _, p := range state.Processes {
		if p.Role == roleNode && p.Runs() {
			if err := Spoil(ctx, state.Pages(), p, Fault{Disk: "none"}); err != nil {
				return err
			}
		}
	}
	return nil
}

// Spoil injects a fault into a node's log store. A stall ends by itself.
func Spoil(ctx context.Context, pages status.Client, p cluster.Process, fault Fault) error {
	ctx, cancel := context.WithTimeout(ctx, injectTimeout)
	defer cancel()
	form := url.Values{"kind": {fault.Disk}}
	if fault.Stop > 0 {
		form.Set("for", fault.Stop.String())
	}
	err := pages.Post(ctx, p.Addresses["status"], "/fault", form, nil)
	if errors.Is(err, status.ErrNoSuch) {
		return errNoDiskFaults
	}
	if err != nil {
		return fmt.Errorf("fault of %s: %w", p.Name, err)
	}
	return nil
}

// injectTimeout is the timeout of one fault injection request.
const injectTimeout = 5 * time.Second

// clearDiskFault clears a disk fault. A node survives only a stall; after other faults, clearDiskFault waits for the
// victim to exit and restarts it with a healthy disk.
func (f *Failover) clearDiskFault(ctx context.Context, v victim) error {
	if f.cfg.Fault.Disk == diskStall {
		return Spoil(ctx, f.pages, v.process, Fault{Disk: "none"})
	}
	ctx, cancel := context.WithTimeout(ctx, f.cfg.Heal)
	defer cancel()
	for {
		state, err := f.client.State(ctx)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(state.Processes, func(p cluster.Process) bool { return p.Runs() && p.PID == v.process.PID }) {
			return f.start(ctx, v.name)
		}
		if !retry.Sleep(ctx, pollEvery) {
			return fmt.Errorf("%s kept running with a broken disk: %w", v.name, ctx.Err())
		}
	}
}
