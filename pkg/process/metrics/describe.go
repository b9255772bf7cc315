package metrics

import (
	_ "embed"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"
)

// helpFile has one line per metric whose field has no help tag: the name, a space and the help text.
//
//go:embed help.txt
var helpFile string

var helps = sync.OnceValue(func() map[string]string {
	all := make(map[string]string)
	for line := range strings.Lines(helpFile) {
		name, text, _ := strings.Cut(strings.TrimSpace(line), " ")
		all[name] = text
	}
	return all
})

// Metric describes one metric family.
type Metric struct {
	Name   string
	Type   string // counter, gauge or histogram
	Labels []string
	Help   string // "" = the field has no description
}

// Describe lists, sorted by name, every metric that a status of the given type can produce. Only the type of status matters.
func Describe(status any) []Metric {
	sample := reflect.New(reflect.TypeOf(status)).Elem()
	fill(sample)
	var all []Metric
	walk{name: "teahouse", list: &all}.value(sample, "")
	slices.SortFunc(all, func(a, b Metric) int { return strings.Compare(a.Name, b.Name) })
	return all
}

// fill makes every optional part of a status present.
func fill(v reflect.Value) {
	if !v.CanSet() {
		return
	}
	switch t := v.Type(); {
	case t == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(time.Unix(1, 0)))
	case t.Kind() == reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i))
		}
	case t.Kind() == reflect.Pointer:
		v.Set(reflect.New(t.Elem()))
		fill(v.Elem())
	case t.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(t, 1, 1))
		fill(v.Index(0))
	case t.Kind() == reflect.Map:
		element := reflect.New(t.Elem()).Elem()
		fill(element)
		v.Set(reflect.MakeMap(t))
		v.SetMapIndex(reflect.Zero(t.Key()), element)
	}
}
