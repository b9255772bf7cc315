package host

import (
	"fmt"
	"slices"
	"strings"

	"teahouse/node/runtime/service"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// features lists the names that Config.Disable accepts.
var features = []string{"chat", "friends", "clips", "daily", "ladder", "buckets", "room-list", "mahjong", "gomoku"}

func checkFeatures(names []string) error {
	for _, name := range names {
		if !slices.Contains(features, name) {
			return fmt.Errorf("host: --disable %q: want one of %s", name, strings.Join(features, ", "))
		}
	}
	return nil
}

// off reports whether a feature is disabled, or unavailable because the game, queue or object store that it needs is missing.
func (n *node) off(feature string) bool {
	switch {
	case slices.Contains(n.cfg.Disable, feature):
		return true
	case feature == "daily", feature == "ladder":
		return n.games["mahjong"] == nil || n.noMahjongQueue
	case feature == "clips", feature == "buckets":
		return n.cfg.Archive == inDatabase
	}
	return false
}

// disabled lists the features that are off, for clients.
func (n *node) disabled() []string {
	return slices.DeleteFunc(slices.Clone(features), func(name string) bool { return !n.off(name) })
}

// line validates a chat message for a table, a room or spectators.
func (n *node) line(player game.PlayerID, text string, emote wirepb.ChatLine_Emote) (*wirepb.ChatLine, error) {
	if n.off("chat") {
		return nil, game.Errorf(wirepb.Code_UNKNOWN_METHOD, "chat is disabled on this server")
	}
	return n.chat.Line(player, text, emote)
}

// split divides methods into those whose names have one of the prefixes, and the rest.
func split(all service.Methods, prefixes ...string) (with, rest service.Methods) {
	with, rest = make(service.Methods), make(service.Methods)
	for name, handler := range all {
		if slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(name, p) }) {
			with[name] = handler
		} else {
			rest[name] = handler
		}
	}
	return with, rest
}
