package objects

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/minio/minio-go/v7"

	"teahouse/deploy/cluster"
	"teahouse/pkg/store/blobstore/blobstoretest"
)

const (
	// keepEvery is the interval at which a Keeper starts one write and one read (open loop). keepWithin is the timeout of each.
	keepEvery, keepWithin = 500 * time.Millisecond, 10 * time.Second
)

// Audit counts the outcomes of a Keeper's writes and reads.
type Audit struct {
	Acknowledged int `json:"acknowledged"`
	Refused      int `json:"refused"` // writes that failed or timed out
	Read         int `json:"read"`    // successful reads during the faults
	Unread       int `json:"unread"`  // failed reads during the faults
	Wrong        int `json:"wrong"`   // reads that returned wrong bytes or NoSuchKey
	Lost         int `json:"lost"`    // acknowledged objects that could not be read at the end
}

// Clean reports whether no object was corrupted or lost.
func (a Audit) Clean() bool { return a.Wrong == 0 && a.Lost == 0 }

func (a Audit) String() string {
	return fmt.Sprintf("%d writes acknowledged, %d failed; %d reads succeeded, %d failed; %d wrong, %d lost", a.Acknowledged, a.Refused, a.Read, a.Unread, a.Wrong, a.Lost)
}

// Keeper writes and reads objects while the caller injects faults.
type Keeper struct {
	client *minio.Client

	mu    sync.Mutex
	kept  []int
	audit Audit
}

// NewKeeper creates a bucket and connects to it through the cluster's first gateway.
func NewKeeper(ctx context.Context, state cluster.State) (*Keeper, error) {
	client, err := open(ctx, state)
	return &Keeper{client: client}, err
}

// content returns the deterministic content of object n.
func content(n int) []byte { return blobstoretest.Content(uint64(n), 1000+n*79_193%400_000) }

// Run writes and reads until ctx is done.
func (k *Keeper) Run(ctx context.Context) {
	var asking sync.WaitGroup
	defer asking.Wait()
	tick := time.NewTicker(keepEvery)
	defer tick.Stop()
	for n := 1; ; n++ {
		asking.Go(func() { k.put(ctx, n) })
		asking.Go(func() { k.readAny(ctx) })
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

func (k *Keeper) put(ctx context.Context, n int) {
	within, cancel := context.WithTimeout(ctx, keepWithin)
	defer cancel()
	data := content(n)
	_, err := k.client.PutObject(within, bucket, fmt.Sprint(n), bytes.NewReader(data), int64(len(data)), minio.PutObjectOptions{})
	k.mu.Lock()
	defer k.mu.Unlock()
	if err == nil {
		k.kept = append(k.kept, n)
	} else if ctx.Err() == nil {
		k.audit.Refused++
	}
}

func (k *Keeper) readAny(ctx context.Context) {
	k.mu.Lock()
	kept := k.kept
	k.mu.Unlock()
	if len(kept) == 0 {
		return
	}
	right := k.read(ctx, kept[rand.IntN(len(kept))])
	k.mu.Lock()
	defer k.mu.Unlock()
	if right {
		k.audit.Read++
	} else if ctx.Err() == nil {
		k.audit.Unread++
	}
}

// read reports whether an acknowledged object was read back intact. A read that breaks off must still return a correct prefix.
func (k *Keeper) read(ctx context.Context, n int) bool {
	ctx, cancel := context.WithTimeout(ctx, keepWithin)
	defer cancel()
	o, err := k.client.GetObject(ctx, bucket, fmt.Sprint(n), minio.GetObjectOptions{})
	if err != nil {
		return false
	}
	defer o.Close()
	got, err := io.ReadAll(o)
	if want := content(n); !bytes.HasPrefix(want, got) || err == nil && len(got) < len(want) || minio.ToErrorResponse(err).Code == "NoSuchKey" {
		k.mu.Lock()
		defer k.mu.Unlock()
		k.audit.Wrong++
		return false
	}
	return err == nil
}

// Audit reads every acknowledged object, with three attempts each. Call it after Run has returned and the cluster has healed.
func (k *Keeper) Audit(ctx context.Context) Audit {
	k.audit.Acknowledged = len(k.kept)
	for _, n := range k.kept {
		there := false
		for try := 0; try < 3 && !there; try++ {
			there = k.read(ctx, n)
		}
		if !there {
			k.audit.Lost++
		}
	}
	return k.audit
}
