package archive_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/node/services/archive"
	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
	"teahouse/pkg/wire/wiretest"
)

// desk is a Service with all games, whose store keeps the last upload.
type desk struct {
	t     testing.TB
	s     *archive.Service
	store *shelf
	games map[string]game.Game
}

func newDesk(t testing.TB) *desk {
	t.Helper()
	mahjong, err := tablegame.New(tablegame.Config{})
	if err != nil {
		t.Fatal(err)
	}
	d := &desk{t: t, store: &shelf{}, games: map[string]game.Game{gomoku.Name: gomoku.New(), tablegame.Name: mahjong}}
	d.s, err = archive.New(archive.Config{Cluster: "c", Results: d.store, Links: &links{}, Games: d.games, Pool: pool{}, Thinkers: home.NewThinkers()})
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func (d *desk) upload(player uint64, file []byte) (*wirepb.UploadReply, *linkpb.Response) {
	d.t.Helper()
	payload, err := proto.Marshal(&wirepb.UploadRequest{File: file})
	if err != nil {
		d.t.Fatal(err)
	}
	var got *linkpb.Response
	d.store.uploaded = store.HandResult{}
	d.s.Upload("gateway", &linkpb.Request{Player: player, Payload: payload}, func(r *linkpb.Response) { got = r })
	reply := new(wirepb.UploadReply)
	if err := proto.Unmarshal(got.Payload, reply); err != nil {
		d.t.Fatal(err)
	}
	return reply, got
}

func (d *desk) retold() *table.Told {
	d.t.Helper()
	told, err := table.Retell(d.store.uploaded.Archive, func(name string) (game.Game, bool) { g, ok := d.games[name]; return g, ok })
	if err != nil {
		d.t.Fatal(err)
	}
	return told
}

// samples are the games that bench verify is tested with.
func samples(t testing.TB) [][]byte {
	t.Helper()
	data, err := os.ReadFile("../../../pkg/mahjong/testdata/games.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	return bytes.Split(bytes.TrimSpace(data), []byte("\n"))
}

func TestUploadSamples(t *testing.T) {
	d := newDesk(t)
	for _, line := range samples(t) {
		var want struct {
			ID     any
			Scores []int64
		}
		if err := json.Unmarshal(line, &want); err != nil {
			t.Fatal(err)
		}
		reply, got := d.upload(7, line)
		if got.Code != wirepb.Code_OK {
			t.Errorf("%v: %v %s", want.ID, got.Code, got.Detail)
			continue
		}
		told := d.retold()
		if !slices.Equal(told.Info.Scores, want.Scores) || game.UploadedTable(reply.Table) != game.TableID(reply.Table) || told.Info.Table != reply.Table {
			t.Errorf("%v: table %d ends with %v, want %v", want.ID, reply.Table, told.Info.Scores, want.Scores)
		}
		// Uploading the stored record again, raw or wrapped in JSON, gives the same reply.
		for _, again := range [][]byte{d.store.uploaded.Archive, inJSON(t, d.store.uploaded.Archive)} {
			if same, got := d.upload(7, again); !proto.Equal(same, reply) {
				t.Errorf("%v: again it is %v, %v, not %v", want.ID, same, got, reply)
			}
		}
	}
}

func inJSON(t testing.TB, record []byte) []byte {
	t.Helper()
	file, err := json.Marshal(map[string]any{"table": "5", "events": []int{}, "record": record})
	if err != nil {
		t.Fatal(err)
	}
	return file
}

// An uploaded hand of other players is stored for the uploader only, without their names.
func TestUploadNamesNobody(t *testing.T) {
	d := newDesk(t)
	record := played(t, 9)
	reply, got := d.upload(9, record)
	wiretest.Answered(t, "archive.upload", got.Code)
	r := d.store.uploaded
	if got.Code != wirepb.Code_OK || !slices.Equal(r.Players, []game.PlayerID{9}) || !r.Practice || r.Totals != nil || reply.Table == 5 {
		t.Fatalf("%v: %+v", got, r)
	}
	for _, name := range []string{"Ann", "Li"} {
		if !bytes.Contains(record, []byte(name)) || bytes.Contains(r.Archive, []byte(name)) {
			t.Errorf("%s is in the file: %v, and in what is kept: %v", name, bytes.Contains(record, []byte(name)), bytes.Contains(r.Archive, []byte(name)))
		}
	}
	if told := d.retold(); len(told.Events) != 11 || told.Info.Opened.Game != gomoku.Name {
		t.Errorf("retold %v in %d events", told.Info, len(told.Events))
	}
	if other, _ := d.upload(8, record); other.Table == reply.Table {
		t.Error("two players have one hand")
	}
}

func TestUploadRefused(t *testing.T) {
	d := newDesk(t)
	good := samples(t)[0]
	var game map[string]any
	if err := json.Unmarshal(good, &game); err != nil {
		t.Fatal(err)
	}
	with := func(key string, value any) []byte {
		changed := map[string]any{}
		for k, v := range game {
			changed[k] = v
		}
		changed[key] = value
		text, err := json.Marshal(changed)
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	inputs := game["inputs"].([]any)
	moved := slices.Clone(inputs)
	moved[9], moved[10] = moved[10], moved[9]
	wall := slices.Clone(game["wall"].([]any))
	wall[0] = wall[1]
	record := played(t, 9)
	var a wirepb.HandArchive
	if err := proto.Unmarshal(record, &a); err != nil {
		t.Fatal(err)
	}
	a.Entries = a.Entries[:len(a.Entries)-1]
	short, err := proto.Marshal(&a)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		file []byte
		want wirepb.Code
		says string
	}{
		"nothing":            {nil, wirepb.Code_BAD_REQUEST, "bytes"},
		"a huge one":         {make([]byte, 40_001), wirepb.Code_BAD_REQUEST, "bytes"},
		"no record":          {[]byte("\x1f\x8b compressed"), wirepb.Code_RECORD_INVALID, "archive"},
		"only told":          {[]byte(`{"opened":{},"events":[]}`), wirepb.Code_RECORD_INVALID, "no replayable record"},
		"deep":               {[]byte(strings.Repeat(`{"a":`, 8000)), wirepb.Code_RECORD_INVALID, ""},
		"a single hand":      {[]byte(`{"id":"a","conc":[15],"win":15,"melds":[],"rules":{}}`), wirepb.Code_RECORD_INVALID, "swap_dir"},
		"a tile twice":       {with("wall", wall), wirepb.Code_RECORD_INVALID, "wall"},
		"without its end":    {with("inputs", inputs[:len(inputs)-1]), wirepb.Code_RECORD_INVALID, "end"},
		"out of order":       {with("inputs", moved), wirepb.Code_RECORD_INVALID, "input "},
		"a seat too many":    {with("inputs", []any{map[string]any{"i": "turn", "s": 9}}), wirepb.Code_RECORD_INVALID, "input 0: seat 9"},
		"a record cut short": {short, wirepb.Code_RECORD_INVALID, "does not end"},
	} {
		_, got := d.upload(7, c.file)
		wiretest.Answered(t, "archive.upload", got.Code)
		if got.Code != c.want || !strings.Contains(got.Detail, c.says) || d.store.uploaded.Players != nil {
			t.Errorf("%s: %v %q, want %v %q", name, got.Code, got.Detail, c.want, c.says)
		}
	}
	if _, got := d.upload(0, good); got.Code != wirepb.Code_NOT_LOGGED_IN {
		t.Errorf("nobody: %v", got)
	}
	for err, want := range map[error]wirepb.Code{errOften: wirepb.Code_TOO_OFTEN, fmt.Errorf("away"): wirepb.Code_UNAVAILABLE} {
		d.store.err = err
		_, got := d.upload(7, good)
		wiretest.Answered(t, "archive.upload", got.Code)
		if got.Code != want {
			t.Errorf("%v: %v", err, got)
		}
	}
}

var errOften = store.ErrTooOften

// FuzzUpload checks that every accepted upload can be replayed, and that no file causes a panic or takes long.
func FuzzUpload(f *testing.F) {
	d := newDesk(f)
	d.upload(7, samples(f)[0])
	f.Add(d.store.uploaded.Archive)
	f.Add(samples(f)[1])
	f.Add(played(f, 9))
	f.Add([]byte(`{"record":"CAE="}`))
	f.Fuzz(func(t *testing.T, file []byte) {
		d := newDesk(t)
		if _, got := d.upload(7, file); got.Code == wirepb.Code_OK {
			d.retold()
		} else if strings.Contains(got.Detail, "damaged") {
			t.Errorf("%s", got.Detail)
		}
	})
}
