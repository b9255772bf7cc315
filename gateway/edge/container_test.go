package edge

import (
	"strings"
	"testing"
)

func TestRestartInAContainer(t *testing.T) {
	for _, c := range []struct {
		pid     int
		parent  string // the command line of PID 1, if that is the parent
		refused bool
	}{
		{1, "", true}, {7, "/sbin/docker-init -- teahouse-gateway", true}, {7, "/bin/sh /entrypoint.sh", true},
		{7, "", false}, {7, "/usr/lib/systemd/systemd --system", false}, {7, "teahouse-local --nodes 3", false}, {7, "bash", false},
	} {
		if err := survivable(c.pid, strings.Fields(c.parent)); (err != nil) != c.refused {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
