package httpapi

import (
	"net/http"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// A session cookie alone must not link the OIDC identity to its player, because a browser sends the cookie with every request.
func TestOidcLinksOnlyOnRequest(t *testing.T) {
	w := newWorld(t, nil)
	cookie := w.login()
	w.nodes.answer(&linkpb.Response{Code: wirepb.Code_TOKEN_EXPIRED})
	long := strings.Repeat("a", 2*maxBody)
	for link, want := range map[string]uint64{"false": 0, "true": player} {
		got := w.ask("POST", "/api/v1/auth/oidc", `{"idToken":"`+long+`","link":`+link+`}`, "Cookie", cookie)
		if last := w.nodes.last(); last.Method != "auth.oidc" || last.Player != want {
			t.Errorf("link %s: %s for player %d, want auth.oidc for %d", link, last.Method, last.Player, want)
		}
		if got.status != http.StatusUnauthorized || got.header.Get("Set-Cookie") != "" {
			t.Errorf("link %s: an expired ID token gives status %d and the cookie %q", link, got.status, got.header.Get("Set-Cookie"))
		}
	}
}

func TestNameFromUserInfoReachesTheLogin(t *testing.T) {
	w := newWorld(t, nil)
	payload, err := proto.Marshal(&wirepb.ExchangeReply{IdToken: "jwt", Name: "小安; x"})
	if err != nil {
		t.Fatal(err)
	}
	w.nodes.answer(&linkpb.Response{Payload: payload})
	cookie, _, _ := strings.Cut(w.ask("POST", "/api/v1/auth/exchange", `{}`).header.Get("Set-Cookie"), ";")
	w.nodes.answer(&linkpb.Response{Code: wirepb.Code_TOKEN_EXPIRED})
	for body, want := range map[string]string{`{"idToken":"jwt"}`: "小安; x", `{"idToken":"other"}`: "", `{"idToken":"jwt","name":"Bo"}`: "Bo"} {
		w.ask("POST", "/api/v1/auth/oidc", body, "Cookie", cookie)
		var got wirepb.OidcRequest
		if err := proto.Unmarshal(w.nodes.last().Payload, &got); err != nil || got.Name != want {
			t.Errorf("%s: the node gets the name %q, %v; want %q", body, got.Name, err, want)
		}
	}
}

func TestLoginReportsALiveSeatOrTicket(t *testing.T) {
	w := newWorld(t, nil)
	for login, want := range map[*wirepb.LoginReply]string{{Player: 7}: "", {Player: 7, Table: 3}: "1", {Player: 7, Ticket: 3}: "1"} {
		payload, err := proto.Marshal(login)
		if err != nil {
			t.Fatal(err)
		}
		w.nodes.answer(&linkpb.Response{Payload: payload})
		if got := w.ask("POST", "/api/v1/auth/oidc", `{"idToken":"jwt"}`).header.Get("Teahouse-Live"); got != want {
			t.Errorf("%v: Teahouse-Live is %q, want %q", login, got, want)
		}
	}
}
