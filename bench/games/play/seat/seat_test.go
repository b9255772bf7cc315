package seat_test

import (
	"bufio"
	"compress/gzip"
	"io"
	"os"
	"reflect"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protodelim"
	"google.golang.org/protobuf/proto"

	"teahouse/bench/games/play/seat"
	"teahouse/bench/games/rules"
	"teahouse/pkg/client"
	"teahouse/pkg/client/engine"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// comparable returns a copy of t without the fields that a snapshot lacks or represents differently.
func comparable(t *seat.Table) seat.Table {
	c := *t
	c.Log, c.Result, c.DealBy, c.View = nil, nil, time.Time{}, nil
	if c.Question != nil {
		q := *c.Question
		q.Since = time.Time{}
		c.Question = &q
	}
	return c
}

// After each step of the recorded rounds, the table built from events equals the one built from a snapshot.
func TestSnapshots(t *testing.T) {
	known, err := rules.Games()
	if err != nil {
		t.Fatal(err)
	}
	games := func(name string) game.Game {
		for _, g := range known {
			if g.Name() == name {
				return g
			}
		}
		return nil
	}
	file, err := os.Open("../../../../gateway/web/test/data/snapshots.gz")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	unzipped, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	var table *seat.Table
	var view *engine.View
	compared := 0
	for in := bufio.NewReader(unzipped); ; {
		p := &wirepb.Push{}
		if err := protodelim.UnmarshalFrom(in, p); err == io.EOF {
			break
		} else if err != nil {
			t.Fatal(err)
		}
		e := client.Event{Number: p.Number, At: time.UnixMilli(int64(p.TimeMs)).UTC()}
		if p.Kind == wirepb.Push_EVENT {
			if p.Number == 1 {
				table, view = seat.New(game.TableID(p.Table), 0), engine.NewView(0, games)
			}
			e.Event = &wirepb.TableEvent{}
			if err := proto.Unmarshal(p.Payload, e.Event); err != nil {
				t.Fatal(err)
			}
			if err := view.Told(e.Event); err != nil {
				t.Fatal(err)
			}
			if err := table.Told(e, view.Game()); err != nil {
				t.Fatal(err)
			}
			continue
		}
		e.View = &wirepb.TableView{}
		if err := proto.Unmarshal(p.Payload, e.View); err != nil {
			t.Fatal(err)
		}
		shown, again := seat.New(game.TableID(p.Table), 0), engine.NewView(0, games)
		if err := again.Snapshot(e.View); err != nil {
			t.Fatal(err)
		}
		if err := shown.Told(e, again.Game()); err != nil {
			t.Fatal(err)
		}
		got, want := comparable(table), comparable(shown)
		if !proto.Equal(got.Mahjong, want.Mahjong) || !proto.Equal(got.Gomoku, want.Gomoku) {
			t.Fatalf("table %d at %d: the views differ", p.Table, p.Number)
		}
		got.Mahjong, got.Gomoku, want.Mahjong, want.Gomoku = nil, nil, nil, nil
		if q, w := got.Question, want.Question; q != nil && w != nil {
			if !proto.Equal(q.Mahjong, w.Mahjong) {
				t.Fatalf("table %d at %d: the questions differ", p.Table, p.Number)
			}
			q.Mahjong, w.Mahjong = nil, nil
		}
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("table %d at %d:\n%+v %+v %+v\n%+v %+v %+v", p.Table, p.Number, got, got.Question, got.Turn, want, want.Question, want.Turn)
		}
		compared++
	}
	if compared < 500 {
		t.Errorf("%d snapshots", compared)
	}
}
