// Command local runs a Teahouse cluster on this machine.
//
//	go run ./deploy/local                  start it; Ctrl-C stops it
//	go run ./deploy/local ps               list the processes
//	go run ./deploy/local kill node-2      kill -9
//	go run ./deploy/local start node-2     bring it back
//	go run ./deploy/local add              add a node, with no downtime
//	go run ./deploy/local drain node-2     empty a node and remove it
//	go run ./deploy/local scale 5          add or drain nodes until five run
//	go run ./deploy/local upgrade          rolling restart, optionally into another build
//	go run ./deploy/local admin members    list the nodes and their load; see admin --help for more
//	go run ./deploy/local wipe node-2      kill it and delete its data; start brings it back as another server
//	go run ./deploy/local kill all         everything at once; start all brings it back
//	go run ./deploy/local stop             stop it from another terminal
//	go run ./deploy/local test --game CMD  play hands of a scripted game without a cluster
//	go run ./deploy/local keygen --dir D   create the keys for a manually deployed cluster
//	go run ./deploy/local registry         run only the embedded registry, for such a cluster
//
// With --db mariadb and --registry consul it also runs these programs, if they are installed, as
// processes named database and registry.
//
// It is for development and benchmarks; package cluster does the work.
package main

import (
	"github.com/spf13/cobra"

	"teahouse/deploy/cluster"
	"teahouse/pkg/process"
)

func main() {
	cluster.Main(func(p *process.Process) *cobra.Command {
		root := command(p)
		process.GroupFlags(root, flagGroups...)
		return root
	})
}
