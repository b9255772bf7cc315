package process

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"
)

func TestChecksum(t *testing.T) {
	dir := t.TempDir()
	of := func(name, content string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		return checksumOf(path)
	}
	if first, copied, other := of("a", "one"), of("b", "one"), of("a", "two"); first != copied || first == other {
		t.Errorf("a file has %q, its copy %q, and its replacement %q", first, copied, other)
	}
	if got := checksumOf(filepath.Join(dir, "missing")) + checksumOf(dir); got != "" {
		t.Errorf("unreadable files have %q", got)
	}
	if runtime.GOOS == "linux" && Checksum() == "" {
		t.Error("this executable has no checksum")
	}
}
