package program

import (
	"os"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"teahouse/pkg/process"
)

func TestNoPasswordOnTheCommandLine(t *testing.T) {
	defer func(args []string) { os.Args = args }(os.Args)
	os.Args = []string{"node", "--db=mysql:me:oolong@tcp(db:3306)/teahouse"}
	cmd := Command()(new(process.Process))
	cmd.SilenceUsage, cmd.SilenceErrors = true, true
	if err := cmd.Execute(); err == nil || !strings.Contains(err.Error(), "file:FILE") || strings.Contains(err.Error(), "oolong") {
		t.Errorf("it says %v", err)
	}
}

func TestPrintConfigFailsOnAWrongValue(t *testing.T) {
	for keep, valid := range map[string]bool{"chat=3": true, "chats=3": false} {
		cmd := Command()(new(process.Process))
		cmd.SilenceUsage, cmd.SilenceErrors = true, true
		cmd.RunE = func(*cobra.Command, []string) error { return nil } // as --print-config replaces it
		cmd.SetArgs([]string{"--keep", keep})
		if err := cmd.Execute(); (err == nil) != valid {
			t.Errorf("--keep %s: %v", keep, err)
		}
	}
}
