package scale

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"time"

	"teahouse/bench/harness/cpu"
	"teahouse/bench/harness/target"
	"teahouse/pkg/process/status"
)

// Usage is a node's resource use.
type Usage struct {
	HeapBytes   uint64 `json:"heap_bytes"` // after a collection
	Goroutines  int    `json:"goroutines"`
	Descriptors int    `json:"descriptors"`
	DiskBytes   int64  `json:"disk_bytes"` // size of its data directory, which is mostly Raft logs
}

// String formats the usage for a report line.
func (u Usage) String() string {
	return fmt.Sprintf("heap %.1f MB, %d goroutines, %d descriptors, disk %.1f MB", float64(u.HeapBytes)/1e6, u.Goroutines, u.Descriptors, float64(u.DiskBytes)/1e6)
}

// usage returns the maximum of each figure over the nodes.
func (s *Scale) usage(ctx context.Context) (most Usage, err error) {
	state, err := s.client.State(ctx)
	if err != nil {
		return most, err
	}
	for _, p := range state.Processes {
		if p.Role != "node" || !p.Runs() {
			continue
		}
		var page struct {
			Process status.Process `json:"process"`
		}
		if err := state.Pages().Post(ctx, p.Addresses["status"], "/gc", nil, &page); err != nil {
			return most, fmt.Errorf("%s: %w", p.Name, err)
		}
		files, err := target.Descriptors(p.PID)
		if err != nil {
			return most, fmt.Errorf("%s: %w", p.Name, err)
		}
		size, err := diskUsage(filepath.Join(state.Data, p.Name))
		if err != nil {
			return most, err
		}
		most = Usage{
			max(most.HeapBytes, page.Process.HeapBytes), max(most.Goroutines, page.Process.Goroutines),
			max(most.Descriptors, files), max(most.DiskBytes, size),
		}
	}
	return most, nil
}

// diskUsage sums the file sizes in a directory, ignoring files that are deleted meanwhile.
func diskUsage(dir string) (sum int64, err error) {
	err = filepath.WalkDir(dir, func(_ string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			var info fs.FileInfo
			if info, err = d.Info(); err == nil {
				sum += info.Size()
			}
		}
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return err
	})
	return sum, err
}

// spent is CPU time by role.
type spent struct{ Gateway, Nodes, Swarm time.Duration }

// spent returns the CPU time that the running processes have used since they started.
func (s *Scale) spent(ctx context.Context) (sum spent) {
	sum.Swarm = cpu.Self()
	for _, l := range s.target.CPU(ctx) {
		switch l.Role {
		case "gateway":
			sum.Gateway += l.CPU
		case "node":
			sum.Nodes += l.CPU
		}
	}
	return sum
}
