package status

import (
	"os"
	"testing"
	"testing/synctest"
	"time"
)

func TestTokenIsReloaded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		file, old := tokenFile(t)
		p, err := Open(t.Context(), Config{Listen: "127.0.0.1:0", TokenFile: file})
		if err != nil {
			t.Fatal(err)
		}
		defer p.Close()
		const next = "the-next-status-token"
		for _, text := range []string{next, ""} { // an empty file changes nothing
			err := os.WriteFile(file, []byte(text), 0o600)
			time.Sleep(time.Second)
			if err != nil || !p.hasToken("Bearer "+next) || p.hasToken("Bearer "+old) || p.hasToken("Bearer ") {
				t.Errorf("with %q in the file, the new token is not the only valid one: %v", text, err)
			}
		}
	})
}
