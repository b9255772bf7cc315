package store

import (
	"cmp"
	"context"
	"errors"
	"time"
)

var (
	// ErrQuota means that the data would exceed the bucket's quota.
	ErrQuota = errors.New("store: the bucket is full")
	// ErrAllowance means that one user of a shared bucket has used up the Allowance.
	ErrAllowance = errors.New("store: the allowance is used up")
	// ErrNotEmpty means that a bucket has objects, including removed ones whose bytes are not deleted yet.
	ErrNotEmpty = errors.New("store: the bucket is not empty")
)

// Bucket is a namespace for the objects of another application. Users refer to it by Name, and the store by ID.
type Bucket struct {
	ID    uint64        `json:"-"`
	Name  string        `json:"name"`
	Owner string        `json:"owner"`           // the owner whose keys can access it
	Quota int64         `json:"quota,omitempty"` // bytes; 0 = limited only by the cluster's disks
	Keep  time.Duration `json:"keep,omitempty"`  // objects expire this long after their upload; 0 = never
	Used  int64         `json:"used"`            // bytes, including uploads in progress and objects that were just deleted
	Made  time.Time     `json:"made"`
	CORS  string        `json:"-"` // an S3 CORSConfiguration document; "" = none. ChangeBucket leaves it unchanged
}

// BucketChange has the settings of a Bucket that an operator gives. A nil field leaves its setting as it is.
type BucketChange struct {
	Owner *string        `json:"owner,omitempty"`
	Quota *int64         `json:"quota,omitempty"`
	Keep  *time.Duration `json:"keep,omitempty"`
}

// Apply returns b with the given settings.
func (c BucketChange) Apply(b Bucket) Bucket {
	b.Owner = *cmp.Or(c.Owner, &b.Owner)
	b.Quota = *cmp.Or(c.Quota, &b.Quota)
	b.Keep = *cmp.Or(c.Keep, &b.Keep)
	return b
}

// BucketKey is a credential for all buckets of one owner. Secret must never be logged.
type BucketKey struct {
	Access    string    `json:"access"`
	Secret    string    `json:"secret,omitempty"`
	Owner     string    `json:"owner"`
	ReadsOnly bool      `json:"reads_only,omitempty"`
	Made      time.Time `json:"made"`
}

// Object is a named object in a bucket. It may also be an upload in progress, or a removed object.
type Object struct {
	ID, Bucket uint64
	Upload     uint64 // id of the upload in progress, also set once the object is removed; 0 = the object is published
	Name       string
	Size       int64
	Tag        string            // the ETag
	Headers    map[string]string // the headers that the uploader stored with it
	At         time.Time         // when it was uploaded
	Ends       time.Time         // when it expires; zero = never
	Gone       bool              // it is removed, and only its bytes remain to be deleted
}

// Allowance limits the objects in a bucket whose names start with Prefix. Uploads in progress count, and so do removed objects whose
// bytes are not deleted yet. Interrupted uploads count only with the undeleted bytes that exceed several times Bytes.
type Allowance struct {
	Prefix         string
	Objects, Bytes int64
}

// Part is one part of an object. Most objects have a single part.
type Part struct {
	ID, Object uint64 // 0 = not created yet
	Number     int
	Size       int64
	Sum        []byte // MD5; empty = the part is incomplete
	At         time.Time
}

// Piece is a chunk of a Part, stored as one object in the object store.
type Piece struct {
	Object [32]byte
	Number int   // position within its part
	Size   int64 // bytes; 0 = it was never published, and only waits to be deleted
}

// Buckets stores the metadata of buckets and objects, but none of their bytes. A piece is recorded here before it is written to the
// object store, and its record is dropped only after it has been deleted there. So no piece leaks. It counts toward its bucket's Used
// until then, unless its upload is removed or its part discarded: that sets its Size to 0 at once.
type Buckets interface {
	// Buckets lists all buckets, by name.
	Buckets(context.Context) ([]Bucket, error)
	// ChangeBucket applies a change to the bucket with initial's name, which starts as initial if it does not exist.
	ChangeBucket(ctx context.Context, initial Bucket, change BucketChange) error
	// DropBucket deletes a bucket, or fails with ErrNotFound or ErrNotEmpty.
	DropBucket(ctx context.Context, name string) error

	// BucketKeys lists all keys, with their secrets.
	BucketKeys(context.Context) ([]BucketKey, error)
	AddBucketKey(context.Context, BucketKey) error
	DropBucketKey(ctx context.Context, access string) error

	// Object returns the object with this name, or ErrNotFound.
	Object(ctx context.Context, bucket uint64, name string) (Object, error)
	// Objects lists up to limit objects whose names start with prefix, by name, beginning with the first name at or after from.
	Objects(ctx context.Context, bucket uint64, prefix, from string, limit int) ([]Object, error)

	// OpenUpload starts a multipart upload, which expires at o.Ends.
	OpenUpload(ctx context.Context, o Object) (Object, error)
	// OpenWithin starts the upload of an object of o.Size bytes, which expires at o.Ends. It fails with ErrAllowance, or with ErrQuota
	// if the bucket has no room for it now.
	OpenWithin(ctx context.Context, o Object, most Allowance) (Object, error)
	// OpenedUpload returns a multipart upload in progress, or ErrNotFound.
	OpenedUpload(ctx context.Context, bucket, upload uint64) (Object, error)
	// OpenedUploads lists up to limit multipart uploads in progress with ids above after, in order of Upload.
	OpenedUploads(ctx context.Context, bucket uint64, prefix string, after uint64, limit int) ([]Object, error)
	// Reserve records a piece that is about to be written. It also creates the part and the object if they do not exist yet; these
	// expire at o.Ends. It fails with ErrQuota if there is no room, and with ErrNotFound if the object has been removed meanwhile.
	Reserve(ctx context.Context, o Object, p Part, piece Piece) (Object, Part, error)
	// RenewUpload makes an upload in progress expire at ends. Any other object stays as it is.
	RenewUpload(ctx context.Context, object uint64, ends time.Time) error
	// FinishPart moves a complete part from the upload that has received it into a multipart upload, which then expires at into.Ends.
	// It replaces any earlier part with the same number, and fails with ErrNotFound if either upload has ended.
	FinishPart(ctx context.Context, into Object, p Part, gone time.Time) error
	// Parts lists an object's complete parts, by number.
	Parts(ctx context.Context, object uint64) ([]Part, error)
	// Publish makes an object visible under its name, consisting of the given parts. It removes the previous object of that name, and
	// the parts that are not listed. It fails with ErrNotFound if a listed part is missing.
	Publish(ctx context.Context, o Object, parts []uint64, gone time.Time) error
	// Remove marks an object as gone, and schedules the deletion of its bytes for the given time. A missing object is no error. An
	// upload that has been published meanwhile is not removed.
	Remove(ctx context.Context, o Object, gone time.Time) error

	// Pieces lists all pieces of an object, in order.
	Pieces(ctx context.Context, object uint64) ([]Piece, error)
	// EndedObjects lists up to limit published or removed objects whose Ends has passed.
	EndedObjects(ctx context.Context, now time.Time, limit int) ([]Object, error)
	// EndedUploads is EndedObjects for uploads in progress.
	EndedUploads(ctx context.Context, now time.Time, limit int) ([]Object, error)
	// ForgetPieces drops the records of a removed object's deleted pieces, and that of the object once it has no pieces left.
	ForgetPieces(ctx context.Context, object uint64, pieces []Piece) error
	// KnownPieces lists up to limit pieces above after, in order of Piece.Object. kept reports for each whether it must exist, because
	// it belongs to a complete object or part that has not been removed.
	KnownPieces(ctx context.Context, after [32]byte, limit int) (pieces []Piece, kept []bool, err error)

	// These serve S3's conditional writes, part checksums and CORS; gormstore.BucketStore documents them.
	PublishOver(ctx context.Context, o Object, parts []uint64, gone time.Time, previous uint64) error
	RemoveCurrent(ctx context.Context, object uint64, gone time.Time) error
	PartPieces(ctx context.Context, part uint64) ([]Piece, error)
	SetBucketCORS(ctx context.Context, bucket uint64, document string) error
}
