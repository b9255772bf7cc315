package httpapi

import (
	"errors"
	"strconv"
	"strings"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

const (
	appPath = "/api/v1/app/"
	// anyApp is the route of all custom RPCs.
	anyApp = appPath + "{name}"
	// maxApp limits the body of a custom RPC: 32 KiB of JSON text, which \u escapes can make six times as long.
	maxApp = 6*32<<10 + maxBody
)

// appMethod returns the custom RPC that a path names.
func appMethod(path string) (method string, ok bool) {
	name, ok := strings.CutPrefix(path, appPath)
	return wire.AppPrefix + name, ok && wire.IsApp(wire.AppPrefix+name)
}

// addressApp takes a custom RPC's name from the path and its idempotency key from the header.
func (a *ask) addressApp(req *linkpb.Request, call *wirepb.AppRequest) error {
	if method, ok := appMethod(a.r.URL.Path); ok {
		req.Method = method
	}
	for _, key := range a.r.Header.Values("Idempotency-Key") {
		if bare, err := strconv.Unquote(key); err == nil && key[0] == '"' { // the key may be quoted, as a structured field (RFC 8941)
			key = bare
		}
		if call.IdempotencyKey != "" && call.IdempotencyKey != key {
			return errors.New("the request has two different idempotency keys")
		}
		call.IdempotencyKey = key
	}
	return nil
}
