package buckets

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/game"
)

func TestOff(t *testing.T) {
	for _, c := range []struct {
		off          Off
		operator     bool
		method, path string
		want         int
	}{
		{Off{Clips: true}, false, "GET", game.ClipsPath, 404},
		{Off{Clips: true}, false, "PUT", "/notes/a", 200},
		{Off{Buckets: true}, false, "GET", game.ClipsPath, 200},
		{Off{Buckets: true}, false, "GET", "/notes/a", 501},
		{Off{Buckets: true}, true, "PUT", "/notes/a", 501},
		{Off{Clips: true, Buckets: true}, true, "DELETE", "/notes/a", 200},
	} {
		w, r := httptest.NewRecorder(), httptest.NewRequest(c.method, c.path, nil)
		r.Header.Set(passage.Asker, "7")
		c.off.Guard(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}), c.operator).ServeHTTP(w, r)
		if w.Code != c.want {
			t.Errorf("%+v: status %d", c, w.Code)
		}
	}
}
