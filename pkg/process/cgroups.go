package process

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/prometheus/procfs"
)

// cgroupDirs returns the directories of the process's cgroups for a controller, and of their ancestors, for cgroup v1 and v2.
func cgroupDirs(fs procfs.FS, controller string) (dirs []string) {
	self, err := fs.Self()
	if err != nil {
		return nil
	}
	groups, _ := self.Cgroups()
	mounts, _ := self.MountInfo()
	for _, g := range groups {
		for _, m := range mounts {
			_, controls := m.SuperOptions[controller]
			v1 := m.FSType == "cgroup" && controls && slices.Contains(g.Controllers, controller)
			v2 := m.FSType == "cgroup2" && g.HierarchyID == 0
			below, err := filepath.Rel(m.Root, g.Path) // a container mounts only its own part of the tree
			applies := v1 || v2
			if !applies || err != nil || !filepath.IsLocal(below) {
				continue
			}
			for ; below != "."; below = filepath.Dir(below) {
				dirs = append(dirs, filepath.Join(m.MountPoint, below))
			}
			dirs = append(dirs, m.MountPoint)
		}
	}
	return dirs
}

// readSetting returns the content of a cgroup's file, or "".
func readSetting(dir, name string) string {
	text, _ := os.ReadFile(filepath.Join(dir, name)) // each version has its own files
	return strings.TrimSpace(string(text))
}

// CPULimit returns how many cores the process and its children may use: those of its CPU affinity, or the lowest quota of its cgroups.
func CPULimit() float64 { return cpuLimit(procfs.DefaultMountPoint, runtime.NumCPU()) }

func cpuLimit(proc string, cores int) float64 {
	limit := float64(cores)
	fs, err := procfs.NewFS(proc)
	if err != nil {
		return limit
	}
	for _, dir := range cgroupDirs(fs, "cpu") {
		v1 := readSetting(dir, "cpu.cfs_quota_us") + " " + readSetting(dir, "cpu.cfs_period_us")
		for _, setting := range []string{v1, readSetting(dir, "cpu.max")} {
			var quota, period float64 // an unlimited quota is -1 or "max"
			if _, err := fmt.Sscan(setting, &quota, &period); err == nil && quota > 0 {
				limit = min(limit, quota/period)
			}
		}
	}
	return limit
}
