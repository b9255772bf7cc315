package peer

import (
	"errors"
	"net"
	"testing"
	"time"
)

func TestProbe(t *testing.T) {
	a := authority(t, "ours")
	cfg := as(t, a, RoleNode, "n1")
	cfg.Server, cfg.HandshakeTimeout = "n1-disk", time.Minute
	cfg.Admit = func(Peer) error { t.Error("a probe asked for admission"); return errors.New("no") }
	original, duplicate := transport(t, cfg), transport(t, cfg)
	port := serve(t, original)
	if got, presence := duplicate.Probe(t.Context(), port.Addr().String()); presence != Answered || got.Server != "n1-disk" || got.Run != original.Run() {
		t.Errorf("a process of the same name: %v, %+v", presence, got)
	}

	foreign := serve(t, transport(t, as(t, authority(t, "theirs"), RoleNode, "n1")))
	if _, presence := duplicate.Probe(t.Context(), foreign.Addr().String()); presence != Absent {
		t.Errorf("another cluster: %v", presence)
	}

	paused, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	cfg.HandshakeTimeout = 20 * time.Millisecond
	if _, presence := transport(t, cfg).Probe(t.Context(), paused.Addr().String()); presence != Silent {
		t.Errorf("a paused process: %v", presence)
	}
	paused.Close()
	if _, presence := duplicate.Probe(t.Context(), paused.Addr().String()); presence != Absent {
		t.Errorf("a closed port: %v", presence)
	}
}
