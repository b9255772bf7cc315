// Package objects benchmarks the object store with an S3 client through a gateway, and compares it with a net/http file server.
//
//	r, err := objects.Run(ctx, objects.Config{Executable: executable})
//
// One client downloads from both alternately and discards the data, so only the path from disk to socket differs.
// Only bench imports it.
package objects

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"teahouse/bench/harness/cpu"
	"teahouse/bench/harness/fresh"
	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/base/durable"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore/blobstoretest"
	"teahouse/pkg/store/blobstore/folder"
)

// Config is what to measure.
type Config struct {
	Executable string // this program, which also runs as the nodes
	Nodes      int
	Size       int64 // size of the large object, in bytes
	Rounds     int   // downloads of the large object from each server
	Small      int   // objects of SmallSize bytes
	SmallSize  int
	Workers    int  // concurrent clients for the small objects
	Repair     bool // at the end, wipe a node's disk and measure the repair
}

// Result holds the measurements. Rates are in bytes per second unless noted.
type Result struct {
	Put      float64      `json:"put"`    // multipart upload of the large object
	Get      []float64    `json:"get"`    // download through a gateway, per round
	File     []float64    `json:"file"`   // download from the file server, per round
	GetCPU   float64      `json:"getCPU"` // CPU seconds for all downloads, including the client
	FileCPU  float64      `json:"fileCPU"`
	SmallPut float64      `json:"smallPut"` // objects per second
	SmallGet float64      `json:"smallGet"`
	Size     int64        `json:"size"`
	Small    int          `json:"small"`
	Lost     folder.Usage `json:"lost"`     // data on the wiped disk
	Repaired float64      `json:"repaired"` // seconds from the wiped node's restart until it had as many objects as before; 0 = not measured
}

func median(of []float64) float64 {
	all := slices.Sorted(slices.Values(of))
	if len(all) == 0 {
		return 0
	}
	return all[len(all)/2]
}

// Print writes the result as text.
func (r Result) Print(w io.Writer) error {
	ratios := make([]float64, len(r.Get))
	for i := range r.Get {
		ratios[i] = r.Get[i] / r.File[i]
	}
	_, err := fmt.Fprintf(w, `one object of %.0f MB: upload %.0f MB/s
download %.0f MB/s, net/http file server %.0f MB/s: %.0f %% (ratios of %d pairs: %.2f)
CPU time per GB: %.2f s, file server %.2f s (both include the client)
small objects: %.0f uploads/s, %.0f downloads/s
`, float64(r.Size)/1e6, r.Put/1e6, median(r.Get)/1e6, median(r.File)/1e6, 100*median(ratios), len(ratios), ratios,
		r.GetCPU*1e9/float64(r.Size)/float64(len(r.Get)), r.FileCPU*1e9/float64(r.Size)/float64(len(r.File)), r.SmallPut, r.SmallGet)
	if err == nil && r.Repaired > 0 {
		_, err = fmt.Fprintf(w, "repair of a wiped disk: %d pieces, %.0f MB in %.1f s, %.1f MB/s\n",
			r.Lost.Objects, float64(r.Lost.Bytes)/1e6, r.Repaired, float64(r.Lost.Bytes)/1e6/r.Repaired)
	}
	return err
}

// Run starts a cluster and runs the benchmark on it.
func Run(ctx context.Context, cfg Config) (r Result, err error) {
	dir, removeDir, err := durable.TempDir("objects")
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, removeDir()) }()
	c, err := fresh.Start(ctx, dir, cluster.Config{Executable: cfg.Executable, Nodes: cfg.Nodes})
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()
	client, err := open(ctx, c.State)
	if err != nil {
		return r, err
	}
	r.Size, r.Small = cfg.Size, cfg.Small

	name := filepath.Join(dir, "file")
	if err := write(name, cfg.Size); err != nil {
		return r, err
	}
	began := time.Now()
	if _, err := client.FPutObject(ctx, bucket, "large", name, minio.PutObjectOptions{PartSize: 64 << 20, NumThreads: 2}); err != nil {
		return r, err
	}
	r.Put = float64(cfg.Size) / time.Since(began).Seconds()

	plain, stop, err := serve(dir)
	if err != nil {
		return r, err
	}
	defer stop()
	signed, err := client.PresignedGetObject(ctx, bucket, "large", time.Hour, url.Values{})
	if err != nil {
		return r, err
	}
	for range cfg.Rounds {
		for _, one := range []struct {
			from string
			to   *[]float64
			cpu  *float64
		}{{signed.String(), &r.Get, &r.GetCPU}, {plain, &r.File, &r.FileCPU}} {
			before, err := used(c.State)
			if err != nil {
				return r, err
			}
			speed, err := download(ctx, one.from, cfg.Size)
			if err != nil {
				return r, err
			}
			after, err := used(c.State)
			if err != nil {
				return r, err
			}
			*one.to = append(*one.to, speed)
			*one.cpu += (after - before).Seconds()
		}
	}
	small := blobstoretest.Content(1, cfg.SmallSize)
	if r.SmallPut, err = each(cfg, func(i int) error {
		_, err := client.PutObject(ctx, bucket, fmt.Sprint("small/", i), bytes.NewReader(small), int64(len(small)), minio.PutObjectOptions{})
		return err
	}); err != nil {
		return r, err
	}
	r.SmallGet, err = each(cfg, func(i int) error {
		o, err := client.GetObject(ctx, bucket, fmt.Sprint("small/", i), minio.GetObjectOptions{})
		if err != nil {
			return err
		}
		defer o.Close()
		n, err := io.Copy(io.Discard, o)
		if err == nil && n != int64(len(small)) {
			err = fmt.Errorf("%d bytes of %d", n, len(small))
		}
		return err
	})
	if err == nil && cfg.Repair {
		r.Lost, r.Repaired, err = repair(ctx, c.File)
	}
	return r, err
}

// repair wipes a node and waits until it stores as many objects as before.
func repair(ctx context.Context, stateFile string) (lost folder.Usage, seconds float64, err error) {
	const name = "node-1"
	control, err := cluster.Open(stateFile)
	if err != nil {
		return lost, 0, err
	}
	keeps := func() (folder.Usage, error) {
		var page struct{ Objects folder.Usage }
		state, err := control.State(ctx)
		for _, p := range state.Processes {
			if p.Name == name {
				err = state.Pages().Read(ctx, p.Addresses["status"], &page)
			}
		}
		return page.Objects, err
	}
	if lost, err = keeps(); err == nil && lost.Objects == 0 {
		err = fmt.Errorf("%s stores no object, so there is nothing to repair; use --nodes 3, or raise --small", name)
	}
	if err == nil {
		err = control.Wipe(ctx, name)
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute+time.Duration(lost.Bytes>>20)*time.Second) // allows 1 MiB/s; repairs are eight times as fast
	defer cancel()
	began := time.Now()
	if err == nil {
		err = control.Start(ctx, name)
	}
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for now := (folder.Usage{}); err == nil; <-tick.C { // the loop ends with ctx, because keeps() then returns an error
		if now, err = keeps(); err == nil && now.Objects >= lost.Objects {
			return lost, time.Since(began).Seconds(), nil
		}
	}
	return lost, 0, err
}

const bucket = "bench"

// open creates a bucket and returns a client with a key for it.
func open(ctx context.Context, state cluster.State) (*minio.Client, error) {
	links, err := state.Operator()
	if err != nil {
		return nil, err
	}
	admin := operator.Buckets{Ask: links.Objects}
	if err := admin.Set(ctx, store.Bucket{Name: bucket, Owner: "bench"}); err != nil {
		return nil, err
	}
	key, err := admin.MakeKey(ctx, "bench", false)
	if err != nil {
		return nil, err
	}
	first, _, _ := strings.Cut(state.Address, ",")
	return minio.New(first, &minio.Options{Creds: credentials.NewStaticV4(key.Access, key.Secret, "")})
}

// used returns the total CPU time of the cluster and this process.
func used(state cluster.State) (time.Duration, error) {
	sum := cpu.Self()
	for _, p := range state.Processes {
		one, err := cpu.Process(p.PID)
		if err != nil {
			return 0, err
		}
		sum += one
	}
	return sum, nil
}

func write(name string, size int64) error {
	f, err := os.Create(name)
	if err != nil {
		return err
	}
	some := blobstoretest.Content(1, 1<<20)
	for left := size; left > 0 && err == nil; left -= int64(len(some)) {
		_, err = f.Write(some[:min(left, int64(len(some)))])
	}
	return errors.Join(err, f.Close())
}

// serve starts the plain file server.
func serve(dir string) (address string, stop func(), err error) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", nil, err
	}
	server := &http.Server{Handler: http.FileServer(http.Dir(dir)), ReadHeaderTimeout: time.Minute}
	ended := make(chan struct{})
	go func() { defer close(ended); server.Serve(ln) }()
	return "http://" + ln.Addr().String() + "/file", func() { server.Close(); <-ended }, nil
}

func download(ctx context.Context, from string, size int64) (speed float64, err error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, from, nil)
	if err != nil {
		return 0, err
	}
	began := time.Now()
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		return 0, err
	}
	defer resp.Body.Close()
	got, buf := int64(0), make([]byte, 1<<20)
	for {
		n, err := resp.Body.Read(buf)
		got += int64(n)
		if err == io.EOF {
			break
		}
		if err != nil {
			return 0, err
		}
	}
	if got != size {
		return 0, fmt.Errorf("%s: %d bytes of %d", resp.Status, got, size)
	}
	return float64(size) / time.Since(began).Seconds(), nil
}

// each calls do for each small object on cfg.Workers goroutines, and returns the calls per second.
func each(cfg Config, do func(i int) error) (rate float64, err error) {
	var next atomic.Int64
	var working sync.WaitGroup
	errs := make([]error, cfg.Workers)
	began := time.Now()
	for w := range errs {
		working.Go(func() {
			for errs[w] == nil {
				i := int(next.Add(1))
				if i > cfg.Small {
					return
				}
				errs[w] = do(i)
			}
		})
	}
	working.Wait()
	return float64(cfg.Small) / time.Since(began).Seconds(), errors.Join(errs...)
}
