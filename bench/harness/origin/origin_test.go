package origin

import (
	"errors"
	"net"
	"syscall"
	"testing"
)

// Each dialer takes the next source address and keeps it. The addresses wrap around.
func TestInTurns(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	var from Addresses
	if err := from.Set("127.1.2.0/31"); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"127.1.2.0", "127.1.2.1", "127.1.2.0"} {
		dial := from.Dialer()
		for range 2 {
			c, err := dial(t.Context(), ln.Addr().String())
			if errors.Is(err, syscall.EADDRNOTAVAIL) {
				t.Skip("this system has not all of 127.0.0.0/8: ", err)
			}
			if err != nil {
				t.Fatal(err)
			}
			c.Close()
			seen, err := ln.Accept()
			if err != nil {
				t.Fatal(err)
			}
			seen.Close()
			if got := seen.RemoteAddr().(*net.TCPAddr).IP.String(); got != want {
				t.Errorf("it comes from %s, want %s", got, want)
			}
		}
	}
}

func TestSet(t *testing.T) {
	for text, want := range map[string]string{
		"127.1.0.9/24": "127.1.0.0/24", "127.0.0.9": "127.0.0.9/32", "": "", "x": "", "::1/64": "", "10.0.0.0/7": "",
	} {
		var from Addresses
		if err := from.Set(text); (err == nil) != (want != "") || from.String() != want {
			t.Errorf("%q: %v, %q, want %q", text, err, from.String(), want)
		}
	}
	if new(Addresses).next().IsValid() || (*Addresses)(nil).next().IsValid() {
		t.Error("an address although none was given")
	}
}
