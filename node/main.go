// Command node runs one game node of a cluster.
//
//	node --certs certs/node-1 --expect 3 --registry 127.0.0.1:8500 --db mysql:… \
//	     --data /var/lib/teahouse --token-key-file session.key
//	node admin members --server HOST:PORT    administer a running cluster
//	node database migrate --db file:…        prepare its database
//
// For a whole cluster on one machine see deploy/local; for a node with a game of your own, package program.
package main

import (
	"teahouse/node/program"
	"teahouse/pkg/process"
)

func main() { process.Main(program.Command()) }
