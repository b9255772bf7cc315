package host

import (
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"

	"teahouse/pkg/store/gormstore"
)

func TestStartWaitsOnlyForTransientErrors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, last := range []error{nil, errors.New("access denied")} {
			tries := 0
			_, err := awaitDatabase(t.Context(), slog.New(slog.DiscardHandler), func() (any, error) {
				if tries++; tries < 1000 {
					return nil, gormstore.ErrUnreachable
				}
				return nil, last
			})
			if err != last || tries != 1000 {
				t.Errorf("%v after %d tries, want %v", err, tries, last)
			}
		}
	})
}
