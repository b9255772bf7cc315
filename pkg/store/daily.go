package store

import (
	"context"

	"teahouse/pkg/game"
)

// DailyGroup takes the place of the shard in the ids of daily hands, which are played at no table. The sequence number in such an id
// is the day.
const DailyGroup game.GroupID = 0

// MaxDay is an exclusive upper limit on days, which count from 1970.
const MaxDay = 1 << 20

// DailyTable returns the table id under which a player's daily hand of that day is stored.
func DailyTable(day int32) game.TableID { return game.MakeTableID(DailyGroup, uint64(day)) }

// DailyOf returns the day of an id from DailyTable. ok is false for any other id.
func DailyOf(t game.TableID) (day int32, ok bool) {
	return int32(t), t > 0 && t < MaxDay
}

// Daily is the deal that all players get on one day.
type Daily struct {
	Day     int32
	Secret  []byte // determines the deal
	Game    string
	Version uint32 // version of the game
	Rules   []byte
}

// Attempt is one player's play of a daily hand.
type Attempt struct {
	Day     int32
	Player  game.PlayerID
	AtMs    int64  // when the player started
	Answers int    // number of answers stored
	State   []byte // opaque to the store; once Done, the record of the hand
	Done    bool
	Points  int64
	Streak  int // consecutive days that the player has completed, including this one
}

// Scored counts the players that finished with the same points.
type Scored struct {
	Points  int64
	Players int64
}

// Dailies stores the daily deals and the players' attempts.
type Dailies interface {
	// Daily stores d and returns it. If the day already has a deal, it returns that one instead.
	Daily(ctx context.Context, d Daily) (Daily, error)
	// Dealt returns a day's deal, or ErrNotFound.
	Dealt(ctx context.Context, day int32) (Daily, error)
	// Begin stores a and returns it. If the player already has an attempt on that day, it returns that one instead.
	Begin(ctx context.Context, a Attempt) (Attempt, error)
	// Attempt returns a player's attempt, or ErrNotFound.
	Attempt(ctx context.Context, day int32, player game.PlayerID) (Attempt, error)
	// Answer stores a, which has one answer more than the stored attempt. It fails with ErrReplaced if another writer was faster, or if
	// the attempt is already done. The last answer adds the result to the day's scores.
	Answer(ctx context.Context, a Attempt) (Attempt, error)
	// Scores lists the results of a day, lowest first.
	Scores(ctx context.Context, day int32) ([]Scored, error)
	// Attempts returns a player's newest attempts, up to most, without their State.
	Attempts(ctx context.Context, player game.PlayerID, most int) ([]Attempt, error)
}
