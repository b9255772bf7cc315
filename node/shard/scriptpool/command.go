package scriptpool

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Command is a parsed --game value.
type Command struct {
	Env  []string // leading NAME=value words
	Args []string // the program and its arguments
	Dir  string   // the working directory; "" = this process's
}

var assignment = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_]*=`)

// ParseCommand splits text into words with a POSIX shell's quotes and backslashes. Nothing is expanded.
func ParseCommand(text string) (Command, error) {
	var (
		words           []string
		word            strings.Builder
		quote           rune
		inWord, escaped bool
	)
	for _, c := range text {
		switch {
		case escaped:
			if quote == '"' && !strings.ContainsRune("\"\\$`", c) {
				word.WriteByte('\\')
			}
			word.WriteRune(c)
			escaped = false
		case c == '\\' && quote != '\'':
			inWord, escaped = true, true
		case quote != 0 && c == quote:
			quote = 0
		case quote != 0:
			word.WriteRune(c)
		case c == '"' || c == '\'':
			inWord, quote = true, c
		case strings.ContainsRune("|&;<>`$", c):
			return Command{}, fmt.Errorf("the command is not run by a shell: quote the %c, or use sh -c '...'", c)
		case !unicode.IsSpace(c):
			word.WriteRune(c)
			inWord = true
		case inWord:
			words, inWord = append(words, word.String()), false
			word.Reset()
		}
	}
	if quote != 0 || escaped {
		return Command{}, errors.New("the command ends inside quotes or with a backslash")
	}
	if inWord {
		words = append(words, word.String())
	}
	program := slices.IndexFunc(words, func(w string) bool { return !assignment.MatchString(w) })
	if program < 0 || words[program] == "" {
		return Command{}, errors.New(`the command names no program; write it as "node quiz.js"`)
	}
	return Command{Env: words[:program:program], Args: words[program:]}, nil
}

// String omits the variables, which may be secret.
func (c Command) String() string { return strings.Join(c.Args, " ") }

// inherited are the variables that interpreters and their version managers need. There are no wildcards besides LC_*,
// because names such as NODE_AUTH_TOKEN hold secrets.
var inherited = strings.Fields(`PATH HOME USER LOGNAME TMPDIR TZ LANG LANGUAGE LD_LIBRARY_PATH SSL_CERT_FILE SSL_CERT_DIR
	NODE_ENV NODE_OPTIONS NODE_PATH NODE_EXTRA_CA_CERTS PYTHONHOME PYTHONPATH VIRTUAL_ENV CONDA_PREFIX
	PYENV_ROOT PYENV_VERSION ASDF_DIR ASDF_DATA_DIR VOLTA_HOME`)

// environment returns a worker's environment, given the node's.
func (c Command) environment(node []string) []string {
	env := slices.DeleteFunc(slices.Clone(node), func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return !slices.Contains(inherited, name) && !strings.HasPrefix(name, "LC_")
	})
	return slices.Concat(env, c.Env, []string{"TEAHOUSE_WORKER=1"})
}
