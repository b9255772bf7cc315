//go:build long

package planted

import (
	"encoding/json"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// Most bugs take far longer to compile than to find.
const unoptimized = "-gcflags=./...=-N -l -dwarf=false"

func TestCaught(t *testing.T) {
	eachBug(t, func(t *testing.T, checks []check, patched map[string]string) {
		dir := t.TempDir()
		overlay, program := filepath.Join(dir, "overlay.json"), filepath.Join(dir, "test.exe")
		data, _ := json.Marshal(map[string]any{"Replace": patched})
		write(t, overlay, data)
		for _, c := range checks {
			build := exec.Command("go", "test", "-C", top, "-c", "-vet=off", unoptimized, "-ldflags=-s -w", "-overlay", overlay, "-o", program, "./"+c.dir)
			if out, err := build.CombinedOutput(); err != nil {
				t.Fatalf("the patched tree does not compile: %v\n%s", err, out)
			}
			c.run(t, program)
		}
	})
}

// run runs the check's test in a test program until it reports the expected error.
func (c check) run(t *testing.T, program string) {
	test := exec.Command(program, append([]string{"-test.v=test2json", "-test.timeout=20m", "-test.run=^" + c.test + "$"}, c.flags...)...)
	test.Dir = filepath.Join(top, c.dir)
	convert := exec.Command("go", "tool", "test2json")
	var err error
	convert.Stdin, err = test.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	test.Stderr = test.Stdout
	events, err := convert.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := convert.Start(); err != nil {
		t.Fatal(err)
	}
	defer convert.Wait()
	defer events.Close()
	if err := test.Start(); err != nil {
		t.Fatal(err)
	}
	defer test.Wait()
	defer test.Process.Kill()

	var output strings.Builder
	for decoder := json.NewDecoder(events); ; {
		var e struct{ Test, Output, OutputType string }
		if err := decoder.Decode(&e); err != nil {
			t.Errorf("%s reports no error that matches `%s`:\n%s", c.test, c.finds, &output)
			return
		}
		if e.OutputType == "error" && c.finds.MatchString(e.Output) {
			t.Logf("%s: %s", e.Test, strings.TrimSpace(e.Output))
			return
		}
		if e.OutputType != "frame" {
			output.WriteString(e.Output)
		}
	}
}
