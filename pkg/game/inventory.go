package game

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"unicode/utf8"

	"teahouse/pkg/jsonint"
	"teahouse/pkg/utf8json"
)

const (
	// MaxInventory limits an inventory, and a player's request to change it, in bytes of compact JSON.
	MaxInventory = 4 << 10
	// MaxInventoryChange limits one hand's change to one inventory, in bytes.
	MaxInventoryChange = 2 * MaxInventory

	// maxNesting keeps players' JSON within the recursion limits of the worker libraries.
	maxNesting = 64
	// maxSum is the largest integer that rules in JavaScript can hold exactly.
	maxSum = 1<<53 - 1
)

// Inventory declares that the database keeps a JSON object for each player of a game, such as a deck and coins. A table reads it
// once, before the player's first hand, and passes it as Player.Inventory. It needs cluster level 15.
type Inventory struct {
	Initial []byte // the inventory of a new player, and of every bot
	// HostedChanges lets the hands of rooms and challenges change inventories, although their hosts choose the rules and the opponents.
	HostedChanges bool
	// Fill gives an inventory the top-level keys of Initial that it lacks, for every reader and change.
	Fill bool
}

// Complete returns a stored inventory as its readers get it: with integers in plain digits, and filled if the declaration asks for
// that. The result may exceed MaxInventory. i may be nil.
func (i *Inventory) Complete(stored []byte) []byte {
	stored = jsonint.Normalize(stored)
	if i == nil || !i.Fill {
		return stored
	}
	var own, all map[string]json.RawMessage
	if json.Unmarshal(stored, &own) != nil || json.Unmarshal(i.Initial, &all) != nil || all == nil {
		return stored
	}
	maps.Copy(all, own)
	if len(all) == len(own) {
		return stored
	}
	return marshalMembers(all)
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

// StoredInventory is a player's inventory in one game, as the database has it.
type StoredInventory struct {
	Player   PlayerID
	Game     string
	JSON     []byte   // nil = none is stored
	Version  string   // changes with every write and every restore
	Requests []uint64 // identifies the player's last accepted requests, oldest first
	// Credit marks a write as a backend's. A guest with such an inventory never expires.
	Credit bool
}

// Inventories is a store of Results that also applies HandResult.InventoryChanges.
type Inventories interface {
	// SeatInventories returns the players' inventories for a table. It stores initial for those who have none.
	SeatInventories(ctx context.Context, game string, players []PlayerID, initial []byte) (map[PlayerID][]byte, error)
}

// CompactInventory returns an inventory as it is stored, or says why the text is not one. The error quotes no value.
func CompactInventory(text []byte) ([]byte, error) {
	var members map[string]json.RawMessage
	if !utf8.Valid(text) || json.Unmarshal(text, &members) != nil || members == nil {
		return nil, errors.New("an inventory must be a JSON object")
	}
	return encodeInventory(members)
}

func marshalMembers(members map[string]json.RawMessage) []byte {
	text, _ := utf8json.Marshal(members) // cannot fail: the values were decoded from JSON
	return jsonint.Normalize(text)
}

func encodeInventory(members map[string]json.RawMessage) ([]byte, error) {
	text := marshalMembers(members)
	if err := checkSize("the inventory", text); err != nil {
		return nil, err
	}
	return text, nil
}

// CompactInventoryRequest returns a player's request as an InventoryChanger gets it, or says why it is refused.
func CompactInventoryRequest(text []byte) ([]byte, error) {
	var compact bytes.Buffer
	if !utf8.Valid(text) || json.Compact(&compact, text) != nil || compact.String() == "null" {
		return nil, errors.New("a request is one JSON value other than null")
	}
	request := utf8json.Unescape(compact.Bytes())
	return request, checkSize("the request", request)
}

// checkSize checks the length and the depth of valid JSON.
func checkSize(what string, text []byte) error {
	if len(text) > MaxInventory {
		return fmt.Errorf("%s has %d bytes, and the limit is %d", what, len(text), MaxInventory)
	}
	in := json.NewDecoder(bytes.NewReader(text))
	in.UseNumber()
	for depth := 0; depth <= maxNesting; {
		token, err := in.Token()
		if err != nil { // the end of the text
			return nil
		}
		switch token {
		case json.Delim('{'), json.Delim('['):
			depth++
		case json.Delim('}'), json.Delim(']'):
			depth--
		}
	}
	return fmt.Errorf("%s is more than %d levels deep", what, maxNesting)
}

// ApplyInventoryChange returns an inventory after a change such as {"set": {"title": "champion"}, "add": {"coins": 10}}. It sets
// the values first, and a missing key counts as 0 in a sum. The error says why the change does not fit, and quotes no value.
func ApplyInventoryChange(inventory, change []byte) ([]byte, error) {
	if len(change) > MaxInventoryChange {
		return nil, fmt.Errorf("the change exceeds %d bytes", MaxInventoryChange)
	}
	var c struct{ Set, Add map[string]json.RawMessage }
	in := json.NewDecoder(bytes.NewReader(change))
	in.DisallowUnknownFields()
	if !utf8.Valid(change) || !json.Valid(change) || in.Decode(&c) != nil {
		return nil, errors.New(`a change must be an object with the objects "set" and "add", or one of them`)
	}
	var members map[string]json.RawMessage
	if json.Unmarshal(inventory, &members) != nil || members == nil {
		return nil, errors.New("the inventory is not a JSON object")
	}
	maps.Copy(members, c.Set)
	for _, key := range slices.Sorted(maps.Keys(c.Add)) {
		amount, whole := safeInteger(c.Add[key])
		if !whole {
			return nil, fmt.Errorf("the amount to add to %.64q is not an integer within ±(2^53-1)", key)
		}
		if members[key] == nil {
			members[key] = []byte("0")
		}
		held, whole := safeInteger(members[key])
		members[key] = strconv.AppendInt(nil, held+amount, 10)
		if _, fits := safeInteger(members[key]); !whole || !fits {
			return nil, fmt.Errorf("the value of %.64q, or its sum, is not an integer within ±(2^53-1)", key)
		}
	}
	return encodeInventory(members)
}

func safeInteger(text []byte) (n int64, ok bool) {
	n, err := strconv.ParseInt(string(jsonint.Normalize(text)), 10, 64)
	return n, err == nil && -maxSum <= n && n <= maxSum
}
