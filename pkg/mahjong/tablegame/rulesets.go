package tablegame

import (
	"sync"

	"teahouse/pkg/mahjong"
)

const (
	// maxRuleSets bounds the cached rule sets. Queues have a handful, but rooms have any: so a full cache begins anew, and the usual ones come back.
	maxRuleSets = 64
	maxRuleText = 4 << 10 // bytes; a longer one is read each time
)

// ruleSets caches what the rules say that tables are dealt by. The zero value is empty.
type ruleSets struct {
	mu   sync.RWMutex
	kept map[string]mahjong.Rules // by the text
}

func (r *ruleSets) of(text []byte) (mahjong.Rules, error) {
	r.mu.RLock()
	rules, ok := r.kept[string(text)]
	r.mu.RUnlock()
	if ok {
		return rules, nil
	}
	rules, err := mahjong.ParseRules(text)
	if err != nil || len(text) > maxRuleText || rules.Balances != ([mahjong.Seats]int{}) { // balances may differ from table to table
		return rules, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.kept == nil || len(r.kept) == maxRuleSets {
		r.kept = make(map[string]mahjong.Rules)
	}
	r.kept[string(text)] = rules
	return rules, nil
}
