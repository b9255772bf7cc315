package starter

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strings"
	"testing"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// read returns the regular files below dir.
func read(t *testing.T, dir string) map[string]string {
	t.Helper()
	all := make(map[string]string)
	must(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		content, err := os.ReadFile(filepath.Join(dir, name))
		all[name] = string(content)
		return err
	}))
	return all
}

func TestPythonLibraryIsFresh(t *testing.T) {
	original, err := os.ReadFile("../../../example/scripts/teahouse_worker.py")
	must(t, err)
	if !bytes.Equal(pythonWorker, original) {
		t.Error("the copy of teahouse_worker.py is stale: go generate ./deploy/local/internal/starter")
	}
}

func TestProjects(t *testing.T) {
	fileInREADME := regexp.MustCompile("(?m)(?:^\\| |`, )`([^`]+)`")
	for name, want := range map[string]struct{ game, test string }{
		"go":         {"", "rules/rules_test.go"},
		"typescript": {"node '%s/main.js'", "rules.test.ts"},
		"javascript": {"node '%s/main.js'", "rules.test.js"},
		"Python":     {"python3 '%s/main.py'", "test_rules.py"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "new", "my game")
			_, err := Create(Config{Dir: dir, Language: name})
			must(t, err)
			written := read(t, dir)
			for _, file := range []string{want.test, "Dockerfile", ".gitignore", "web/index.html", "web/teahouse.js"} {
				if written[file] == "" {
					t.Errorf("%s is missing", file)
				}
			}
			if !strings.Contains(written["web/index.html"], `src="/page.js"`) {
				t.Error("the page does not load its script from the root, so it hangs at a path such as /room/CODE")
			}
			for _, ignored := range []string{written[".gitignore"], written[".dockerignore"]} {
				if strings.Contains(ignored, "data") {
					t.Errorf("the author's data directory is ignored:\n%s", ignored)
				}
			}
			dockerfile := written["Dockerfile"]
			copiesData := written["data/README.md"] != "" && strings.Contains(dockerfile, " data /game/data\n")
			if ships := copiesData || strings.Contains(dockerfile, "COPY . ."); !ships || !strings.Contains(dockerfile, "WORKDIR /game") {
				t.Error("the game cannot read data/ in its image")
			}
			if strings.Count(dockerfile, "COPY --chown=65532") != strings.Count(dockerfile, "COPY ") && !strings.Contains(dockerfile, "chmod -R a+rX") {
				t.Error("the image's user cannot read files that were made under umask 077")
			}
			for _, match := range fileInREADME.FindAllStringSubmatch(written["README.md"], -1) {
				if _, err := os.Stat(filepath.Join(dir, match[1])); err != nil {
					t.Errorf("the README names a missing file: %v", err)
				}
			}
			for file, content := range written {
				if strings.Contains(content, "starter/templates") || strings.Contains(content, "//go:build") {
					t.Errorf("%s has the import path or the build tag of its template", file)
				}
			}

			got, err := Open(dir)
			must(t, err)
			if got.Game != strings.Replace(want.game, "%s", dir, 1) || (got.Build == dir) != (want.game == "") {
				t.Errorf("the game is %q and the build %q", got.Game, got.Build)
			}
			if got.Web != dir+"/web" || got.Queues != dir+"/queues.json" {
				t.Errorf("the page is %q and the queues %q", got.Web, got.Queues)
			}
		})
	}
}

func TestNothingIsOverwritten(t *testing.T) {
	for _, c := range []struct{ language, file string }{
		{"python", "README.md"}, {"python", "web/teahouse.js"}, {"python", "web"}, {"go", "go.mod"}, {"go", "go.sum"},
		{"typescript", "package-lock.json"}, {"javascript", "node_modules/own/index.js"},
	} {
		dir := t.TempDir()
		must(t, createFile(filepath.Join(dir, c.file), []byte("mine")))
		_, err := Create(Config{Dir: dir, Language: c.language})
		top, _, _ := strings.Cut(c.file, "/")
		if err == nil || !strings.Contains(err.Error(), top) {
			t.Errorf("%v: the error is %v", c, err)
		}
		if after := read(t, dir); len(after) != 1 || after[c.file] != "mine" {
			t.Errorf("%v: the directory now has %d files, and that one says %.20q", c, len(after), after[c.file])
		}
	}

	dir := t.TempDir()
	must(t, createFile(filepath.Join(dir, "notes.txt"), []byte("mine")))
	if _, err := Create(Config{Dir: dir, Language: "python"}); err != nil || read(t, dir)["notes.txt"] != "mine" {
		t.Errorf("beside an unrelated file: %v", err)
	}
}

func TestFailedWriteLeavesNoFile(t *testing.T) {
	for _, link := range []string{"main.py", "web"} { // the second is noticed only after other files were written
		dir := t.TempDir()
		must(t, os.Symlink("missing", filepath.Join(dir, link)))
		if _, err := Create(Config{Dir: dir, Language: "python"}); err == nil || len(read(t, dir)) > 0 {
			t.Errorf("with a dangling link %s: %v, and %d files", link, err, len(read(t, dir)))
		}
	}
}

func TestBadConfig(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "game")
	for want, cfg := range map[string]Config{
		Languages:         {Dir: dir, Language: "rust"},
		"empty":           {Language: "go"},
		"applies only":    {Dir: dir, Language: "python", Source: "."},
		"want a clone":    {Dir: dir, Language: "go", Source: t.TempDir()},
		`"a.b/c@v1\ngo 1`: {Dir: dir, Language: "go", Source: "a.b/c@v1\ngo 1"},
	} {
		if _, err := Create(cfg); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: %v, want %q", cfg, err, want)
		}
	}
	if _, err := os.Stat(dir); err == nil {
		t.Error("the directory was created")
	}
}

func TestOpenDoesNotGuess(t *testing.T) {
	dir := t.TempDir()
	if _, err := Open(dir); err == nil || !strings.Contains(err.Error(), "is not a game's directory") {
		t.Errorf("an empty directory: %v", err)
	}
	must(t, createFile(filepath.Join(dir, "main.py"), nil))
	if p, err := Open(dir); err != nil || p.Web != "" || p.Queues != "" {
		t.Errorf("without a page and queues: %+v, %v", p, err)
	}
	must(t, createFile(filepath.Join(dir, "main.js"), nil))
	if _, err := Open(dir); err == nil {
		t.Error("a directory with two main files is a project")
	}
}

func TestPackageHasItsEntryPoints(t *testing.T) {
	_, tarball, err := npmPackage()
	must(t, err)
	plain, err := gzip.NewReader(bytes.NewReader(tarball))
	must(t, err)
	packed := make(files)
	for archive := tar.NewReader(plain); ; {
		header, err := archive.Next()
		if err == io.EOF {
			break
		}
		must(t, err)
		packed[header.Name], err = io.ReadAll(archive)
		must(t, err)
	}
	var manifest struct {
		Exports json.RawMessage
		Scripts map[string]string
	}
	must(t, json.Unmarshal(packed["package/package.json"], &manifest))
	entries := regexp.MustCompile(`"\./(dist/[^"]+)"`).FindAllSubmatch(manifest.Exports, -1)
	for _, entry := range entries {
		if len(packed["package/"+string(entry[1])]) == 0 {
			t.Errorf("%s is missing", entry[1])
		}
	}
	if len(entries) == 0 || len(manifest.Scripts) > 0 {
		t.Errorf("%d entry points, and the scripts %v; npm pack must need no build", len(entries), manifest.Scripts)
	}
}

func TestCommands(t *testing.T) {
	installed := t.TempDir()
	must(t, createFile(filepath.Join(installed, "teahouse-bench"), nil))
	archive := program{local: "./teahouse-local", executable: installed + "/teahouse-local"}
	clone := program{local: "go run ./deploy/local", workDir: "/src/teahouse"}
	const local, bench = " run teahouse/deploy/local", " run teahouse/bench"
	for _, c := range []struct {
		program program
		lang    language
		dir     string
		want    commands
	}{
		{archive, python, installed + "/game", commands{"../teahouse-local", "../teahouse-bench", ".", installed + "/teahouse-local --project " + installed + "/game"}},
		{archive, python, installed, commands{"./teahouse-local", "./teahouse-bench", ".", installed + "/teahouse-local --project " + installed}},
		{archive, python, "/far/a/game", commands{installed + "/teahouse-local", installed + "/teahouse-bench", ".", installed + "/teahouse-local --project /far/a/game"}},
		{program{local: "teahouse-local", bench: "teahouse-bench"}, python, "/ann's game", commands{"teahouse-local", "teahouse-bench", ".", `teahouse-local --project '/ann'\''s game'`}},
		{clone, python, "/src/game", commands{"go -C ../teahouse" + local, "go -C ../teahouse" + bench, `"$PWD"`, "go -C /src/teahouse" + local + " --project /src/game"}},
		{clone, golang, "/src/game", commands{"go" + local, "go" + bench, ".", "go -C /src/game" + local + " --project ."}},
	} {
		if got := c.program.commandsFor(c.lang, c.dir); got != c.want {
			t.Errorf("%s in %s:\n got %+v\nwant %+v", c.program.local, c.dir, got, c.want)
		}
	}
}

func TestSource(t *testing.T) {
	top := t.TempDir()
	release := filepath.Join(top, "tea house")
	must(t, createFile(filepath.Join(release, "go.mod"), []byte("module "+teahouseModule+"\n")))
	must(t, createFile(filepath.Join(top, "a,b", "go.mod"), []byte("module "+teahouseModule+"\n")))
	fromGit := debug.Module{Version: "v0.0.0", Replace: &debug.Module{Path: "git.example/you/teahouse", Version: "v0.5.0", Sum: "h1:x"}}
	for name, c := range map[string]struct {
		program program
		given   string
		want    source
	}{
		"an archive":          {program{executable: release + "/teahouse-local"}, "", replacedBy(`"../tea house"`)},
		"a stamped build":     {program{executable: release + "/bin/local", module: debug.Module{Version: "v0.0.0-2026-abc"}}, "", replacedBy(`"../tea house"`)},
		"a git URL":           {program{module: fromGit}, "", replacedBy("git.example/you/teahouse v0.5.0")},
		"a published module":  {program{module: debug.Module{Version: "v0.5.0", Sum: "h1:x"}}, "", source{teahouseModule, "v0.5.0", ""}},
		"a given directory":   {program{module: fromGit}, release, replacedBy(`"../tea house"`)},
		"a path with a comma": {program{}, filepath.Join(top, "a,b"), replacedBy(`"../a,b"`)},
		"a given git version": {program{module: fromGit}, "git.example/me/teahouse.git@main", replacedBy("git.example/me/teahouse.git main")},
	} {
		if got, err := c.program.source(c.given, filepath.Join(top, "game")); err != nil || got != c.want {
			t.Errorf("%s: %+v, %v; want %+v", name, got, err, c.want)
		}
	}
}
