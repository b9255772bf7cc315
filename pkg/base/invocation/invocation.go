// Package invocation names the command that starts a Teahouse program, for messages that suggest what to run next:
//
//	fmt.Errorf("no cluster is running; start one with: %s", invocation.Local())
//
// A program started with "go run" suggests "go run". An installed program suggests itself as the user typed it, and the
// programs installed beside it.
package invocation

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strings"
)

// Local returns the command that starts deploy/local.
func Local() string { return current().command("deploy/local") }

// Bench returns the command that starts bench.
func Bench() string { return current().command("bench") }

// start describes how this process was started.
type start struct {
	typed      string // os.Args[0]
	executable string // absolute path of the running binary
	main       string // import path of its main package
	changedTo  string // the working directory, if it is not the shell's, as after go -C
	exists     func(path string) bool
}

func current() start {
	s := start{exists: func(path string) bool { _, err := os.Stat(path); return err == nil }}
	if len(os.Args) > 0 {
		s.typed = os.Args[0]
	}
	s.executable, _ = os.Executable() // if it is unknown, command falls back to the names in a release
	if info, ok := debug.ReadBuildInfo(); ok {
		s.main = info.Path
	}
	if dir, err := os.Getwd(); err == nil && dir != cmp.Or(os.Getenv("PWD"), dir) {
		s.changedTo = dir
	}
	return s
}

// goRun matches the two places from which the go command runs a binary: its work directory and its build cache.
var goRun = regexp.MustCompile(`/go-build\d+/b\d+/|/[0-9a-f]{64}-d/`)

// command returns the command for the main package in dir, which is relative to the module root.
func (s start) command(dir string) string {
	if goRun.MatchString(filepath.ToSlash(s.executable)) {
		if s.changedTo != "" {
			return "go -C " + Quote(s.changedTo) + " run teahouse/" + dir
		}
		if s.exists(filepath.Join(dir, "main.go")) {
			return "go run ./" + dir
		}
		return "go run teahouse/" + dir // works in subdirectories, and in modules that require Teahouse
	}
	if s.main == "teahouse/"+dir && s.typed != "" {
		return Quote(s.typed)
	}
	name, installed := filepath.Base(dir), filepath.Dir(s.executable)
	if s.exists(filepath.Join(installed, "teahouse-"+name)) {
		typedDir, _ := filepath.Split(s.typed)
		if s.exists(typedDir + "teahouse-" + name) {
			return Quote(typedDir + "teahouse-" + name)
		}
		if typedDir != "" { // started through a link in another directory
			return Quote(filepath.Join(installed, "teahouse-"+name))
		}
	} else if plain := filepath.Join(installed, name); s.exists(plain) && !s.exists(filepath.Join(plain, "main.go")) {
		return Quote(plain) // "go install" omits the prefix teahouse-; give the full path, because "local" is a shell builtin
	}
	return "teahouse-" + name
}

var shellSafe = regexp.MustCompile(`^[\pL\pN_./:@+,-]+$`)

// Quote makes a path safe to paste into a POSIX shell.
func Quote(path string) string {
	if shellSafe.MatchString(path) {
		return path
	}
	return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
}
