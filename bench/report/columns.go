package report

import (
	"encoding/csv"
	"io"
	"os"
	"reflect"
	"strconv"
)

// Columns returns the points as one column per field, with the fields' JSON names.
func (t *Timeline) Columns() (names []string, columns [][]float64) {
	kind := reflect.TypeFor[Point]()
	for i := range kind.NumField() {
		names = append(names, kind.Field(i).Tag.Get("json"))
		column := make([]float64, len(t.Points))
		for j, p := range t.Points {
			switch v := reflect.ValueOf(p).Field(i); v.Kind() {
			case reflect.Int:
				column[j] = float64(v.Int())
			default:
				column[j] = v.Float()
			}
		}
		columns = append(columns, column)
	}
	return names, columns
}

// CSV writes a line for each point.
func (t *Timeline) CSV(out io.Writer) error {
	w := csv.NewWriter(out)
	names, columns := t.Columns()
	w.Write(names) // w.Error reports any failure below
	for i := range t.Points {
		line := make([]string, len(columns))
		for j, column := range columns {
			line[j] = strconv.FormatFloat(column[i], 'f', -1, 64)
		}
		w.Write(line)
	}
	w.Flush()
	return w.Error()
}

// WriteCSV writes the points to file; an empty name writes nothing.
func (t *Timeline) WriteCSV(file string) error {
	if file == "" {
		return nil
	}
	out, err := os.Create(file)
	if err != nil {
		return err
	}
	if err := t.CSV(out); err != nil {
		out.Close()
		return err
	}
	return out.Close()
}
