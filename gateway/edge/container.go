package edge

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// checkSurvivable rejects a hot restart whose new process would be killed when this one exits. The kernel kills every process
// of a container once its PID 1 has exited.
func (e *Edge) checkSurvivable() error {
	var initArgs []string
	if os.Getppid() == 1 && e.cfg.Before == nil { // skip the check after an earlier hot restart, which the container has survived
		text, _ := os.ReadFile("/proc/1/cmdline") // text is empty if the file does not exist
		initArgs = strings.Split(strings.TrimRight(string(text), "\x00"), "\x00")
	}
	return survivable(os.Getpid(), initArgs)
}

// survivable returns an error if the exit of process pid would stop its container, and so kill a hot-restart successor. initArgs
// is the command line of PID 1 if that is the process's parent.
func survivable(pid int, initArgs []string) error {
	const advice = "so its exit would stop the container and the new process; start a new container and stop this one with SIGTERM instead"
	if pid == 1 {
		return fmt.Errorf("hot restart refused: the gateway is PID 1, %s", advice)
	}
	if len(initArgs) < 2 { // PID 1 was given no command to wait for
		return nil
	}
	wrappers := []string{"tini", "tini-static", "docker-init", "dumb-init", "catatonit", "podman-init", "sh", "ash", "bash", "dash"}
	if name := filepath.Base(initArgs[0]); slices.Contains(wrappers, name) {
		return fmt.Errorf("hot restart refused: PID 1 (%s) waits for the gateway, %s", name, advice)
	}
	return nil
}
