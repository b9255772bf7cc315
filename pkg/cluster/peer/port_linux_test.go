package peer

import (
	"io"
	"testing"
	"time"

	"teahouse/pkg/base/rawio"
)

// A link relies on this to distinguish a silent peer from its own reader waiting for a CPU.
func TestAcceptedConnectionShowsUnreadInput(t *testing.T) {
	ours := authority(t, "ours")
	port := serve(t, transport(t, as(t, ours, RoleNode, "n1")))
	listener := port.Listen(speak)
	dialed, err := transport(t, as(t, ours, RoleNode, "n2")).Dial(t.Context(), speak, port.Addr().String(), Target{})
	if err != nil {
		t.Fatal(err)
	}
	defer dialed.Close()
	accepted, err := listener.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer accepted.Close()
	if _, err := io.WriteString(dialed, "ping"); err != nil {
		t.Fatal(err)
	}
	for deadline := time.Now().Add(10 * time.Second); !rawio.Readable(accepted.Conn); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("the accepting end does not see its unread input")
		}
	}
}
