package target

import (
	"strings"
	"testing"
)

func TestCheck(t *testing.T) {
	for _, bad := range []Target{{}, {Addr: "here"}, {Addr: "ftp://here"}, {DB: "sqlite:x"}} {
		if bad.Check("swarm") == nil {
			t.Errorf("%+v is accepted", bad)
		}
	}
	if err := (Target{}).Check("swarm"); err == nil || !strings.Contains(err.Error(), "--addr") || !strings.Contains(err.Error(), "--state") {
		t.Errorf("it does not say what to do: %v", err)
	}
	for _, good := range []Target{{State: "x"}, {Addr: "h:1"}, {Addr: "[::1]:7700"}, {Addr: "ws://h,wss://i"}} {
		if err := good.Check("swarm"); err != nil {
			t.Error(err)
		}
	}
	if addr, db, err := (Target{Addr: "h:1", DB: "d"}).Find(); addr != "h:1" || db != "d" || err != nil {
		t.Error(addr, db, err)
	}
}
