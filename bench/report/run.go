package report

import (
	"fmt"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/process"
)

// Run says what was run, when and on what.
type Run struct {
	Command string    `json:"command"` // the command line
	Version string    `json:"version"` // the bench tool's version
	Began   time.Time `json:"began"`
	Machine string    `json:"machine"` // the machine that bench ran on
}

// Begin describes this process's run, starting now.
func Begin() *Run {
	return &Run{
		Command: "bench " + strings.Join(shown(os.Args[1:]), " "), Version: process.Version(), Began: time.Now().UTC().Truncate(time.Second),
		Machine: machine(),
	}
}

// shellWord matches an argument that needs no quotes.
var shellWord = regexp.MustCompile(`^[\w@%+=:,./…-]+$`)

// shown returns the arguments quoted for a shell, and without the database's password, because reports are passed around.
func shown(args []string) []string {
	args = slices.Clone(args)
	for i, arg := range args {
		if arg == "--db" && i+1 < len(args) {
			args[i+1] = "…"
		} else if strings.HasPrefix(arg, "--db=") {
			args[i] = "--db=…"
		} else if !shellWord.MatchString(arg) {
			args[i] = "'" + strings.ReplaceAll(arg, "'", `'\''`) + "'"
		}
	}
	return args
}

// machine describes the CPUs and the OS.
func machine() string {
	text := fmt.Sprintf("%d CPUs, %s/%s", runtime.NumCPU(), runtime.GOOS, runtime.GOARCH)
	info, _ := os.ReadFile("/proc/cpuinfo") // exists only on Linux
	for line := range strings.Lines(string(info)) {
		if name, model, ok := strings.Cut(line, ":"); ok && strings.TrimSpace(name) == "model name" {
			return text + ", " + strings.TrimSpace(model)
		}
	}
	return text
}
