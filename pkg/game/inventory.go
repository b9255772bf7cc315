package game

import (
	"cmp"
	"errors"
	"fmt"
	"maps"

	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/base/utf8json"
)

// MaxInventory limits an inventory that a player or a backend writes, and a player's request, in bytes of compact JSON.
const MaxInventory = 4 << 10

// Inventory declares that the database keeps a JSON object for each player of a game, such as a deck and coins. A table reads it
// before the player's first hand, applies its hands' changes, and passes it as Player.Inventory. It needs cluster level 15.
type Inventory struct {
	Initial []byte // the inventory of a new player, and of every bot
	// HostedChanges lets the hands of rooms and challenges change inventories, although their hosts choose the rules and the opponents.
	HostedChanges bool
}

// initial returns nil if i is.
func (i *Inventory) initial() members {
	if i == nil {
		return nil
	}
	return membersOf(i.Initial)
}

// Complete returns a stored inventory as its readers get it: with integers in plain digits, and with the top-level keys of Initial
// that it lacks. The result may exceed MaxInventory. i may be nil.
func (i *Inventory) Complete(stored []byte) []byte {
	own, all := membersOf(stored), i.initial()
	if own == nil || all == nil {
		return jsonint.Normalize(stored)
	}
	maps.Copy(all, own)
	return all.text()
}

func (i *Inventory) check() error {
	if i == nil {
		return nil
	}
	if _, err := CompactInventory(i.Initial); err != nil {
		return fmt.Errorf("the initial value: %w", err)
	}
	return nil
}

// Origin says what has started a table.
type Origin string

// The origins of tables.
const (
	FromQueue     Origin = "queue"     // matchmaking, also for a party
	FromRoom      Origin = "room"      // a private room, or the rematch of a live table
	FromChallenge Origin = "challenge" // a challenge, or the rematch of a correspondence match
	FromBackend   Origin = "backend"
)

// InventoryChanger is a Game whose players may ask to change their inventories, as to buy a card or choose a deck.
type InventoryChanger interface {
	// ChangeInventory returns the inventory after a player's request, which is any JSON value. An *Error rejects the request, and
	// errors.ErrUnsupported means that the game takes none. It may be called several times for one request.
	ChangeInventory(inventory, request []byte) ([]byte, error)
}

// CompactInventory returns an inventory as it is stored, or says why the text is not one. The error quotes no value.
func CompactInventory(text []byte) ([]byte, error) {
	m := membersOf(text)
	if m == nil {
		return nil, errNoObject
	}
	text = m.text()
	if err := checkSize("the inventory", text); err != nil {
		return nil, err
	}
	return text, nil
}

// CompactInventoryRequest returns a player's request as an InventoryChanger gets it, or says why it is refused.
func CompactInventoryRequest(text []byte) ([]byte, error) {
	request, err := utf8json.Compact(text)
	switch {
	case err != nil:
		return nil, fmt.Errorf("the request %w", err)
	case string(request) == "null":
		return nil, errors.New("a request is one JSON value other than null")
	}
	return request, checkSize("the request", request)
}

// checkSize checks the length and the depth of valid JSON.
func checkSize(what string, text []byte) error {
	return cmp.Or(checkLength(what, text, MaxInventory), checkDepth(what, text, maxNesting))
}
