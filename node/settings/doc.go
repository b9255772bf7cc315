// Package settings keeps the node flags that belong to the cluster (see setting.Cluster), so that a node needs only its machine's.
//
// Each node has all of them, secrets included, in the private directory Dir of its data directory. So it starts without any other node,
// and a setting can change while the database is unreachable. No secret enters a Raft log, and the database has a copy without secrets.
//
// Each setting has a stamp, and the higher stamp wins wherever two copies meet. So the order in which changes spread does not matter,
// and changes of different settings never undo each other. The coordinator's leader makes a change in three rounds: it collects the
// newest settings of a majority, has each of those nodes validate the result, and stores it on a majority. Nodes pass it on from there.
//
// A node's value of a setting is the first of these:
//
//   - its own flag, unless that flag has seeded the cluster's setting and is unchanged since;
//   - the cluster's setting;
//   - the flag of the node through which it has joined, which it stores with stamp 0 and does not pass on;
//   - the default.
//
// So a cluster whose nodes all get their flags has no stored settings until an operator sets one.
//
// node/program calls Import and Apply, and node/host runs the Service.
package settings
