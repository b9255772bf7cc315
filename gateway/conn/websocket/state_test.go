package websocket

import "testing"

func TestRestoreRefuses(t *testing.T) {
	state, err := New(JSON).(*framer).MarshalBinary()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Restore(state); err != nil {
		t.Fatal(err)
	}
	for _, bad := range [][]byte{nil, {1}, state[:3], append(state, 0), {9, 0, 0, 0}, {1, 2, 0, 0}, {1, 0, 5, 0}, {1, 1, 5, 6}, {1, 1, 0xff, 0xff, 0xff, 0xff, 0x7f, 0}} {
		if f, err := Restore(bad); err == nil {
			t.Errorf("%v is taken as %+v", bad, f)
		}
	}
}

func TestRestoredOptionsAreNoOpenCall(t *testing.T) {
	state, _ := NewSplitting(Protobuf).(*framer).MarshalBinary()
	restored, err := Restore(state)
	if err != nil {
		t.Fatal(err)
	}
	if f := restored.(*framer); !f.splits || len(f.calls.open) > 0 {
		t.Errorf("splits is %v, and the open calls are %v", f.splits, f.calls.open)
	}
}
