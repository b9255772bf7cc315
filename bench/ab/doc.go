// Package ab compares two revisions of Teahouse on one machine. It builds both, starts a fresh cluster of each
// alternately (A B B A …), loads it with a swarm of the same revision, and reports the cost of a move on each side.
//
//	r, err := ab.New(ab.Config{A: ".", B: "../old", Players: []int{200}, Pairs: 5, Nodes: 3, Duration: time.Minute, Sync: "sync"})
//	result, err := r.Run(ctx)
//	result.Print(os.Stdout)
//
// Absolute figures mean little on a machine with other load. Use the ratio of two consecutive runs, and the spread of
// that ratio over the pairs. Comparing a revision with itself shows the noise level.
//
// To support old revisions, it depends only on the flags passed in cluster.go, the keys of the state file and status
// endpoints in page.go, and the swarm's --json. A counter that a revision lacks is omitted from its figures.
// Everything runs in child processes, and no faults are injected. Only bench imports it.
package ab
