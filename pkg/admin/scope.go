package admin

import (
	"net/http"
	"regexp"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
)

// The scopes that may end a token's line. A token without one has full rights.
const (
	scopeTables      = "scope=tables"
	scopeModeration  = "scope=moderation"
	scopeInventories = "scope=inventories"
)

var scopes = []string{scopeTables, scopeInventories, scopeModeration}

// scopeHeader tells the dashboard the scope of its token.
const scopeHeader = "Teahouse-Scope"

// moderationPosts are the POST routes that a moderation token may call. It omits "reset": a recovery code gives access to an account,
// and so to its seat at a running table.
var moderationPosts = []string{
	"ban", "unban", "kick", "mute", "unmute", "announce",
	"rpc/search", "rpc/player", "rpc/reports", "rpc/resolve", "rpc/evidence", "rpc/clips", "rpc/remove-clip", "rpc/messages",
	"rpc/remove-messages", "rpc/remove-name", "rpc/announcements", "rpc/remove-announcement", "rpc/public-chat", "rpc/challenges", "rpc/withdraw-challenges",
}

var moderationGet = regexp.MustCompile(`^(?:why/\d*|dashboard/stream|dashboard/(?:tables|matches)(?:\.csv)?|clips/[^/]+)$`)

var backendRequest = regexp.MustCompile(`^(?:POST ` + prefix + `tables(?:/\d+/(?:cancel|players|players/[^/]+/remove))?|GET ` + prefix + `tables/\d+(?:/hands/\d+)?)$`)

var inventoryRequest = regexp.MustCompile(`^(?:GET|PUT) ` + prefix + `players/[^/]+/inventories/[^/]+$`)

// outOfScope explains why a token with this scope may not make the request; "" = it may. A new route is closed to every scope.
func outOfScope(scope string, r *http.Request) string {
	switch {
	case scope == scopeTables && !backendRequest.MatchString(r.Method+" "+r.URL.EscapedPath()):
		return "this token has " + scope + " and may only create, read and cancel tables, and seat their players, at " + prefix + "tables"
	case scope == scopeInventories && !inventoryRequest.MatchString(r.Method+" "+r.URL.EscapedPath()):
		return "this token has " + scope + " and may only read and write " + prefix + "players/PLAYER/inventories/GAME"
	case scope == scopeModeration && !moderates(r):
		return "this token has " + scope + " and may only moderate players and their content"
	}
	return ""
}

func moderates(r *http.Request) bool {
	path := strings.TrimPrefix(r.URL.Path, prefix)
	if r.Method == http.MethodPost {
		return slices.Contains(moderationPosts, path)
	}
	return r.Method == http.MethodGet && moderationGet.MatchString(path)
}

// hideInventories removes a player's inventories, which are hidden state, from a response to a scoped token.
func hideInventories(w http.ResponseWriter, reply proto.Message) {
	if player, is := reply.(*linkpb.ShowPlayerReply); is && w.Header().Get(scopeHeader) != "" {
		player.Inventories = nil
	}
}

// hideAddresses removes the client addresses from a response to a scoped token.
func hideAddresses(w http.ResponseWriter, c *operator.Connections) {
	if c == nil || w.Header().Get(scopeHeader) == "" {
		return
	}
	for i := range c.Recent {
		c.Recent[i].Client = ""
	}
}
