// Package process holds what all Teahouse programs share: signal handling, log setup, --version and
// garbage collector tuning.
//
//	func main() { process.Main(command) }
//
//	func command(p *process.Process) *cobra.Command {
//		return &cobra.Command{Use: "node", Args: process.NoArgs, RunE: func(cmd *cobra.Command, _ []string) error {
//			return host.Run(cmd.Context(), host.Config{Logger: p.Logger()})
//		}}
//	}
//
// Servers set a Role, which adds --config FILE and --print-config: see settings.go. The package knows only the
// roles' names. Only main packages, and those that assemble a process, import it.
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
	"unicode"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"teahouse/pkg/process/logging"
)

// Process is one run of a program.
type Process struct {
	// Log holds the defaults of the log flags. The command may set it before Main parses them.
	Log logging.Config
	// Role is a server's role. If it is set, settings also come from --config and the environment.
	Role string
	// Changed is called on SIGHUP with the reloaded settings, if any has changed. It returns the names of those that it
	// applies without a restart. It may be nil.
	Changed func(now *pflag.FlagSet) (live []string, err error)

	command  func(*Process) *cobra.Command
	args     []string
	settings *settings // nil without a Role: settings then come only from flags

	log atomic.Pointer[logging.Log] // nil before the flags are read; SIGHUP may come at any time

	isTool atomic.Bool // the command is no server, so it ends when its terminal closes
}

// Logger returns the process's logger. It is available only in the command's run functions, after the flags are parsed.
func (p *Process) Logger() *slog.Logger { return p.log.Load().Logger }

// Exit flushes the log, prints the error to standard error and exits immediately.
func (p *Process) Exit(status int, why error) { Exit(p.log.Load(), status, why) }

// Exit is Process.Exit for a program that opened its log by itself.
func Exit(log *logging.Log, status int, why error) {
	if log != nil {
		log.Close()
	}
	logging.PrintError(os.Stderr, why)
	os.Exit(status)
}

// Main parses the flags, runs the command and exits. The exit status is 0 for success, 1 for an
// error, 2 for an invalid command line, and 128 plus the signal's number if a second signal forced
// the exit.
func Main(command func(*Process) *cobra.Command) {
	inTerminal := hasTerminal() && !signal.Ignored(syscall.SIGHUP) // nohup ignores it
	// Catch these for the life of the process, because the log's last lines are written after Run.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE, syscall.SIGHUP)
	os.Exit(run(command, os.Args, inTerminal))
}

func run(command func(*Process) *cobra.Command, args []string, inTerminal bool) int {
	p := &Process{command: command, args: args[1:]}
	root := command(p)
	p.prepare(root, filepath.Base(args[0]))
	root.SetArgs(args[1:])
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	hangup := func() {
		p.hangup()
		if inTerminal && p.isTool.Load() && terminalCloses() {
			stop()
		}
	}
	err := Run(ctx, hangup, func(ctx context.Context) error { return execute(ctx, root) })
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

// execute runs the selected command. cobra ignores arguments when it only prints the version, or the help of a command that
// is not runnable, so execute checks them in those cases.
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

// prepare adds the flags, help and hooks that all programs share.
func (p *Process) prepare(root *cobra.Command, name string) {
	_, rest, _ := strings.Cut(root.Use, " ")
	root.Use = strings.TrimSpace(name + " " + rest)
	root.SilenceErrors, root.SilenceUsage = true, true
	root.Version = Version()
	root.SetVersionTemplate("{{.Name}} {{.Version}}\n")
	root.SetFlagErrorFunc(explain)
	root.SetHelpFunc(printHelp)
	markUsage(root)
	p.Log.AddFlags(root.PersistentFlags())
	if p.Role != "" {
		p.readSettings(root)
	}
	translateFlags(root, p.Role != "")
	root.PersistentPreRunE = func(cmd *cobra.Command, _ []string) error {
		isServer := p.Role != "" && cmd == root
		p.isTool.Store(!isServer && cmd.Annotations[ServerAnnotation] == "")
		if isServer || cmd.Annotations[SettingsAnnotation] != "" {
			if err := p.settings.settle(os.Environ()); err != nil {
				return usageError{err}
			}
		}
		if err := CheckNumbers(cmd.Flags()); err != nil {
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

// CheckNumbers rejects values that no flag accepts: negative numbers and durations (also in lists), NaN and infinity. The
// check is here because the packages that use the values do not know their flags' names.
func CheckNumbers(flags *pflag.FlagSet) (err error) {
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

// hangup handles SIGHUP: it reopens the log and reloads the settings.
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

// usageError is an invalid command line.
type usageError struct{ error }

func (e usageError) Unwrap() error { return e.error }

// markUsage makes wrong arguments a usageError, in cmd and all commands below it. If a command names its arguments, the error
// includes its usage line.
func markUsage(cmd *cobra.Command) {
	if check := cmd.Args; check != nil {
		cmd.Args = func(cmd *cobra.Command, args []string) error {
			err := check(cmd, args)
			if err == nil {
				return nil
			}
			if cmd.Use != cmd.Name() {
				err = fmt.Errorf("%w; usage: %s", err, cmd.UseLine())
			}
			return usageError{err}
		}
	}
	for _, sub := range cmd.Commands() {
		markUsage(sub)
	}
}

// NoArgs is a cobra.Command's Args for a command that takes only flags.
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

// explain adds a suggested correction to a flag error.
func explain(cmd *cobra.Command, err error) error {
	hint := "see: " + cmd.CommandPath() + " --help"
	if missing, ok := errors.AsType[*pflag.NotExistError](err); ok {
		name := missing.GetSpecifiedName()
		if group := missing.GetSpecifiedShortnames(); group != "" {
			name, _, _ = strings.Cut(group, "=") // the user may have written a long flag with one dash, as for Go's flag package
		}
		if len(name) > 1 && cmd.Flags().Lookup(name) != nil {
			hint = "write --" + name
		}
	}
	if strings.ContainsFunc(err.Error(), unicode.IsControl) { // pflag repeats an unknown flag as typed
		return usageError{fmt.Errorf("%q; %s", err, hint)}
	}
	return usageError{fmt.Errorf("%w; %s", err, hint)}
}

// Repeatable marks a command that is safe to run again after a signal has interrupted it. Its error then says so, in place of
// whatever the cancellation has caused.
func Repeatable(cmd *cobra.Command) *cobra.Command {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		err := run(cmd, args)
		if err != nil && cmd.Context().Err() != nil {
			return errors.New("interrupted; run the command again")
		}
		return err
	}
	return cmd
}
