package store

import (
	"context"
	"errors"
	"time"

	"teahouse/pkg/game"
)

var (
	// ErrNameTaken means that another account has the name, or gave it up less than NameKept ago.
	ErrNameTaken = errors.New("store: the name is taken")
	// ErrHasAccount means that the player has an account already.
	ErrHasAccount = errors.New("store: the player has an account")
	// ErrBotsFull means that a bot's owner has MaxBots already.
	ErrBotsFull = errors.New("store: the owner has enough bots")
)

// NameKept is how long a name stays reserved after its account has given it up.
const NameKept = 30 * 24 * time.Hour

// MaxBots is the maximum number of bots per account.
const MaxBots = 5

// BotName is the prefix of every bot's name. No other account's name may start with it.
const BotName = "bot-"

// Account lets a player log in again with a name and a password.
type Account struct {
	Player   game.PlayerID
	Name     string // as shown to others
	Key      string // the unique lookup key, equal for names that look alike in lower case
	Look     string // a second unique key, from how the name's capital letters look; "" = none
	Password string // argon2id hash in PHC format; for a bot, the SHA-256 of its key; "" = no password
	Created  time.Time
	Renamed  time.Time     // zero = never
	Banned   bool          // by an operator
	Owner    game.PlayerID // the bot's owner; 0 = not a bot
	Logins   []Login       // oldest first
	Codes    [][]byte      // SHA-256 of each unused recovery code
	Reset    Reset
	Origins  []uint64  // the addresses of recent logins (see Login.Origin), newest last
	Revoked  time.Time // ID tokens issued until then no longer log in; zero = none is revoked
}

// Reset is a recovery code that an operator has issued. The zero value means that there is none.
type Reset struct {
	Code  []byte    `json:",omitzero"` // SHA-256
	Until time.Time `json:",omitzero"`
}

// Login is one login of an account, that is, one token family.
type Login struct {
	Family uint64
	Device string    // a label chosen by the client
	Origin uint64    // an opaque stand-in for the client's address; 0 = a trusted address
	Since  time.Time // when it began

	// The state of token rotation. Turn and Token are the generation and the id of the newest token that was presented for renewal.
	// Next is the id of the tokens issued in return, and Given is when they were issued.
	Turn  uint32    `json:",omitzero"`
	Token uint64    `json:",omitzero"`
	Next  uint64    `json:",omitzero"`
	Given time.Time `json:",omitzero"`
	// Before is the id of the token that was presented before Token. A slow browser tab may still hold it.
	Before uint64 `json:",omitzero"`

	TokenTimes // zero unless the login began with an ID token
}

// Accounts stores accounts. Implementations are safe for concurrent use.
type Accounts interface {
	// Register stores a new account, or fails with ErrNameTaken or ErrHasAccount. For a bot it can also fail with ErrBotsFull, or
	// with ErrNotFound if the owner has no account.
	Register(context.Context, Account) error
	// Named finds an account by its Key, and Account by its player. Both fail with ErrNotFound.
	Named(ctx context.Context, key string) (Account, error)
	Account(context.Context, game.PlayerID) (Account, error)
	// NameHeld reports whether an account holds one of the keys, as its first or second key or as a former name.
	NameHeld(ctx context.Context, keys []string, now time.Time) (bool, error)
	// BanOf returns a player's ban, or the zero value.
	BanOf(context.Context, game.PlayerID) (Ban, error)
	// Departed returns the deleted and the banned players among these.
	Departed(context.Context, []game.PlayerID) ([]game.PlayerID, error)
	// RevokedFamilies returns those of a player's token families whose revocation is stored.
	RevokedFamilies(ctx context.Context, player game.PlayerID, families []uint64) ([]uint64, error)
	// Owned lists a player's bots, oldest first.
	Owned(ctx context.Context, owner game.PlayerID) ([]Account, error)
	// Change calls f with exclusive access to an account, and stores the result unless f returns an error. f may run several times,
	// and must not change Player. If f changes the key, the old one stays reserved for NameKept from now.
	Change(ctx context.Context, player game.PlayerID, now time.Time, f func(*Account) error) (Account, error)
	// Delete removes an account, and replaces its name with anonymous in its hands and chat messages. It rewrites up to 1,000 hands and
	// 1,000 messages immediately, and leaves the rest to Retention (OldAccounts).
	Delete(ctx context.Context, player game.PlayerID, anonymous string) error
}
