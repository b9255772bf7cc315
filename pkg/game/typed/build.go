package typed

import (
	"cmp"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/rulebook"
)

var validName = regexp.MustCompile(`^[A-Za-z0-9_-]{1,32}$`)

// build checks a definition and fills in its defaults.
func build[S, M, V any](def Game[S, M, V]) (*adapter, error) {
	g := &adapter{
		engine: functions[S, M, V]{def}, name: def.Name, version: max(def.Version, 1),
		minSeats: cmp.Or(def.MinSeats, def.MaxSeats), maxSeats: cmp.Or(def.MaxSeats, def.MinSeats),
		scoring: cmp.Or(def.Scoring, game.Points), limit: cmp.Or(def.Limit, 30*time.Second), reserve: def.Reserve,
		bots: def.Moves != nil || def.Bot != nil,
	}
	switch {
	case !validName.MatchString(def.Name):
		return nil, errors.New("the Name must have 1 to 32 letters, digits, hyphens and underscores")
	case def.Setup == nil || def.Active == nil || def.Move == nil || def.View == nil || def.Result == nil:
		return nil, errors.New("the functions Setup, Active, Move, View and Result are required")
	case g.maxSeats == 0:
		return nil, errors.New("MinSeats or MaxSeats is required")
	case g.limit < time.Millisecond || g.limit > 24*time.Hour:
		return nil, fmt.Errorf("the Limit is %v, want 1ms to 24h", g.limit)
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
	g.options = g.Options() // a copy
	seen := make(map[reflect.Type]bool)
	return g, errors.Join(
		game.CheckTraits(g),
		survivesJSON(reflect.TypeFor[S](), seen), survivesJSON(reflect.TypeFor[M](), seen), survivesJSON(reflect.TypeFor[V](), seen),
		isObject(reflect.TypeFor[V]()),
	)
}

func encodesItself(t reflect.Type) bool {
	p := reflect.PointerTo(t)
	return p.Implements(reflect.TypeFor[json.Marshaler]()) || p.Implements(reflect.TypeFor[encoding.TextMarshaler]())
}

// survivesJSON finds the parts of a type that encoding/json would drop silently or cannot encode.
func survivesJSON(t reflect.Type, seen map[reflect.Type]bool) error {
	if seen[t] || encodesItself(t) {
		return nil
	}
	seen[t] = true
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return survivesJSON(t.Elem(), seen)
	case reflect.Func, reflect.Chan, reflect.Complex64, reflect.Complex128, reflect.UnsafePointer:
		return fmt.Errorf("JSON cannot hold a %v", t)
	case reflect.Struct:
		for f := range t.Fields() {
			if f.Tag.Get("json") == "-" {
				continue
			}
			if !f.IsExported() && !(f.Anonymous && f.Type.Kind() == reflect.Struct) {
				return fmt.Errorf("the field %s of %v is not exported, so JSON would lose it", f.Name, t)
			}
			if err := survivesJSON(f.Type, seen); err != nil {
				return err
			}
		}
	}
	return nil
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
