package address

import (
	"net"
	"strings"
	"testing"
)

// TestAdvertised: every valid name of a machine is accepted, and the result can be dialled with a port.
func TestAdvertised(t *testing.T) {
	for in, want := range map[string]string{
		"":                    "",
		"node-1":              "node-1",
		"node-1.example.com":  "node-1.example.com",
		"node-1.example.com.": "node-1.example.com.",
		"n_1.svc":             "n_1.svc",
		"1st":                 "1st",
		"10.0.0.7.example":    "10.0.0.7.example",
		"10.0.0.7":            "10.0.0.7",
		"::1":                 "::1",
		"[::1]":               "::1",
		"2001:db8::7":         "2001:db8::7",
		"[2001:db8::7]":       "2001:db8::7",
		"fe80::7%eth0":        "fe80::7%eth0",
		"[fe80::7%eth0]":      "fe80::7%eth0",
		"::ffff:10.0.0.7":     "::ffff:10.0.0.7",
	} {
		got, err := Advertised(in)
		if err != nil || got != want {
			t.Errorf("%q is %q, %v, want %q", in, got, err, want)
			continue
		}
		if host, port, err := net.SplitHostPort(net.JoinHostPort(got, "1")); err != nil || host != want || port != "1" {
			t.Errorf("%q with a port is %q, %q, %v", in, host, port, err)
		}
	}
	for in, says := range map[string]string{
		"10.0.0.7:7000":          "with --link",
		"node-1:7000":            "with --link",
		"[::1]:7000":             "with --link",
		"node-1:":                "with --link",
		":7000":                  "with --link",
		"0.0.0.0":                "cannot connect to that",
		"::":                     "cannot connect to that",
		"[::]":                   "cannot connect to that",
		"224.0.0.1":              "cannot connect to that",
		"[10.0.0.7]":             "not an IPv6 address",
		"[node-1]":               "not an IPv6 address",
		"[]":                     "not an IPv6 address",
		"[::1":                   "want a host name",
		"::1]":                   "want a host name",
		"10.0.0":                 "want a host name",
		"10.0.0.700":             "want a host name",
		"10.0.0.0/8":             "want a host name",
		"http://node-1":          "want",
		"node 1":                 "want a host name",
		" node-1":                "want a host name",
		"-node":                  "want a host name",
		"a..b":                   "want a host name",
		"b\u00fcro":              "want a host name",
		strings.Repeat("a", 300): "want a host name",
	} {
		if got, err := Advertised(in); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%q is %q, %v, want an error with %q", in, got, err, says)
		}
	}
}

func TestLoopback(t *testing.T) {
	for address, want := range map[string]bool{
		"127.0.0.1:1": true, "127.8.8.8:1": true, "localhost:1": true, "[::1]:1": true, "[::ffff:127.0.0.1]:1": true,
		"10.0.0.1:1": false, "[fe80::1%lo]:1": false, "node-1:1": false, "": false, "127.0.0.1": false,
	} {
		if got := Loopback(address); got != want {
			t.Errorf("%q: %v", address, got)
		}
	}
}
