package tablegame

import (
	"sync"

	"teahouse/pkg/mahjong"
)

const (
	// maxRuleSets limits the cache. Queues use a handful of rule sets but rooms can use any, so a full cache is cleared.
	maxRuleSets = 64
	maxRuleText = 4 << 10 // in bytes; longer rules are parsed each time
)

// ruleSets caches parsed rules. The zero value is empty.
type ruleSets struct {
	mu   sync.RWMutex
	kept map[string]mahjong.Rules // keyed by the rules' JSON text
}

func (r *ruleSets) of(text []byte) (mahjong.Rules, error) {
	r.mu.RLock()
	rules, ok := r.kept[string(text)]
	r.mu.RUnlock()
	if ok {
		return rules, nil
	}
	rules, err := mahjong.ParseRules(text)
	if err != nil || len(text) > maxRuleText || rules.Balances != ([mahjong.Seats]int{}) { // rules with balances are not cached: they vary by table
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
