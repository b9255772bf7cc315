package cli

import (
	"context"
	"encoding/pem"
	"errors"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/admin"
	"teahouse/pkg/cluster/peer"
)

// receiver records what the commands with a FILE argument send. Its only bucket is empty.
type receiver struct {
	admin.Cluster
	queues, revoked string
	bundleErr       error
	unfinished      string // the files in the working directory while a bundle is written
}

func (r *receiver) Bundle(_ context.Context, w io.Writer) error {
	_, err := io.WriteString(w, "archive")
	files, _ := filepath.Glob("*")
	r.unfinished = strings.Join(files, " ")
	return errors.Join(err, r.bundleErr)
}

func (r *receiver) Queues(_ context.Context, file []byte, _ bool) ([]byte, error) {
	r.queues = string(file)
	return file, nil
}

func (r *receiver) Revoke(_ context.Context, serial string, _ time.Time) error {
	r.revoked = serial
	return nil
}

func (r *receiver) Objects(*http.Request) (*http.Response, error) {
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader("<ListBucketResult/>"))}, nil
}

func (r *receiver) run(stdin string, stdout io.Writer, args ...string) (stderr string, err error) {
	var messages strings.Builder
	cmd := New(func(context.Context) (admin.Cluster, error) { return r, nil })
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	cmd.SetArgs(args)
	cmd.SetIn(strings.NewReader(stdin))
	cmd.SetOut(stdout)
	cmd.SetErr(&messages)
	err = cmd.Execute()
	return messages.String(), err
}

func TestUnfinishedArchiveIsNotUnderItsName(t *testing.T) {
	t.Chdir(t.TempDir())
	var cluster receiver
	if _, err := cluster.run("", io.Discard, "bundle", "b.tgz"); err != nil || cluster.unfinished == "b.tgz" {
		t.Fatalf("a kill would leave %q: %v", cluster.unfinished, err)
	}
	if err := os.Rename("b.tgz", cluster.unfinished); err != nil { // as a kill leaves it
		t.Fatal(err)
	}
	_, err := cluster.run("", io.Discard, "bundle", "b.tgz")
	if left, _ := filepath.Glob("*"); err != nil || len(left) != 1 || left[0] != "b.tgz" {
		t.Errorf("the next run leaves %q: %v", left, err)
	}
	if _, err := cluster.run("", io.Discard, "bundle", "b.tgz"); !errors.Is(err, os.ErrExist) {
		t.Errorf("over an existing file: %v", err)
	}
}

func TestArchivesOnStandardOutput(t *testing.T) {
	t.Chdir(t.TempDir())
	var cluster receiver
	var bundle, backup, restored strings.Builder
	stderr, err := cluster.run("", &bundle, "bundle", "-")
	if err != nil || bundle.String() != "archive" || !strings.Contains(stderr, "review it") {
		t.Errorf("bundle wrote %q and the message %q: %v", &bundle, stderr, err)
	}
	stderr, err = cluster.run("", &backup, "objects", "backup", "clips", "-")
	if err != nil || backup.Len()%512 != 0 || !strings.HasPrefix(stderr, "0 objects") {
		t.Errorf("backup wrote %d bytes and the message %q: %v", backup.Len(), stderr, err)
	}
	_, err = cluster.run(backup.String(), &restored, "objects", "restore", "clips", "-")
	if err != nil || !strings.HasPrefix(restored.String(), "0 objects") {
		t.Errorf("restore wrote %q: %v", &restored, err)
	}
	if files, _ := os.ReadDir("."); len(files) > 0 {
		t.Errorf("the commands created %v", files)
	}

	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		return // the system has no pseudo-terminals
	}
	defer terminal.Close()
	if _, err := cluster.run("", terminal, "bundle", "-"); err == nil || !strings.Contains(err.Error(), "is a terminal") {
		t.Errorf("a bundle to a terminal: %v", err)
	}
}

func TestFailedArchiveLeavesNoFile(t *testing.T) {
	cluster := receiver{bundleErr: io.ErrUnexpectedEOF}
	file := filepath.Join(t.TempDir(), "bundle.tar.gz")
	for _, path := range []string{file, "-"} {
		if _, err := cluster.run("", io.Discard, "bundle", path); !errors.Is(err, io.ErrUnexpectedEOF) {
			t.Errorf("%s: %v", path, err)
		}
	}
	if _, err := os.Stat(file); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the partial file: %v", err)
	}
}

func TestFilesOnStandardInput(t *testing.T) {
	var cluster receiver
	if _, err := cluster.run("\ufeff{\"queues\": []}\r\n", io.Discard, "queues", "set", "-"); err != nil || cluster.queues != "{\"queues\": []}\n" {
		t.Errorf("the queues are %q: %v", cluster.queues, err)
	}

	authority, err := peer.NewAuthority("test")
	if err != nil {
		t.Fatal(err)
	}
	identity, err := authority.Issue(peer.RoleNode, "node-1", time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), "node-1")
	if err := identity.Write(dir); err != nil {
		t.Fatal(err)
	}
	certificate, err := os.ReadFile(filepath.Join(dir, "tls.crt"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := cluster.run(string(certificate), io.Discard, "revoke", "-"); err != nil || cluster.revoked == "" {
		t.Errorf("revoked %q: %v", cluster.revoked, err)
	}

	for _, c := range []struct{ line, stdin, want string }{
		{"queues set -", "", "only with -i"},
		{"revoke -", "", "only with -i"},
		{"objects restore clips -", "", "only with -i"},
		{"queues set -", "{\n,", "standard input: line 2"},
		{"queues set -", strings.Repeat(" ", maxQueues+1), "larger than the limit"},
		{"revoke -", string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE"})), "standard input is not the certificate"},
		{"objects restore clips -", "text", "standard input: the file is truncated"},
	} {
		var untouched receiver
		_, err := untouched.run(c.stdin, io.Discard, strings.Fields(c.line)...)
		if err == nil || !strings.Contains(err.Error(), c.want) || untouched != (receiver{}) {
			t.Errorf("%s: %v, want %q; the cluster got %+v", c.line, err, c.want, untouched)
		}
	}
}
