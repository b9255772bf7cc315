package cluster

import (
	"strings"
	"testing"

	"teahouse/node/host"
)

func TestPausedMatchesWarnAndStopNoRollout(t *testing.T) {
	leader := host.Status{Replicas: []host.GroupStatus{{Group: 1, Serving: true, Paused: 2}, {Group: 2, Serving: true, Paused: 1}}}
	follower := host.Status{Replicas: []host.GroupStatus{{Group: 1, Paused: 2}}}
	got := warnings(map[string]host.Status{"a": leader, "b": follower})
	if len(got) != 1 || !strings.HasPrefix(got[0], "3 matches remain paused") || defect("a", leader) != "" {
		t.Errorf("warnings %q, defect %q", got, defect("a", leader))
	}
}

func TestWithdrawnTablesWarn(t *testing.T) {
	got := warnings(map[string]host.Status{"a": {Replicas: []host.GroupStatus{{Group: 3, Withdrawn: "quiz version 2 (1 open)"}}}})
	if len(got) != 1 || !strings.Contains(got[0], "quiz version 2 (1 open) on shard 3") || !strings.HasSuffix(got[0], "--reason TEXT") {
		t.Errorf("%q", got)
	}
}

func TestIncompatibleTablesNameBothRemedies(t *testing.T) {
	got := defect("a", host.Status{Replicas: []host.GroupStatus{{Group: 1, Incompatible: 1}}})
	if !strings.Contains(got, "roll back") || !strings.Contains(got, "admin end-table") {
		t.Error(got)
	}
}
