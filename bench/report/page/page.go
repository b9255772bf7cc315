// Package page renders a measurement as one self-contained HTML file:
//
//	err := page.WriteFile("report.html", page.Swarm(summary))
//
// The file embeds everything, including the charts, and its content security policy forbids network requests. All text in it
// is escaped. Only bench imports it.
package page

import (
	"bytes"
	"cmp"
	_ "embed"
	"html/template"
	"io"
	"strings"
	"time"

	"teahouse/bench/report"
)

// Page is what a report shows, from top to bottom.
type Page struct {
	Title   string
	Held    bool   // all guarantees held
	Verdict string // in a few words
	// Warnings say why the figures may mislead.
	Warnings []string
	Run      *report.Run
	Tiles    []Tile
	// Timeline is drawn as charts with a shared time axis; nil or empty = no charts.
	Timeline *report.Timeline
	// Asked names the requests that the charts count; "" = "Moves".
	Asked  string
	Tables []Table
}

// Failure returns the verdict of a run that failed its checks, or "".
func (p Page) Failure() string {
	if p.Held {
		return ""
	}
	return p.Verdict
}

// WithFailure returns the page of a run that has also failed for err, unless that is nil.
func (p Page) WithFailure(err error) Page {
	if err != nil {
		p.Verdict = strings.ReplaceAll(strings.TrimSpace(p.Failure()+"\n"+err.Error()), "\n", "; ")
		p.Held = false
	}
	return p
}

// Tile is a headline figure.
type Tile struct{ Name, Value, Note string }

// Table is a table of text; Head is optional.
type Table struct {
	Title string
	Note  string
	Head  []string
	Rows  [][]string
}

//go:generate bash uplot.sh

var (
	//go:embed page.html
	layout string
	//go:embed page.css
	style string
	//go:embed page.js
	script string
	//go:embed uplot/uPlot.iife.min.js
	plotScript string
	//go:embed uplot/uPlot.min.css
	plotStyle string
	//go:embed uplot/LICENSE
	plotLicence string
)

var pages = template.Must(template.New("page").Funcs(template.FuncMap{
	"day": func(t time.Time) string { return t.Format("2 January 2006, 15:04 MST") },
}).Parse(layout))

// Write renders the page as HTML.
func Write(out io.Writer, p Page) error {
	shown := struct {
		Page
		Style   template.CSS
		Scripts []template.JS
		Licence string
		Data    *data
	}{
		Page: p, Style: template.CSS(plotStyle + style), Scripts: []template.JS{template.JS(plotScript), template.JS(script)}, Licence: plotLicence,
	}
	if p.Timeline != nil && len(p.Timeline.Points) > 0 {
		shown.Data = dataOf(p.Timeline)
		shown.Data.Asked = cmp.Or(p.Asked, "Moves")
	}
	return pages.Execute(out, shown)
}

// WriteFile renders the page to file; an empty name writes nothing.
func WriteFile(file string, p Page) error {
	if file == "" {
		return nil
	}
	var all bytes.Buffer
	if err := Write(&all, p); err != nil {
		return err
	}
	return report.WriteFile(file, all.Bytes())
}

// data is what the script draws.
type data struct {
	Columns map[string][]float64 `json:"columns"`
	Marks   []report.Mark        `json:"marks"`
	Asked   string               `json:"asked"`
}

func dataOf(t *report.Timeline) *data {
	d := &data{Columns: make(map[string][]float64), Marks: append([]report.Mark{}, t.Marks...)} // the script needs a list, not null
	names, columns := t.Columns()
	for i, name := range names {
		d.Columns[name] = columns[i]
	}
	return d
}
