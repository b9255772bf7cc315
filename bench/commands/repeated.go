package commands

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// repeated is the value of a text flag that may be given twice. It keeps its last value, on which scripts rely to override their
// defaults, and warns.
type repeated struct {
	pflag.Value
	cmd  *cobra.Command
	flag *pflag.Flag
}

// noticeRepeats keeps a text flag of cmd from silently dropping a value.
func noticeRepeats(cmd *cobra.Command, f *pflag.Flag) {
	if f.Value.Type() == "string" || f.Name == "from" {
		f.Value = repeated{Value: f.Value, cmd: cmd, flag: f}
	}
}

func (r repeated) Set(text string) error {
	switch {
	case !r.flag.Changed, r.String() == text:
	case r.flag.Name == "addr":
		r.cmd.PrintErrln("warning: --addr is repeated; only the last value counts. Separate several addresses with commas")
	default:
		r.cmd.PrintErrf("warning: --%s is repeated; only the last value counts\n", r.flag.Name)
	}
	return r.Value.Set(text)
}
