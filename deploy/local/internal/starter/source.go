package starter

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
)

// teahouseModule is Teahouse's module path. It is derived from an import path, so that it changes when deploy/tools/rehome.sh
// renames the module.
var teahouseModule, _, _ = strings.Cut(templateModule, "/deploy/local/")

// source is how a project's go.mod requires Teahouse.
type source struct {
	Module, Version string
	Replacement     string // the right side of a replace directive, if one is needed
}

func replacedBy(replacement string) source {
	return source{teahouseModule, "v0.0.0", replacement}
}

var moduleVersion = regexp.MustCompile(`^(\w[\w.~/-]*)@(\w[\w.+/-]*)$`)

// source returns the source for a project in dir: the given one, or else the one that belongs to this program.
func (p program) source(given, dir string) (source, error) {
	inDirectory := func(root string) source {
		path := pathFrom(dir, root)
		if quote(path) != path || strings.Contains(path, ",") {
			path = strconv.Quote(path)
		}
		return replacedBy(path)
	}
	if given != "" {
		if root, err := filepath.Abs(given); err == nil && isSource(root) {
			return inDirectory(root), nil
		}
		if parts := moduleVersion.FindStringSubmatch(given); parts != nil {
			return replacedBy(parts[1] + " " + parts[2]), nil
		}
		return source{}, fmt.Errorf("--source %q: want a clone of Teahouse, an unpacked release, or HOST/OWNER/teahouse@VERSION", given)
	}

	// Only a module that the go command has downloaded has a checksum.
	if replace := p.module.Replace; replace != nil && replace.Sum != "" {
		return replacedBy(replace.Path + " " + replace.Version), nil
	}
	if p.module.Replace == nil && p.module.Sum != "" {
		return source{Module: teahouseModule, Version: p.module.Version}, nil
	}
	if root := p.sourceDirectory(); root != "" {
		return inDirectory(root), nil
	}
	return source{}, errors.New("a Go game needs Teahouse's source, and none was found; pass --source with a clone, an unpacked release, or HOST/OWNER/teahouse@VERSION")
}

// sourceDirectory looks for the source around the executable, where it was compiled, and in the working directory's module.
func (p program) sourceDirectory() string {
	_, compiled, _, _ := runtime.Caller(0) // not absolute in a build with -trimpath
	for _, path := range []string{p.executable, compiled} {
		for filepath.IsAbs(path) && path != filepath.Dir(path) {
			path = filepath.Dir(path)
			if isSource(path) {
				return path
			}
		}
	}
	list := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", teahouseModule)
	list.Dir = p.workDir
	out, err := list.Output()
	if err != nil {
		return ""
	}
	return strings.TrimSuffix(string(out), "\n")
}

func isSource(dir string) bool {
	text, _ := os.ReadFile(filepath.Join(dir, "go.mod"))
	words := strings.Fields(string(text))
	return len(words) >= 2 && words[0] == "module" && words[1] == teahouseModule
}
