package attack

import (
	"context"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"testing"

	"teahouse/pkg/process/status"
)

func TestAttacksOnAStatusPage(t *testing.T) {
	file := filepath.Join(t.TempDir(), "token")
	if err := status.MakeToken(file); err != nil {
		t.Fatal(err)
	}
	token, err := status.LoadToken(file)
	if err != nil {
		t.Fatal(err)
	}
	page, err := status.Open(t.Context(), status.Config{Listen: "127.0.0.1:0", TokenFile: file})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- page.Serve(ctx, status.Source{Status: func() any { return 1 }}) }()
	defer func() {
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	}()
	naive := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.Write([]byte("1")) }))
	defer naive.Close()

	for name, refusal := range map[string]string{"tokenless": "401 Unauthorized", "getters": "405 Method Not Allowed"} {
		for _, a := range Status() {
			if a.Name != name {
				continue
			}
			seen, err := a.Run(ctx, Target{Addr: page.Addr(), Size: 3, Token: token, Enough: enough(t, func(s Seen) bool { return s.Refused[refusal] >= 20 })})
			if err != nil || seen.Answered != 0 {
				t.Errorf("%s: %+v, %v", name, seen, err)
			}
			seen, err = a.Run(ctx, Target{Addr: naive.Listener.Addr().String(), Size: 3, Token: token, Enough: enough(t, func(s Seen) bool { return s.Answered >= 3 })})
			if err != nil || seen.Answered == 0 {
				t.Errorf("%s on a page that does everything: %+v, %v", name, seen, err)
			}
		}
	}
}
