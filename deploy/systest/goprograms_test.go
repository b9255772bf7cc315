package systest

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// TestReleasedGoPrograms builds the last release's examples and a project from its "local new" against this tree, and runs the tests
// of their games. Only go.mod and go.sum change, as when their author upgrades.
func TestReleasedGoPrograms(t *testing.T) {
	slow(t)
	t.Parallel()
	tree, err := filepath.Abs("../..")
	must(t, err)
	bin := t.TempDir()
	source := lastRelease(t).build(t, bin, "./deploy/local")

	// "local new" ends with go mod tidy, which would download the test dependencies of all dependencies.
	must(t, os.WriteFile(filepath.Join(bin, "go"), []byte("#!/bin/sh\n"), 0o700))
	project := filepath.Join(t.TempDir(), "mygame")
	generate := exec.CommandContext(t.Context(), filepath.Join(bin, "local"), "new", project, "--language", "go", "--source", source)
	generate.Env = append(os.Environ(), "PATH="+bin)
	out, err := generate.CombinedOutput()
	if err != nil {
		t.Fatalf("local new: %v\n%s", err, out)
	}

	for _, module := range []struct {
		dir   string
		games []string
	}{
		{project, []string{"./rules"}},
		{filepath.Join(source, "deploy/example"), []string{"./dice", "./four", "./poker", "./quiz"}},
	} {
		sums := filepath.Join(module.dir, "go.sum")
		must(t, os.WriteFile(sums, []byte(contents(sums)+contents(filepath.Join(tree, "go.sum"))), 0o600))
		for _, args := range [][]string{
			{"mod", "edit", "-replace", "teahouse=" + tree},
			{"build", "-mod=mod", "-trimpath", "-buildvcs=false", "-ldflags=-s", "./..."},
			append([]string{"test", "-mod=mod", "-trimpath", "-vet=off"}, module.games...),
		} {
			cmd := exec.CommandContext(t.Context(), "go", args...)
			cmd.Dir, cmd.Env = module.dir, append(os.Environ(), "CGO_ENABLED=0", "TEAHOUSE_SLOW=")
			out, err := cmd.CombinedOutput()
			if err != nil {
				t.Fatalf("%s: go %q: %v\n%s", filepath.Base(module.dir), args, err, out)
			}
		}
	}
}
