package tablegame

import (
	"encoding/json"
	"sync"

	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/bot"
)

// maxPlayers limits the cached bots, of 128 kB each. A node normally sees a handful of rule sets;
// beyond the limit, a bot is created for each move.
const maxPlayers = 48

// players caches a bot for each strength and rule set. Caching never affects a move. The zero
// value is empty.
type players struct {
	mu   sync.RWMutex
	kept map[playerKey]*bot.Player
}

type playerKey struct {
	strength game.Strength
	rules    string // JSON, as stored by the table
}

func (p *players) of(strength game.Strength, rules string) (*bot.Player, error) {
	key := playerKey{strength, rules}
	if player := p.get(key); player != nil {
		return player, nil
	}
	parsed, err := mahjong.ParseRules([]byte(rules))
	if err != nil {
		return nil, err
	}
	if parsed.Balances != ([mahjong.Seats]int{}) {
		// Balances may differ per table, and bots ignore them.
		parsed.Balances = [mahjong.Seats]int{}
		text, err := json.Marshal(parsed)
		if err != nil {
			return nil, err
		}
		key.rules = string(text)
		if player := p.get(key); player != nil {
			return player, nil
		}
	}
	player := bot.New(strength, parsed)
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.kept == nil {
		p.kept = make(map[playerKey]*bot.Player)
	}
	if len(p.kept) < maxPlayers {
		p.kept[key] = player
	}
	return player, nil
}

func (p *players) get(key playerKey) *bot.Player {
	p.mu.RLock()
	defer p.mu.RUnlock()
	return p.kept[key]
}
