package chat

import (
	"bytes"
	"encoding/json"
	"maps"
	"os"
	"slices"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// lastKnown is the content of Config.File: the restrictions that apply if the node starts while the database is down.
type lastKnown struct {
	Muted []game.PlayerID `json:"muted"`
	Limit store.ChatLimit `json:"limit"`
}

// load reads the file. It is a cache, so a missing or damaged one is ignored.
func (l *lobby) load() {
	var last lastKnown
	text, err := os.ReadFile(l.s.cfg.File)
	if err != nil || json.Unmarshal(text, &last) != nil {
		return
	}
	for _, player := range last.Muted {
		l.muted[player] = true
	}
	l.s.limit.Store(int64(last.Limit))
	l.saved = text
}

// save writes the file if the restrictions have changed.
func (l *lobby) save() error {
	if l.s.cfg.File == "" {
		return nil
	}
	l.mu.Lock()
	last := lastKnown{Muted: slices.Collect(maps.Keys(l.muted)), Limit: store.ChatLimit(l.s.limit.Load())}
	l.mu.Unlock()
	slices.Sort(last.Muted)
	text, err := json.Marshal(last)
	if err != nil || bytes.Equal(text, l.saved) {
		return err
	}
	if err := durable.Replace(l.s.cfg.File, text, 0o600); err != nil {
		return err
	}
	l.saved = text
	return nil
}
