package objects

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/blobstoretest"
)

// Four of five nodes stop before any repair, so they include all holders of some objects.
func TestStoppingNodesLeaveACopy(t *testing.T) {
	w := newTown(t, 5)
	objects := w.fill(20, 1)
	w.repair(1)
	for i, name := range w.names[:4] {
		s, staying := w.nodes[name], w.names[i+1:]
		s.cfg.Stopping = func() bool { return true }
		if i == 3 {
			w.full["node-5"] = true
			if err := s.Secure(t.Context(), staying); !errors.Is(err, blobstore.ErrFull) {
				t.Errorf("without room for a copy: %v", err)
			}
			w.full["node-5"] = false
		}
		if err := s.Secure(t.Context(), staying); err != nil {
			t.Fatal(err)
		}
		w.leave(name, true)
	}
	w.audit("after the stops", objects)
}

func TestStoppingNodeConfirmsNoWrite(t *testing.T) {
	w := newTown(t, 3)
	for _, name := range w.names[:2] {
		w.nodes[name].cfg.Stopping = func() bool { return true }
	}
	data := blobstoretest.Content(1, 100)
	if err := w.nodes["node-3"].Put(t.Context(), blobstore.Sum(data), 100, bytes.NewReader(data)); err == nil {
		t.Error("a write counts on nodes that are stopping")
	}
}

func TestRestartCopiesNoObject(t *testing.T) {
	w := newTown(t, 5)
	objects := w.fill(10, 1)
	if err := w.nodes["node-1"].Secure(t.Context(), slices.Clone(w.names[1:])); err != nil {
		t.Fatal(err)
	}
	w.placed("after the stop", objects)
}
