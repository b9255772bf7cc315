//go:build long && linux

package host

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"runtime/metrics"
	"runtime/pprof"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/prometheus/procfs"
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/outbox"
	"teahouse/node/runtime/remote"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/process"
	"teahouse/registry/connect"
)

// voterVariable holds the voterSpec of a process that TestCeiling has started.
const voterVariable = "TEAHOUSE_CEILING_VOTER"

// voterSpec configures a voter's process.
type voterSpec struct {
	Name, Certs, Data, Listen string
	TokenKey, Database        string
	Registry, RegistryToken   string
	Shards                    string // link address of the stand-in for the shards
	MaxTables                 int
}

// voterCommand is one line on a voter's standard input.
type voterCommand string

const (
	justReport   voterCommand = "report"
	takeSnapshot voterCommand = "snapshot"
	digestState  voterCommand = "digest"
	startProfile voterCommand = "start profile" // writes DATA.cpu
	stopProfile  voterCommand = "stop profile"  // also writes DATA.heap
)

// voterReport answers a voterCommand.
type voterReport struct {
	Error  string
	Serves bool // as the coordinator's leader
	Group  raftgroup.Status
	Server raftgroup.ServerID
	Tables int
	processUsage

	StateBytes int64  // after digestState
	Digest     string // after digestState
}

// processUsage is what a process has used since its start.
type processUsage struct {
	CPU                           time.Duration
	Allocated, LiveHeap, PeakSize uint64 // bytes; PeakSize is resident memory
}

func ownUsage() (processUsage, error) {
	var times syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &times); err != nil {
		return processUsage{}, err
	}
	self, err := procfs.Self()
	if err != nil {
		return processUsage{}, err
	}
	status, err := self.NewStatus() // Rusage.Maxrss would include the parent's size at the fork
	heap := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}, {Name: "/gc/heap/live:bytes"}}
	metrics.Read(heap)
	return processUsage{
		CPU:       time.Duration(times.Utime.Nano() + times.Stime.Nano()),
		Allocated: heap[0].Value.Uint64(), LiveHeap: heap[1].Value.Uint64(), PeakSize: status.VmHWM,
	}, err
}

// TestCeilingVoter is the main function of a voter: a whole node, whose coordinator creates its tables on the stand-in. It answers
// commands on file descriptor 3, and exits when its standard input closes.
func TestCeilingVoter(t *testing.T) {
	text, started := os.LookupEnv(voterVariable)
	if !started {
		t.Skip("TestCeiling starts this test as a process")
	}
	var spec voterSpec
	must(t, json.Unmarshal([]byte(text), &spec))
	process.SetMemory()
	var starting, serving atomic.Pointer[node]
	cfg := Config{
		Certs: spec.Certs, Data: spec.Data, LinkListen: spec.Listen, TokenKeyFile: spec.TokenKey, Database: spec.Database,
		Registry: connect.Config{Addr: connect.Scheme + spec.Registry, TokenFile: spec.RegistryToken},
		Expect:   voters, Sync: true, MaxTables: spec.MaxTables, Logger: slog.New(slog.NewTextHandler(os.Stderr, nil)),
		Commit: Commit{ShardsPerNode: 1}, // the stand-in announces one shard for each voter
		Ready:  func(map[string]string) { serving.Store(starting.Load()) },
		callShards: func(started any) outbox.OrderedCall {
			n := started.(*node)
			starting.Store(n)
			return callStandIn(t, n, spec.Shards)
		},
	}
	go func() { // ends with the process
		fmt.Fprintln(os.Stderr, "the node has stopped:", Run(context.Background(), cfg))
		os.Exit(1)
	}()
	go every(context.Background(), 100*time.Millisecond, func() { noteMoves(serving.Load()) }) // ends with the process
	commands, reports := json.NewDecoder(os.Stdin), json.NewEncoder(os.NewFile(3, "reports"))
	for {
		var command voterCommand
		if commands.Decode(&command) != nil {
			os.Exit(1)
		}
		report, err := execute(serving.Load(), command)
		if err != nil {
			report.Error = err.Error()
		}
		must(t, reports.Encode(report))
	}
}

// noteMoves tells a node's Pacer of moves at 16 tables, as a shard with players would. The coordinator's entries then wait for the
// commit tick, as they do in a cluster under load.
func noteMoves(n *node) {
	if n == nil {
		return
	}
	for table := range uint64(16) {
		n.raft.Pacer().Note(1, table, time.Now())
	}
}

// callStandIn links a node to the stand-in for the shards, and returns the equivalent of membership.Node.CallInOrder for it.
func callStandIn(t *testing.T, n *node, addr string) outbox.OrderedCall {
	peers, err := remote.New(remote.Config{Link: link.Config{Transport: n.transport}})
	must(t, err)
	peers.SetTargets(map[string]string{shardsName: addr})
	return func(ctx context.Context, group game.GroupID, method string, table uint64, req, reply proto.Message, sent func()) error {
		r, err := peers.CallInOrder(ctx, group, &linkpb.Request{Method: method, Table: table, Group: uint32(group), Payload: encode(req)}, sent)
		if err != nil {
			return err
		}
		return errors.Join(service.Refusal(method, r), proto.Unmarshal(r.Payload, reply))
	}
}

// execute runs a command. The report has no Group until the node serves and runs its replica of the coordinator.
func execute(n *node, command voterCommand) (r voterReport, err error) {
	r.processUsage, err = ownUsage()
	if err != nil || n == nil {
		return r, err
	}
	group, runs := n.raft.Group(raftgroup.Coordinator)
	if !runs {
		return r, nil
	}
	r.Serves, r.Group, r.Server = n.member.ServesCoordinator(), group.Status(), n.server
	r.Tables = n.coord.Counts().Tables
	switch command {
	case takeSnapshot:
		err = group.Snapshot(context.Background())
	case digestState:
		image, _ := n.coord.Snapshot() // it cannot fail
		hash := sha256.New()
		r.StateBytes, err = image.WriteTo(hash)
		r.Digest = fmt.Sprintf("%x", hash.Sum(nil))
	case startProfile:
		err = writeProfile(n.cfg.Data+".cpu", pprof.StartCPUProfile)
	case stopProfile:
		pprof.StopCPUProfile()
		err = writeProfile(n.cfg.Data+".heap", pprof.WriteHeapProfile)
	}
	return r, err
}

// writeProfile leaves the file open, because a CPU profile is written later.
func writeProfile(name string, write func(io.Writer) error) error {
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	return write(file)
}

// voter controls a voter's process. Only the test's goroutine uses it.
type voter struct {
	t    *testing.T
	spec voterSpec

	commands *json.Encoder
	reports  *json.Decoder
	kill     func() // sends SIGKILL, and waits
}

// start starts the process. Its log is DATA.log.
func (v *voter) start() {
	log, err := os.OpenFile(v.spec.Data+".log", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	must(v.t, err)
	defer log.Close()
	reports, childReports, err := os.Pipe()
	must(v.t, err)
	defer childReports.Close()
	spec, err := json.Marshal(v.spec)
	must(v.t, err)
	cmd := exec.Command(os.Args[0], "-test.run=^TestCeilingVoter$")
	cmd.Env = append(os.Environ(), voterVariable+"="+string(spec), "GOGC=", "GOMEMLIMIT=") // the default settings
	cmd.Stdout, cmd.Stderr, cmd.ExtraFiles = log, log, []*os.File{childReports}
	commands, err := cmd.StdinPipe()
	must(v.t, err)
	must(v.t, cmd.Start())
	v.commands, v.reports = json.NewEncoder(commands), json.NewDecoder(reports)
	v.kill = sync.OnceFunc(func() {
		cmd.Process.Kill()
		cmd.Wait()
		reports.Close()
	})
	v.t.Cleanup(v.kill)
}

func (v *voter) do(command voterCommand) (r voterReport) {
	v.t.Helper()
	err := v.commands.Encode(command)
	if err == nil {
		err = v.reports.Decode(&r)
	}
	if err != nil || r.Error != "" {
		v.t.Fatalf("%s, %s: %v %s; see %s.log", v.spec.Name, command, err, r.Error, v.spec.Data)
	}
	return r
}
