package table_test

import (
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
)

// scriptedBout returns a scripted table of two players and a bot, at which the first player is to move with epoch 2.
func scriptedBout(t *testing.T, edit func(*tablepb.Create)) *history {
	h := newHistory(t, 0)
	h.create = &tablepb.Create{
		Spec:   &linkpb.CreateTable{Table: uint64(tableID), Secret: make([]byte, 32), Game: "bout", Hands: 1, Seats: []*linkpb.Seat{{Player: 1}, {Player: 2}, {}}},
		Timing: &tablepb.Timing{AttachMs: 1000, Budgeted: true, Clock: &tablepb.Clock{Declared: true}, Rounds: &tablepb.Rounds{}},
	}
	edit(h.create)
	h.useScript(boutStyle{timeout: true})
	h.start()
	h.do(attachCommand(1, 2, 0))
	h.do(attachCommand(2, 2, 0))
	return h
}

func TestWorkerIsAskedOnlyForMovesThatCanCount(t *testing.T) {
	h := scriptedBout(t, func(*tablepb.Create) {})
	prompt := h.table.Message().Seats[0].Prompt.Number
	bot := func(seat uint32, prompt uint64) *tablepb.Command {
		return &tablepb.Command{Body: &tablepb.Command_Bot{Bot: &tablepb.Bot{Seat: seat, Prompt: prompt}}}
	}
	if task, _ := h.table.Task(moveCommand(1, 2, 1, prompt)); task == nil {
		t.Error("a valid move needs no worker")
	}
	for name, c := range map[string]*tablepb.Command{
		"an old epoch": moveCommand(1, 1, 1, prompt), "a gap in the numbers": moveCommand(1, 2, 2, prompt), "a closed prompt": moveCommand(1, 2, 1, prompt-1),
		"a bot without a prompt": bot(2, 0), "a bot's closed prompt": bot(2, prompt),
	} {
		if task, _ := h.table.Task(c); task != nil {
			t.Errorf("a worker is asked for %s", name)
		}
	}
}

func TestOnlyAQueuesOpenTableNamesItsBuild(t *testing.T) {
	open := func(queue string) func(*tablepb.Create) {
		return func(c *tablepb.Create) {
			c.Spec.Queue, c.Spec.Seats, c.Timing.Rounds.Open = queue, c.Spec.Seats[:2], chairs(3, 0)
		}
	}
	var builds []string
	for _, edit := range []func(*tablepb.Create){open("cash"), open("private"), func(*tablepb.Create) {}} {
		builds = append(builds, scriptedBout(t, edit).table.QueueBuild())
	}
	if !slices.Equal(builds, []string{"first", "", ""}) {
		t.Errorf("the builds are %q", builds)
	}
}

// forgetful restores each hand to its start.
type forgetful struct {
	game.Game
	start *[]byte
}

func (f forgetful) Restore(snapshot []byte) (game.Hand, error) {
	if *f.start != nil {
		snapshot = *f.start
	}
	return f.Game.Restore(snapshot)
}

func TestMatchStaysAwakeIfItsGameCannotRestoreIt(t *testing.T) {
	var start []byte
	clock := &tablepb.Clock{Declared: true, Correspondence: true, TurnMs: dayMS}
	p := newParty(t, forgetful{relay(nil, 2), &start}, 2, 0, 1, clock, func(c *tablepb.Create) { c.Timing.Checked = true })
	first := p.table.Hand().Snapshot()
	p.move(0, '1', 0)
	for _, a := range p.table.Attachments() {
		p.apply(detachCommand(uint32(a.Seat), a.Number))
	}
	p.save()
	start = first
	if _, sleeps := p.table.Sleep(true); sleeps {
		t.Error("the match sleeps, and would wake without its move")
	}
	if _, sleeps := p.table.Sleep(false); !sleeps {
		t.Error("the match does not sleep without the check")
	}
	p.table.Watch()
	if _, sleeps := p.table.Sleep(false); sleeps {
		t.Error("the match sleeps while spectators watch")
	}
}

func TestHandThatNoPlayerMovesInEnds(t *testing.T) {
	endless := relay(func(g *relayGame) {
		g.Timeout = func(typed.Table, *[]int, int) {}
	}, 2)
	created, err := table.New(endless, &tablepb.Create{
		Spec:   &linkpb.CreateTable{Table: uint64(tableID), Secret: make([]byte, 32), Game: "relay", Hands: 1, Seats: []*linkpb.Seat{{Player: 1}, {Player: 2}}},
		Timing: &tablepb.Timing{Budgeted: true, Clock: &tablepb.Clock{Declared: true}},
	}, 1)
	if err != nil {
		t.Fatal(err)
	}
	var out table.Output
	for !created.Over() {
		due, _ := created.NextDeadline()
		out = created.Apply(table.Entry{NowMS: due, Room: 1, Command: &tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: created.Due(due)[0]}}})
	}
	if !strings.Contains(out.Void, "no player has moved") {
		t.Errorf("the table ends with %q", out.Void)
	}
}

// ReadStored splits off a match's record by hand. For a damaged byte anywhere, it must agree with the protobuf library.
func TestDamagedMatchIsReadAsProtobufReadsIt(t *testing.T) {
	p := newMatch(t, relay(nil, 2), 2, 0, 1, &tablepb.Clock{})
	p.move(0, '1', 0)
	whole := p.table.Message()
	intact, _ := proto.Marshal(&tablepb.Table{Entries: whole.Entries, Correspondence: whole.Correspondence})
	for at := range intact {
		for _, flipped := range []byte{1, 2, 4, 0x40, 0x80} {
			damaged, want := slices.Clone(intact), new(tablepb.Table)
			damaged[at] ^= flipped
			stored, err := table.ReadStored(damaged)
			if valid := proto.Unmarshal(damaged, want) == nil; valid != (err == nil) || valid && !proto.Equal(stored.Message(), want) {
				t.Fatalf("byte %d ^ %#x: %v; protobuf accepts it: %t", at, flipped, err, valid)
			}
		}
	}
}
