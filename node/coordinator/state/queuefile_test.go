package state

import (
	"errors"
	"os"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/base/textfile/textfiletest"
	"teahouse/pkg/wire/wirepb"
)

// completed knows one game, whose only rule set is {}.
func completed(m *Mode) error {
	if m.Game != "mahjong" {
		return errors.New("no such game")
	}
	m.Rules, m.Seats = "{}", 4
	return nil
}

const someQueues = `{
  "queues": [
    {
      "name": "standard",
      "modes": [{"name": "m", "game": "mahjong", "rules": {"anything": [1, {"x": null}]}}],
      "stakes": [1, 5],
      "hands": [4, 1],
      "bots_after": "10s"
    },
    {"name": "practice", "modes": [{"name": "m", "game": "mahjong"}], "alone": true}
  ]
}
`

func TestReadQueues(t *testing.T) {
	queues, err := ReadQueues([]byte(someQueues), completed)
	if err != nil || len(queues) != 2 || queues[0].BotsAfter.Seconds() != 10 || queues[0].Hands[0] != 4 || !queues[1].Alone || queues[1].Stakes[0] != 1 {
		t.Fatalf("%+v, %v", queues, err)
	}
	for name, c := range map[string]struct{ old, new, want string }{
		"syntax":              {`"stakes": [1, 5],`, `"stakes": [1, 5]`, "line 7: "},
		"cut off":             {"  ]\n}\n", "", "line 10: invalid JSON: the input ends"},
		"more behind it":      {"  ]\n}\n", "  ]\n}\n{}", "line 13: "},
		"a wrong type":        {`[1, 5]`, `[1, "5"]`, "line 6: "},
		"an unknown field":    {`"hands"`, `"Hands"`, "line 7: queues[0].Hands: there is no such field"},
		"of another object":   {`"game": "mahjong", "rules"`, `"game": "mahjong", "stakes": [1], "rules"`, "line 5: unknown field \"queues[0].modes[0].stakes\""},
		"a field twice":       {`"hands": [4, 1]`, `"stakes": [1]`, "line 7: field \"queues[0].stakes\" is given twice"},
		"a stake of nothing":  {`[1, 5]`, `[1, 0]`, "line 6: queues[0].stakes: [1 0]"},
		"a stake twice":       {`[1, 5]`, `[5, 5]`, "line 6: queues[0].stakes: "},
		"too many hands":      {`[4, 1]`, `[4, 17]`, "line 7: queues[0].hands: "},
		"GBK":                 {`practice`, "\xc1\xb7\xcf\xb0", "line 10: the text is not valid UTF-8"},
		"deep nesting":        {someQueues, `{"queues":` + strings.Repeat("[", 50_000) + strings.Repeat("]", 50_000) + "}", "nested deeper"},
		"deep rules":          {`"game": "mahjong"}`, `"game": "mahjong", "rules":` + strings.Repeat("[", 99) + strings.Repeat("]", 99) + "}", "line 10: lists and objects are nested deeper"},
		"no duration":         {`10s`, `ten`, "line 8: queues[0].bots_after: "},
		"no name":             {`"name": "practice", `, ``, "line 10: queues[1].name: "},
		"a name twice":        {`practice`, `standard`, `line 10: queues[1].name: "standard" is given twice`},
		"a game that is none": {`"game": "mahjong"}`, `"game": "go"}`, "line 10: queues[1].modes[0]: no such game"},
		"alone with a wait":   {`"alone": true`, `"alone": true, "bots_after": "1s"`, "line 10: queues[1].bots_after: "},
		"no queue":            {someQueues, `{"queues": []}`, "line 1: queues: "},
		"nothing":             {someQueues, ``, "line 1: "},
		"too long":            {someQueues, strings.Repeat(" ", MaxQueueFile+1), "bytes"},
	} {
		file := strings.Replace(someQueues, c.old, c.new, 1)
		if file == someQueues {
			t.Fatalf("%s: nothing is replaced", name)
		}
		if _, err := ReadQueues([]byte(file), completed); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %q", name, err, c.want)
		}
	}
}

// A written queues.json reads back as the same queues.
func TestQueuesFileIsRead(t *testing.T) {
	queues := QueueMessages(Settings{}.WithDefaults().Queues, LevelOwners)
	file, err := QueuesFile(queues)
	if err != nil {
		t.Fatal(err)
	}
	back, err := ReadQueues(file, func(*Mode) error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	again, err := QueuesFile(QueueMessages(back, LevelOwners))
	if err != nil || string(again) != string(file) {
		t.Errorf("%v\n%s\n%s", err, file, again)
	}
}

// The state machine accepts all queues that ReadQueues accepts.
func FuzzReadQueues(f *testing.F) {
	f.Add([]byte(someQueues))
	f.Add([]byte(`{"queues":[1e999]}`))
	f.Add([]byte(`{"queues":[{"name":"a","modes":[{"name":"m","game":"mahjong"}]}]}`))
	f.Fuzz(func(t *testing.T, file []byte) {
		queues, err := ReadQueues(file, completed)
		if err != nil {
			if !strings.HasPrefix(err.Error(), "line ") && len(file) <= MaxQueueFile {
				t.Errorf("an error without a line: %v", err)
			}
			return
		}
		if s := (&coordpb.Settings{Seats: 4, Queues: QueueMessages(queues, LevelOwners)}); New().adoptSettings(s) != wirepb.Code_OK && len(queues) <= maxQueues {
			t.Errorf("refused by the state: %+v", queues)
		}
	})
}

// A player waiting for a table that is no longer offered loses the ticket and is notified. Other tickets and running tables stay.
func TestReplaceQueues(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := newWorld(t, nil)
		sits := w.queued(4, "bench")
		w.one(matchWith(1))
		matched := w.unconfirmed()[0]
		waits := w.queued(3, "bench")
		other := w.queued(2, "standard")
		keep := rapid.SampledFrom([]string{"bench", "standard", "practice"}).Draw(rt, "kept")
		var queues []*coordpb.Queue
		for _, q := range w.config.Settings().GetQueues() {
			if q.GetName() == keep {
				queues = append(queues, q)
			}
		}
		e := w.do(0, &coordpb.Command{Body: &coordpb.Command_Queues{Queues: &coordpb.Queues{Queues: queues}}})
		lost := 0
		for _, g := range []struct {
			queue   string
			players []Result
		}{{"bench", waits}, {"standard", other}} {
			for _, p := range g.players {
				b := w.one(binding(p))
				if g.queue == keep && b.Ticket != p.Ticket || g.queue != keep && (b.Ticket != 0 || b.Lost.ticket != p.Ticket || b.Lost.code == 0) {
					rt.Fatalf("%s is kept; ticket %d of %s: %+v", keep, p.Ticket, g.queue, b)
				}
				if g.queue != keep {
					lost++
				}
			}
		}
		if len(e.lost) != lost {
			rt.Fatalf("%d are told, %d have lost their tickets", len(e.lost), lost)
		}
		refused := rapid.Bool().Draw(rt, "refused")
		w.one(created(matched.ID(), refused))
		for _, p := range sits {
			b := w.one(binding(p))
			switch {
			case !refused && b.Table != matched.ID(),
				refused && keep == "bench" && b.Ticket != p.Ticket,
				refused && keep != "bench" && (b.Ticket != 0 || b.Lost.ticket != p.Ticket):
				rt.Fatalf("%s is kept, refused %v; a player who had matched: %+v", keep, refused, b)
			}
		}
		if r := w.one(&coordpb.Command{Body: &coordpb.Command_Queues{Queues: &coordpb.Queues{}}}); r.Code == 0 {
			rt.Fatal("no queues at all are accepted")
		}
	})
}

func TestQueuesOwnTimes(t *testing.T) {
	queues, err := ReadQueues([]byte(strings.Replace(someQueues, `"alone": true`, `"alone": true, "conceal": false, "deserted_after": "7s"`, 1)), completed)
	if err != nil {
		t.Fatal(err)
	}
	for level, has := range map[uint32]bool{LevelWishes - 1: false, LevelWishes: true} {
		logged := QueueMessages(queues, level)
		if file, err := QueuesFile(logged); err != nil || strings.Contains(string(file), `"conceal": false`) != has || strings.Contains(string(file), `"7s"`) != has {
			t.Errorf("level %d: %s, %v", level, file, err)
		}
		w := newWorld(t, nil)
		q := w.config.Queue("practice")
		q.Conceal, q.DesertedMs = logged[1].Conceal, logged[1].DesertedMs
		w.queued(1, "practice")
		w.do(0, matchWith(1))
		if c := w.unconfirmed()[0].Create; (c.Conceal != nil) != has || (c.DesertedMs == 7000) != has {
			t.Errorf("level %d: %v", level, c)
		}
	}
}

func TestQueueFileEncodings(t *testing.T) {
	file := strings.NewReplacer("practice", "练习", "10s", "1 min").Replace(someQueues)
	textfiletest.Check(t, file, "练习 1m0s", func(path string) (string, error) {
		raw, _ := os.ReadFile(path)
		queues, err := ReadQueues(raw, completed)
		if err != nil {
			return "", err
		}
		return queues[1].Name + " " + queues[0].BotsAfter.String(), nil
	})
}
