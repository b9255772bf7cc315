package scripttest

import (
	"os"
	"path/filepath"
	"testing"

	"teahouse/node/shard/scriptpool"
	"teahouse/node/table/hostiletest"
	"teahouse/pkg/game/script"
)

// project copies a directory of scripts, and installs the built JavaScript library and boardgame.io in it.
func project(t *testing.T, source string, files ...string) string {
	dir := t.TempDir()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	web, err := filepath.Abs("../../../gateway/web")
	must(err)
	must(os.Mkdir(dir+"/node_modules", 0o700))
	must(os.Symlink(web+"/kit", dir+"/node_modules/teahouse-client"))
	must(os.Symlink(web+"/node_modules/boardgame.io", dir+"/node_modules/boardgame.io"))
	must(os.WriteFile(dir+"/package.json", []byte(`{"type": "module"}`), 0o600))
	for _, name := range files {
		text, err := os.ReadFile(filepath.Join(source, name))
		must(err)
		must(os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700))
		must(os.WriteFile(filepath.Join(dir, name), text, 0o600))
	}
	return dir
}

// The Go examples and the Go starter have this test in their own directories.
func TestHostileSeat(t *testing.T) {
	const examples, starters = "../../../deploy/example/", "../../../deploy/local/internal/starter/templates/"
	play := func(t *testing.T, cfg scriptpool.Config) {
		workers, err := scriptpool.Start(t.Context(), cfg)
		if err != nil {
			t.Fatal(err)
		}
		defer workers.Close()
		g, err := script.New(workers)
		if err != nil {
			t.Fatal(err)
		}
		hostiletest.Run(t, g)
	}
	for name, file := range map[string]string{
		"duel.py": examples + "scripts/duel.py", "quiz.py": examples + "scripts/quiz.py", "skirmish.py": examples + "scripts/skirmish.py",
		"starter.py": starters + "python/main.py", "echo.py": "testdata/echo.py",
	} {
		t.Run(name, func(t *testing.T) { play(t, worker(t, "python3", file)) })
	}
	for name, c := range map[string]struct {
		dir   string
		files []string // the script first
	}{
		"duel.js":      {examples + "scripts", []string{"duel.js"}},
		"quiz.js":      {examples + "scripts", []string{"quiz.js"}},
		"werewolf.js":  {examples + "scripts", []string{"werewolf.js"}},
		"boardgame.js": {examples + "scripts", []string{"boardgame.js", "quiz-game.js"}},
		"react":        {examples + "react", []string{"worker.js", "src/game.js"}},
		"starter.js":   {starters + "javascript", []string{"main.js", "rules.js"}},
	} {
		t.Run(name, func(t *testing.T) {
			cfg := worker(t, "node", "testdata/echo.js")
			cfg.Command.Args = []string{"node", filepath.Join(project(t, c.dir, c.files...), c.files[0])}
			play(t, cfg)
		})
	}
	t.Run("echo.js", func(t *testing.T) { play(t, worker(t, "node", "testdata/echo.js")) })
}
