package store

import "context"

// Uploads stores uploaded hands alongside the hands in Results.
type Uploads interface {
	// Upload stores r, unless it is already stored, as a hand that belongs to its single player and changes no points or ratings.
	// often is the limit on a player's uploads per hour, beyond which it fails with ErrTooOften. most is how many of the player's
	// uploads are kept: older ones are deleted, unless they have a share link.
	Upload(ctx context.Context, r HandResult, often, most int) error
}
