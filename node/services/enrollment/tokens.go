package enrollment

import (
	"cmp"
	"context"
	"slices"
	"time"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

// maxLastsMs limits the life of a token that expires, to 100 years.
const maxLastsMs = 100 * 365 * 24 * 60 * 60 * 1000

// idOf returns the short form of a token's digest, by which operators name it.
func idOf(t gormstore.JoinToken) string { return t.Digest[:min(len(t.Digest), 10)] }

// AcceptTokens stores those of the tokens that are for the issuer and that the cluster does not know yet. So the files of a new cluster
// work before any operator has connected, and a revoked token stays revoked.
func AcceptTokens(ctx context.Context, db Store, issuer *peer.Issuer, tokens []enroll.Token) error {
	known, err := db.JoinTokens(ctx)
	if err != nil {
		return err
	}
	for _, t := range tokens {
		digest := t.Digest(issuer)
		if !t.IsFrom(issuer) || slices.ContainsFunc(known, func(k gormstore.JoinToken) bool { return k.Digest == digest }) {
			continue
		}
		if err := db.SaveJoinToken(ctx, gormstore.JoinToken{Digest: digest, Role: t.Role, CreatedMs: time.Now().UnixMilli()}); err != nil {
			return err
		}
	}
	return nil
}

// manageTokens executes an operator's request.
func (s *Service) manageTokens(ctx context.Context, m *linkpb.JoinTokens) *linkpb.Response {
	id := cmp.Or(m.Expire, m.Revoke)
	switch {
	case m.LastsMs > maxLastsMs:
		return service.Refuse(wirepb.Code_BAD_REQUEST, "a token that expires lasts at most 100 years")
	case m.Create != "" && id != "", m.Expire != "" && m.Revoke != "":
		return service.Refuse(wirepb.Code_BAD_REQUEST, "a request makes at most one change")
	case m.Create != "":
		return s.createToken(ctx, m.Create, int64(m.LastsMs))
	}
	tokens, err := s.cfg.Store.JoinTokens(ctx)
	if err != nil {
		return service.Refuse(wirepb.Code_UNAVAILABLE, databaseDown)
	}
	if id == "" {
		return service.OK(describe(tokens...))
	}
	i := slices.IndexFunc(tokens, func(t gormstore.JoinToken) bool { return idOf(t) == id })
	if i < 0 {
		return service.Refuse(wirepb.Code_NOT_FOUND, "there is no token with this id; admin tokens lists them")
	}
	t, now := tokens[i], time.Now().UnixMilli()
	switch end := now + int64(m.LastsMs); {
	case m.Revoke != "":
		t.RevokedMs = cmp.Or(t.RevokedMs, now)
	case t.ExpiresMs == 0 || end <= t.ExpiresMs:
		t.ExpiresMs = end
	case m.LastsMs != 0:
		return service.Refuse(wirepb.Code_BAD_REQUEST, "the token lasts until %s, and cannot be extended; create another", moment(time.UnixMilli(t.ExpiresMs)))
	}
	return s.saveToken(ctx, t, "")
}

func (s *Service) createToken(ctx context.Context, role string, lastsMs int64) *linkpb.Response {
	if s.cfg.Issuer == nil {
		return service.Refuse(wirepb.Code_UNAVAILABLE, "the coordinator's leader has no %s; every node needs one before the cluster can create tokens", peer.IssuerFile)
	}
	token, err := enroll.NewToken(s.cfg.Issuer, role)
	if err != nil {
		return service.Refuse(wirepb.Code_BAD_REQUEST, "%v", err)
	}
	t := gormstore.JoinToken{Digest: token.Digest(s.cfg.Issuer), Role: role, CreatedMs: time.Now().UnixMilli()}
	if lastsMs != 0 {
		t.ExpiresMs = t.CreatedMs + lastsMs
	}
	return s.saveToken(ctx, t, token.Text())
}

func (s *Service) saveToken(ctx context.Context, t gormstore.JoinToken, secret string) *linkpb.Response {
	if err := s.cfg.Store.SaveJoinToken(ctx, t); err != nil {
		return service.Refuse(wirepb.Code_UNAVAILABLE, databaseDown)
	}
	reply := describe(t)
	reply.Secret = secret
	return service.OK(reply)
}

func describe(tokens ...gormstore.JoinToken) *linkpb.JoinTokensReply {
	reply := new(linkpb.JoinTokensReply)
	for _, t := range tokens {
		reply.Tokens = append(reply.Tokens, &linkpb.JoinToken{
			Id: idOf(t), Role: t.Role, CreatedUnixMs: t.CreatedMs, ExpiresUnixMs: t.ExpiresMs, RevokedUnixMs: t.RevokedMs,
		})
	}
	return reply
}
