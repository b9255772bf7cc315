package attack

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

// Passwords guesses at the password of one name.
func Passwords(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) {
		l.say(hello())
		for l.say(call("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: fmt.Sprint("password", rand.N(10_000))})) && l.answer() != nil {
		}
	})
}

// AlteredTokens resumes with a token that was good before one of its characters was another one.
func AlteredTokens(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) {
		good := l.token(ctx, target, false)
		l.say(hello())
		for good != "" {
			at := len(good) / 2 // in what is signed, or in the signature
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

// ReplayedTokens resumes with the token of somebody who has logged out.
func ReplayedTokens(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) { l.insist(l.token(ctx, target, true)) })
}

// ExpiredTokens resumes with Target.Expired.
func ExpiredTokens(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) { l.insist(target.Expired) })
}

// insist shows a token to both methods that take one, again and again.
func (l *line) insist(token string) {
	l.say(hello())
	for i := 0; l.say(call([]string{"auth.resume", "auth.return"}[i%2], &wirepb.ResumeRequest{Token: token})) && l.answer() != nil; i++ {
	}
}

// token is that of a guest who comes for it and goes; "" = it has not worked. It is no part of the attack.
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

// HTTPPasswords guesses at the passwords of many names at once, each of which costs the hash of one.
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
