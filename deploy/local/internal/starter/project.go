package starter

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Project is a directory with the layout that Create writes. Its fields are values for the flags of the same names,
// and are empty where the project has no such part.
type Project struct {
	Game, Build, Web, Queues, Cases string

	dir       string
	installer installer
}

// Open reads the layout of a project.
func Open(dir string) (Project, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return Project{}, err
	}
	if _, err := os.Stat(dir); err != nil {
		return Project{}, err
	}
	var found []language
	for _, l := range []language{golang, javascript, python} { // a TypeScript project starts like a JavaScript one
		if isFile(filepath.Join(dir, l.Main)) {
			found = append(found, l)
		}
	}
	if len(found) == 0 {
		return Project{}, fmt.Errorf("%s is not a game's directory: it has no main.go, main.js or main.py; name the game's directory or, for another layout, use --game or --build", dir)
	}
	if len(found) > 1 {
		return Project{}, fmt.Errorf("%s must have exactly one of main.go, main.js and main.py; for another layout, use --game or --build", dir)
	}
	lang := found[0]
	p := Project{Cases: filepath.Join(dir, "testdata"), dir: dir, installer: lang.installer}
	if lang.Interpreter == "" {
		p.Build = dir
	} else {
		p.Game = lang.Interpreter + " " + quote(filepath.Join(dir, lang.Main))
	}
	if p.has("web") {
		p.Web = filepath.Join(dir, "web")
	}
	if p.has("queues.json") {
		p.Queues = filepath.Join(dir, "queues.json")
	}
	return p, nil
}

// Install fetches the project's dependencies, unless that has been done. The package manager's output goes to log.
func (p Project) Install(ctx context.Context, log io.Writer) error {
	if p.installer.command == nil || !p.has(p.installer.manifest) || p.has(p.installer.done) {
		return nil
	}
	fmt.Fprintln(log, "Installing dependencies:", strings.Join(p.installer.command, " "))
	return p.run(ctx, log, p.installer.command...)
}

// Check runs the npm script named check, if a Node.js project has one. In a TypeScript project it checks the types.
func (p Project) Check(ctx context.Context, log io.Writer) error {
	if p.installer.manifest != npm.manifest || !p.has(npm.manifest) {
		return nil
	}
	return p.run(ctx, log, "npm", "run", "--silent", "--if-present", "check")
}

func (p Project) has(name string) bool {
	_, err := os.Stat(filepath.Join(p.dir, name))
	return err == nil
}

func (p Project) run(ctx context.Context, log io.Writer, command ...string) error {
	cmd := exec.CommandContext(ctx, command[0], command[1:]...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = p.dir, log, log
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("%s in %s: %w", strings.Join(command, " "), p.dir, err)
	}
	return nil
}
