package game

import (
	"context"
	"errors"
	"time"
)

var (
	// ErrQuota means that a bucket has no room for what is to be kept.
	ErrQuota = errors.New("game: the bucket is full")
	// ErrAllowance means that one of those who share a bucket has all that he may have there.
	ErrAllowance = errors.New("game: the allowance is used up")
	// ErrNotEmpty means that a bucket has objects, or had some a moment ago.
	ErrNotEmpty = errors.New("game: the bucket is not empty")
)

// Bucket is room for the objects of another project. Names and owners are for people; the id is for the store.
type Bucket struct {
	ID    uint64        `json:"-"`
	Name  string        `json:"name"`
	Owner string        `json:"owner"`           // whose keys open it
	Quota int64         `json:"quota,omitempty"` // bytes; 0 = the cluster's disks bound it
	Keep  time.Duration `json:"keep,omitempty"`  // objects end so long after they were put; 0 = never
	Used  int64         `json:"used"`            // bytes, with what comes in now and what has just been deleted
	Made  time.Time     `json:"made"`
	CORS  string        `json:"-"` // an S3 CORSConfiguration document; "" = none. SetBucket leaves it unchanged
}

// BucketKey opens the buckets of an owner. Secret is in no log.
type BucketKey struct {
	Access    string    `json:"access"`
	Secret    string    `json:"secret,omitempty"`
	Owner     string    `json:"owner"`
	ReadsOnly bool      `json:"reads_only,omitempty"`
	Made      time.Time `json:"made"`
}

// Object is what a bucket has under a name, or is about to have, or had.
type Object struct {
	ID, Bucket uint64
	Upload     uint64 // names one that is no object yet; 0 = it is one
	Name       string
	Size       int64
	Tag        string            // as clients compare it
	Headers    map[string]string // that its owner wants with it
	At         time.Time         // when it was put
	Ends       time.Time         // when it goes by itself; zero = never
	Gone       bool              // only its bytes are still to be deleted
}

// Allowance bounds the objects of a bucket whose names begin alike, with those that are on their way, and those whose bytes are not deleted yet.
type Allowance struct {
	Prefix         string
	Objects, Bytes int64
}

// Part is a part of an object; most have one.
type Part struct {
	ID, Object uint64 // 0 = not begun
	Number     int
	Size       int64
	Sum        []byte // MD5; none = it has not ended
	At         time.Time
}

// Piece is a part of a part: an object of the object store.
type Piece struct {
	Object [32]byte
	Number int   // within its part
	Size   int64 // bytes; no piece is empty
}

// Buckets knows what is where, and has none of the bytes. Whatever is on its way into the object store stands here before, and is taken off once it is there no more:
// so a bucket's Used is never too low, and nothing is forgotten.
type Buckets interface {
	// Buckets lists all, in the order of their names.
	Buckets(context.Context) ([]Bucket, error)
	// SetBucket makes a bucket, or changes its owner, Quota and Keep.
	SetBucket(context.Context, Bucket) error
	// DropBucket ends a bucket, or is ErrNotFound or ErrNotEmpty.
	DropBucket(ctx context.Context, name string) error

	// BucketKeys lists all, with their secrets.
	BucketKeys(context.Context) ([]BucketKey, error)
	AddBucketKey(context.Context, BucketKey) error
	DropBucketKey(ctx context.Context, access string) error

	// Object is what has a name, else ErrNotFound.
	Object(ctx context.Context, bucket uint64, name string) (Object, error)
	// Objects lists at most limit of them with such names, in their order, the first one from or behind it.
	Objects(ctx context.Context, bucket uint64, prefix, from string, limit int) ([]Object, error)

	// OpenUpload begins an object that comes in parts. It ends by itself at o.Ends.
	OpenUpload(ctx context.Context, o Object) (Object, error)
	// OpenWithin begins an object of o.Size bytes, or is ErrAllowance, or ErrQuota if the bucket has no room for it now. It ends by itself at o.Ends.
	OpenWithin(ctx context.Context, o Object, most Allowance) (Object, error)
	// OpenedUpload is one of them, else ErrNotFound.
	OpenedUpload(ctx context.Context, bucket, upload uint64) (Object, error)
	// OpenedUploads lists at most limit of them above after, in the order of Upload.
	OpenedUploads(ctx context.Context, bucket uint64, prefix string, after uint64, limit int) ([]Object, error)
	// Reserve notes a piece that is about to be put, with its part, and its object, if those are not begun; they end by themselves at o.Ends. It is ErrQuota if
	// there is no room, and ErrNotFound if the object is gone meanwhile.
	Reserve(ctx context.Context, o Object, p Part, piece Piece) (Object, Part, error)
	// FinishPart notes that a part is whole, in place of an earlier one with its number.
	FinishPart(ctx context.Context, p Part, gone time.Time) error
	// Parts lists the whole parts of an object, by number.
	Parts(ctx context.Context, object uint64) ([]Part, error)
	// Publish gives an object its name, with these parts of it. What had the name before, and parts that are left out, are gone. It is ErrNotFound if a part is.
	Publish(ctx context.Context, o Object, parts []uint64, gone time.Time) error
	// Remove makes an object gone: its bytes are deleted at that time. One that is not there counts as gone; an upload that has got its name meanwhile stays.
	Remove(ctx context.Context, o Object, gone time.Time) error

	// Pieces lists all pieces of an object in their order.
	Pieces(ctx context.Context, object uint64) ([]Piece, error)
	// EndedObjects lists at most limit objects that have ended by now.
	EndedObjects(ctx context.Context, now time.Time, limit int) ([]Object, error)
	// ForgetPieces takes pieces that are deleted off an object that is gone, and the object once it has none.
	ForgetPieces(ctx context.Context, object uint64, pieces []Piece) error
	// KnownPieces lists at most limit pieces above after, in the order of Piece.Object. kept says which of them somebody relies on.
	KnownPieces(ctx context.Context, after [32]byte, limit int) (pieces []Piece, kept []bool, err error)
}
