// Package cors lets pages on the origins that the operator names read the gateway's responses.
package cors

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/idna"
)

// AnyMethod lists the methods of a preflight's answer when the route is not known.
const AnyMethod = "DELETE, GET, PATCH, POST, PUT"

// maxHead is the longest request head that Adapt reads, in bytes.
const maxHead = 16 << 10

// Origins are the allowed origins, each as a browser sends it.
type Origins []string

// Parse reads the values of --origin.
func Parse(settings []string) (Origins, error) {
	var all Origins
	for _, setting := range settings {
		origin, err := serialize(strings.TrimSpace(setting))
		if err != nil {
			return nil, fmt.Errorf("--origin %q: %w", setting, err)
		}
		all = append(all, origin)
	}
	return all, nil
}

// serialize returns the Origin header of a page at a URL.
func serialize(text string) (string, error) {
	if strings.Contains(text, "*") {
		return "", errors.New("wildcards are not supported; repeat the flag for each origin")
	}
	u, err := url.Parse(text)
	if err != nil || u.Scheme == "" || u.Hostname() == "" || u.User != nil || strings.Trim(u.Path, "/")+u.RawQuery+u.Fragment != "" {
		return "", errors.New("must look like https://play.example, without a path")
	}
	if u.Scheme == "ws" || u.Scheme == "wss" {
		return "", errors.New("must be the address of the page, with http or https")
	}
	host, err := serializeHost(u.Hostname())
	if err != nil {
		return "", err
	}
	if u.Port() == "" {
		return u.Scheme + "://" + host, nil
	}
	port, err := strconv.ParseUint(u.Port(), 10, 16)
	if err != nil {
		return "", errors.New("the port must be at most 65535")
	}
	if u.Scheme == "http" && port == 80 || u.Scheme == "https" && port == 443 {
		return u.Scheme + "://" + host, nil
	}
	return fmt.Sprintf("%s://%s:%d", u.Scheme, host, port), nil
}

func serializeHost(host string) (string, error) {
	if ip, err := netip.ParseAddr(host); err == nil && ip.Is6() {
		return "[" + ip.String() + "]", nil
	}
	if strings.ContainsAny(host, ",;:") {
		return "", errors.New("must be one origin; repeat the flag for each")
	}
	// Browsers accept underscores and hyphens anywhere in a name.
	return idna.New(idna.MapForLookup(), idna.StrictDomainName(false), idna.CheckHyphens(false)).ToASCII(host)
}

// Allow reports whether a request comes from one of the origins, and if so adds the CORS headers of its response to h.
func (o Origins) Allow(h http.Header, r *http.Request) bool {
	if len(o) == 0 {
		return false
	}
	origin := r.Header.Get("Origin")
	h.Add("Vary", "Origin")
	if !slices.Contains(o, origin) {
		return false
	}
	h.Set("Access-Control-Allow-Origin", origin)
	h.Set("Access-Control-Allow-Credentials", "true")
	h.Set("Access-Control-Expose-Headers", "Retry-After, X-Request-Id, Teahouse-Live")
	return true
}

// Preflight adds the headers that answer a preflight, which a browser sends before a request with JSON or a token.
func Preflight(h http.Header, methods string) {
	h.Set("Access-Control-Allow-Methods", methods)
	h.Set("Access-Control-Allow-Headers", "Authorization, Content-Type, Idempotency-Key")
	h.Set("Access-Control-Max-Age", "600")
}

// Adapt makes an encoded refusal readable for the page that has sent the request. A page cannot read the response to a
// preflight, so that succeeds, and the request itself is refused next. Without origins, Adapt reads nothing.
func (o Origins) Adapt(request io.Reader, refusal []byte) []byte {
	if len(o) == 0 {
		return refusal
	}
	r, _ := http.ReadRequest(bufio.NewReader(io.LimitReader(request, maxHead)))
	return o.AdaptTo(r, refusal)
}

// AdaptTo is Adapt for a request that has been read; nil = it was malformed.
func (o Origins) AdaptTo(r *http.Request, refusal []byte) []byte {
	h := make(http.Header)
	if r == nil || !o.Allow(h, r) {
		return refusal
	}
	if r.Method == http.MethodOptions {
		Preflight(h, AnyMethod)
		refusal = []byte("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n")
	}
	afterStatus := bytes.IndexByte(refusal, '\n') + 1
	var added bytes.Buffer
	h.Write(&added)
	return slices.Concat(refusal[:afterStatus], added.Bytes(), refusal[afterStatus:])
}
