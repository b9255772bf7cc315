package screen_test

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/clipperhouse/displaywidth"
	"google.golang.org/protobuf/encoding/protodelim"
	"google.golang.org/protobuf/proto"

	"teahouse/bench/games/play/screen"
	"teahouse/bench/games/rules"
	"teahouse/pkg/client"
	"teahouse/pkg/client/engine"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

var update = flag.Bool("update", false, "write the expected screens")

func games(t *testing.T) func(string) game.Game {
	t.Helper()
	known, err := rules.Games()
	if err != nil {
		t.Fatal(err)
	}
	return func(name string) game.Game {
		for _, g := range known {
			if g.Name() == name {
				return g
			}
		}
		return nil
	}
}

// recorded returns the pushes that seat 0 received in some rounds, by round name. The web client's tests use the same file.
func recorded(t *testing.T) map[string][]*wirepb.Push {
	t.Helper()
	text, err := os.ReadFile("../../../../gateway/web/test/data/rounds.json")
	if err != nil {
		t.Fatal(err)
	}
	var files map[string]string
	if err := json.Unmarshal(text, &files); err != nil {
		t.Fatal(err)
	}
	all := make(map[string][]*wirepb.Push)
	for name, data := range files {
		stream, err := base64.StdEncoding.DecodeString(data)
		if err != nil {
			t.Fatal(err)
		}
		for in := bufio.NewReader(bytes.NewReader(stream)); ; {
			p := &wirepb.Push{}
			if err := protodelim.UnmarshalFrom(in, p); err == io.EOF {
				break
			} else if err != nil {
				t.Fatal(err)
			}
			all[name] = append(all[name], p)
		}
	}
	if len(all) < 8 {
		t.Fatalf("%d rounds", len(all))
	}
	return all
}

// replay feeds a round's events to the models, as the program does. For each event, the callback at runs immediately, and the
// callback after runs one simulated second later.
func replay(t *testing.T, pushes []*wirepb.Push, models []*screen.Model, at, after func(*wirepb.TableEvent)) {
	t.Helper()
	view := engine.NewView(0, games(t))
	tell := func(news any) {
		for _, m := range models {
			m.Told(news)
		}
	}
	tell(screen.In{})
	tell(screen.Seated{Table: game.TableID(pushes[0].Table)})
	for _, p := range pushes {
		e := client.Event{Number: p.Number, Event: &wirepb.TableEvent{}, At: time.UnixMilli(int64(p.TimeMs)).UTC()}
		if err := proto.Unmarshal(p.Payload, e.Event); err != nil {
			t.Fatal(err)
		}
		if err := view.Told(e.Event); err != nil {
			t.Fatal(err)
		}
		tell(screen.Now{Time: e.At})
		tell(screen.Happened{Event: e, View: view.Game()})
		at(e.Event)
		tell(screen.Now{Time: e.At.Add(time.Second)})
		after(e.Event)
	}
}

// shape is a combination of language and terminal size.
type shape struct {
	language game.Language
	size     screen.Size
}

func (s shape) String() string {
	return fmt.Sprintf("%s-%dx%d", s.language, s.size.Width, s.size.Height)
}

func shapes() (all []shape) {
	for _, l := range []game.Language{game.English, game.Chinese} {
		for _, s := range []screen.Size{{Width: 80, Height: 24}, {Width: 120, Height: 40}} {
			all = append(all, shape{l, s})
		}
	}
	return all
}

func model(t *testing.T, s shape) *screen.Model {
	m := screen.New(screen.Config{Language: s.language, Name: "Ting", Games: games(t)})
	m.Told(s.size)
	return m
}

// sound fails if a screen does not fit, or would look different where terminals draw ambiguous characters wide.
func sound(t *testing.T, s shape, text string) {
	t.Helper()
	lines := strings.Split(text, "\n")
	if len(lines) != s.size.Height {
		t.Errorf("%v: %d lines", s, len(lines))
	}
	wide := displaywidth.Options{EastAsianWidth: true}
	for _, l := range lines {
		plain := ansi.Strip(l)
		if n := wide.String(plain); n > s.size.Width || n != ansi.StringWidth(l) {
			t.Errorf("%v: %d cells, or %d: %q", s, ansi.StringWidth(l), n, plain)
		}
		if strings.Contains(plain, "%!") {
			t.Errorf("%v: %q", s, plain)
		}
	}
}

// kindOf classifies prompts and endings. The golden files hold one screen for each kind.
func kindOf(t *testing.T, e *wirepb.TableEvent) string {
	switch b := e.GetBody().(type) {
	case *wirepb.TableEvent_Prompt:
		p := &mahjongpb.Prompt{}
		if err := proto.Unmarshal(b.Prompt.Game, p); err != nil {
			t.Fatal(err)
		}
		name := strings.ToLower(p.Kind.String())
		if p.Kind == mahjongpb.Prompt_KIND_UNSPECIFIED {
			return "question" // a prompt of a game other than mahjong
		}
		if p.Hu {
			name += " hu"
		}
		if p.Gang || len(p.AnGang)+len(p.BuGang) > 0 {
			name += " gang"
		}
		return name
	case *wirepb.TableEvent_HandEnded:
		return "hand ended"
	case *wirepb.TableEvent_Released:
		return "released"
	}
	return ""
}

// TestRecordedRounds renders the screen after every recorded event, and compares some screens with golden files.
func TestRecordedRounds(t *testing.T) {
	all := recorded(t)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		t.Run(name, func(t *testing.T) {
			looks, models := shapes(), []*screen.Model(nil)
			golden := make([]strings.Builder, len(looks))
			for _, s := range looks {
				models = append(models, model(t, s))
			}
			seen, moment := make(map[string]bool), 0
			replay(t, all[name], models, func(*wirepb.TableEvent) {}, func(e *wirepb.TableEvent) {
				kind := kindOf(t, e)
				moment++
				for i, m := range models {
					if kind == "" && moment%len(models) != i {
						continue // there are thousands of ordinary events, so only one model renders each
					}
					text := m.View()
					sound(t, looks[i], text)
					if kind != "" && !seen[kind] {
						fmt.Fprintf(&golden[i], "==== %s\n%s\n", kind, strings.Join(trimmed(text), "\n"))
					}
				}
				seen[kind] = true
			})
			if name != "xuezhan-1" && name != "xueliu-5" && name != "gomoku" {
				return
			}
			for i, s := range looks {
				if name != "xuezhan-1" && s.size.Width > 80 {
					continue
				}
				compare(t, fmt.Sprintf("%s.%v.txt", name, s), golden[i].String())
			}
		})
	}
}

func trimmed(text string) []string {
	lines := strings.Split(ansi.Strip(text), "\n")
	for i, l := range lines {
		lines[i] = strings.TrimRight(l, " ")
	}
	return lines
}

// compare checks got against a golden file; go test -update rewrites the file.
func compare(t *testing.T, name, got string) {
	t.Helper()
	path := filepath.Join("testdata", name)
	if *update {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	old := strings.Split(string(want), "\n")
	for i, l := range strings.Split(got, "\n") {
		if i >= len(old) || old[i] != l {
			t.Errorf("%s is different from line %d on; if that is right: go test ./bench/games/play/screen -update\n%s", path, i+1, l)
			return
		}
	}
}
