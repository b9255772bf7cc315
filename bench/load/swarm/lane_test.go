package swarm

import (
	"strings"
	"testing"
)

func TestUnknownQueueIsNamedAsTyped(t *testing.T) {
	for mode, want := range map[string]string{"": `"nope"`, "long": `"nope/long"`} {
		if err := new(lane).adopt(nil, Config{Queue: "nope", Mode: mode}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %s: %v", want, err)
		}
	}
}
