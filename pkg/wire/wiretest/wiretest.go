// Package wiretest checks call handlers against their declarations in methods.proto.
//
//	s.Handle("gw", req, func(r *linkpb.Response) { wiretest.Answered(t, req.Method, r.Code) })
//
// Only tests import it.
package wiretest

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

var methods = sync.OnceValue(wire.NewMethods)

// Answered fails the test if the protocol does not list code as a reply to method, either in the method's protobuf option (terms)
// or in the code's option (where). It also allows the codes that a gateway never forwards, and SESSION_FORGOTTEN, which
// the gateway turns into a Bye. Calls between nodes are not checked.
func Answered(t testing.TB, method string, code wirepb.Code) {
	t.Helper()
	if code == wirepb.Code_OK {
		return
	}
	m, known := methods().Lookup(method)
	if !known || m.MayAnswer(code) || slices.Contains(wire.Wheres(code), wirepb.Where_BETWEEN_NODES) ||
		code == wirepb.Code_SESSION_FORGOTTEN {
		return
	}
	t.Errorf("%s is answered %v, which methods.proto does not list", method, code)
}

// Bounded fails the test if the text of a method's limits does not contain these numbers. A package that enforces
// a limit calls it in a test, so that the documented limit stays true.
func Bounded(t testing.TB, method string, bounds ...int64) {
	t.Helper()
	m, known := methods().Lookup(method)
	if !known {
		t.Fatalf("no method is called %q", method)
	}
	var named []int64
	number := regexp.MustCompile(`\d[\d,]*`)
	for _, digits := range number.FindAllString(m.Limits, -1) {
		n, err := strconv.ParseInt(strings.ReplaceAll(digits, ",", ""), 10, 64)
		if err != nil {
			t.Fatal(err)
		}
		named = append(named, n)
	}
	for _, b := range bounds {
		if !slices.Contains(named, b) {
			t.Errorf("the limits of %s do not name %d: %s", method, b, m.Limits)
		}
	}
}
