// Package faultfs is a file system for Raft logs that fails on demand. Only tests and nodes built with the tag "faults" use it.
package faultfs

import (
	"fmt"
	"io/fs"
	"sync"
	"syscall"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
)

// Kind is what a Fault does to the file system.
type Kind string

// The faults. They affect operations that change files, not those that read.
const (
	None  Kind = "none"  // the disk works
	Error Kind = "error" // syncs fail
	Stall Kind = "stall" // writes and syncs block
	Full  Kind = "full"  // writes fail for lack of space
	Low   Kind = "low"   // no space is reported as free, but everything works
)

// Fault makes a healthy disk fail.
type Fault struct {
	Kind Kind
	For  time.Duration // how long it lasts; 0 = until the next Inject
}

// FS is a file system that fails on demand.
type FS struct {
	vfs.FS

	mu    sync.Mutex
	fault Fault
	over  chan struct{} // closed when the fault ends
}

// New returns the operating system's file system, without a fault.
func New() *FS {
	f := &FS{fault: Fault{Kind: None}, over: make(chan struct{})}
	f.FS = errorfs.Wrap(vfs.Default, errorfs.InjectorFunc(f.intercept))
	return f
}

// Validate returns an error if there is no such kind of fault.
func (f Fault) Validate() error {
	switch f.Kind {
	case None, Error, Stall, Full, Low:
		return nil
	default:
		return fmt.Errorf("no fault %q", f.Kind)
	}
}

// Inject replaces the current fault by a valid one. The current one ends: operations
// that it blocks go on. The process may end before Inject returns.
func (f *FS) Inject(fault Fault) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.setLocked(fault)
}

// setLocked replaces the fault; f.mu is held.
func (f *FS) setLocked(fault Fault) {
	close(f.over)
	over := make(chan struct{})
	f.fault, f.over = fault, over
	if fault.For > 0 {
		time.AfterFunc(fault.For, func() { f.end(over) })
	}
}

// end ends the fault that over belongs to, if it is still the current one.
func (f *FS) end(over chan struct{}) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.over == over {
		f.setLocked(Fault{Kind: None})
	}
}

func (f *FS) present() (Kind, <-chan struct{}) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.fault.Kind, f.over
}

// intercept is called before every operation.
func (f *FS) intercept(op errorfs.Op) error {
	var syncs, grows bool
	switch op.Kind {
	case errorfs.OpFileSync, errorfs.OpFileSyncData, errorfs.OpFileSyncTo:
		syncs = true
	case errorfs.OpFileWrite, errorfs.OpFileWriteAt, errorfs.OpFilePreallocate, errorfs.OpCreate, errorfs.OpMkdirAll:
		grows = true
	}
	switch kind, over := f.present(); {
	case kind == Error && syncs:
		return &fs.PathError{Op: "sync", Path: op.Path, Err: syscall.EIO}
	case kind == Full && grows:
		return &fs.PathError{Op: "write", Path: op.Path, Err: syscall.ENOSPC}
	case kind == Stall && (syncs || grows):
		<-over
	}
	return nil
}

func (f *FS) GetDiskUsage(path string) (vfs.DiskUsage, error) {
	usage, err := f.FS.GetDiskUsage(path)
	if kind, _ := f.present(); kind == Low || kind == Full {
		usage.AvailBytes = 0
	}
	return usage, err
}
