package status

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"

	"teahouse/pkg/game"
)

func TestALostAnswerIsOutcomeUnknown(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }))
	defer server.Close()
	if err := (Client{}).Post(t.Context(), server.URL, "/gc", nil, nil); !errors.Is(err, game.ErrOutcomeUnknown) {
		t.Errorf("a change: %v", err)
	}
	if err := (Client{}).Read(t.Context(), server.URL, nil); err == nil || errors.Is(err, game.ErrOutcomeUnknown) {
		t.Errorf("a read: %v", err)
	}
}
