package proof

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// event applies lie to the record's nth event that matches the predicate, and returns its index.
func event(t *testing.T, r *Record, n int, what func(*mahjongpb.Event) bool, lie func(*mahjongpb.Event)) (at int) {
	t.Helper()
	for i, payload := range r.Told {
		found := false
		told := changed(t, payload, func(e *mahjongpb.Event) {
			if found = what(e); found && n == 0 {
				lie(e)
			}
		})
		if found {
			if n == 0 {
				r.Told[i] = told
				return i
			}
			n--
		}
	}
	t.Fatal("there is no such event")
	return 0
}

func isDeal(e *mahjongpb.Event) bool    { return e.GetDeal() != nil }
func isSwap(e *mahjongpb.Event) bool    { return e.GetSwapped() != nil }
func isDraw(e *mahjongpb.Event) bool    { return e.GetDraw() != nil }
func isOwnDraw(e *mahjongpb.Event) bool { return e.GetDraw() != nil && e.GetDraw().Tile != nil }
func isEnd(e *mahjongpb.Event) bool     { return e.GetHandOver() != nil }
func isWin(e *mahjongpb.Event) bool     { return e.GetWin() != nil }
func isDiscard(e *mahjongpb.Event) bool { return e.GetDiscard() != nil }
func asItWas(*mahjongpb.Event)          {}

// Check detects and describes each kind of cheating by a table.
func TestForgeries(t *testing.T) {
	other := func(tile uint32) *uint32 { return proto.Uint32((tile + 1) % 27) }
	drop := func(r *Record, i int) { r.Told = slices.Delete(r.Told, i, i+1) }
	for name, c := range map[string]struct {
		want  string
		cheat func(*testing.T, *Record)
	}{
		"an earlier version":  {"version 2", func(_ *testing.T, r *Record) { r.Version = 2 }},
		"another seed":        {"match the commitment", func(_ *testing.T, r *Record) { r.Seed[5]++ }},
		"another commitment":  {"match the commitment", func(_ *testing.T, r *Record) { r.Commitments[0][0]++ }},
		"no commitment":       {"0 commitments", func(_ *testing.T, r *Record) { r.Commitments = nil }},
		"two commitments":     {"2 commitments", func(_ *testing.T, r *Record) { r.Commitments = append(r.Commitments, Hex("again")) }},
		"of another hand":     {"match the commitment", func(_ *testing.T, r *Record) { r.Hand++ }},
		"of another table":    {"match the commitment", func(_ *testing.T, r *Record) { r.Table++ }},
		"nonce left out":      {"nonce of seat 2", func(_ *testing.T, r *Record) { r.Nonces[seat] = nil }},
		"other's nonce":       {"wall", func(_ *testing.T, r *Record) { r.Nonces[0] = []byte("chosen later") }},
		"a bot's nonce":       {"is a bot", func(_ *testing.T, r *Record) { r.Nonces[1] = []byte("tried") }},
		"a long nonce":        {"at most 32", func(_ *testing.T, r *Record) { r.Nonces[0] = make([]byte, 33) }},
		"nonces left out":     {"1 nonces for 4", func(_ *testing.T, r *Record) { r.Nonces = r.Nonces[:1] }},
		"a fifth nonce":       {"5 nonces for 4", func(_ *testing.T, r *Record) { r.Nonces = append(r.Nonces, nil) }},
		"short seed":          {"31 bytes", func(_ *testing.T, r *Record) { r.Seed = r.Seed[:31] }},
		"a renamed game":      {`game "mahjong2"`, func(_ *testing.T, r *Record) { r.Game = "mahjong2" }},
		"another game":        {"gomoku", func(_ *testing.T, r *Record) { r.Game = "gomoku" }},
		"six seats":           {"of 6", func(_ *testing.T, r *Record) { r.Players, r.Nonces = make([]uint64, 6), make([]Hex, 6) }},
		"a seat that is none": {"seat -1", func(_ *testing.T, r *Record) { r.Seat = -1 }},
		"other rules":         {"rules", func(_ *testing.T, r *Record) { r.Rules = json.RawMessage(`{"mode":"whist"}`) }},
		"another dealer":      {"wall", func(_ *testing.T, r *Record) { r.Dealer = 0 }},
		"a dealer of nobody":  {"dealer 4", func(_ *testing.T, r *Record) { r.Dealer = 4 }},
		"nothing told":        {"received 0 events", func(_ *testing.T, r *Record) { r.Told = nil }},
		"no event":            {"event 4", func(_ *testing.T, r *Record) { r.Told[3] = Hex{0xff} }},
		"a tile dealt": {"event 1 was {deal", func(t *testing.T, r *Record) {
			event(t, r, 0, isDeal, func(e *mahjongpb.Event) { e.GetDeal().Hand[3] = (e.GetDeal().Hand[3] + 1) % 27 })
		}},
		"a tile that is none": {"event 1 was {deal", func(t *testing.T, r *Record) {
			event(t, r, 0, isDeal, func(e *mahjongpb.Event) { e.GetDeal().Hand[3] = 27 })
		}},
		"another direction": {"direction", func(t *testing.T, r *Record) {
			event(t, r, 0, isSwap, func(e *mahjongpb.Event) { e.GetSwapped().Direction = e.GetSwapped().Direction%3 + 1 })
		}},
		"tiles swapped for others": {"the hand has 0", func(t *testing.T, r *Record) {
			event(t, r, 0, isSwap, func(e *mahjongpb.Event) {
				s := e.GetSwapped()
				at := slices.Index(s.Hand, s.Received[0])
				s.Received[0] = (s.Received[0] + 1) % 27
				s.Hand[at] = s.Received[0]
			})
		}},
		"an own draw": {"draw", func(t *testing.T, r *Record) {
			event(t, r, 0, isOwnDraw, func(e *mahjongpb.Event) { e.GetDraw().Tile = other(e.GetDraw().GetTile()) })
		}},
		"a dropped draw": {"draws are missing", func(t *testing.T, r *Record) { drop(r, event(t, r, 3, isDraw, asItWas)) }},
		"draws given to another": {"hand of seat 1 does not match", func(t *testing.T, r *Record) {
			event(t, r, 0, func(e *mahjongpb.Event) bool { return isDraw(e) && !isOwnDraw(e) }, func(e *mahjongpb.Event) {
				e.GetDraw().Seat = (seat + 1 + (e.GetDraw().Seat+1)%2*2) % 4
			})
		}},
		"a discard from nowhere": {"hand of seat 1 does not match", func(t *testing.T, r *Record) {
			event(t, r, 2, isDiscard, func(e *mahjongpb.Event) { e.GetDiscard().Tile = other(e.GetDiscard().GetTile()) })
		}},
		"another hand shown": {"wall", func(t *testing.T, r *Record) {
			event(t, r, 0, isEnd, func(e *mahjongpb.Event) {
				tiles := e.GetHandOver().Hands[0].Tiles
				tiles[0] = *other(tiles[0])
			})
		}},
		"a win of more points": {"event 139 was {win", func(t *testing.T, r *Record) {
			event(t, r, 0, isWin, func(e *mahjongpb.Event) { e.GetWin().Points++ })
		}},
		"a win by another seat": {"event 139 was {win", func(t *testing.T, r *Record) {
			event(t, r, 0, isWin, func(e *mahjongpb.Event) { e.GetWin().Seat = (e.GetWin().Seat + 1) % 4 })
		}},
		"other points at the end": {"event 140 was {hand_over", func(t *testing.T, r *Record) {
			event(t, r, 0, isEnd, func(e *mahjongpb.Event) { e.GetHandOver().End.Scores[0]++ })
		}},
		"another void suit": {"not valid at this point", func(t *testing.T, r *Record) {
			event(t, r, 0, func(e *mahjongpb.Event) bool { return e.GetVoids() != nil }, func(e *mahjongpb.Event) {
				e.GetVoids().Suits[0] = (e.GetVoids().Suits[0] + 1) % 3
			})
		}},
		"an answer that was another": {"TILE_NOT_HELD", func(t *testing.T, r *Record) {
			event(t, r, 0, func(e *mahjongpb.Event) bool { return e.GetAnswered() != nil }, func(e *mahjongpb.Event) {
				e.GetAnswered().Move.GetSwap().Tiles[0]++
			})
		}},
		"told after the end": {"after the hand ended", func(_ *testing.T, r *Record) { r.Told = append(r.Told, r.Told[len(r.Told)-1]) }},
		"a tile hidden at the end": {"wall", func(t *testing.T, r *Record) {
			event(t, r, 0, isEnd, func(e *mahjongpb.Event) { e.GetHandOver().Hands[1].Tiles = e.GetHandOver().Hands[1].Tiles[1:] })
		}},
	} {
		t.Run(name, func(t *testing.T) {
			r := reread(t, played(t))
			c.cheat(t, r)
			if v := r.Check(); len(v.Problems) == 0 || v.Wall != nil || !strings.Contains(strings.Join(v.Problems, "\n"), c.want) {
				t.Errorf("%q, want one with %q", v.Problems, c.want)
			}
		})
	}
}

// Dropping, duplicating or altering any event fails the check. The exception is dropping the last, which leaves the hand unproven.
func TestEveryEvent(t *testing.T) {
	honest := played(t)
	last := len(honest.Told) - 1
	for i, event := range honest.Told {
		forged := slices.Clone(event)
		forged[len(forged)-1] ^= 1
		for name, told := range map[string][]Hex{
			"dropped": slices.Delete(slices.Clone(honest.Told), i, i+1),
			"twice":   slices.Insert(slices.Clone(honest.Told), i, event),
			"changed": slices.Replace(slices.Clone(honest.Told), i, i+1, forged),
		} {
			r := *honest
			r.Told = told
			if v := r.Check(); len(v.Problems) == 0 && (name != "dropped" || i != last) {
				t.Errorf("event %d %s is not found", i+1, name)
			}
		}
	}
}

// Check detects a table that deals an accomplice six tiles from the end of the wall, and then plays normally.
func TestAccomplice(t *testing.T) {
	for seed := range byte(20) {
		r := round{seat: seat, seed: seed, stack: func(d *mahjong.Deal) {
			h, err := mahjong.New(mahjong.DefaultRules(), *d)
			if err != nil {
				t.Fatal(err)
			}
			for i, tile := range h.Opening().Shown.Hands[0][:6] {
				from, to := slices.Index(d.Wall[:], tile), len(d.Wall)-1-i
				d.Wall[from], d.Wall[to] = d.Wall[to], d.Wall[from]
			}
		}}.record(t)
		if v := r.Check(); len(v.Problems) == 0 {
			t.Errorf("seed %d: not found", seed)
		}
	}
}
