package main

import (
	"errors"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"teahouse/bench/page"
	"teahouse/bench/report"
)

// result is a measurement as any command leaves it.
type result struct {
	raw     any // as JSON; nil = it is in a file already
	page    page.Page
	figures map[string]float64
	load    report.Load
}

// outputs are the files that a result goes to, and what it has to hold.
type outputs struct {
	json, html, csv string
	texts           []string
	thresholds      []report.Threshold
}

// outputFlags adds them to a command whose results others can read again. What is wrong with them is said before anything runs.
func outputFlags(cmd *cobra.Command, o *outputs) {
	flags := cmd.Flags()
	flags.StringVar(&o.html, "html", "", "write a self-contained HTML report with charts to `FILE`")
	flags.StringVar(&o.csv, "csv", "", "write the time series to `FILE` as CSV")
	flags.StringArrayVar(&o.texts, "threshold", nil, "exit with status 1 unless `CONDITION` holds, such as 'p99<50ms'; repeatable; the figures are listed above")
	if cmd.Long == "" {
		cmd.Long = cmd.Short + "."
	}
	cmd.Long += "\n\nFigures for --threshold:\n" + report.FigureNames()
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if o.thresholds, err = report.ParseThresholds(o.texts, false); err != nil {
			return err
		}
		for _, file := range []string{o.json, o.html, o.csv} {
			if _, err := os.Stat(filepath.Dir(file)); file != "" && err != nil {
				return err
			}
		}
		return run(cmd, args)
	}
}

// write writes the files, and says which threshold does not hold.
func (o *outputs) write(r result) error {
	var err error
	if r.raw != nil {
		err = report.WriteJSON(o.json, r.raw)
	}
	if t := r.page.Timeline; t != nil {
		err = errors.Join(err, t.WriteCSV(o.csv))
	} else if o.csv != "" {
		err = errors.Join(err, errors.New("cannot write --csv: this result has no time series"))
	}
	unmet := report.CheckThresholds(o.thresholds, r.figures)
	return errors.Join(err, page.WriteFile(o.html, r.page.WithFailure(unmet)), unmet)
}

// jsonFlag is where what was measured goes as it is.
func (o *outputs) jsonFlag(cmd *cobra.Command) {
	cmd.Flags().StringVar(&o.json, "json", "", "write the result to `FILE` as JSON, which bench report and bench compare can read")
}

var errInterrupted = errors.New("interrupted; the result covers the run up to that point")

// showRuns prints what has run in turns, and writes it to the file if one is named, also where Ctrl-C or err has ended it early.
func showRuns(cmd *cobra.Command, result interface{ Print(io.Writer) error }, runs int, file string, err error) error {
	if cmd.Context().Err() != nil {
		err = errInterrupted
	}
	if runs > 0 {
		err = errors.Join(err, result.Print(cmd.OutOrStdout()), report.WriteJSON(file, result))
	}
	return err
}
