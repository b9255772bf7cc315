package table_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const coin = `{"add":{"coins":1}}`

var wallets = fixture{scores: []int64{1, 0, 0}, inventory: &game.Inventory{Initial: []byte(`{"of":0}`)}, reward: coin}

// dealt returns the first state of a fixture with inventories. players encodes as objects with the key Inventory.
func dealt(origin game.Origin, players any) fixtureState {
	var seats []struct{ Inventory struct{ Of int } }
	_ = json.Unmarshal(asJSON(players), &seats)
	return fixtureState{Dealt: fmt.Sprint(origin, " ", seats)}
}

// readInventories answers the table's query as a leader does, with the inventory {"of": base + PLAYER}.
func (r fixtureRound) readInventories(base uint64) *tablepb.Command {
	query, _ := r.table.InventoryQuery()
	for _, e := range query.GetEntries() {
		e.Json = fmt.Appendf(nil, `{"of":%d,"secret":1}`, base+e.Player)
	}
	c := &tablepb.Command{Body: &tablepb.Command_Inventories{Inventories: query}}
	r.apply(c)
	return c
}

func (r fixtureRound) wantDealt(want string) {
	r.Helper()
	for r.table.Phase() != tablepb.Phase_PLAYING {
		r.wait()
	}
	var view fixtureState
	if err := json.Unmarshal(r.table.Hand().View(0), &view); err != nil || view.Dealt != want {
		r.Errorf("the rules have got %q (%v), want %q", view.Dealt, err, want)
	}
}

func (r fixtureRound) delays() (codes []game.Code) {
	for key, payload := range r.sent {
		if d := event(r, payload).GetDelayed(); d != nil && key[0] == 1 {
			codes = append(codes, d.Code)
		}
	}
	return codes
}

func withBot() []*linkpb.Seat { return []*linkpb.Seat{{Player: 1}, {Player: 2}, {}} }

func TestInventoriesAreReadOnce(t *testing.T) {
	wallets.inBothForms(t, "", func(t *testing.T, f fixture) {
		r := f.open(t, 15, &linkpb.CreateTable{Hands: 2, Seats: withBot()})
		if query, initial := r.table.InventoryQuery(); len(query.GetEntries()) != 2 || string(initial) != `{"of":0}` || r.table.Hand() != nil {
			t.Fatalf("a new table asks for %v with %s", query, initial)
		}
		late := r.readInventories(10)
		r.wantDealt("queue [{{11}} {{12}} {{0}}]")
		late.GetInventories().Entries[0].Json = []byte(`{"of":99}`) // as from a replaced leader
		r.apply(late)
		if r.table.LacksInventories() {
			t.Error("the table asks again")
		}
		r.play("0:end")
		r.wantDealt("queue [{{11}} {{12}} {{0}}]")
		r.play("0:end")
		if !r.table.SettlesInOrder() || r.delays() != nil {
			t.Errorf("the table settles in any order, or has announced %v", r.delays())
		}
		hands, _ := r.finish()
		for _, h := range hands {
			download, err := table.Withhold(h.Archive)
			if got := fmt.Sprintf("%s", h.InventoryChanges); got != "["+coin+" "+coin+" ]" || err != nil {
				t.Errorf("hand %d has the changes %s, %v", h.Key.Hand, got, err)
			}
			if bytes.Contains(download, []byte(`"secret"`)) || bytes.Contains(download, []byte("coins")) || !bytes.Contains(h.Archive, []byte(`"secret"`)) {
				t.Errorf("only the stored archive may have the inventories:\n%q", download)
			}
		}
	})
}

func TestHandsSeeEarlierChanges(t *testing.T) {
	f := wallets
	f.reward = `{"add":{"of":100},"set":{"note":"` + strings.Repeat("x", game.MaxInventoryChange) + `"}}`
	f.inBothForms(t, "", func(t *testing.T, f fixture) {
		for _, spec := range []*linkpb.CreateTable{{}, {Timers: matchTimers}, {Queue: "private"}} {
			spec.Hands, spec.Seats = 3, withBot()
			r := f.open(t, versions.CurrentInventories.Level(), spec)
			r.readInventories(10)
			origin := cmp.Or(map[string]string{"private": "room"}[spec.Queue], "queue")
			for _, want := range []string{"[{{11}} {{12}} {{0}}]", "[{{111}} {{112}} {{100}}]", "[{{211}} {{212}} {{200}}]"} {
				r.wantDealt(origin + " " + want)
				r.play("0:end")
			}
			hands, _ := r.finish()
			if got := fmt.Sprintf("%.40s", hands[2].InventoryChanges); origin != "room" && !strings.HasPrefix(got, `[{"add":{"of":100},"cut":true} `) {
				t.Errorf("the settlement gets %s", got)
			}
		}
	})
	r := f.open(t, versions.Leavers.Level(), &linkpb.CreateTable{Hands: 2})
	r.readInventories(10)
	r.play("0:end")
	r.wantDealt("queue [{{11}} {{12}} {{13}}]")
}

func (r fixtureRound) playHands(n int) {
	for range n {
		for r.table.Phase() != tablepb.Phase_PLAYING {
			r.wait()
		}
		r.play("0:end")
	}
}

func TestArchiveHasTheInventoriesThatItsHandHasRead(t *testing.T) {
	f := wallets
	f.reward = `{"add":{"of":100}}`
	f.inBothForms(t, "", func(t *testing.T, f fixture) {
		for level, want := range map[uint32]string{
			versions.Leavers.Level():            `[]`,
			versions.CurrentInventories.Level(): `[{"of":111,"secret":1} {"of":112,"secret":1} {"of":100}]`,
		} {
			r := f.open(t, level, &linkpb.CreateTable{Hands: 2, Seats: withBot()})
			r.readInventories(10)
			r.playHands(2)
			hands, _ := r.finish()
			if got := fmt.Sprintf("%s", table.InventoriesRead(hands[1].Archive)); got != want {
				t.Errorf("level %d: got %s, want %s", level, got, want)
			}
		}
	})
}

func overdraft(hand, seat uint32) *tablepb.Command {
	return &tablepb.Command{Body: &tablepb.Command_Settled{Settled: &tablepb.Settled{Hand: hand, Overdrawn: &seat}}}
}

// The first seat wins each hand. The database refuses the second hand, while the round is over or still open.
func TestOverdrawnPlayerLosesTheRound(t *testing.T) {
	l, id := newLedger(t), uint64(0)
	for _, c := range []struct {
		hands   uint32
		timers  *linkpb.Timers
		seat    uint32
		changed string // the seats whose changes in that hand stay
	}{{3, nil, 0, "[]"}, {3, matchTimers, 0, "[]"}, {4, matchTimers, 0, "[]"}, {3, nil, 1, "[0]"}} {
		wallets.inBothForms(t, fmt.Sprint(c), func(t *testing.T, f fixture) {
			id++
			r := f.open(t, versions.Holders.Level(), newcomers(id, f, c.hands, c.timers))
			r.readInventories(10)
			r.playHands(3)
			r.apply(overdraft(2, c.seat))
			hands, ended := r.finish()
			var changed []int
			for seat, change := range hands[1].InventoryChanges {
				if len(change) > 0 {
					changed = append(changed, seat)
				}
			}
			if fmt.Sprint(changed) != c.changed || len(hands[2].InventoryChanges[0]) == 0 {
				t.Errorf("the changes are %s and %s", hands[1].InventoryChanges, hands[2].InventoryChanges)
			}
			if ended.GetVoided() || ended.Places[c.seat] != 3 {
				t.Errorf("the round ends with %v", ended)
			}
			for seat, change := range l.changes(id, hands) {
				playedOn := c.hands > 3 // the others are then rated by the totals, as after any resignation
				if loses := seat == int(c.seat); loses && change > -100 || !loses && !playedOn && change <= 0 {
					t.Errorf("the rating of seat %d changes by %d", seat, change)
				}
			}
		})
	}
}

func TestOverdrawnHandVoidsARoundWithoutOpponents(t *testing.T) {
	wallets.inBothForms(t, "", func(t *testing.T, f fixture) {
		r := f.open(t, versions.Holders.Level(), &linkpb.CreateTable{Hands: 4})
		r.readInventories(10)
		r.playHands(2)
		r.play("1:resign 2:resign")
		r.apply(settledCommand(1))
		for range 2 {
			r.apply(overdraft(2, 0))
		}
		unsettled, ended := r.finish()
		if len(unsettled) != 0 || !ended.GetVoided() || fmt.Sprint(ended.Totals) != "[1 0 0]" || !strings.Contains(ended.Reason, "already spent") {
			t.Errorf("%d hands are left to settle, and the round ends with %v", len(unsettled), ended)
		}
	})
}

func TestOriginDecidesWhetherHandsChangeInventories(t *testing.T) {
	for _, c := range []struct {
		spec    *linkpb.CreateTable
		hosted  bool
		origin  string
		changes bool
	}{
		{&linkpb.CreateTable{Queue: "private", Key: "cup"}, false, "backend", true},
		{&linkpb.CreateTable{Queue: "private"}, false, "room", false},
		{&linkpb.CreateTable{Queue: "private"}, true, "room", true},
		{&linkpb.CreateTable{Queue: "daily", Challenge: true, Timers: matchTimers}, false, "challenge", false},
		{&linkpb.CreateTable{Queue: "private", Challenge: true, Timers: matchTimers}, true, "challenge", true},
	} {
		f := wallets
		f.inventory = &game.Inventory{Initial: []byte("{}"), HostedChanges: c.hosted}
		r := f.open(t, 15, c.spec)
		r.readInventories(0)
		r.wantDealt(c.origin + " [{{1}} {{2}} {{3}}]")
		r.play("0:end")
		if hands, _ := r.finish(); (hands[0].InventoryChanges != nil) != c.changes {
			t.Errorf("%v: the changes are %s", c.spec, hands[0].InventoryChanges)
		}
	}
}

func TestOversizedChangeVoidsNoTable(t *testing.T) {
	f := wallets
	f.reward = `{"set":{"a":"` + strings.Repeat("x", 100_000) + `"}}`
	f.inBothForms(t, "", func(t *testing.T, f fixture) {
		r := f.open(t, 15, &linkpb.CreateTable{})
		r.readInventories(0)
		r.play("0:end")
		if hands, _ := r.finish(); len(hands[0].InventoryChanges[2]) > game.MaxInventoryChange+1 {
			t.Errorf("the change has %d bytes", len(hands[0].InventoryChanges[2]))
		}
	})
}

func TestWaitForInventories(t *testing.T) {
	t.Run("live", func(t *testing.T) {
		r := wallets.open(t, 15, &linkpb.CreateTable{})
		began := r.now
		r.wait()
		if got := fmt.Sprint(r.now-began, r.delays()); got != "2000 [UNAVAILABLE]" {
			t.Errorf("the players are told after %s", got)
		}
		hands, ended := r.finish()
		if len(hands) != 0 || !ended.Voided || !strings.Contains(ended.Reason, "database") || r.now-began != 60_000 || r.table.LacksInventories() {
			t.Errorf("after %d ms: %d hands, %v", r.now-began, len(hands), ended)
		}
	})
	t.Run("match", func(t *testing.T) {
		r := wallets.open(t, 15, &linkpb.CreateTable{Timers: matchTimers})
		r.wait()
		r.now += 3_600_000
		for seat := range uint32(3) {
			r.apply(detachCommand(seat, 1))
		}
		if _, due := r.table.NextDeadline(); due || r.table.Over() || r.table.Asleep() || len(r.delays()) != 1 {
			t.Errorf("a waiting match: due %t, over %t, asleep %t, delays %v", due, r.table.Over(), r.table.Asleep(), r.delays())
		}
		r.readInventories(0)
		r.wantDealt("queue [{{1}} {{2}} {{3}}]")
	})
}

func TestInventoriesAtAnOpenTable(t *testing.T) {
	r := wallets.open(t, 15, &linkpb.CreateTable{Hands: 9, Open: &linkpb.OpenSeats{Chairs: 3}})
	first := r.readInventories(10)
	r.wantDealt("queue [{{11}} {{12}} {{13}}]")
	r.play("0:end")
	r.apply(&tablepb.Command{Body: &tablepb.Command_Leave{Leave: &tablepb.Leave{Player: 3, Epoch: 1}}})
	if len(r.table.Resigners()) != 0 {
		t.Error("a player is freed before the change to the inventory is settled")
	}
	r.apply(settledCommand(1))
	if len(r.table.Resigners()) != 1 {
		t.Error("the player is not freed after the settlement")
	}
	r.apply(&tablepb.Command{Body: &tablepb.Command_Arrive{Arrive: &tablepb.Arrive{Arrival: &linkpb.Arrival{Seats: []*linkpb.Seat{{Player: 3}}}}}})
	r.apply(attachCommand(3, 1, 0))
	r.apply(first) // a late duplicate names the earlier stay
	for len(r.delays()) == 0 && r.table.Phase() != tablepb.Phase_PLAYING {
		r.wait()
	}
	if got := r.delays(); len(got) != 1 || got[0] != wirepb.Code_UNAVAILABLE {
		t.Fatalf("the table does not wait for the newcomer's inventory: %v", got)
	}
	r.readInventories(20)
	r.wantDealt("queue [{{11}} {{12}} {{23}}]")
}

func TestUnreadNewcomerDelaysNoRunningHand(t *testing.T) {
	roomy := wallets
	roomy.spare = 1
	r := roomy.open(t, 15, &linkpb.CreateTable{Hands: 9, Open: &linkpb.OpenSeats{Chairs: 4}})
	r.readInventories(10)
	r.wantDealt("queue [{{11}} {{12}} {{13}}]")
	r.apply(&tablepb.Command{Body: &tablepb.Command_Arrive{Arrive: &tablepb.Arrive{Arrival: &linkpb.Arrival{Seats: []*linkpb.Seat{{Player: 4}}}}}})
	r.apply(attachCommand(4, 1, 0))
	r.now += 3000
	r.apply(attachCommand(4, 2, 0))
	if !r.table.LacksInventories() || r.delays() != nil {
		t.Errorf("the table does not ask for the newcomer's inventory, or has announced %v", r.delays())
	}
}
