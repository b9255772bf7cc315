package scripttest

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed"
)

// patch is the puppet's state, and also its move, which replaces members of the state. The first state is the setup data.
// testdata has the same game in JavaScript and Python.
type patch = map[string]json.RawMessage

func get[T any](p patch, key string) (value T) {
	_ = json.Unmarshal(p[key], &value)
	return value
}

func encoded(value any) json.RawMessage {
	b, _ := json.Marshal(value)
	return b
}

func parsed(data []byte) (p patch) {
	_ = json.Unmarshal(data, &p)
	return p
}

func ms(n int64) time.Duration { return time.Duration(n) * time.Millisecond }

func leave(s patch, seat int, then string) {
	active := slices.DeleteFunc(get[[]int](s, "active"), func(other int) bool { return other == seat })
	if s["active"] = encoded(active); len(active) == 0 {
		maps.Copy(s, get[patch](s, then))
	}
}

func puppet(v variant) game.Game {
	var d script.Description
	_ = json.Unmarshal([]byte(v.settings), &d)
	strength, _ := game.ParseStrength(d.BotStrength)
	def := typed.Game[patch, patch, any]{
		Name: d.Name, Title: d.Title, Help: d.Help, MinSeats: d.MinSeats, MaxSeats: d.MaxSeats, Scoring: game.Scoring(d.Scoring),
		Limit: ms(d.LimitMS), Reserve: ms(d.ReserveMS), Increment: ms(d.IncrementMS), Hands: d.Hands, Teams: d.Teams,
		Absence: game.Absence(d.Absence), UntimedRooms: d.UntimedRooms, HiddenClocks: d.HiddenClocks, NoSpectators: d.NoSpectators,
		OpenSeats: d.OpenSeats, DrawOffers: d.DrawOffers, PerfectInformation: d.PerfectInformation, OpenReplays: d.OpenReplays, BotStrength: strength,
		PartialMoves: d.PartialMoves,
		Setup:        func(t typed.Table) patch { return parsed(t.Data) },
		Active:       func(s *patch, seat int) bool { return slices.Contains(get[[]int](*s, "active"), seat) },
		Move: func(t typed.Table, s *patch, seat int, move patch) error {
			if maps.Copy(*s, move); move["reject"] != nil {
				return errors.New(get[string](move, "reject"))
			}
			if p := t.Players[seat]; move["look"] != nil {
				id := strings.TrimPrefix(strconv.FormatUint(uint64(p.ID), 10), "0")
				(*s)["note"] = encoded(string(encoded([]any{id, p.Name, p.Team, p.Data, parsed(t.Data)["active"], t.Elapsed.Milliseconds(), t.Untimed})))
			}
			if move["recall"] != nil {
				(*s)["note"] = encoded(string(encoded([]any{t.Hand, t.Totals, t.Carried, t.OpenSeats, t.Players[seat].Chair})))
			}
			if move["offer"] != nil {
				t.NoIncrement()
			}
			return nil
		},
		View: func(s *patch, seat int) any {
			view := map[string]string{"note": get[string](*s, "note"), "own": ""}
			if own := get[[]string](*s, "own"); own != nil && seat >= 0 {
				view["own"] = own[seat]
			}
			return view
		},
		Result: func(s *patch) ([]int64, bool) { return get[[]int64](*s, "result"), (*s)["result"] != nil },
	}
	for _, name := range v.functions {
		switch name {
		case "moves":
			def.Moves = func(s *patch, _ int) []patch { return get[[]patch](*s, "moves") }
		case "stage":
			def.Stage = func(s *patch) int { return get[int](*s, "stage") }
		case "prompt":
			def.Prompt = func(s *patch, seat int) typed.Prompt {
				p := append(get[[]script.Prompt](*s, "prompts"), make([]script.Prompt, game.MaxSeats)...)[seat]
				return typed.Prompt{Limit: ms(p.LimitMS), Optional: p.Optional, Secret: p.Secret}
			}
		case "phase":
			def.Phase = func(s *patch) typed.Phase {
				p := get[script.Phase](*s, "phase")
				return typed.Phase{Key: p.Key, Limit: ms(p.LimitMS), KeepPrompts: p.KeepPrompts}
			}
		case "expire":
			def.Expire = func(_ typed.Table, s *patch) { maps.Copy(*s, get[patch](*s, "on_expire")) }
		case "unrated":
			def.Unrated = func(s *patch) bool { return get[bool](*s, "unrated") }
		case "carry":
			def.Carry = func(t typed.Table, s *patch) any {
				if n := get[int](*s, "pad"); n > 0 {
					return strings.Repeat("<", n)
				}
				if (*s)["carry"] == nil {
					return nil
				}
				return []any{(*s)["carry"], t.Totals}
			}
		case "round_over":
			def.RoundOver = func(t typed.Table, s *patch) bool {
				return (*s)["goal"] != nil && slices.Max(t.Totals) >= get[int64](*s, "goal")
			}
		case "finished":
			def.Finished = func(s *patch, seat int) bool { return slices.Contains(get[[]int](*s, "finished"), seat) }
		case "resign":
			def.Resign = func(_ typed.Table, s *patch, seat int) { leave(*s, seat, "on_resign") }
		case "timeout":
			def.Timeout = func(t typed.Table, s *patch, seat int) {
				if (*s)["note"] == nil {
					(*s)["note"] = encoded(fmt.Sprintf("seat %d first of %s after %d", seat, strings.Trim(string(encoded(t.Late)), "[]"), t.Elapsed.Milliseconds()))
				}
				if (*s)["on_timeout"] == nil {
					t.Forfeit()
				}
				leave(*s, seat, "on_timeout")
			}
		case "validate":
			def.Validate = func(t typed.Table) error {
				if why := get[string](parsed(t.Data), "reject"); why != "" {
					return fmt.Errorf("%s for %d", why, t.Seats)
				}
				return nil
			}
		}
	}
	return typed.New(def)
}
