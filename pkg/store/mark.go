package store

import "context"

// Marks stores named numbers, such as the progress of a background job.
type Marks interface {
	// Mark returns a number, or 0 if it is not stored.
	Mark(ctx context.Context, name string) (int64, error)
	// RaiseMark stores a number, unless the stored one is higher.
	RaiseMark(ctx context.Context, name string, value int64) error
}
