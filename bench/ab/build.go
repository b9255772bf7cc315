package ab

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"

	"teahouse/bench/child"
)

// Side names one of the two revisions.
type Side string

const (
	A Side = "A"
	B Side = "B"
)

// Checkout is the source tree of one side.
type Checkout struct {
	Dir      string `json:"dir"`
	Revision string `json:"revision"` // Git revision; "" = unknown
	Changed  bool   `json:"changed"`  // it has uncommitted changes

	local, bench string // paths of the binaries, set by build
}

// String returns the directory and revision.
func (c Checkout) String() string {
	switch {
	case c.Revision == "":
		return c.Dir
	case c.Changed:
		return fmt.Sprintf("%s (%s, modified)", c.Dir, c.Revision)
	}
	return fmt.Sprintf("%s (%s)", c.Dir, c.Revision)
}

// commands are the programs to build from each checkout.
var commands = []string{"deploy/local", "bench"}

// open verifies that the directory is a Teahouse checkout and reads its revision.
func (c *Checkout) open(ctx context.Context) error {
	dir, err := filepath.Abs(c.Dir)
	if err != nil {
		return err
	}
	c.Dir = dir
	info, err := os.Stat(dir)
	if err != nil {
		return err
	}
	if !info.IsDir() {
		return fmt.Errorf("%s is not a directory", dir)
	}
	text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	if err != nil {
		return fmt.Errorf("%s is not a Teahouse checkout: %w", dir, err)
	}
	if first, _, _ := strings.Cut(string(text), "\n"); path.Base(strings.TrimSpace(strings.TrimPrefix(first, "module "))) != "teahouse" {
		return fmt.Errorf("%s is not a Teahouse checkout: its go.mod begins with %q", dir, first)
	}
	for _, command := range commands {
		if _, err := os.Stat(filepath.Join(dir, command)); err != nil {
			return fmt.Errorf("%s is an incomplete Teahouse checkout: %w", dir, err)
		}
	}
	// The revision is optional: Git may be missing, or the tree may come from an archive.
	if revision, err := git(ctx, dir, "rev-parse", "--short", "HEAD"); err == nil {
		changes, err := git(ctx, dir, "status", "--porcelain", "--", ".")
		c.Revision, c.Changed = revision, err != nil || changes != ""
	}
	return nil
}

func git(ctx context.Context, dir string, args ...string) (string, error) {
	out, err := exec.CommandContext(ctx, "git", append([]string{"-C", dir}, args...)...).Output()
	return strings.TrimSpace(string(out)), err
}

// build creates the directory to and compiles the programs into it.
func (c *Checkout) build(ctx context.Context, to string) error {
	if err := os.Mkdir(to, 0o700); err != nil {
		return err
	}
	for _, command := range commands {
		file := filepath.Join(to, filepath.Base(command))
		p, err := child.Start(child.Program{Name: "go", Args: []string{"build", "-o", file, "./" + command}, Dir: c.Dir, Log: file + ".log"})
		if err == nil {
			err = p.Wait(ctx)
		}
		if err != nil {
			return fmt.Errorf("go build ./%s: %w", command, err)
		}
	}
	c.local, c.bench = filepath.Join(to, "local"), filepath.Join(to, "bench")
	return nil
}
