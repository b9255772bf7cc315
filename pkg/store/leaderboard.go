package store

import (
	"context"
	"errors"
	"time"

	"teahouse/pkg/game"
)

// DayClock returns the wall-clock time of t in zone, labelled as UTC, so that its days since 1970 are those of the zone's calendar.
// A nil zone is UTC.
func DayClock(t time.Time, zone *time.Location) time.Time {
	if zone == nil {
		return t.UTC()
	}
	_, offset := t.In(zone).Zone()
	return t.UTC().Add(time.Duration(offset) * time.Second)
}

// Standing holds all of a player's values that the leaderboards show.
type Standing struct {
	Player game.PlayerID
	Skills []Skill
	Gains  []Gain
}

// Skill is a player's rating in one mode; Mode "" = over all modes.
type Skill struct {
	Mode    string
	Rating  int64
	Reached time.Time
}

// Gain is a player's total score in one mode on one day, counted since 1970 in the cluster's time zone (see DayClock). Day 0 holds
// the all-time total, which is the only Gain that also exists over all modes (Mode "").
type Gain struct {
	Mode    string
	Day     int
	Score   int64
	Reached time.Time
}

// Changed is a player whose latest standing is not on the leaderboards yet. Number identifies the newest change.
type Changed struct {
	Player game.PlayerID
	Number int64
}

// Standings is the data in the database from which the leaderboards are built.
type Standings interface {
	// Changed lists up to limit players whose standing has changed.
	Changed(ctx context.Context, limit int) ([]Changed, error)
	// Shown removes players from the list that Changed returns, unless their standing has changed again since.
	Shown(context.Context, []Changed) error
	// Standings returns these players' standings, omitting players that have none. Daily gains before day number since are left out.
	Standings(ctx context.Context, players []game.PlayerID, since int) ([]Standing, error)
	// Ranked lists up to limit players that have a standing and an id above after, in order of id.
	Ranked(ctx context.Context, after game.PlayerID, limit int) ([]game.PlayerID, error)
	// Names returns the players' names.
	Names(context.Context, []game.PlayerID) (map[game.PlayerID]string, error)
}

// Place is a player's position on a leaderboard.
type Place struct {
	Number int64 // from 1; 0 = not on the leaderboard
	Player game.PlayerID
	Value  int64
}

// BoardUpdate sets a player's value on one leaderboard.
type BoardUpdate struct {
	Board  string
	Player game.PlayerID
	Value  int64
	// Reached breaks ties: the player that reached the value first ranks higher.
	Reached time.Time
	Until   time.Time // when the leaderboard expires; zero = never
	// Gone removes the player from all leaderboards instead.
	Gone bool
}

// BoardPage is a part of a leaderboard, best first.
type BoardPage struct {
	Places  []Place
	Players int64    // number of players on the whole leaderboard
	Own     Place    // the place of the requesting player
	Boards  []string // all existing leaderboards
	Mark    string   // the marker value of the last write; see Boards
}

// ErrMark means that the leaderboards' mark is not the one that their writer expected.
var ErrMark = errors.New("store: the boards have another mark")

// Boards stores sorted leaderboards. They may be lost at any time, and are then rebuilt from Standings. So that their single writer
// notices a loss, each write also replaces a marker value, the mark, atomically.
type Boards interface {
	// Mark returns the mark of the last write; "" = there are no leaderboards.
	Mark(context.Context) (string, error)
	// Write applies the updates and sets the mark if the current mark equals was, and otherwise fails with ErrMark. After any other error
	// the write may have taken effect.
	Write(ctx context.Context, was, mark string, updates []BoardUpdate) error
	// Clear removes all leaderboards and sets the mark.
	Clear(ctx context.Context, mark string) error
	// Page lists limit places starting at from, which counts from 1. If around is not 0 and the player has a place, it instead lists
	// that many places on each side of the player's. A leaderboard that does not exist is empty.
	Page(ctx context.Context, board string, player game.PlayerID, from, limit, around int64) (BoardPage, error)
	// Among lists the given players' places on the whole leaderboard, best first. Players without a place are omitted.
	Among(ctx context.Context, board string, players []game.PlayerID) ([]Place, error)
	// Entries returns the board, player and value of every entry that the players have.
	Entries(ctx context.Context, players []game.PlayerID) ([]BoardUpdate, error)
	// Members scans all boards for players, about limit at a time. A scan begins and ends with the cursor "".
	Members(ctx context.Context, cursor string, limit int) (players []game.PlayerID, next string, err error)
}
