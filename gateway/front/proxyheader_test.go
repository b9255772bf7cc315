package front

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
)

// header builds a PROXY protocol version 2 header.
func header(command, family byte, rest ...byte) []byte {
	b := append([]byte(proxySignature), command, family)
	return append(binary.BigEndian.AppendUint16(b, uint16(len(rest))), rest...)
}

var (
	overIPv4 = header(0x21, 0x11, 192, 0, 2, 1, 198, 51, 100, 2, 0x12, 0x34, 0, 80)
	overIPv6 = header(0x21, 0x21, append(append(bytes.Repeat([]byte{0x20}, 16), bytes.Repeat([]byte{0xfd}, 16)...), 1, 0, 0, 80, 4, 0, 1, 'x')...)
)

func TestProxyHeaders(t *testing.T) {
	for name, c := range map[string]struct {
		header []byte
		from   string // expected client address; "" = none, so the proxy's own applies
		fails  bool
	}{
		"IPv4":                  {overIPv4, "192.0.2.1:4660", false},
		"IPv6 and more":         {overIPv6, "[2020:2020:2020:2020:2020:2020:2020:2020]:256", false},
		"IPv4 as IPv6":          {header(0x21, 0x21, append(append(make([]byte, 10), 0xff, 0xff, 192, 0, 2, 1), append(make([]byte, 16), 0, 1, 0, 2)...)...), "192.0.2.1:1", false},
		"local":                 {header(0x20, 0), "", false},
		"local with an address": {header(0x20, 0x11, overIPv4[proxyHead:]...), "", false},
		"unspecified":           {header(0x21, 0, 1, 2, 3), "", false},
		"a local socket":        {header(0x21, 0x31, make([]byte, 216)...), "", false},
		"UDP":                   {header(0x21, 0x12, overIPv4[proxyHead:]...), "", true},
		"version 3":             {header(0x31, 0x11, overIPv4[proxyHead:]...), "", true},
		"another command":       {header(0x22, 0x11, overIPv4[proxyHead:]...), "", true},
		"short":                 {header(0x21, 0x11, overIPv4[proxyHead:len(overIPv4)-1]...), "", true},
		"long":                  {header(0x21, 0x11, make([]byte, maxProxy)...), "", true},
		"something else":        {[]byte(strings.Repeat("\r\n", 20)), "", true},
	} {
		// The header arrives one byte at a time, and the bytes after it must stay unread.
		in := io.MultiReader(iotest.OneByteReader(bytes.NewReader(c.header)), strings.NewReader("rest"))
		e, err := readProxy(in)
		if (err != nil) != c.fails || err != nil && !errors.Is(err, errProxyHeader) {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if got := e.from; err == nil && c.from != "" && got != netip.MustParseAddrPort(c.from) || c.from == "" && got.IsValid() {
			t.Errorf("%s is from %v", name, got)
		}
		if rest, _ := io.ReadAll(in); !c.fails && string(rest) != "rest" {
			t.Errorf("%s: %q is left", name, rest)
		}
		for cut := range len(c.header) {
			if _, err := readProxy(bytes.NewReader(c.header[:cut])); err == nil {
				t.Errorf("%s: %d bytes of it are enough", name, cut)
			}
		}
	}
}

// A PROXY header can report that the client uses TLS to the proxy.
func TestProxiesTellOfTLS(t *testing.T) {
	for name, c := range map[string]struct {
		fields string
		secure bool
	}{
		"nothing":        {"", false},
		"TLS":            {"\x20\x00\x05\x01\x00\x00\x00\x00", true},
		"behind another": {"\x01\x00\x02h2\x20\x00\x01\x07", true},
		"in the clear":   {"\x20\x00\x05\x00\x00\x00\x00\x00", false},
		"empty":          {"\x20\x00\x00", false},
		"cut":            {"\x20\x00\x05\x01", false},
		"half a head":    {"\x20\x00", false},
	} {
		e, _, err := parseProxy(header(0x21, 0x11, append(slices.Clone(overIPv4[proxyHead:]), c.fields...)...))
		if err != nil || e.secure != c.secure || !e.from.IsValid() {
			t.Errorf("%s: %+v, %v", name, e, err)
		}
	}
}

func FuzzParseProxy(f *testing.F) {
	f.Add(overIPv4)
	f.Add(overIPv6)
	f.Add(header(0x20, 0))
	f.Fuzz(func(t *testing.T, b []byte) {
		e, need, err := parseProxy(b)
		switch {
		case err != nil:
			if need != 0 || e != (ends{}) {
				t.Fatal("an error with a result", e, need)
			}
		case need < proxyHead || need > maxProxy:
			t.Fatal("it has", need, "bytes")
		case need <= len(b):
			// The result must not depend on the bytes after the header, or on how the input is split.
			if again, _, err := parseProxy(b[:need:need]); err != nil || again != e {
				t.Fatal(again, err)
			}
			if e.from.IsValid() != e.to.IsValid() || e.from.Addr().Is4In6() {
				t.Fatal(e)
			}
		case e != (ends{}):
			t.Fatal("half a header has an address", e)
		}
	})
}
