// Package process is what Teahouse's programs have in common: how they are asked to end, what
// they log to, what --version says and how the garbage collector is set.
//
//	func main() { process.Main(command) }
//
//	func command(p *process.Process) *cobra.Command {
//		return &cobra.Command{Use: "node", Args: process.NoArgs, RunE: func(cmd *cobra.Command, _ []string) error {
//			return host.Run(cmd.Context(), host.Config{Logger: p.Logger()})
//		}}
//	}
//
// Programs that serve have a Role, and with it --config FILE and --print-config: see settings.go.
// It knows what roles are called and nothing else of them. Only mains, and what assembles processes, import it.
package process

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"teahouse/pkg/logging"
)

// Process is one run of a program.
type Process struct {
	// Log is what the command may preset before Main reads the flags.
	Log logging.Config
	// Renamed tells what a flag of an earlier release is called now: "secret": "secret-file".
	Renamed map[string]string
	// Role is that of a program that serves; its settings then come from --config and the environment too.
	Role string
	// Changed is called on SIGHUP with all settings as they are by now, if any is another one, and returns the names of those that it follows. It may be nil.
	Changed func(now *pflag.FlagSet) (live []string, err error)

	command  func(*Process) *cobra.Command
	args     []string
	settings *settings // nil = there are flags only

	log atomic.Pointer[logging.Log] // nil before the flags are read; SIGHUP may come at any time
}

// Logger is for the command's run functions: before them the flags are not known.
func (p *Process) Logger() *slog.Logger { return p.log.Load().Logger }

// Exit ends the process at once because of an error, which goes to standard error behind the
// log's last lines.
func (p *Process) Exit(status int, why error) { Exit(p.log.Load(), status, why) }

// Exit is Process.Exit for a program that opened its log by itself.
func Exit(log *logging.Log, status int, why error) {
	if log != nil {
		log.Close()
	}
	logging.PrintError(os.Stderr, why)
	os.Exit(status)
}

// Main is a program: it reads the flags, runs the command and ends the process. The exit
// status is 0 for success, 1 for an error, 2 for a command line that it does not understand,
// and 128 and the signal's number where a second signal has ended it.
func Main(command func(*Process) *cobra.Command) {
	// As long as there is a process: the log's last lines come after Run.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	os.Exit(run(command, os.Args))
}

func run(command func(*Process) *cobra.Command, args []string) int {
	p := &Process{command: command, args: args[1:]}
	root := command(p)
	p.prepare(root, filepath.Base(args[0]))
	root.SetArgs(args[1:])
	err := Run(context.Background(), p.hangup, func(ctx context.Context) error { return execute(ctx, root) })
	if log := p.log.Load(); log != nil {
		log.Close()
	}
	if err == nil {
		return 0
	}
	logging.PrintError(os.Stderr, err)
	if errors.As(err, new(usageError)) {
		return 2
	}
	return 1
}

// execute runs the command that the line names. Where cobra only prints, a version or the help of a command that does nothing itself, it
// looks at no argument: so that is done here.
func execute(ctx context.Context, root *cobra.Command) error {
	cmd, err := root.ExecuteContextC(ctx)
	if err != nil || cmd.Flags().Changed("help") || cmd.Runnable() && !cmd.Flags().Changed("version") {
		return err
	}
	if err := NoArgs(cmd, cmd.Flags().Args()); err != nil {
		return usageError{err}
	}
	return nil
}

// prepare gives root what all programs have.
func (p *Process) prepare(root *cobra.Command, name string) {
	_, rest, _ := strings.Cut(root.Use, " ")
	root.Use = strings.TrimSpace(name + " " + rest)
	root.SilenceErrors, root.SilenceUsage = true, true
	root.Version = Version()
	root.SetVersionTemplate("{{.Name}} {{.Version}}\n")
	root.SetFlagErrorFunc(p.explain)
	root.SetHelpFunc(printHelp)
	markUsage(root)
	p.Log.AddFlags(root.PersistentFlags())
	if p.Role != "" {
		p.readSettings(root)
	}
	translateFlags(root)
	root.PersistentPreRunE = func(cmd *cobra.Command, _ []string) error {
		if p.Role != "" && cmd == root {
			if err := p.settings.settle(os.Environ()); err != nil {
				return usageError{err}
			}
		}
		if err := checkNumbers(cmd.Flags()); err != nil {
			return usageError{err}
		}
		log, err := logging.Open(p.Log)
		if err != nil {
			return err
		}
		p.log.Store(log)
		if p.settings != nil {
			p.warnIgnored()
		}
		return nil
	}
}

// checkNumbers refuses what no flag takes: a negative number or time, also within a list, NaN and infinity. It is done here because
// the packages that the values go to do not know what their fields are called on a command line.
func checkNumbers(flags *pflag.FlagSet) (err error) {
	flags.VisitAll(func(f *pflag.Flag) {
		var negative bool
		switch value := f.Value.String(); f.Value.Type() {
		case "int", "int64", "duration", "intSlice":
			negative = strings.Contains(value, "-")
		case "stringToInt":
			negative = strings.Contains(value, "=-")
		case "float64":
			negative = strings.HasPrefix(value, "-")
			if value == "NaN" || value == "+Inf" {
				err = errors.Join(err, fmt.Errorf("--%s %s: the value must be a finite number", f.Name, value))
			}
		}
		if negative {
			err = errors.Join(err, fmt.Errorf("--%s %s: the value must not be negative", f.Name, strings.Trim(f.Value.String(), "[]")))
		}
	})
	return err
}

// hangup is what SIGHUP asks for.
func (p *Process) hangup() {
	log := p.log.Load()
	if log == nil {
		return
	}
	log.Reopen()
	if p.settings != nil && p.settings.hold != nil {
		p.reload()
	}
}

// usageError is a command line that the program does not understand.
type usageError struct{ error }

func (e usageError) Unwrap() error { return e.error }

// markUsage makes wrong arguments a usageError, in cmd and all commands below it.
func markUsage(cmd *cobra.Command) {
	if check := cmd.Args; check != nil {
		cmd.Args = func(cmd *cobra.Command, args []string) error {
			if err := check(cmd, args); err != nil {
				return usageError{err}
			}
			return nil
		}
	}
	for _, sub := range cmd.Commands() {
		markUsage(sub)
	}
}

// NoArgs is a cobra.Command's Args: the command has flags only.
func NoArgs(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	if cmd.HasAvailableSubCommands() {
		hint := "see: " + cmd.CommandPath() + " --help"
		if near := cmd.SuggestionsFor(args[0]); len(near) > 0 {
			hint = "did you mean " + near[0] + "?"
		}
		return fmt.Errorf("unknown command %q; %s", args[0], hint)
	}
	return fmt.Errorf("unexpected argument %q; %s takes only flags, see: %[2]s --help", args[0], cmd.CommandPath())
}

// explain adds to an error of the flags what to type instead.
func (p *Process) explain(cmd *cobra.Command, err error) error {
	hint := "see: " + cmd.CommandPath() + " --help"
	if missing, ok := errors.AsType[*pflag.NotExistError](err); ok {
		name := missing.GetSpecifiedName()
		if group := missing.GetSpecifiedShortnames(); group != "" {
			name, _, _ = strings.Cut(group, "=") // -name, as Go's own flags are written
		}
		if now := p.Renamed[name]; now != "" {
			hint = "it is called --" + now + " now"
		} else if len(name) > 1 && cmd.Flags().Lookup(name) != nil {
			hint = "write --" + name
		}
	}
	return usageError{fmt.Errorf("%w; %s", err, hint)}
}
