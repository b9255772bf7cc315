package systest

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore/blobstoretest"
)

// TestS3Clients runs rclone and s3cmd at their defaults through a gateway. Each gets only the endpoint and the keys,
// in an otherwise empty environment, so neither looks for credentials elsewhere.
func TestS3Clients(t *testing.T) {
	slow(t)
	for _, program := range []string{"rclone", "s3cmd"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("SKIPPED: real S3 clients are NOT tested: %v", err)
		}
	}
	t.Parallel()
	data := t.TempDir()
	state := lossy{t, start(t, cluster.Config{Nodes: 1, Data: data, MinFree: 1 << 20}), data}.state()
	admin := operator.Buckets{Ask: operate(t, state).Objects}
	key, err := admin.MakeKey(t.Context(), "films", false)
	must(t, err)
	observer, err := minio.New(state.Address, &minio.Options{Creds: credentials.NewStaticV4(key.Access, key.Secret, "")})
	must(t, err)

	for _, c := range []struct {
		program, root, config          string
		list, sync, copy, move, remove string
	}{
		{
			"rclone", "remote:rclone/", "[remote]\ntype = s3\nprovider = Other\nendpoint = http://%s\naccess_key_id = %s\nsecret_access_key = %s\n",
			"ls", "sync", "copy", "move", "delete",
		},
		{
			"s3cmd", "s3://s3cmd/", "[default]\nhost_base = %[1]s\nhost_bucket = %[1]s\nuse_https = False\naccess_key = %s\nsecret_key = %s\n",
			"ls --recursive", "sync --delete-removed", "cp --recursive", "mv --recursive", "del --recursive",
		},
	} {
		t.Run(c.program, func(t *testing.T) {
			must(t, admin.Set(t.Context(), store.Bucket{Name: c.program, Owner: "films"}))
			home, source, target := t.TempDir(), t.TempDir(), t.TempDir()
			config := filepath.Join(home, "config")
			must(t, os.WriteFile(config, fmt.Appendf(nil, c.config, state.Address, key.Access, key.Secret), 0o600))
			run := func(command string, args ...string) string {
				t.Helper()
				cmd := exec.CommandContext(t.Context(), c.program, slices.Concat([]string{"--config", config}, strings.Fields(command), args)...)
				cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + home, "LC_ALL=C.UTF-8", "AWS_EC2_METADATA_DISABLED=true"}
				out, err := cmd.CombinedOutput()
				if err != nil || bytes.Contains(out, []byte("ERROR")) {
					t.Fatalf("%s %q: %v\n%s", command, args, err, out)
				}
				return string(out)
			}
			// s3cmd uploads in parts above 15 MiB.
			files := map[string][]byte{"empty": {}, "dir/茶 1+1%.txt": []byte("tea"), "large": blobstoretest.Content(1, 16<<20), "stale": []byte("x")}
			holds := func(prefixes ...string) {
				t.Helper()
				var got, want []string
				for o := range observer.ListObjects(t.Context(), c.program, minio.ListObjectsOptions{Recursive: true}) {
					must(t, o.Err)
					got = append(got, o.Key)
				}
				for _, prefix := range prefixes {
					for name := range files {
						want = append(want, prefix+name)
					}
				}
				if slices.Sort(want); !slices.Equal(got, want) {
					t.Fatalf("the bucket has %q, want %q", got, want)
				}
			}
			must(t, os.Mkdir(filepath.Join(source, "dir"), 0o700))
			for name, content := range files {
				must(t, os.WriteFile(filepath.Join(source, name), content, 0o600))
			}
			run(c.sync, source+"/", c.root+"a/")
			holds("a/")
			delete(files, "stale")
			must(t, os.Remove(filepath.Join(source, "stale")))
			run(c.sync, source+"/", c.root+"a/")
			run(c.copy, c.root+"a/", c.root+"b/")
			holds("a/", "b/")
			run(c.move, c.root+"b/", c.root+"c/")
			holds("a/", "c/")

			// Read the moved copies back after a backup and a restore.
			var backup bytes.Buffer
			_, err := admin.Backup(t.Context(), c.program, &backup)
			must(t, err)
			run(c.remove, c.root+"a/")
			run(c.remove, c.root+"c/")
			holds()
			_, err = admin.Restore(t.Context(), c.program, &backup)
			must(t, err)
			listing := run(c.list, c.root+"c/")
			run(c.sync, c.root+"c/", target+"/")
			for name, want := range files {
				if got, err := os.ReadFile(filepath.Join(target, name)); err != nil || !bytes.Equal(got, want) || !strings.Contains(listing, name) {
					t.Errorf("%s: %d of %d bytes, %v; listing:\n%s", name, len(got), len(want), err, listing)
				}
			}
		})
	}
}
