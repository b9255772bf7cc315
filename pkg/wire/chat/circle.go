package chat

import (
	"maps"
	"slices"
	"time"

	"golang.org/x/time/rate"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Limits of a circle, which is one small chat such as that of a table or a room.
const (
	CircleLines = 20 // messages retained
	circleBurst = 5  // rate limit per player: a burst of this many, then one per circleEvery
	circleEvery = 2 * time.Second
	circleMany  = 1000 // rate limiters per circle; beyond that, all are reset
)

// Circles retains the recent messages of small chats, such as tables or rooms. The caller delivers them. The zero value is empty.
type Circles[K comparable] struct {
	all map[K]*circle
}

type circle struct {
	lines []heard // oldest first
	often map[game.PlayerID]*rate.Limiter
}

type heard struct {
	line *wirepb.ChatLine
	by   []game.PlayerID
}

// Say records a message and its recipients, which include the sender. The message gets the next number, or least if that is
// higher, so a rising least keeps the numbers rising when another node takes over the chat. For a client's retry, Say returns the
// original message and fresh is false. It returns TOO_OFTEN if the sender exceeds the rate limit.
func (c *Circles[K]) Say(in K, line *wirepb.ChatLine, hearers []game.PlayerID, least uint64, now time.Time) (_ *wirepb.ChatLine, fresh bool, err error) {
	if before := c.Find(in, line); before != nil {
		return before, false, nil
	}
	at := c.open(in)
	player := game.PlayerID(line.Player)
	if at.often[player] == nil {
		if len(at.often) >= circleMany {
			clear(at.often)
		}
		at.often[player] = rate.NewLimiter(rate.Every(circleEvery), circleBurst)
	}
	if !at.often[player].AllowN(now, 1) {
		return nil, false, game.Errorf(wirepb.Code_TOO_OFTEN, "rate limit: a burst of %d messages, then one every %v", circleBurst, circleEvery)
	}
	c.Add(in, line, hearers, least)
	return line, true, nil
}

// open returns a circle, which it makes if necessary.
func (c *Circles[K]) open(in K) *circle {
	if c.all == nil {
		c.all = make(map[K]*circle)
	}
	if c.all[in] == nil {
		c.all[in] = &circle{often: make(map[game.PlayerID]*rate.Limiter)}
	}
	return c.all[in]
}

// Find returns the retained message that line repeats, or nil.
func (c *Circles[K]) Find(in K, line *wirepb.ChatLine) *wirepb.ChatLine {
	if at := c.all[in]; at != nil && line.Key != 0 {
		for _, before := range at.lines {
			if before.line.Key == line.Key && before.line.Player == line.Player {
				return before.line
			}
		}
	}
	return nil
}

// Add numbers and records a message like Say, but checks neither for a retry nor the rate.
func (c *Circles[K]) Add(in K, line *wirepb.ChatLine, hearers []game.PlayerID, least uint64) {
	at := c.open(in)
	line.Number = max(1, least)
	if n := len(at.lines); n > 0 {
		line.Number = max(line.Number, at.lines[n-1].line.Number+1)
	}
	at.lines = append(at.lines, heard{line, hearers})
	if len(at.lines) > CircleLines {
		at.lines = slices.Delete(at.lines, 0, 1)
	}
}

// After returns the messages above number that player is a recipient of.
func (c *Circles[K]) After(in K, player game.PlayerID, number uint64) (lines []*wirepb.ChatLine) {
	if at := c.all[in]; at != nil {
		for _, h := range at.lines {
			if h.line.Number > number && slices.Contains(h.by, player) {
				lines = append(lines, h.line)
			}
		}
	}
	return lines
}

// Remove drops a player's messages up to a time from all circles. Their numbers are not used again.
func (c *Circles[K]) Remove(player game.PlayerID, until time.Time) {
	for _, at := range c.all {
		for i, h := range at.lines {
			if h.line.Player == uint64(player) && h.line.TimeMs <= until.UnixMilli() {
				at.lines[i].by = nil
			}
		}
	}
}

// Keep drops the circles for which is(key) is false. open is the number of tables or rooms that still exist; to amortize the scan,
// Keep does nothing until there are more than 2*open circles.
func (c *Circles[K]) Keep(open int, is func(K) bool) {
	if len(c.all) > 2*open {
		maps.DeleteFunc(c.all, func(in K, _ *circle) bool { return !is(in) })
	}
}
