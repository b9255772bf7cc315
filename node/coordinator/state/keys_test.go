package state

import (
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestEachBackendHasItsOwnKeys(t *testing.T) {
	const repeated = wirepb.Code_ALREADY_DECIDED
	for _, c := range []struct {
		first, second string
		shared        bool
	}{
		{"token shop", "token cup", false},
		{"token shop", "token shop", true},
		{"token shop", "admin shop", true},
		{"admin shop", "admin cup", false},
		{"admin ", "admin cup", false},
		{"admin", "token shop", false},
		{"admin", "admin shop", true}, // a request that spans the raise of the level, in both orders
		{"admin shop", "admin", true},
		{"", "token shop", true},
	} {
		for kind, ordering := range map[string]func(string, ...game.PlayerID) *coordpb.Command{"table": order, "match": matchOrder} {
			for _, stage := range []string{"pending", "running", "ended"} {
				if c.first == "" && kind == "match" { // matches have always had an owner
					continue
				}
				t.Run(c.first+"/"+c.second+"/"+kind+"/"+stage, func(t *testing.T) {
					w := newMatchWorld(t, nil)
					p := w.guests(4)
					by := func(owner string, p []Result) *coordpb.Command {
						command := ordering("key", p[0].Player, p[1].Player)
						command.GetOpen().Play.Order.Owner = owner
						return command
					}
					key := by("", p).GetOpen().Play.Order.Key
					w.expect(by(c.first, p), ok)
					table := w.unconfirmed()[0].ID()
					if stage != "pending" {
						w.confirm()
					}
					if stage == "ended" {
						w.expect(ended(table, p[0].Player, p[1].Player), ok)
					}
					if !c.shared {
						w.expect(by(c.second, p[2:]), ok)
					}
					w.expect(by(c.second, p[2:]), repeated)
					w.expect(by(c.first, p), repeated)
					first, _ := w.Receipt(key, c.first)
					second, _ := w.Receipt(key, c.second)
					if first.GetTable() != uint64(table) || (second.GetTable() == uint64(table)) != c.shared {
						t.Errorf("the receipts are %v and %v", first, second)
					}
				})
			}
		}
	}
}

func TestOneBackendsReceiptExpiresWithoutTheOthers(t *testing.T) {
	w := newWorld(t, nil)
	p := w.guests(6)
	for i, owner := range []string{"token shop", "token cup", "token third"} {
		command := order("key", p[2*i].Player, p[2*i+1].Player)
		command.GetOpen().Play.Order.Owner = owner
		w.expect(command, ok)
		w.confirm()
		w.do(dayMs * 2 / 3)
	}
	shop, _ := w.Receipt([]byte("key"), "token shop")
	cup, _ := w.Receipt([]byte("key"), "token cup")
	if shop != nil || cup.GetOwner() != "token cup" {
		t.Errorf("the receipts are %v and %v", shop, cup)
	}
}

func TestRestoredMatchesKeepEqualKeys(t *testing.T) {
	w := newMatchWorld(t, nil)
	p := w.guests(1)[0]
	owners := map[uint64]string{77: "token shop", 78: "token cup"}
	for id, owner := range owners {
		spec := &linkpb.CreateTable{Restores: id, Game: "gomoku", Key: "key", Owner: owner, Seats: []*linkpb.Seat{{Player: uint64(p.Player)}}}
		w.expect(restoring(&coordpb.RestoreMatch{Match: id, Spec: spec}), ok)
	}
	for id, owner := range owners {
		if r, _ := w.Receipt(KeyHash("key"), owner); r.GetTable() != id {
			t.Errorf("%s gets %v", owner, r)
		}
	}
}

// The replicas of release 0.9.0 refuse the second order, so all must.
func TestKeysAreSharedBelowTheirLevel(t *testing.T) {
	w := newWorldAt(t, versions.OwnKeys.Level()-1, nil)
	p := w.guests(4)
	for i, want := range []game.Code{ok, wirepb.Code_ALREADY_DECIDED} {
		command := order("key", p[2*i].Player, p[2*i+1].Player)
		command.GetOpen().Play.Order.Owner = []string{"token shop", "token cup"}[i]
		w.expect(command, want)
	}
}
