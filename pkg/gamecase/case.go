// Package gamecase reads, writes and replays cases. A case is a position of a typed or scripted game: the setup and the
// steps that lead to it, and the state that is expected there.
//
//	c, err := gamecase.Read("testdata/tie.case.json")
//	err = c.Replay(g)
//
// The playground writes cases, and the test runners replay them. Both play rounds without a table (Round), and the runners do so at
// random (Trial). Only those and gametest import the package.
package gamecase

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"teahouse/pkg/base/textfile"
	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
)

const (
	// Dir is where a project keeps its cases.
	Dir = "testdata"

	suffix  = ".case.json"
	maxFile = 32 << 20
)

// Case is the content of a case file.
type Case struct {
	Game     string            `json:"game"`
	Seats    int               `json:"seats"`
	Dealer   int               `json:"dealer"`
	Seed     string            `json:"seed"` // any text; all random numbers follow from it
	Options  json.RawMessage   `json:"options,omitempty"`
	Data     json.RawMessage   `json:"data,omitempty"`
	SeatData []json.RawMessage `json:"seat_data,omitempty"` // by seat
	Players  []uint64          `json:"players,omitempty"`   // player IDs by seat; absent = 1, 2 and so on
	Chairs   []int             `json:"chairs,omitempty"`    // chair numbers by seat, at an open table; absent = 1, 2 and so on
	Hand     int               `json:"hand,omitempty"`      // the hand's number in the round; 0 = 1
	Totals   []int64           `json:"totals,omitempty"`    // by seat, before the hand
	Carried  json.RawMessage   `json:"carried,omitempty"`
	Out      []Exit            `json:"out,omitempty"` // the seats that left play in earlier hands, in order
	// Inventories is by seat. null stands for the initial inventory.
	Inventories []json.RawMessage `json:"inventories,omitempty"`
	Steps       []Step            `json:"steps,omitempty"`

	// The expected outcome after the last step; absent = anything. Top-level keys that State omits are not compared.
	State     json.RawMessage `json:"state,omitempty"`
	Scores    []int64         `json:"scores,omitempty"`
	Carry     json.RawMessage `json:"carry,omitempty"`
	RoundOver *bool           `json:"round_over,omitempty"`
	Places    []int           `json:"places,omitempty"`
}

// Exit is a seat that has finished or resigned in an earlier hand.
type Exit struct {
	Seat     int  `json:"seat"`
	Resigned bool `json:"resigned,omitempty"`
	Fined    bool `json:"fined,omitempty"` // the resignation has ended a hand
}

// Files lists the case files in a directory, sorted by name.
func Files(dir string) (paths []string, err error) {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if strings.HasSuffix(e.Name(), suffix) && !strings.HasPrefix(e.Name(), ".") {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths, err
}

// Read reads a case file. Its errors name the file.
func Read(path string) (*Case, error) {
	text, err := textfile.Read(path, maxFile)
	if err != nil {
		return nil, err
	}
	return parse(path, text)
}

func parse(name string, text []byte) (*Case, error) {
	c := new(Case)
	if err := textfile.JSON(name, text, c, textfile.JSONOptions{Required: []string{"game", "seats", "seed", "steps[].op", "out[].seat"}}); err != nil {
		return nil, err
	}
	if err := c.check(); err != nil {
		return nil, textfile.Errorf(name, 0, "%w", err)
	}
	return c, nil
}

// check reports what is wrong with the case, whatever its game.
func (c *Case) check() error {
	size := len(c.Data)
	for _, data := range c.SeatData {
		size += len(data)
	}
	switch {
	case c.Game == "":
		return errors.New("game is empty")
	case c.Seats < 1 || c.Seats > game.MaxSeats:
		return fmt.Errorf("seats is %d, want 1 to %d", c.Seats, game.MaxSeats)
	case c.Dealer < 0 || c.Dealer >= c.Seats:
		return fmt.Errorf("dealer is %d, want a seat from 0 to %d", c.Dealer, c.Seats-1)
	case c.SeatData != nil && len(c.SeatData) != c.Seats:
		return fmt.Errorf("seat_data has %d values for %d seats; use null for a seat without data", len(c.SeatData), c.Seats)
	case c.Inventories != nil && len(c.Inventories) != c.Seats:
		return fmt.Errorf("inventories has %d values for %d seats; use null for the initial inventory", len(c.Inventories), c.Seats)
	case slices.ContainsFunc(c.Inventories, func(v json.RawMessage) bool { return given(v) != nil && v[0] != '{' }):
		return errors.New("each of inventories is a JSON object or null")
	case c.Scores != nil && len(c.Scores) != c.Seats:
		return fmt.Errorf("scores has %d values for %d seats", len(c.Scores), c.Seats)
	case c.Hand < 0 || c.Hand > game.MaxRoundHands:
		return fmt.Errorf("hand is %d, want 1 to %d", c.Hand, game.MaxRoundHands)
	case c.Totals != nil && len(c.Totals) != c.Seats:
		return fmt.Errorf("totals has %d values for %d seats", len(c.Totals), c.Seats)
	case c.Places != nil && len(c.Places) != c.Seats:
		return fmt.Errorf("places has %d values for %d seats", len(c.Places), c.Seats)
	case c.Players != nil && !distinct(c.Players, c.Seats):
		return fmt.Errorf("players must be %d different ids above 0", c.Seats)
	case c.Chairs != nil && !c.chairsFit():
		return fmt.Errorf("chairs must be %d rising numbers from 1 to %d", c.Seats, game.MaxSeats)
	case size > budget.Setup:
		return fmt.Errorf("data and seat_data have %d bytes, and the limit is %d", size, budget.Setup)
	}
	var carried bytes.Buffer
	_ = json.Compact(&carried, c.Carried) // it is valid JSON or empty
	if err := budget.Check("carried", len(utf8json.Unescape(carried.Bytes())), budget.Carry); err != nil {
		return err
	}
	var out []int
	for _, exit := range c.Out {
		if exit.Fined && !exit.Resigned {
			return fmt.Errorf("out: seat %d is fined, but has not resigned", exit.Seat)
		}
		out = append(out, exit.Seat)
	}
	if err := checkSeats(out, c.Seats); err != nil {
		return fmt.Errorf("out: %w", err)
	}
	for i, s := range c.Steps {
		if err := s.check(c.Seats); err != nil {
			return fmt.Errorf("step %d: %w", i+1, err)
		}
	}
	return nil
}

// distinct reports whether values holds exactly count distinct positive numbers.
func distinct[T int | uint64](values []T, count int) bool {
	set := slices.Compact(slices.Sorted(slices.Values(values)))
	return len(values) == count && len(set) == count && set[0] > 0
}

func (c *Case) chairsFit() bool {
	return distinct(c.Chairs, c.Seats) && slices.IsSorted(c.Chairs) && slices.Max(c.Chairs) <= game.MaxSeats
}

// Setup returns the start of the case's hand, as a table with the game's own clocks would pass it. The error says why no
// table could start.
func (c *Case) Setup(g game.Game) (s game.Setup, err error) {
	if err := c.check(); err != nil {
		return s, err
	}
	traits := game.TraitsOf(g)
	if c.Seats < traits.MinSeats || c.Seats > g.Seats() {
		return s, fmt.Errorf("seats is %d, and %s has %d to %d", c.Seats, g.Name(), traits.MinSeats, g.Seats())
	}
	s = game.Setup{
		Seed: sha256.Sum256([]byte(c.Seed)), Seats: c.Seats, Dealer: c.Dealer, Version: g.Version(), Data: given(c.Data), Late: game.LateTimeout,
	}
	limits := g.Limits()
	if chessClock := len(limits) == 1 && limits[0].Limit == 0; chessClock && traits.NoTimeout {
		s.Late = game.LateForfeit
	}
	var teams []uint32
	if traits.Policy != nil {
		teams = traits.Policy.SeatTeams()
	}
	for seat := range c.Seats {
		p := player(game.PlayerID(seat + 1))
		if c.Players != nil {
			p = player(game.PlayerID(c.Players[seat]))
		}
		if teams != nil {
			p.Team = int(teams[seat])
		}
		if c.SeatData != nil {
			p.Data = given(c.SeatData[seat])
		}
		if c.Inventories != nil {
			p.Inventory = given(c.Inventories[seat])
		}
		s.Players = append(s.Players, p)
	}
	Join(g, &s)
	if s.OpenSeats && len(c.Out) > 0 {
		return s, errors.New("out: an open table deals only to the seats that play")
	}
	for seat, chair := range c.Chairs {
		if !s.OpenSeats || chair > g.Seats() {
			return s, fmt.Errorf("chairs: %s has no open table with a chair %d", g.Name(), chair)
		}
		s.Players[seat].Chair = chair
	}
	s.Hand, s.Totals, s.Carried = max(c.Hand, 1), c.Totals, given(c.Carried)
	s.Rules, err = g.Rules(given(c.Options))
	if err != nil {
		return s, fmt.Errorf("options: %w", err)
	}
	if v, validates := g.(game.Validator); validates {
		if err := v.Validate(s); err != nil && !errors.Is(err, game.ErrNoValidation) {
			return s, fmt.Errorf("the game refuses the setup: %w", err)
		}
	}
	return s, nil
}

// given returns nil for an absent value and for JSON's null.
func given(value json.RawMessage) []byte {
	if len(value) == 0 || string(value) == "null" {
		return nil
	}
	return value
}

var validName = regexp.MustCompile(`^[\pL\pN][\pL\pM\pN_-]{0,63}$`)

// Save writes the case to a new file in dir, which it creates if necessary. It never overwrites a file.
func (c *Case) Save(dir, name string) (path string, err error) {
	if !validName.MatchString(name) {
		return "", errors.New("a name has 1 to 64 letters, digits, hyphens and underscores, and starts with a letter or digit")
	}
	path = filepath.Join(dir, name+suffix)
	text, err := c.encode()
	if err != nil {
		return "", err
	}
	if len(text) > maxFile {
		return "", fmt.Errorf("the case has %d bytes, and the limit is %d", len(text), maxFile)
	}
	if _, err := parse("the case could not be read back", text); err != nil {
		return "", err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if errors.Is(err, os.ErrExist) {
		return "", fmt.Errorf("%s exists; choose another name", path)
	} else if err != nil {
		return "", err
	}
	_, err = f.Write(text)
	if err = errors.Join(err, f.Close()); err != nil {
		return "", errors.Join(err, os.Remove(path))
	}
	return path, nil
}

// encode writes each field and each step on one line, so that the file is easy to edit.
func (c *Case) encode() ([]byte, error) {
	compact, err := utf8json.Marshal(c)
	if err != nil {
		return nil, err
	}
	in := json.NewDecoder(bytes.NewReader(compact))
	if _, err := in.Token(); err != nil {
		return nil, err
	}
	var fields []string
	for in.More() {
		var value json.RawMessage
		key, err := in.Token()
		if err = errors.Join(err, in.Decode(&value)); err != nil {
			return nil, err
		}
		if key == "steps" {
			var lines [][]byte
			for _, s := range c.Steps {
				line, _ := utf8json.Marshal(s) // cannot fail: the whole case was encoded above
				lines = append(lines, line)
			}
			value = fmt.Appendf(nil, "[\n    %s\n  ]", bytes.Join(lines, []byte(",\n    ")))
		}
		fields = append(fields, fmt.Sprintf("  %q: %s", key, value))
	}
	return []byte("{\n" + strings.Join(fields, ",\n") + "\n}\n"), nil
}
