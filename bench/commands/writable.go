package commands

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// fileFlags are the flags that name an output file, in every command. bench logs reads its --moves instead.
var fileFlags = []string{"json", "html", "csv", "moves", "proofs", "profile"}

// namedFile is a file that a command reads or writes.
type namedFile struct {
	what string // such as "--json run.json"
	info fs.FileInfo
}

// checkOutputs fails if a command could not write one of its output files, or would write it over another output or an input. It
// changes no existing file and leaves no new one.
func checkOutputs(cmd *cobra.Command, args []string) error {
	var taken []namedFile
	addInput := func(what, name string) {
		if info, err := os.Stat(name); err == nil {
			taken = append(taken, namedFile{what, info})
		}
	}
	for _, name := range args {
		addInput("the input "+name, name)
	}
	var outputs []*pflag.Flag
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		switch name := f.Value.String(); {
		case name == "":
		case slices.Contains(fileFlags, f.Name) && (cmd.Name() != "logs" || f.Name != "moves"):
			outputs = append(outputs, f)
		case strings.Contains(strings.ToLower(f.Usage), "file") || f.Name == "moves":
			addInput("--"+f.Name+" "+name, name)
		}
	})
	for _, f := range outputs {
		what := "--" + f.Name + " " + f.Value.String()
		info, undo, err := tryOutput(f.Value.String())
		if err != nil {
			return fmt.Errorf("%s cannot be written: %w", what, withoutPath(err))
		}
		defer undo() // not earlier, so that two names of one new file are recognized
		same := slices.IndexFunc(taken, func(other namedFile) bool { return info.Mode().IsRegular() && os.SameFile(info, other.info) })
		if same >= 0 {
			return fmt.Errorf("%s would overwrite %s; choose another file", what, taken[same].what)
		}
		taken = append(taken, namedFile{what, info})
	}
	return checkProfileDir(cmd.Flags().Lookup("cpuprofile"))
}

// tryOutput opens a file for writing and closes it. undo removes the file if it is new.
func tryOutput(name string) (info fs.FileInfo, undo func(), err error) {
	undo = func() {}
	info, err = os.Stat(name)
	if err == nil && info.Mode()&fs.ModeNamedPipe != 0 {
		return info, undo, nil // opening would wait for a reader, and closing would end it
	}
	isNew := errors.Is(err, fs.ErrNotExist)
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return nil, nil, err
	}
	defer file.Close()
	if created, err := filepath.EvalSymlinks(name); isNew && err == nil {
		undo = func() { os.Remove(created) }
	}
	info, err = file.Stat()
	return info, undo, err
}

// checkProfileDir fails if no file can be created in the directory that f names. f may be nil.
func checkProfileDir(f *pflag.Flag) error {
	if f == nil || f.Value.String() == "" {
		return nil
	}
	file, err := os.CreateTemp(f.Value.String(), "bench-")
	if err != nil {
		return fmt.Errorf("--%s %s cannot be written: %w", f.Name, f.Value, withoutPath(err))
	}
	return errors.Join(file.Close(), os.Remove(file.Name()))
}

func withoutPath(err error) error {
	if failed, is := errors.AsType[*fs.PathError](err); is {
		return failed.Err
	}
	return err
}
