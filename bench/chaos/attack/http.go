package attack

import (
	"bufio"
	"context"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"time"

	"teahouse/pkg/wire/wirepb"
)

// HTTP lists the HTTP attacks on the client port.
func HTTP() []Attack {
	const (
		guest   = "POST /api/v1/auth/guest HTTP/1.1\r\nHost: localhost\r\n"
		hidden  = guest + "Content-Length: 0" + last
		socket  = "GET /ws HTTP/1.1\r\nHost: localhost\r\n"
		upgrade = socket + "Connection: Upgrade, close\r\nUpgrade: websocket\r\nSec-WebSocket-Protocol: teahouse.v1\r\nSec-WebSocket-Version: "
		key     = "\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="
	)
	return []Attack{
		{"slow-headers", "send a request byte by byte", SlowHeaders},
		{"requests", "ask without a pause", Requests},
		{"guests", "log in as guest after guest", HTTPGuests},
		{"passwords", "guess at passwords, which takes a hash each", HTTPPasswords},
		{"injections", "register by names that are commands elsewhere", texts(injections(guest)...)},
		{"slow-bodies", "send a body byte by byte", func(ctx context.Context, target Target) (Seen, error) {
			return target.drip(ctx, guest+"Content-Type: application/json\r\nContent-Length: 1024\r\n\r\n", strings.Repeat(" ", 1<<10))
		}},
		{"long-headers", "send a header beyond all bounds", texts(guest + "X: " + strings.Repeat("a", 64<<10) + last)},
		{"long-bodies", "announce a body beyond all bounds", texts(guest + "Content-Length: 1099511627776" + last)},
		{"smuggling", "hide a log-in behind a request of which a proxy may see another end", texts(
			guest+"Content-Type: application/json\r\nContent-Length: 4\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n{\r\n0\r\n\r\n"+hidden,
			guest+"Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n{\r\n0\r\n\r\n"+hidden,
			guest+"Content-Length: 4\r\nContent-Length: 0\r\n\r\n"+hidden,
			guest+"Content-Length : 0\r\n\r\n"+hidden,
		)},
		{"cross-site", "log in from a page elsewhere", texts(
			guest+"Content-Length: 0\r\nOrigin: https://evil.example"+last,
			guest+"Content-Length: 0\r\nOrigin: null"+last,
			guest+"Content-Length: 0\r\nSec-Fetch-Site: cross-site"+last,
		)},
		{"foreign-sockets", "open a socket from a page elsewhere", texts(upgrade + "13" + key + "\r\nOrigin: https://evil.example\r\n\r\n")},
		{"objects", "reach other projects' objects with keys that nobody has", func(ctx context.Context, target Target) (Seen, error) {
			at := time.Now().UTC().Format("20060102T150405Z")
			credential := "THGUESS/" + at[:8] + "/us-east-1/s3/aws4_request"
			signed := "Host: localhost\r\nAuthorization: AWS4-HMAC-SHA256 Credential=" + credential + ", SignedHeaders=host;x-amz-content-sha256;x-amz-date, Signature=" +
				strings.Repeat("0", 64) + "\r\nX-Amz-Content-Sha256: UNSIGNED-PAYLOAD\r\nX-Amz-Date: " + at + "\r\n"
			return texts(
				"GET /objects/ HTTP/1.1\r\n"+signed+last[2:], "GET /objects/a/../../etc/passwd HTTP/1.1\r\n"+signed+last[2:],
				"PUT /objects/a/b HTTP/1.1\r\n"+signed+"Content-Length: 5368709120"+last, "GET /manage/keys HTTP/1.1\r\n"+signed+last[2:],
				"GET /objects/a/b HTTP/1.1\r\nHost: localhost"+last,
				"GET /a/b?X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential="+credential+"&X-Amz-Date="+at+"&X-Amz-Expires=60&X-Amz-SignedHeaders=host&X-Amz-Signature="+
					strings.Repeat("0", 64)+" HTTP/1.1\r\nHost: localhost"+last,
			)(ctx, target)
		}},
		{"bad-upgrades", "ask for a socket as no browser does", texts(
			upgrade+"13\r\n\r\n", upgrade+"8"+key+"\r\n\r\n", socket+"Connection: Upgrade, close\r\nUpgrade: h2c\r\n\r\n",
		)},
	}
}

// last ends the headers of a connection's final request.
const last = "\r\nConnection: close\r\n\r\n"

// Requests sends the cheapest request, GET /version, in a closed loop.
func Requests(ctx context.Context, target Target) (Seen, error) {
	return target.requests(ctx, func(ask asking) {
		for ask("GET", "/version", nil, nil) {
		}
	})
}

// HTTPGuests creates guest players over HTTP in a loop.
func HTTPGuests(ctx context.Context, target Target) (Seen, error) {
	return target.requests(ctx, func(ask asking) {
		for ask("POST", "/api/v1/auth/guest", &wirepb.GuestRequest{}, nil) {
		}
	})
}

// texts sends one of the raw requests, chosen at random, on each connection, and counts the responses up to the first error.
func texts(requests ...string) func(context.Context, Target) (Seen, error) {
	return func(ctx context.Context, target Target) (Seen, error) {
		return target.lines(ctx, func(l *line) {
			if !l.write([]byte(requests[rand.N(len(requests))])) {
				return
			}
			answers := bufio.NewReader(l)
			for answered := true; answered; {
				answered = l.status(answers)
			}
		})
	}
}

// status records the next response. It returns false if the connection has closed or the response is an error.
func (l *line) status(answers *bufio.Reader) bool {
	r, err := http.ReadResponse(answers, nil)
	if err == nil {
		_, err = io.Copy(io.Discard, r.Body)
	}
	if err != nil {
		l.ended(err)
		return false
	}
	l.notes.add(func(s *Seen) {
		if r.StatusCode < 400 {
			s.Answered++
		} else {
			s.Refused[r.Status]++
		}
	})
	return !r.Close && r.StatusCode < 400
}
