package starter

import (
	"fmt"
	"strings"
)

// language is what differs between projects. Templates read its exported fields.
type language struct {
	Name, Title string
	Main, Rules string // paths of the project's entry point and rules file
	Player      string // path of the player script for load tests
	Interpreter string // runs Main; empty for Go
	Test        string // the command that runs the project's test

	templates []string  // directories besides common
	installer installer // zero if the project has no dependencies
}

// installer is a package manager's command that fetches a project's dependencies.
type installer struct {
	command  []string
	manifest string   // lists the dependencies
	writes   []string // what it creates or replaces in the project
	done     string   // a path that exists once the install has succeeded
}

var (
	npm = installer{
		command:  []string{"npm", "install", "--include=dev", "--no-audit", "--no-fund"},
		manifest: "package.json",
		writes:   []string{"node_modules", "package-lock.json"},
		done:     "node_modules/teahouse-client",
	}

	golang = language{
		Name: "go", Title: "Go", Main: "main.go", Rules: "rules/rules.go", Player: "player", Test: "go test ./...",
		templates: []string{"go"},
		installer: installer{command: []string{"go", "mod", "tidy"}, manifest: "go.mod", writes: []string{"go.sum"}, done: "go.sum"},
	}
	typescript = language{
		Name: "typescript", Title: "TypeScript", Main: "main.js", Rules: "rules.ts", Player: "player.ts", Interpreter: "node", Test: "npm test",
		templates: []string{"node", "typescript"}, installer: npm,
	}
	javascript = language{
		Name: "javascript", Title: "JavaScript", Main: "main.js", Rules: "rules.js", Player: "player.js", Interpreter: "node", Test: "npm test",
		templates: []string{"node", "javascript"}, installer: npm,
	}
	python = language{
		Name: "python", Title: "Python", Main: "main.py", Rules: "rules.py", Player: "player.py", Interpreter: "python3", Test: "python3 -m unittest",
		templates: []string{"python"},
	}
)

// Languages names the values of Config.Language, for messages.
const Languages = "go, typescript, javascript or python"

func languageNamed(name string) (language, error) {
	for _, l := range []language{golang, typescript, javascript, python} {
		if strings.EqualFold(name, l.Name) {
			return l, nil
		}
	}
	return language{}, fmt.Errorf("--language %q: want %s", name, Languages)
}
