package buckets_test

import (
	"testing"

	"teahouse/node/storage/buckets"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// A database that is restored from a backup gives the id of a lost object to a new one.
func TestObjectIDUsedAgain(t *testing.T) {
	one, two := newWorld(t, 1<<30), newWorld(t, 1<<30)
	address := new(struct{ *gormstore.BucketStore })
	server, err := buckets.New(buckets.Config{Names: address, Objects: one.objects, Leads: func() (uint64, bool) { return 1, true }})
	if err != nil {
		t.Fatal(err)
	}
	key := store.BucketKey{Access: "ACCESS", Secret: "secret", Owner: "ann"}
	for content, w := range map[string]*world{"one content": one, "two content": two} {
		w.bucket("files", "ann", "")
		if err := w.names.Buckets.AddBucketKey(t.Context(), key); err != nil {
			t.Fatal(err)
		}
		address.BucketStore, w.server = w.names.Buckets, server
		c := caller{w, key}
		c.expect("200", "PUT", "/files/a", content)
		c.expect("200 "+content, "GET", "/files/a", "")
	}
}
