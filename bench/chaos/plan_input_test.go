package chaos

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/systest/netlab"
	"teahouse/pkg/base/textfile/textfiletest"
)

func TestPlanAndGateFiles(t *testing.T) {
	want := []Step{
		{At: time.Second, Text: "line a,b * rate=1MiB", Action: "line", From: []string{"a", "b"}, To: []string{""}, Line: netlab.Line{Rate: 1 << 20}},
		{At: 2 * time.Minute, Text: "mend", Action: "mend"},
	}
	textfiletest.Check(t, "1s line a, b * rate=1MiB # 注释\n2min mend\n", want, func(path string) ([]Step, error) {
		p, err := Open(path)
		return p.Steps, err
	})
	textfiletest.Check(t, "p.plan a=0\n* b<1s\nother c=0\n", []string{"a=0", "b<1s"}, Plan{Name: "./p.plan"}.Gate)

	if _, err := Parse("1s kill node-1,"); err == nil || !strings.Contains(err.Error(), "empty name") {
		t.Errorf("a trailing comma: %v", err)
	}
	gate := filepath.Join(t.TempDir(), "gate")
	if err := os.WriteFile(gate, []byte("* a=0\ndisconnects=0\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := (Plan{Name: "p"}).Gate(gate); err == nil || !strings.Contains(err.Error(), "line 2") {
		t.Errorf("a condition without a plan: %v", err)
	}
}
