package typed

import (
	"cmp"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/rulebook"
)

var validName = regexp.MustCompile(`^[A-Za-z0-9_-]{1,32}$`)

// build checks a definition and fills in its defaults.
func build[S, M, V any](def Game[S, M, V]) (*adapter, error) {
	if def.Limit == 0 && def.Increment == 0 {
		def.Limit = 30 * time.Second
	}
	concludes := def.AfterHand != nil
	g := &adapter{
		engine: functions[S, M, V]{def}, name: def.Name, version: max(def.Version, 1),
		minSeats: cmp.Or(def.MinSeats, def.MaxSeats), maxSeats: cmp.Or(def.MaxSeats, def.MinSeats),
		scoring: cmp.Or(def.Scoring, game.Points), limit: def.Limit, reserve: def.Reserve,
		bots: def.Moves != nil || def.Bot != nil, resigns: def.Resign != nil, timeouts: def.Timeout != nil, phases: def.Phase != nil,
		validate: def.Validate, partialMoves: def.PartialMoves,
		policy: game.Policy{
			Title: def.Title, Help: def.Help, Hands: def.Hands, Increment: def.Increment, Absence: def.Absence,
			UntimedRooms: def.UntimedRooms, HiddenClocks: def.HiddenClocks, NoSpectators: def.NoSpectators, TakesData: def.Validate != nil,
			Carries: def.Carry != nil || concludes, EndsRound: def.RoundOver != nil || concludes, Concludes: concludes,
			OpenSeats: def.OpenSeats, DrawOffers: def.DrawOffers, PerfectInformation: def.PerfectInformation, OpenReplays: def.OpenReplays,
			Audiences: def.SignalTo != nil || def.ChatTo != nil,
		},
	}
	if def.BotStrength != 0 {
		g.policy.BotStrengths = []game.Strength{def.BotStrength}
	}
	for _, team := range def.Teams {
		g.policy.Teams = append(g.policy.Teams, slices.Clone(team))
	}
	switch {
	case !validName.MatchString(def.Name):
		return nil, errors.New("the Name must have 1 to 32 letters, digits, hyphens and underscores")
	case def.Setup == nil || def.Active == nil || def.Move == nil || def.View == nil || def.Result == nil:
		return nil, errors.New("the functions Setup, Active, Move, View and Result are required")
	case (def.Phase == nil) != (def.Expire == nil):
		return nil, errors.New("the functions Phase and Expire need each other")
	case concludes && def.Carry != nil, concludes && def.RoundOver != nil:
		return nil, errors.New("the function AfterHand replaces Carry and RoundOver, so the game cannot have both")
	case g.maxSeats == 0:
		return nil, errors.New("MinSeats or MaxSeats is required")
	case g.limit == 0 && g.reserve == 0:
		return nil, errors.New("an increment needs a reserve or a limit")
	case g.limit != 0 && g.limit < time.Millisecond || g.limit > 24*time.Hour:
		return nil, fmt.Errorf("the Limit is %v, want 1ms to 24h", g.limit)
	case def.Reserve > 0 && def.Reserve < time.Millisecond, def.Increment > 0 && def.Increment < time.Millisecond:
		return nil, fmt.Errorf("the Reserve is %v and the Increment %v, want each 0 or at least 1ms", def.Reserve, def.Increment)
	}
	if err := def.Inventory.declare(g); err != nil {
		return nil, err
	}
	if len(def.Options) > 0 {
		g.options.Groups = []game.OptionGroup{{Name: "rules", Label: game.Text{English: "Rules", Chinese: "规则"}, Options: def.Options}}
	}
	keys := make(map[string]bool)
	for _, o := range def.Options {
		if keys[o.Key] {
			return nil, fmt.Errorf("option %q is given twice", o.Key)
		}
		keys[o.Key] = true
		if _, err := rulebook.Value(&o, o.Default); err != nil {
			return nil, fmt.Errorf("the default of option %q: %w", o.Key, err)
		}
	}
	if _, err := json.Marshal(g.options); err != nil {
		return nil, fmt.Errorf("options: %w", err)
	}
	g.options = g.Options() // make a deep copy, which the caller cannot modify
	seen := make(map[reflect.Type]bool)
	return g, errors.Join(
		game.CheckTraits(g),
		survivesJSON(reflect.TypeFor[S](), true, seen), survivesJSON(reflect.TypeFor[M](), true, seen),
		survivesJSON(reflect.TypeFor[V](), def.Bot != nil, seen), // only a bot decodes a view
		isObject(reflect.TypeFor[V]()),
	)
}

func has[I any](t reflect.Type) bool { return reflect.PointerTo(t).Implements(reflect.TypeFor[I]()) }

func encodesItself(t reflect.Type) bool {
	return has[json.Marshaler](t) || has[encoding.TextMarshaler](t)
}

// survivesJSON finds the parts of a type that encoding/json would drop silently or cannot encode, and, if the type is
// decoded again, those that it cannot decode.
func survivesJSON(t reflect.Type, decoded bool, seen map[reflect.Type]bool) error {
	switch decodesItself := has[json.Unmarshaler](t) || has[encoding.TextUnmarshaler](t); {
	case seen[t], encodesItself(t) && (decodesItself || !decoded):
		return nil
	case has[encoding.TextMarshaler](t) && !has[json.Marshaler](t) && t.Kind() != reflect.String:
		return fmt.Errorf("%v has MarshalText, but no UnmarshalText", t)
	}
	seen[t] = true
	switch t.Kind() {
	case reflect.Map:
		if !isKey(t.Key(), decoded) {
			return fmt.Errorf("JSON cannot hold a %v: its keys must be strings or integers, or have MarshalText and UnmarshalText", t)
		}
		fallthrough
	case reflect.Pointer, reflect.Slice, reflect.Array:
		return survivesJSON(t.Elem(), decoded, seen)
	case reflect.Interface:
		if decoded && t.NumMethod() > 0 {
			return fmt.Errorf("JSON cannot restore the interface %v; use a concrete type", t)
		}
	case reflect.Func, reflect.Chan, reflect.Complex64, reflect.Complex128, reflect.UnsafePointer:
		return fmt.Errorf("JSON cannot hold a %v", t)
	case reflect.Struct:
		names := make(map[string]bool)
		for f := range t.Fields() {
			if f.Tag.Get("json") == "-" {
				continue
			}
			if !f.IsExported() && !(f.Anonymous && f.Type.Kind() == reflect.Struct) {
				return fmt.Errorf("the field %s of %v is not exported, so JSON would lose it", f.Name, t)
			}
			name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			if name = cmp.Or(name, f.Name); names[name] {
				return fmt.Errorf("two fields of %v have the JSON name %q, so JSON would lose data", t, name)
			}
			names[name] = true
			if err := survivesJSON(f.Type, decoded, seen); err != nil {
				return err
			}
		}
	}
	return nil
}

// isKey reports whether encoding/json accepts a type as a map key.
func isKey(t reflect.Type, decoded bool) bool {
	if t.Kind() != reflect.String && t.Implements(reflect.TypeFor[encoding.TextMarshaler]()) {
		return !decoded || has[encoding.TextUnmarshaler](t)
	}
	return t.Kind() == reflect.String || reflect.Zero(t).CanInt() || reflect.Zero(t).CanUint()
}

// isObject rejects a view type that never encodes as a JSON object.
func isObject(t reflect.Type) error {
	switch k := t.Kind(); {
	case encodesItself(t), k == reflect.Struct, k == reflect.Map, k == reflect.Interface:
		return nil
	case k == reflect.Pointer:
		return isObject(t.Elem())
	}
	return fmt.Errorf("the view is a %v, want a struct or a map", t)
}
