package report

import (
	"bytes"
	"encoding/csv"
	"io"
	"reflect"
	"slices"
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

// serverColumns are the columns that need the processes' status.
var serverColumns = []string{"terms", "gateway_cores", "nodes_cores", "gateway_mb", "nodes_mb"}

// CSV writes a line for each point. If the run could not see the cluster's processes, their columns say so.
func (t *Timeline) CSV(out io.Writer) error {
	w := csv.NewWriter(out)
	names, columns := t.Columns()
	unseen := most(t, func(p Point) float64 { return p.GatewayMB + p.NodesMB + p.GatewayCPU + p.NodesCPU + float64(p.Terms) }) == 0
	w.Write(names) // w.Error reports any failure below
	for i := range t.Points {
		line := make([]string, len(columns))
		for j, column := range columns {
			line[j] = strconv.FormatFloat(column[i], 'f', -1, 64)
			if unseen && slices.Contains(serverColumns, names[j]) {
				line[j] = notAudited
			}
		}
		w.Write(line)
	}
	w.Flush()
	return w.Error()
}

// WriteCSV writes the points to file; an empty name writes nothing.
func (t *Timeline) WriteCSV(file string) error {
	var text bytes.Buffer
	if err := t.CSV(&text); err != nil {
		return err
	}
	return WriteFile(file, text.Bytes())
}
