package dashboard

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"
)

// writeCSV writes a slice of structs, one per row, with the fields' JSON names as the header.
func writeCSV(w io.Writer, rows any) error {
	out := csv.NewWriter(w)
	all := reflect.ValueOf(rows)
	kind := all.Type().Elem()
	var line []string
	for i := range kind.NumField() {
		name, _, _ := strings.Cut(kind.Field(i).Tag.Get("json"), ",")
		line = append(line, name)
	}
	out.Write(line)
	for i := range all.Len() {
		line = line[:0]
		for j := range kind.NumField() {
			line = append(line, cell(all.Index(i).Field(j).Interface()))
		}
		out.Write(line)
	}
	out.Flush()
	return out.Error()
}

// cell formats a value. It escapes text that a spreadsheet would run as a formula, because players choose their own names.
func cell(v any) string {
	var parts []string
	between := " "
	switch v := v.(type) {
	case string:
		parts = []string{v}
	case time.Time:
		return v.Format(time.RFC3339Nano)
	case []Seat:
		between = ", "
		for _, s := range v {
			who := "bot"
			if s.Player != 0 {
				who = fmt.Sprintf("%d", uint64(s.Player))
			}
			parts = append(parts, s.Name+" ("+who+")")
		}
	case []Group:
		for _, g := range v {
			parts = append(parts, fmt.Sprintf("%d:%s", g.Group, g.Does))
		}
	default:
		return fmt.Sprint(v)
	}
	text := strings.Join(parts, between)
	if text != "" && strings.ContainsRune("=+-@\t\r", rune(text[0])) {
		return "'" + text
	}
	return text
}

// Setting is one effective setting.
type Setting struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// settings flattens a JSON object into a list with dotted names. It omits zero values, which stand for the default.
func settings(text []byte) ([]Setting, error) {
	var all any
	if err := json.Unmarshal(text, &all); err != nil {
		return nil, err
	}
	zero := []string{"", "0", "0s", "false", "[]", "null"}
	return slices.DeleteFunc(flat([]Setting{}, "", all), func(s Setting) bool { return slices.Contains(zero, s.Value) }), nil
}

func flat(to []Setting, name string, v any) []Setting {
	if inner, ok := v.(map[string]any); ok {
		for _, key := range slices.Sorted(maps.Keys(inner)) {
			to = flat(to, strings.TrimPrefix(name+"."+key, "."), inner[key])
		}
		return to
	}
	if text, ok := v.(string); ok {
		return append(to, Setting{name, text})
	}
	text, _ := json.Marshal(v) // it came from JSON
	return append(to, Setting{name, string(text)})
}
