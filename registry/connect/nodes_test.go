package connect

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestSeeds(t *testing.T) {
	for seed, want := range map[string]string{
		"10.0.0.1": "10.0.0.1:7701", "10.0.0.1:80": "10.0.0.1:80", "fd00::1": "[fd00::1]:7701", "[fd00::1]": "[fd00::1]:7701", "[fd00::1]:80": "[fd00::1]:80",
		"": "", ":7701": "", "10.0.0.1:": "", "10.0.0.1:0": "", "10.0.0.1:70000": "", "https://10.0.0.1": "", "10.0.0.0/8": "", "a b": "", "me@host": "",
	} {
		cfg := Config{Seeds: []string{seed}}
		if err := cfg.CheckSeeds(); (err == nil) != (want != "") {
			t.Errorf("%q: %v", seed, err)
		}
		if want == "" {
			continue
		}
		if got, err := cfg.Candidates(t.Context(), "c"); !slices.Equal(got, []string{want}) {
			t.Errorf("%q: %v, %v", seed, got, err)
		}
	}
}

func TestCandidatesIncludeTheLastKnownNodes(t *testing.T) {
	cfg := Config{Addr: Scheme + DefaultListen, Known: filepath.Join(t.TempDir(), "known.json")}
	if _, err := cfg.Candidates(t.Context(), "c"); err == nil || !strings.Contains(err.Error(), "add --join") {
		t.Errorf("without any: %v", err)
	}
	if err := os.WriteFile(cfg.Known, []byte(`[{"Name":"a","LinkAddr":"10.0.0.1:7701"},{"Name":"b","LinkAddr":"10.0.0.2:7701","Unlisted":true}]`), 0o600); err != nil {
		t.Fatal(err)
	}
	cfg.Seeds = []string{"10.0.0.2"}
	if got, err := cfg.Candidates(t.Context(), "c"); !slices.Equal(got, []string{"10.0.0.2:7701", "10.0.0.1:7701"}) {
		t.Errorf("%v, %v", got, err)
	}
}
