package store

import (
	"context"
	"errors"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

var (
	// ErrMuted means that an operator has muted or banned the player.
	ErrMuted = errors.New("store: the player is muted")
	// ErrBlocked refuses what a player addresses to someone that the player has blocked.
	ErrBlocked = game.Errorf(wirepb.Code_BAD_REQUEST, "you have blocked this player")
	// ErrFull means that the player has reached the limit on friends or on blocked players.
	ErrFull = errors.New("store: there is no room for more")
)

// Line is a chat message, such as one in the lobby or to another player.
type Line struct {
	Number uint64        // consecutive within its conversation, from 1; assigned by the store
	To     game.PlayerID // the recipient of a private message; otherwise 0
	Player game.PlayerID
	Name   string
	Text   string
	Emote  int32 // id of an emote that is sent instead of a text
	At     time.Time
	Key    uint64 // idempotency key; see Talks.Say

	Unheard bool `json:",omitempty"` // in a match: the rules have let no other seat receive it
}

// Talk is a private conversation, as one of its two players sees it.
type Talk struct {
	With   game.PlayerID
	Last   uint64 // number of the newest message that this player can see
	Unread uint32
	At     time.Time
}

// Talks stores chat messages. They become visible in the order of their numbers, so a reader that has seen one misses no earlier one.
// Implementations are safe for concurrent use.
type Talks interface {
	// Say stores lobby messages atomically, and returns them with their numbers. A message with the same player, key and conversation as
	// a stored one is a retry, and returns the stored one. Messages of muted or banned players get no number.
	Say(context.Context, []Line) ([]Line, error)
	// Whisper is Say for one private message. heard is false if the recipient has blocked the sender, and so never sees the message.
	// It fails with ErrMuted if the sender is muted or banned, and with ErrBlocked if the sender has blocked the recipient.
	Whisper(context.Context, Line) (said Line, heard bool, err error)
	// Lines lists up to limit messages that player can see in a private conversation, or in the lobby (with = 0), in order of number.
	// They are the first ones above after or, if before is not 0, the last ones below before. last is the conversation's newest number.
	Lines(ctx context.Context, player, with game.PlayerID, after, before uint64, limit int) (lines []Line, last uint64, err error)
	// Said lists up to limit of a player's lobby messages, in an order that the store chooses. from is 0 for the first page, and then
	// the previous call's next. next is 0 at the end.
	Said(ctx context.Context, player game.PlayerID, from uint64, limit int) (lines []Line, next uint64, err error)
	// SaidInMatches is Said for the chat of correspondence matches.
	SaidInMatches(ctx context.Context, player game.PlayerID, from uint64, limit int) (lines []MatchLine, next uint64, err error)
	// Talks lists up to limit of a player's conversations, newest first. behind is the last one of the previous page, or the zero Talk.
	// Read marks one as read.
	Talks(ctx context.Context, player game.PlayerID, behind Talk, limit int) ([]Talk, error)
	Read(ctx context.Context, player, with game.PlayerID) error
	// Mute mutes a player until the given time. The zero time unmutes.
	Mute(ctx context.Context, player game.PlayerID, until time.Time) error
	// MutedAfter lists a page of muted players with ids above after. next is the value of after for the next page; 0 = there is none.
	MutedAfter(ctx context.Context, now time.Time, after game.PlayerID, limit int) (players []game.PlayerID, next game.PlayerID, err error)
	// Complain stores a player's report about another player's message, with the messages around it. It replaces that player's earlier
	// report about the same message. It fails with ErrNotFound if the player cannot see such a message.
	Complain(context.Context, Complaint) error
}

// Complaint is a player's report about a chat message, for the operators.
type Complaint struct {
	By     game.PlayerID
	With   game.PlayerID // the other player of the private conversation; 0 = the lobby
	Number uint64
	Text   string
	At     time.Time

	// The store fills in these.
	About game.PlayerID
	Lines []Line
}

// Friendship is a player's relationship with another player.
type Friendship struct {
	Player game.PlayerID
	State  FriendState
}

// FriendState is the state of a friendship or a friend request.
type FriendState int8

const (
	NoFriend    FriendState = iota
	AskedFriend             // the player has sent a request
	AsksFriend              // the other player has sent a request
	Friends
)

// People stores friendships and blocks. Implementations are safe for concurrent use.
type People interface {
	// Friends lists a player's friends and the requests in both directions, in order of player id.
	Friends(context.Context, game.PlayerID) ([]Friendship, error)
	// Ask sends a friend request to other, or accepts other's request. It returns the resulting state from the player's side, and
	// whether other sees a change. If other has blocked the player, the request appears sent, but other never sees it. If the player already
	// has most friends and requests, the oldest unanswered request is dropped; if there is none, it fails with ErrFull.
	// It fails with ErrBlocked if the player has blocked other.
	Ask(ctx context.Context, player, other game.PlayerID, most int, now time.Time) (state FriendState, fresh bool, err error)
	// Drop ends a friendship, or withdraws or declines a request. A declined request still looks open to its sender.
	Drop(ctx context.Context, player, other game.PlayerID) error
	// Block blocks or unblocks other. Blocking ends their friendship, and removes their requests from the player's list. It fails
	// with ErrFull beyond most blocked players.
	Block(ctx context.Context, player, other game.PlayerID, on bool, most int, now time.Time) error
	// Blocked lists the players that a player has blocked.
	Blocked(context.Context, game.PlayerID) ([]game.PlayerID, error)
}

// Announcement is an operator's message to all players, in at least one language.
type Announcement struct {
	ID      uint64 // increasing; assigned by the store
	En, Zh  string
	At      time.Time
	Until   time.Time // when it expires; zero = never
	AtLogin bool      // also shown to players when they log in
}

// News stores announcements.
type News interface {
	Announce(context.Context, Announcement) (Announcement, error)
	// News lists up to limit announcements that have not expired, newest first.
	News(ctx context.Context, now time.Time, limit int) ([]Announcement, error)
}
