package commands

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"teahouse/bench/report"
	"teahouse/bench/report/page"
)

// result is a measurement in the form common to all commands.
type result struct {
	raw        any // written as JSON; nil = already in a file
	page       page.Page
	figures    map[string]float64
	doubts     report.Doubts
	notAudited []string
	load       report.Load
	unmet      error // the thresholds that a saved result failed when it was written
	// unrecorded names the figures that a saved result lacks, although raw has zeros for them.
	unrecorded []string
}

// outputs holds the output files of a result and the thresholds that it must meet.
type outputs struct {
	json, html, csv string
	texts           []string
	thresholds      []report.Threshold
	verdicts        io.Writer // for the thresholds that are met
}

// outputFlags adds --html, --csv and --threshold to cmd. The thresholds are validated before the command runs.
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
		o.verdicts = cmd.OutOrStdout()
		if o.thresholds, err = report.ParseThresholds(o.texts, false); err != nil {
			return err
		}
		return run(cmd, args)
	}
}

// write writes the output files, and names the thresholds that are met. The error includes the others.
func (o *outputs) write(r result) error {
	unmet := errors.Join(report.CheckThresholds(o.thresholds, r.figures), r.doubts.OfValues().Check(o.thresholds))
	if len(o.thresholds) > 0 {
		r.unmet = unmet
	}
	for _, t := range o.thresholds {
		one := []report.Threshold{t}
		if report.CheckThresholds(one, r.figures) == nil && r.doubts.OfValues().Check(one) == nil {
			fmt.Fprintf(o.verdicts, "threshold       %v met: measured %s\n", t, t.Measured(r.figures))
		}
	}
	var err error
	if r.raw != nil {
		err = r.save(o.json)
	}
	if t := r.page.Timeline; t != nil {
		err = errors.Join(err, t.WriteCSV(o.csv))
	} else if o.csv != "" {
		err = errors.Join(err, errors.New("cannot write --csv: this result has no time series"))
	}
	return errors.Join(err, page.WriteFile(o.html, r.page.WithFailure(r.unmet)), unmet)
}

// keepExisting leaves out the output files that exist, so that a run that has measured nothing replaces no earlier result.
func (o *outputs) keepExisting(warnings io.Writer) {
	for _, file := range []*string{&o.json, &o.html, &o.csv} {
		if info, err := os.Stat(*file); err == nil && info.Mode().IsRegular() {
			fmt.Fprintf(warnings, "warning: nothing was measured, so %s is unchanged\n", *file)
			*file = ""
		}
	}
}

// jsonFlag adds --json, the file for the raw result.
func (o *outputs) jsonFlag(cmd *cobra.Command) {
	cmd.Flags().StringVar(&o.json, "json", "", "write the result to `FILE` as JSON, which bench report and bench compare can read")
}

// showRuns prints the result of a series of runs and writes it to file, if set, even if Ctrl-C or err cut the series short.
func showRuns(cmd *cobra.Command, result interface{ Print(io.Writer) error }, runs int, file string, err error) error {
	if cmd.Context().Err() != nil {
		err = errInterrupted
	}
	if runs > 0 {
		err = errors.Join(err, result.Print(cmd.OutOrStdout()), report.WriteJSON(file, result))
	}
	return err
}
