package starter

import (
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"

	"teahouse/pkg/base/invocation"
)

// program describes how this process was built and started.
type program struct {
	local, bench string // shell commands that run the two tools from workDir; see package invocation
	workDir      string
	executable   string
	module       debug.Module
}

func thisProgram() (p program, err error) {
	p.local, p.bench = invocation.Local(), invocation.Bench()
	if info, ok := debug.ReadBuildInfo(); ok {
		p.module = info.Main
	}
	p.workDir, err = os.Getwd()
	if err != nil {
		return p, err
	}
	p.executable, err = os.Executable()
	return p, err
}

// commands holds a project's shell commands. The exported fields are valid in the project's directory.
type commands struct {
	Local, Bench string
	Here         string // the project's directory, as an argument of Local
	fromAnywhere string // like the result of Run, but valid in any directory
}

// Run returns the command that runs the project.
func (c commands) Run() string { return c.Local + " --project " + c.Here }

// commandsFor returns the commands of the project in dir.
func (p program) commandsFor(lang language, dir string) commands {
	project := " --project " + quote(dir)
	runLocal, runBench := " run "+teahouseModule+"/deploy/local", " run "+teahouseModule+"/bench"
	switch {
	case lang.Name == golang.Name: // go run shares the game's build cache; go tool would not with GOFLAGS=-trimpath
		return commands{"go" + runLocal, "go" + runBench, ".", "go -C " + quote(dir) + runLocal + " --project ."}
	case strings.HasPrefix(p.local, "go "): // works only inside a module that has Teahouse
		inModule := "go -C " + quote(pathFrom(dir, p.workDir))
		return commands{inModule + runLocal, inModule + runBench, `"$PWD"`, "go -C " + quote(p.workDir) + runLocal + project}
	case !strings.Contains(p.local, "/"): // in PATH
		return commands{p.local, p.bench, ".", p.local + project}
	}
	bench := "teahouse-bench"
	for _, name := range []string{"bench", "teahouse-bench"} {
		if beside := filepath.Join(filepath.Dir(p.executable), name); isFile(beside) {
			bench = quote(pathFrom(dir, beside))
		}
	}
	return commands{quote(pathFrom(dir, p.executable)), bench, ".", quote(p.executable) + project}
}

// pathFrom returns how a project in dir refers to target. The path is relative if target is in the project's parent
// directory, so that the two can move together, and otherwise absolute.
func pathFrom(dir, target string) string {
	relative, err := filepath.Rel(dir, target)
	if err != nil || strings.HasPrefix(relative+"/", "../../") {
		return target
	}
	if info, err := os.Lstat(dir); err == nil && !info.IsDir() { // from a symbolic link, .. leads elsewhere
		return target
	}
	if filepath.IsLocal(relative) {
		return "./" + relative
	}
	return relative
}

func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

// quote makes text one word for a POSIX shell, and for --game.
func quote(text string) string { return invocation.Quote(text) }
