package attack

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"strings"
)

// Admin lists the attacks on a gateway's admin port. Attacks that model a foreign page abusing an operator's browser, or a
// faulty operator tool, use Target.Token as the operator's token.
func Admin() []Attack {
	const hold = `{"hold":true}`
	return []Attack{
		{"silent", "connect and say nothing", Silent},
		{"slow-headers", "send a request byte by byte", SlowHeaders},
		{"tokenless", "read and change everything, without a token", func(ctx context.Context, target Target) (Seen, error) {
			target.Token = ""
			return ordering(hold, "Content-Type: application/json")(ctx, target)
		}},
		{"guesses", "try one token after the other", func(ctx context.Context, target Target) (Seen, error) {
			target.Token = rand.Text()
			return ordering(hold, "Content-Type: application/json")(ctx, target)
		}},
		{"rebound", "give a name of one's own the port's address, and have an operator's browser ask there", ordering(hold, "Content-Type: application/json\r\nHost: evil.example")},
		{"cross-site", "have an operator's browser ask from a page elsewhere", ordering(hold,
			"Content-Type: application/json\r\nOrigin: https://evil.example",
			"Content-Type: application/json\r\nOrigin: null",
			"Content-Type: application/json\r\nSec-Fetch-Site: cross-site",
		)},
		{"forms", "have it send a form", ordering(hold, "Content-Type: text/plain", "Content-Type: application/x-www-form-urlencoded", "")},
		{"long-bodies", "send a body beyond all bounds", ordering(strings.Repeat(" ", 1<<20), "Content-Type: application/json")},
		{"slow-bodies", "send a body byte by byte", func(ctx context.Context, target Target) (Seen, error) {
			text := order(target.Token, strings.Repeat(" ", 1<<10), "Content-Type: application/json")
			head, body, _ := strings.Cut(text, "\r\n\r\n")
			return target.drip(ctx, head+"\r\n\r\n", body)
		}},
	}
}

// fewOrders limits concurrent admin requests. A full admin port silently drops connections of the client that has the most,
// but these attacks need to see their responses.
const fewOrders = 5

// ordering sends an admin request with one of the header sets on each connection, and counts the responses.
func ordering(body string, headers ...string) func(context.Context, Target) (Seen, error) {
	return func(ctx context.Context, target Target) (Seen, error) {
		var requests []string
		for _, h := range headers {
			requests = append(requests, order(target.Token, body, h))
		}
		target.Size = min(cmp.Or(target.Size, fewOrders), fewOrders)
		return texts(requests...)(ctx, target)
	}
}

func order(token, body, headers string) string {
	if !strings.Contains(headers, "Host: ") {
		headers = strings.TrimPrefix(headers+"\r\nHost: localhost", "\r\n")
	}
	if token != "" {
		headers += "\r\nAuthorization: Bearer " + token
	}
	return fmt.Sprintf("POST /admin/api/v1/hold HTTP/1.1\r\n%s\r\nContent-Length: %d%s%s", headers, len(body), last, body)
}
