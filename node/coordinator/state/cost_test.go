package state_test

import (
	"bytes"
	"runtime"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
)

// These benchmarks use only released names, so this file also runs in the tree of release 0.5.0.

func newCluster() *state.State {
	birth := &coordpb.Birth{Cluster: "c", LedShards: 2, Replicas: 3, Level: versions.Growth.Level()}
	for _, name := range []string{"a", "b", "c"} {
		birth.Members = append(birth.Members, &linkpb.Member{Name: name, Server: name})
	}
	settings := state.Settings{Limits: state.Limits{Idle: 10_000}}.WithDefaults().Message(birth.Level)
	s := state.New()
	apply(s, &coordpb.Command{Body: &coordpb.Command_Birth{Birth: birth}}, &coordpb.Command{Body: &coordpb.Command_TookOver{TookOver: &coordpb.TookOver{Settings: settings}}})
	return s
}

// apply does what a leader does with an entry.
func apply(s *state.State, commands ...*coordpb.Command) []state.Result {
	e := s.Apply(&coordpb.Batch{AdvanceMs: 1, Commands: commands})
	runtime.KeepAlive(s.Pushes(e))
	return e.Results
}

func guestFrom(origin uint64) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Guest{Guest: &coordpb.Guest{Place: &coordpb.Place{Gateway: "gw", Session: 1, Origin: origin}}}}
}

// BenchmarkLogin measures one entry with one login. At the limit of idle players, each new guest evicts another.
func BenchmarkLogin(b *testing.B) {
	s, guest := newCluster(), guestFrom(1)
	var last state.Result
	for range 10_000 {
		last = apply(s, guest)[0]
	}
	resume := &coordpb.Command{Body: &coordpb.Command_Resume{Resume: &coordpb.Resume{Player: uint64(last.Player), Family: last.Epoch, Place: guest.GetGuest().Place}}}
	for _, c := range []struct {
		name    string
		command *coordpb.Command
	}{{"resume", resume}, {"guest", guest}} {
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if r := apply(s, c.command)[0]; r.Epoch == 0 {
					b.Fatal(r.Code)
				}
			}
		})
	}
}

// BenchmarkFourTickets measures the tickets of one table, from their joins to the end of the round.
func BenchmarkFourTickets(b *testing.B) {
	s, ended := newCluster(), &coordpb.Ended{}
	var joins []*coordpb.Command
	for _, p := range apply(s, guestFrom(1), guestFrom(2), guestFrom(3), guestFrom(4)) {
		joins = append(joins, &coordpb.Command{Body: &coordpb.Command_Join{Join: &coordpb.Join{Player: uint64(p.Player), Epoch: p.Epoch, Queue: "bench"}}})
		ended.Players = append(ended.Players, uint64(p.Player))
	}
	pair := &coordpb.Command{Body: &coordpb.Command_Match{Match: &coordpb.Match{Seed: bytes.Repeat([]byte{1}, state.SeedLen)}}}
	b.ReportAllocs()
	for b.Loop() {
		for _, join := range joins {
			join.GetJoin().Number++
			apply(s, join)
		}
		if due, _ := s.MatchDue(s.Now()); !due {
			b.Fatal("no pairing is due")
		}
		apply(s, pair)
		ended.Table = s.Outbox(s.Outboxes()[0])[0].Table
		apply(s, &coordpb.Command{Body: &coordpb.Command_Created{Created: &coordpb.Created{Table: ended.Table}}})
		apply(s, &coordpb.Command{Body: &coordpb.Command_Ended{Ended: ended}})
	}
}
