package systest

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore/blobstoretest"
)

// project stores files in the cluster with an S3 client, and records the acknowledged uploads.
type project struct {
	lossy
	*minio.Client
	admin operator.Buckets

	mu     sync.Mutex
	next   int
	kept   map[string]int // seed of each stored file's content, by name
	failed int
}

func newProject(l lossy) *project {
	l.Helper()
	now := l.state()
	p := &project{lossy: l, admin: operator.Buckets{Ask: operate(l.T, now).Objects}, kept: make(map[string]int)}
	ctx := l.Context()
	for _, name := range []string{"clips", "copies"} {
		if err := p.admin.Set(ctx, store.Bucket{Name: name, Owner: "films"}); err != nil {
			l.Fatal(err)
		}
	}
	key, err := p.admin.MakeKey(ctx, "films", false)
	if err != nil {
		l.Fatal(err)
	}
	p.Client, err = minio.New(now.Address, &minio.Options{Creds: credentials.NewStaticV4(key.Access, key.Secret, "")})
	if err != nil {
		l.Fatal(err)
	}
	return p
}

func clip(seed int) []byte {
	size := 1000 + seed*7919%300_000
	if seed%7 == 0 {
		size = 11<<20 + seed // large enough for a multipart upload
	}
	return blobstoretest.Content(uint64(seed), size)
}

// put uploads one more file, sometimes overwriting an earlier one.
func (p *project) put(ctx context.Context) error {
	p.mu.Lock()
	p.next++
	seed := p.next
	p.mu.Unlock()
	name, data := fmt.Sprintf("evening %d/%d.webm", seed%3, seed), clip(seed)
	_, err := p.PutObject(ctx, "clips", name, bytes.NewReader(data), int64(len(data)), minio.PutObjectOptions{ContentType: "video/webm", PartSize: 5 << 20})
	p.mu.Lock()
	defer p.mu.Unlock()
	if err != nil {
		p.failed++
		return err
	}
	p.kept[name] = seed
	return nil
}

func (p *project) audit(what, bucket string) {
	p.Helper()
	p.mu.Lock()
	kept := make(map[string]int, len(p.kept))
	for name, seed := range p.kept {
		kept[name] = seed
	}
	p.mu.Unlock()
	began, read := time.Now(), 0
	for name, seed := range kept {
		o, err := p.GetObject(p.Context(), bucket, name, minio.GetObjectOptions{})
		if err != nil {
			p.Fatal(err)
		}
		got, err := io.ReadAll(o)
		o.Close()
		if err != nil || !bytes.Equal(got, clip(seed)) {
			p.Errorf("%s: %s was acknowledged, and is not there: %d bytes, %v", what, name, len(got), err)
		}
		read += len(got)
	}
	p.Logf("%s: %d files, %.1f MB in %v; %d puts were refused", what, len(kept), float64(read)/1e6, time.Since(began).Round(time.Millisecond), p.failed)
}

// TestBucketsSurvive kills the nodes in turn during uploads and downloads. No acknowledged file is lost, and readers see no error.
func TestBucketsSurvive(t *testing.T) {
	slow(t)
	t.Parallel()
	data := t.TempDir()
	p := newProject(lossy{t, start(t, cluster.Config{Nodes: 3, Data: data, MinFree: 1 << 20}), data})
	ctx := t.Context()
	for range 8 {
		if err := p.put(ctx); err != nil {
			t.Fatal(err)
		}
	}
	p.audit("at first", "clips")
	long := blobstoretest.Content(1, 40<<20)
	if _, err := p.PutObject(ctx, "copies", "long", bytes.NewReader(long), int64(len(long)), minio.PutObjectOptions{DisableMultipart: true}); err != nil {
		t.Fatal(err)
	}

	for _, node := range []string{"node-2", "node-3", "node-1"} {
		download, err := p.GetObject(ctx, "copies", "long", minio.GetObjectOptions{})
		must(t, err)
		defer download.Close()
		var got bytes.Buffer
		putting(t, 4, p.put, func() {
			_, err = io.CopyN(&got, download, 1<<20)
			must(t, err)
			p.kill(node)
			if _, err := io.Copy(&got, download); err != nil || !bytes.Equal(got.Bytes(), long) {
				t.Errorf("a download while %s dies: %d of %d bytes, %v", node, got.Len(), len(long), err)
			}
			p.audit(node+" is dead", "clips")
		})
		putting(t, 2, p.put, func() {
			p.start(node)
			p.whole()
		})
	}
	p.audit("all are back", "clips")

	// Restore a bucket from its backup.
	p.admin.Ask = operate(t, p.state()).Objects // the nodes have other addresses now
	var file bytes.Buffer
	saved, err := p.admin.Backup(ctx, "clips", &file)
	if err != nil || saved.Objects < len(p.kept) {
		t.Fatalf("%+v, %v", saved, err)
	}
	if _, err := p.admin.Restore(ctx, "copies", bytes.NewReader(file.Bytes()[:file.Len()/2])); err == nil {
		t.Error("half of a backup counts as all")
	}
	if back, err := p.admin.Restore(ctx, "copies", &file); err != nil || back != saved {
		t.Fatalf("%+v of %+v are back, %v", back, saved, err)
	}
	p.audit("from the backup", "copies")
	if left, err := filepath.Glob(filepath.Join(data, "node-*", "objects", "*", "*.tmp")); err != nil || len(left) > 0 {
		t.Logf("killed nodes have left %d files that are deleted in an hour", len(left))
	}
}
