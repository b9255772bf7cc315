package revocation

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

const revoked = "this login was revoked: log in again"

// Accounts is the part of store.Accounts that a Gate uses.
type Accounts interface {
	RevokedFamilies(ctx context.Context, player game.PlayerID, families []uint64) ([]uint64, error)
	Account(context.Context, game.PlayerID) (store.Account, error)
	Change(ctx context.Context, player game.PlayerID, now time.Time, f func(*store.Account) error) (store.Account, error)
	BanOf(context.Context, game.PlayerID) (store.Ban, error)
	// Departed returns the deleted and the banned players among these.
	Departed(ctx context.Context, players []game.PlayerID) ([]game.PlayerID, error)
}

// login is a token family that the database has to judge.
type login struct {
	accounts  Accounts
	marks     store.Marks
	player    game.PlayerID
	family    *linkpb.Family
	known     string // the revocation's reason, if the node's memory has one
	registers bool
}

// refusal returns the reason to refuse the login, or "".
func (l login) refusal(ctx context.Context) (string, error) {
	a, err := l.accounts.Account(ctx, l.player)
	guest := l.family.EndsUnix == 0
	switch {
	case errors.Is(err, store.ErrNotFound):
		return l.withoutAccount(ctx)
	case err != nil:
		return "", err
	case l.registers: // a retry after a lost reply, which must still present the account's credentials
		return "", nil
	case a.Banned:
		ban, err := l.accounts.BanOf(ctx, cmp.Or(a.Owner, a.Player))
		return banDetail(ban), err
	case guest:
		return revoked, nil
	}
	if reason, err := l.saved(ctx); reason != "" || err != nil || l.listedIn(a) {
		return reason, err
	}
	return l.unlisted(ctx)
}

func (l login) withoutAccount(ctx context.Context) (string, error) {
	gone, err := l.accounts.Departed(ctx, []game.PlayerID{l.player})
	if err != nil {
		return "", err
	}
	if len(gone) == 0 {
		return l.saved(ctx)
	}
	ban, err := l.accounts.BanOf(ctx, l.player)
	if ban.Guest {
		return banDetail(ban), err
	}
	return revoked, err
}

func (l login) saved(ctx context.Context) (string, error) {
	found, err := l.accounts.RevokedFamilies(ctx, l.player, []uint64{l.family.Number})
	if len(found) > 0 {
		return revoked, err
	}
	return l.known, err
}

func (l login) listedIn(a store.Account) bool {
	return slices.ContainsFunc(a.Logins, func(listed store.Login) bool { return listed.Family == l.family.Number })
}

// unlisted judges a login that its account does not list. Either it was revoked without a saved revocation, or it began after the
// backup that the database comes from. In that case it is listed again, so that the owner sees it and can revoke it.
func (l login) unlisted(ctx context.Context) (reason string, err error) {
	since, err := l.marks.Mark(ctx, sinceMark)
	began := time.Unix(l.family.EndsUnix, 0).Add(-token.AccountLifetime)
	if err != nil || since == 0 || began.Unix() < since/1000 {
		return revoked, err
	}
	_, err = l.accounts.Change(ctx, l.player, time.Now(), func(a *store.Account) error {
		reason = ""
		switch {
		case l.listedIn(*a):
		case !began.After(a.Revoked):
			reason = revoked
		default:
			a.Logins = append(a.Logins, store.Login{Family: l.family.Number, Since: began})
		}
		return nil
	})
	return reason, err
}

func banDetail(ban store.Ban) string {
	if ban.Until.IsZero() {
		return token.BanDetail(token.Indefinite)
	}
	return token.BanDetail(ban.Until.UnixMilli())
}
