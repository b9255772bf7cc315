package token

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// The key can be rotated while the signer and verifier run, without a valid token being refused.
func TestKeysAreReplacedInOperation(t *testing.T) {
	dir, next := t.TempDir(), t.TempDir()
	for _, d := range []string{dir, next} {
		if err := GenerateKeyFiles(d); err != nil {
			t.Fatal(err)
		}
	}
	secret, public := filepath.Join(dir, SecretFile), filepath.Join(dir, PublicFile)
	read := func(path string) []byte {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	put := func(path string, text []byte) {
		if err := os.WriteFile(path+".new", text, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.Rename(path+".new", path); err != nil {
			t.Fatal(err)
		}
	}
	synctest.Test(t, func(t *testing.T) {
		signer, err := LoadSigner(secret)
		if err != nil {
			t.Fatal(err)
		}
		verifier, err := LoadVerifier(public)
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		var running sync.WaitGroup
		defer running.Wait()
		defer cancel()
		running.Go(func() { signer.Follow(ctx, slog.New(slog.DiscardHandler)) })
		running.Go(func() { verifier.Follow(ctx, slog.New(slog.DiscardHandler)) })

		here := verifier.For("c1") // derived before the rotation, as in a gateway
		made := []string{sign(t, signer.For("c1"), Claims{Player: 7})}
		check := func(step string, old bool) {
			t.Helper()
			time.Sleep(2 * followEvery)
			synctest.Wait()
			made = append(made, sign(t, signer.For("c1"), Claims{Player: 7}))
			for i, text := range made {
				if _, err := here.Verify(text, now); (err == nil) != (old || i == len(made)-1) {
					t.Errorf("%s: token %d: %v", step, i, err)
				}
			}
		}
		check("at first", true)
		oldPublic, newPublic := read(public), read(filepath.Join(next, PublicFile))
		put(public, append(oldPublic, newPublic...))
		check("both are known", true)
		put(secret, read(filepath.Join(next, SecretFile)))
		check("the new one signs", true)
		put(public, []byte("rubbish"))
		check("a bad file changes nothing", true)
		put(public, newPublic)
		made = made[:1]
		check("the old one is gone", false)
	})
}

// A node that gets a new key early keeps signing with the previous key until all verifiers accept the new one.
func TestNobodySignsTooEarly(t *testing.T) {
	dir, next := t.TempDir(), t.TempDir()
	for _, d := range []string{dir, next} {
		if err := GenerateKeyFiles(d); err != nil {
			t.Fatal(err)
		}
	}
	load := func(dir string) (*Signer, *Verifier) {
		s, err := LoadSigner(filepath.Join(dir, SecretFile))
		if err != nil {
			t.Fatal(err)
		}
		v, err := LoadVerifier(filepath.Join(dir, PublicFile))
		if err != nil {
			t.Fatal(err)
		}
		return s, v
	}
	signer, before := load(dir)
	other, after := load(next)
	known := before.IDs()
	mine := signer.For("c1")
	signer.Once(func(id string) bool { return slices.Contains(known, id) })
	signer.key.now.Store(other.key.now.Load()) // as Follow does
	signs := func(what string, v *Verifier) {
		t.Helper()
		if _, err := v.For("c1").Verify(sign(t, mine, Claims{Player: 7}), now); err != nil {
			t.Errorf("%s: %v", what, err)
		}
	}
	signs("nobody accepts the new one", before)
	known = append(known, after.IDs()...)
	signs("everybody accepts it", after)
	known = before.IDs()
	signs("it stays", after)
}
