// Package install tests the installation guide: it runs the guide's commands in empty directories, and starts new projects there.
package install

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"
)

// patience allows for a first build on a busy machine.
const patience = 25 * time.Minute

// buildArchive returns a directory with the release archive of this platform, as version 1.2.3.
func buildArchive(t *testing.T) string {
	t.Helper()
	if _, err := os.Stat("../../../.git"); err != nil {
		t.Skip("no git history, from which a release is made")
	}
	dir := t.TempDir()
	run(t, "../../..", []string{"SBOM=no"}, "bash", "deploy/tools/release.sh", "1.2.3", dir, runtime.GOOS+"/"+runtime.GOARCH)
	return dir
}

func TestReleaseArchive(t *testing.T) {
	dir := buildArchive(t)
	withoutGo := t.TempDir()
	for _, program := range []string{"curl", "tar", "gzip"} {
		path, err := exec.LookPath(program)
		if err == nil {
			err = os.Symlink(path, filepath.Join(withoutGo, program))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	names := strings.NewReplacer(
		"https://github.com/OWNER/REPOSITORY/releases/download/vVERSION", "file://"+dir,
		"VERSION-linux-amd64", "1.2.3-"+runtime.GOOS+"-"+runtime.GOARCH,
	)
	if banner := follow(t, "From a release archive", names, dir, []string{"PATH=" + withoutGo}); strings.Contains(banner, "go run") {
		t.Errorf("an installed program advises go run:\n%s", banner)
	}
	for _, file := range []string{"teahouse-node", "teahouse-gateway", "deploy/docs/en/guides/install.md", "pkg/wire/PROTOCOL.md", "pkg/wire/wirepb/envelope.proto"} {
		if _, err := os.Stat(filepath.Join(dir, file)); err != nil {
			t.Error(err)
		}
	}
	if packed := run(t, dir, nil, "bash", "-ec", "tar -tzf teahouse-client-*.tgz"); !strings.Contains(packed, "package/dist/worker.js") {
		t.Errorf("the npm package has only:\n%s", packed)
	}
	startScriptProjects(t, dir)
}

func run(t *testing.T, dir string, env []string, program string, args ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir, cmd.Env, cmd.Stderr = dir, append(os.Environ(), env...), t.Output()
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", program, strings.Join(args, " "), err, out)
	}
	return strings.TrimSpace(string(out))
}

// commands returns the two command blocks of a section of the guide, as submatches.
func commands(t *testing.T, heading string, names *strings.Replacer) [][]string {
	t.Helper()
	guide, err := os.ReadFile("../../docs/en/guides/install.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(names.Replace(string(guide)), "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	blocks := regexp.MustCompile("(?s)```bash\n(.*?)\n```").FindAllStringSubmatch(section, -1)
	if len(blocks) != 2 {
		t.Fatalf("the section %q has %d command blocks, want 2", heading, len(blocks))
	}
	return blocks
}

// follow runs the two command blocks of a section of the guide: the first starts a cluster, and the
// second must end in a clean audit. It returns what the cluster printed when it started.
func follow(t *testing.T, heading string, names *strings.Replacer, dir string, env []string) string {
	t.Helper()
	blocks := commands(t, heading, names)
	env = append(env, "XDG_CACHE_HOME="+t.TempDir()) // for the cluster's state file
	banner := startCluster(t, dir, env, blocks[0][1])
	checkAudit(t, run(t, dir, env, "bash", "-ec", blocks[1][1]))
	return banner
}

func checkAudit(t *testing.T, report string) {
	t.Helper()
	if !regexp.MustCompile(`(?m)^audit +clean$`).MatchString(report) {
		t.Errorf("the audit is not clean:\n%s", report)
	}
}

// startCluster runs a script whose last command starts a cluster, until the test ends. It returns what the cluster printed when it started.
func startCluster(t *testing.T, dir string, env []string, script string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	cluster := exec.CommandContext(ctx, "bash", "-ec", script+" --listen 127.0.0.1:0")
	cluster.Dir, cluster.Env, cluster.Stderr = dir, append(os.Environ(), env...), t.Output()
	cluster.SysProcAttr, cluster.WaitDelay = &syscall.SysProcAttr{Setpgid: true}, time.Minute
	cluster.Cancel = func() error { return syscall.Kill(-cluster.Process.Pid, syscall.SIGTERM) }
	out, err := cluster.StdoutPipe()
	if err == nil {
		err = cluster.Start()
	}
	if err != nil {
		cancel()
		t.Fatal(err)
	}
	t.Cleanup(func() {
		cancel()
		cluster.Wait()
	})
	var banner strings.Builder
	for lines := bufio.NewScanner(out); !strings.Contains(banner.String(), "Ctrl-C"); { // the banner's last line
		if !lines.Scan() {
			t.Fatalf("the cluster did not start:\n%s", &banner)
		}
		fmt.Fprintln(&banner, lines.Text())
	}
	return banner.String()
}
