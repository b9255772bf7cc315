package enrollment

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

const databaseDown = "the cluster cannot use its database"

// decide says whether a process may join. It audits the outcome, unless the token is unknown: strangers must not fill the audit log.
func (s *Service) decide(ctx context.Context, m *linkpb.Enroll) *linkpb.EnrollReply {
	tokens, err := s.cfg.Store.JoinTokens(ctx)
	if err != nil {
		return &linkpb.EnrollReply{Refused: databaseDown, Temporary: true}
	}
	i := slices.IndexFunc(tokens, func(t gormstore.JoinToken) bool { return t.Digest == m.Token && t.Role == m.Role })
	if i < 0 {
		return &linkpb.EnrollReply{Refused: "the cluster does not know this token: it may be newer than the backup from which the cluster was restored"}
	}
	refused := whyUnusable(tokens[i], time.Now())
	if refused == "" && s.isTaken(m.Role, m.Name) {
		refused = "the name " + m.Name + " belongs to another process of the cluster; choose another --name, or omit it"
	}
	if refused == "" && m.Role == peer.RoleNode && !s.cfg.Cluster.Approved(m.Name, m.Key) {
		return &linkpb.EnrollReply{Refused: "new nodes need an operator's approval: admin admit " + m.Name, Temporary: true}
	}
	if refused == "" && !s.names.reserve(m.Name, m.Key) {
		refused = "another machine has just joined under the name " + m.Name + "; choose another --name, or omit it"
	}
	entry := store.Deed{
		Who: "token " + idOf(tokens[i]), From: m.From, What: fmt.Sprintf("join as %s %s, with the key %s", m.Role, m.Name, m.Key),
		Outcome: wirepb.Code_OK.String(), Detail: refused,
	}
	if refused != "" {
		entry.Outcome = wirepb.Code_BAD_REQUEST.String()
	}
	s.cfg.Cluster.Audit(entry)
	return &linkpb.EnrollReply{Refused: refused}
}

// whyUnusable returns "" for a token that is in force.
func whyUnusable(t gormstore.JoinToken, now time.Time) string {
	const advice = "; create another with: admin tokens create "
	switch {
	case t.RevokedMs != 0:
		return "the token " + idOf(t) + " was revoked at " + moment(time.UnixMilli(t.RevokedMs)) + advice + t.Role
	case t.ExpiresMs != 0 && t.ExpiresMs <= now.UnixMilli():
		return "the token " + idOf(t) + " expired at " + moment(time.UnixMilli(t.ExpiresMs)) + advice + t.Role
	}
	return ""
}

// isTaken lets only a node take a member's name, and only while that member is down, as when its disk is replaced.
func (s *Service) isTaken(role, name string) bool {
	holder, running := s.cfg.Cluster.Holder(name)
	return running || holder == peer.RoleNode && role != peer.RoleNode
}

// reservedFor covers the time from a join until the process has its links, from when on the cluster sees that it runs.
const reservedFor = 30 * time.Second

// reservations keeps two processes that join at once from getting the same name. The zero value is ready. The rate limits bound its size.
type reservations struct {
	mu     sync.Mutex
	byName map[string]reservation
}

type reservation struct {
	key string
	at  time.Time
}

// reserve reports whether the holder of a key may have a name. It may repeat its request.
func (r *reservations) reserve(name, key string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	maps.DeleteFunc(r.byName, func(_ string, old reservation) bool { return time.Since(old.at) > reservedFor })
	if old, taken := r.byName[name]; taken && old.key != key {
		return false
	}
	if r.byName == nil {
		r.byName = make(map[string]reservation)
	}
	r.byName[name] = reservation{key, time.Now()}
	return true
}
