package planted

import (
	"bytes"
	"net/mail"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"teahouse/pkg/base/textfile"
)

const top = "../../.."

// check is a test that must catch a bug.
type check struct {
	dir, test string
	flags     []string
	finds     *regexp.Regexp
}

func TestPatchesApply(t *testing.T) {
	eachBug(t, func(t *testing.T, checks []check, _ map[string]string) {
		for _, c := range checks {
			files, _ := filepath.Glob(filepath.Join(top, c.dir, "*_test.go"))
			declared := false
			for _, file := range files {
				declared = declared || bytes.Contains(read(t, file), []byte("\nfunc "+c.test+"("))
			}
			if !declared {
				t.Errorf("%s has no %s", c.dir, c.test)
			}
		}
	})
}

// eachBug applies each patch in a subtest of its name, and calls test with the results of header and apply.
func eachBug(t *testing.T, test func(t *testing.T, checks []check, patched map[string]string)) {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("no git history, and no git to apply patches with")
	}
	files, _ := filepath.Glob("testdata/*")
	if len(files) == 0 {
		t.Fatal("no patches")
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".patch"), func(t *testing.T) {
			if filepath.Ext(file) != ".patch" {
				t.Fatal("the file's name must end in .patch")
			}
			patch, err := textfile.Read(file, 1<<20)
			if err != nil {
				t.Fatal(err)
			}
			test(t, header(t, patch), apply(t, patch))
		})
	}
}

// header returns the checks that a patch names.
func header(t *testing.T, patch []byte) (checks []check) {
	m, err := mail.ReadMessage(bytes.NewReader(patch))
	if err != nil {
		t.Fatalf("the patch must begin with the header in doc.go and an empty line: %v", err)
	}
	for _, name := range []string{"Bug", "Breaks", "Test", "Finds"} {
		if m.Header.Get(name) == "" {
			t.Fatalf("the header lacks %s; see doc.go", name)
		}
	}
	tests, finds := m.Header["Test"], m.Header["Finds"]
	if len(tests) != len(finds) {
		t.Fatal("each Test needs one Finds")
	}
	for i, test := range tests {
		words := strings.Fields(test)
		if len(words) < 2 {
			t.Fatalf("Test: %s: want a package and a test", test)
		}
		pattern, err := regexp.Compile(finds[i])
		if err != nil {
			t.Fatal(err)
		}
		checks = append(checks, check{words[0], words[1], words[2:], pattern})
	}
	return checks
}

// apply patches copies of the files, and returns their paths by the originals' paths relative to top. It reads the originals
// itself, so that go test discards a cached result when one changes.
func apply(t *testing.T, patch []byte) map[string]string {
	dir := t.TempDir()
	git := func(args ...string) string {
		cmd := exec.Command("git", args...)
		cmd.Dir, cmd.Stdin = dir, bytes.NewReader(patch)
		cmd.Env = append(cmd.Environ(), "GIT_DIR="+os.DevNull) // in a subdirectory of a repository, git apply would skip the files
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("the patch does not apply: its bug is still in the tree, or the code has changed and doc.go says how to renew it: %v\n%s", err, out)
		}
		return string(out)
	}
	patched := map[string]string{}
	for line := range strings.Lines(git("apply", "--numstat")) {
		file := strings.TrimSpace(line[strings.LastIndex(line, "\t")+1:])
		patched[file] = filepath.Join(dir, file)
		if err := os.MkdirAll(filepath.Dir(patched[file]), 0o700); err != nil {
			t.Fatal(err)
		}
		write(t, patched[file], read(t, filepath.Join(top, file)))
	}
	git("apply")
	return patched
}

func read(t *testing.T, file string) []byte {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func write(t *testing.T, file string, data []byte) {
	t.Helper()
	if err := os.WriteFile(file, data, 0o600); err != nil {
		t.Fatal(err)
	}
}
