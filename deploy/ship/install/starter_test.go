package install

import (
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// startProject does in dir what a new author does: it runs local new, the command that this prints, and the test commands of the
// project's README, which end in a swarm. It returns the project's directory and the printed command.
func startProject(t *testing.T, dir string, env []string, local, language string) (project, command string) {
	t.Helper()
	name := "my " + language + " game"
	project = filepath.Join(dir, name)
	env = append([]string{"XDG_CACHE_HOME=" + t.TempDir(), "GOCACHE=" + run(t, ".", nil, "go", "env", "GOCACHE"), "npm_config_prefer_offline=true"}, env...)
	printed := run(t, dir, env, "bash", "-ec", local+" new '"+name+"' --language "+language)
	command = printed[strings.LastIndex(printed, "\n")+1:]

	banner := startCluster(t, t.TempDir(), env, command+" --nodes 1 --game-workers 1")
	address := regexp.MustCompile(`(?m)^Play: (\S+)$`).FindStringSubmatch(banner)[1]
	for _, file := range []string{"index.html", "page.js", "teahouse.js"} {
		if get(t, address+"/"+file) != contents(t, filepath.Join(project, "web", file)) {
			t.Errorf("the gateway does not serve the project's %s", file)
		}
	}

	tests := regexp.MustCompile("(?s)## Test\n\n```bash\n(.*?)\n```").FindStringSubmatch(contents(t, filepath.Join(project, "README.md")))[1]
	output := run(t, project, env, "bash", "-ec", "exec 2>&1\n"+tests)
	checkAudit(t, output)
	if !regexp.MustCompile(`(?m)^(. pass 2|Ran 2 tests .*|ok .*/rules\s.*)$`).MatchString(output) {
		t.Errorf("the project's tests did not run:\n%s", output)
	}
	return project, command
}

// startScriptProjects starts a project in each script language from the archive in dir. The tutorial does so for JavaScript. The
// others use the archive's programs, without Go.
func startScriptProjects(t *testing.T, dir string) {
	failingGo := t.TempDir()
	if err := os.WriteFile(filepath.Join(failingGo, "go"), []byte("#!/bin/sh\nexit 127\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	env := []string{"PATH=" + failingGo + ":" + os.Getenv("PATH")}
	t.Run("tutorial", func(t *testing.T) {
		t.Parallel()
		checkExamplesFit(t, dir, followTutorial(t, dir), "javascript")
	})
	for _, language := range []string{"typescript", "python"} {
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			project, command := startProject(t, dir, env, "./teahouse-local", language)
			checkExamplesFit(t, dir, project, language)
			if language == "typescript" {
				checkOutdatedTestBlocksNoStart(t, project)
				checkTypeErrorIsReported(t, project, command)
			}
		})
	}
}

// checkExamplesFit copies into a project the examples that the manual sends there. Its checks must still pass, and the games must run.
func checkExamplesFit(t *testing.T, dir, project, language string) {
	interpreter, examples := "node", []string{"play.mjs", "scripts/quiz.js", "scripts/werewolf.js"}
	if language == "python" {
		interpreter, examples = "python3", []string{"scripts/skirmish.py"}
	}
	for _, example := range examples {
		run(t, "../../example", nil, "cp", example, project)
	}
	if language == "typescript" { // its games run as in a JavaScript project, and the next step checks their types
		return
	}
	for _, example := range examples {
		if script, isGame := strings.CutPrefix(example, "scripts/"); isGame {
			run(t, project, nil, filepath.Join(dir, "teahouse-local"), "test", "--game", interpreter+" "+script, "--hands", "4")
		}
	}
}

func checkOutdatedTestBlocksNoStart(t *testing.T, project string) {
	test := filepath.Join(project, "rules.test.ts")
	if err := os.WriteFile(test, []byte(contents(t, test)+"game.removedFunction();\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	run(t, project, nil, "npm", "run", "check") // as --project does
}

func checkTypeErrorIsReported(t *testing.T, project, command string) {
	rules := filepath.Join(project, "rules.ts")
	if err := os.WriteFile(rules, []byte(strings.Replace(contents(t, rules), "table.seats", "table.chairs", 1)), 0o644); err != nil {
		t.Fatal(err)
	}
	// --gateways 0 is invalid, so the command exits instead of running a cluster even if it misses the type error.
	out, err := exec.Command("bash", "-c", command+" --gateways 0").CombinedOutput()
	if err == nil || !regexp.MustCompile(`rules\.ts.*chairs`).Match(out) {
		t.Errorf("with a type error in the rules: %v\n%s", err, out)
	}
}

func contents(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func get(t *testing.T, url string) string {
	t.Helper()
	response, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(body)
}
