package attack

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

// Passwords guesses the password of one account.
func Passwords(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) {
		l.say(hello())
		for l.say(call("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: fmt.Sprint("password", rand.N(10_000))})) && l.answer() != nil {
		}
	})
}

// AlteredTokens resumes with a valid token in which one character has been changed.
func AlteredTokens(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) {
		good := l.token(ctx, target, false)
		l.say(hello())
		for good != "" {
			at := len(good) / 2 // in the signed payload or in the signature
			at += rand.N(len(good) - at - 1)
			other := byte('A' + rand.N(26))
			if other == good[at] {
				continue
			}
			altered := good[:at] + string(other) + good[at+1:]
			if !l.say(call("auth.resume", &wirepb.ResumeRequest{Token: altered})) || l.answer() == nil {
				return
			}
		}
	})
}

// ReplayedTokens resumes with the token of a player that has logged out.
func ReplayedTokens(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) { l.insist(l.token(ctx, target, true)) })
}

// ExpiredTokens resumes with Target.Expired.
func ExpiredTokens(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) { l.insist(target.Expired) })
}

// insist sends the token to auth.resume and auth.return alternately until the connection closes.
func (l *line) insist(token string) {
	l.say(hello())
	for i := 0; l.say(call([]string{"auth.resume", "auth.return"}[i%2], &wirepb.ResumeRequest{Token: token})) && l.answer() != nil; i++ {
	}
}

// token logs in as a guest on a separate connection and returns the token, or "" on failure. This is not counted in Seen.
func (l *line) token(ctx context.Context, target Target, logsOut bool) (token string) {
	aside := &notes{seen: Seen{Ends: map[string]int{}, Refused: map[string]int{}}}
	conn, err := target.From.Dialer()(ctx, target.Addr)
	if err != nil {
		return ""
	}
	guest := newLine(ctx, conn, aside)
	guest.run(func(guest *line) {
		guest.say(hello())
		guest.say(call("auth.guest", &wirepb.GuestRequest{}))
		if r := guest.answer(); r != nil && r.Code == wirepb.Code_OK {
			in := new(wirepb.LoginReply)
			if proto.Unmarshal(r.Payload, in) == nil {
				token = in.Token
			}
		}
		if logsOut {
			guest.say(call("auth.logout", &wirepb.LogoutRequest{}))
			if r := guest.answer(); r == nil || r.Code != wirepb.Code_OK {
				token = ""
			}
		}
	})
	return token
}

// HTTPPasswords guesses the passwords of many accounts. Each attempt costs the server one password hash.
func HTTPPasswords(ctx context.Context, target Target) (Seen, error) {
	return target.requests(ctx, func(ask asking) {
		for ask("POST", "/api/v1/auth/login", &wirepb.LoginRequest{Name: fmt.Sprint("player", rand.N(1000)), Password: "correct horse"}, nil) {
		}
	})
}

// injections are registrations that must be refused. Names with quotes or markup are valid, so they are not among them.
func injections(login string) []string {
	var all []string
	for _, body := range []string{
		`{"name":"Ann\r\nSet-Cookie: a=b","password":"correct horse"}`,
		`{"name":"Ann\u001b[2J\nlevel=ERROR","password":"correct horse"}`,
		`{"name":{"$gt":""},"password":{"$gt":""}}`,
		`{"name":"Ann","password":"correct horse","__proto__":{"admin":true}}`,
	} {
		all = append(all, strings.Replace(login, "/guest", "/register", 1)+fmt.Sprintf("Content-Type: application/json\r\nContent-Length: %d%s%s", len(body), last, body))
	}
	return all
}
