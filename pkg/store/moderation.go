package store

import (
	"time"

	"teahouse/pkg/game"
)

// NearbyComplaint reports a message at a table or in a room. The store does not have such messages, so the complaint carries them.
type NearbyComplaint struct {
	By     game.PlayerID
	Table  game.TableID // either Table or Room is set
	Room   uint32
	Number uint64 // number of the reported message, which must be another player's
	Lines  []Line // the messages that By has received
	Text   string
	At     time.Time
}

// Takedown records that a moderator has removed content, so that every node can drop its copies.
type Takedown struct {
	Kind TakedownKind
	ID   uint64
	At   time.Time // by the clock of the node that has stored it
}

// TakedownKind says what a Takedown has removed, and what its ID means. The values are stored.
type TakedownKind string

// The kinds of a Takedown.
const (
	MessagesTakenDown     TakedownKind = "messages" // all of a player's messages until then, except private ones
	LobbyMessageTakenDown TakedownKind = "lobby"    // the lobby message with this number
	AnnouncementTakenDown TakedownKind = "news"     // the announcement with this id
	NameTakenDown         TakedownKind = "name"     // a player's name
)

// CaseKind says what was reported.
type CaseKind string

// The kinds of a Case.
const (
	CaseLobby  CaseKind = "lobby"
	CaseDirect CaseKind = "direct"
	CaseTable  CaseKind = "table"
	CaseRoom   CaseKind = "room"
	CasePlay   CaseKind = "play" // a Report about conduct in a game; the other kinds are about chat messages
)

// Case is a Report or a complaint as a moderator sees it.
type Case struct {
	ID        string
	Kind      CaseKind
	By, About game.PlayerID
	Text      string
	At        time.Time
	Table     game.TableID
	Hand      uint32
	Room      uint32
	Number    uint64 // number of the reported message among Lines
	Lines     []Line

	Resolved   time.Time // zero = open
	Resolution string
}

// CaseQuery selects a page of cases, newest first.
type CaseQuery struct {
	About    game.PlayerID // only cases about this player, whatever Resolved says; 0 = any player
	Resolved bool
	Before   time.Time // zero = no limit
	Limit    int
}

// Listing is a player in a moderator's search results.
type Listing struct {
	Player          game.PlayerID
	Name            string
	Account, Banned bool
}

// SeatResult is one seat of a settled hand.
type SeatResult struct {
	Hand     uint32
	Player   game.PlayerID // 0 = a bot
	Name     string
	Score    int64
	Queue    string
	Finished time.Time
}

// Ban keeps a guest or an account from logging in.
type Ban struct {
	Player game.PlayerID
	Name   string // the player's name at the time of the ban; a guest may have no other record
	Guest  bool
	Until  time.Time // zero = indefinitely
}

// ChatLimit is the number of hands outside practice that a guest must have finished to post to public chat.
type ChatLimit int64

// The values of a ChatLimit that are not a number of hands.
const (
	ChatForEveryone ChatLimit = 0
	ChatForAccounts ChatLimit = -1
)
