//go:build unix

package keyfile

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestWatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		link := filepath.Join(t.TempDir(), "..data") // as Kubernetes mounts a secret
		file := filepath.Join(link, "token")
		write := func(text string) error { return os.WriteFile(file, []byte(text), 0o600) }
		mount := func(text string) error {
			return errors.Join(os.RemoveAll(link), os.Symlink(t.TempDir(), link), write(text))
		}
		var log strings.Builder
		mounted := mount("secret-1")
		w, err := Watch(slog.New(slog.NewTextHandler(&log, nil)), "token", func() (string, error) { return ReadSecret(file, 64) }, file)
		if err := errors.Join(mounted, err); err != nil {
			t.Fatal(err)
		}
		then := func(err error, want string) {
			t.Helper()
			time.Sleep(checkEvery)
			if got := w.Get(); err != nil || got != want {
				t.Fatalf("%q, %v; want %q", got, err, want)
			}
		}
		then(nil, "secret-1")
		then(write("secret-2"), "secret-2")
		then(os.Remove(file), "secret-2")
		then(errors.Join(write("secret-3"), os.Chmod(file, 0o644)), "secret-2")
		then(os.Chmod(file, 0o600), "secret-3")
		then(mount("secret-4"), "secret-4")
		if got := log.String(); strings.Count(got, "ERROR") != 1 || strings.Count(got, "reloaded") != 3 || strings.Contains(got, "secret-") {
			t.Errorf("want one error, three reloads and no secret:\n%s", got)
		}
	})
}
