package process

import "testing"

func TestCPULimit(t *testing.T) {
	const (
		v2 = "30 20 0:26 / DIR/cg rw - cgroup2 cgroup2 rw\n"
		v1 = "31 20 0:27 /docker/a DIR/cg rw - cgroup cgroup rw,cpu,cpuacct\n"
	)
	type files map[string]string
	for name, c := range map[string]struct {
		groups, mounts string
		files          files
		want           float64
	}{
		"no cgroup":           {"", "", nil, 4},
		"unlimited":           {"0::/a\n", v2, files{"cg/a/cpu.max": "max 100000\n"}, 4},
		"part of a core":      {"0::/\n", v2, files{"cg/cpu.max": "25000 100000\n"}, 0.25},
		"above the affinity":  {"0::/\n", v2, files{"cg/cpu.max": "800000 100000\n"}, 4},
		"quota of a slice":    {"0::/a/b\n", v2, files{"cg/a/b/cpu.max": "300000 100000\n", "cg/a/cpu.max": "75000 50000\n"}, 1.5},
		"version 1":           {"1:cpu,cpuacct:/docker/a\n", v1, files{"cg/cpu.cfs_quota_us": "50000\n", "cg/cpu.cfs_period_us": "100000\n"}, 0.5},
		"version 1, no quota": {"1:cpu,cpuacct:/docker/a\n", v1, files{"cg/cpu.cfs_quota_us": "-1\n", "cg/cpu.cfs_period_us": "100000\n"}, 4},
	} {
		if got := cpuLimit(fakeProc(t, c.groups, c.mounts, c.files), 4); got != c.want {
			t.Errorf("%s: %v cores, want %v", name, got, c.want)
		}
	}
}
