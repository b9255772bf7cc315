package admin

import (
	"crypto/rand"
	"crypto/sha256"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"teahouse/pkg/base/textfile/textfiletest"
)

func TestTokenFileEncodings(t *testing.T) {
	const file = "#alice ZZZZBBBBCCCCDDDD\n小明 AAAABBBBCCCCDDDD # night shift\n"
	textfiletest.Check(t, file, tokenHolders{sha256.Sum256([]byte("AAAABBBBCCCCDDDD")): {name: "小明"}}, tokens)
	textfiletest.Check(t, file, "AAAABBBBCCCCDDDD", FirstToken)
}

func TestTokenLines(t *testing.T) {
	for _, secret := range []string{"AAAABBBBCCCCDDDD", rand.Text(), "9f86d081884c7d659a2feaa0c55ad015", "q3+Zx/8kLmN0pQrStUvWxY==", "3f2b8c1e-9d4a-4b7e-a1c5-6e8f0a2d4c9b"} {
		for line, want := range map[string]string{
			"%": "", "bob %": "bob", "% # a remark of any length": "", "bob\t%  #for-the-night-shift": "bob",
			"alice.smith@example.com %": "alice.smith@example.com", "night-shift-operator %": "night-shift-operator",
		} {
			if name, token, err := tokenLine(strings.Replace(line, "%", secret, 1)); err != nil || name != want || token != secret {
				t.Errorf("%q is read as %q, %q, %v", line, name, token, err)
			}
		}
		for _, line := range []string{
			"% #for-the-night-shift", "% alice@example.com", "% <alice@example.com>", "% night-shift-operator", "% (the_night_shift_2)", "% 夜班运维人员专用", "% OPERATOR_NUMBER_2",
			"% %", "bob % alice@example.com", "bob alice@example.com", "alice@example.com", "// %", "//%", ";bob %", "＃bob %", "REM %", `"%"`, "--------------------", "% bob",
			"carol CCCCCCCCDDDDDDDD",
		} {
			file := filepath.Join(t.TempDir(), "tokens")
			if err := os.WriteFile(file, []byte("dave CCCCCCCCDDDDDDDD\n"+strings.ReplaceAll(line, "%", secret)), 0o600); err != nil {
				t.Fatal(err)
			}
			if _, err := tokens(file); err == nil || !strings.Contains(err.Error(), "line 2: ") || strings.Contains(err.Error(), secret) {
				t.Errorf("%q with %s: %v, want a refusal of line 2", line, secret, err)
			}
		}
	}
}

func FuzzTokenLine(f *testing.F) {
	f.Add("bob AAAABBBBCCCCDDDD # remark")
	f.Fuzz(func(t *testing.T, line string) {
		_, token, err := tokenLine(line)
		if before, _, _ := strings.Cut(line, " #"); err == nil && token != "" && (len(token) < minToken || token[0] == '#' || !strings.Contains(before, token)) {
			t.Errorf("%q gives the token %q", line, token)
		}
	})
}
