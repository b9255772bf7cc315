package login

import (
	"cmp"
	"context"
	"errors"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// guestOf returns the guest that a user got while anonymous, or the zero value. It refuses a banned one, and a link to another player.
func (s *Service) guestOf(ctx context.Context, v visit, user externalUser) (store.Account, error) {
	switch guest, err := s.cfg.Ways.Users.ExternalGuest(ctx, user.ExternalLogin); {
	case errors.Is(err, store.ErrNotFound):
		return store.Account{}, nil
	case err != nil:
		return guest, err
	case guest.Banned:
		return guest, s.banned(ctx, guest)
	case v.Player != 0 && guest.Player != game.PlayerID(v.Player):
		return guest, errOtherPlayer
	default:
		return guest, nil
	}
}

// anonymous logs in an identity provider's anonymous user as own, the guest that is linked to that user. At the first login, own is
// zero, and the request's guest or a new one is linked.
func (s *Service) anonymous(ctx context.Context, v visit, user externalUser, own store.Account) (*wirepb.LoginReply, error) {
	player, name := cmp.Or(own.Player, game.PlayerID(v.Player)), own.Name
	if own.Player == 0 && player != 0 { // link first: that may fail, and the login would already have replaced the guest's session
		if err := s.cfg.Ways.Users.LinkGuest(ctx, player, user.ExternalLogin); err != nil {
			return nil, err
		}
	}
	if player != 0 && name == "" {
		if s.cfg.Names != nil {
			name = s.cfg.Names(ctx, player)[player]
		}
		name = cmp.Or(name, v.Family.GetName(), s.externalName("", 0))
	}
	in := new(wirepb.LoginReply)
	err := s.ask(ctx, &linkpb.Request{
		Method: link.MethodEnter, Player: uint64(player), Session: v.Session, Origin: v.Origin, Trace: v.Trace, OpenTables: v.OpenTables,
		Family: &linkpb.Family{Name: name},
	}, &linkpb.Enter{Gateway: v.gateway, Guest: true}, in)
	if err == nil && player == 0 { // if linking fails, the new player stays unused, and the coordinator later forgets it
		err = s.cfg.Ways.Users.LinkGuest(ctx, game.PlayerID(in.Player), user.ExternalLogin)
	}
	if err != nil {
		return nil, err
	}
	return in, s.cfg.Ways.Users.SaveVisits(ctx, map[game.PlayerID]string{game.PlayerID(in.Player): in.Name}, s.cfg.Now())
}

// promote gives a guest an account, once its user is no longer anonymous. It revokes the guest's tokens, which no account lists.
func (s *Service) promote(ctx context.Context, guest store.Account, user externalUser) (store.Account, error) {
	if err := s.ask(ctx, &linkpb.Request{Method: link.MethodLeave, Player: uint64(guest.Player)}, &linkpb.Leave{All: true}, nil); err != nil {
		return guest, err
	}
	user.name = cmp.Or(user.name, guest.Name)
	return s.registerExternal(ctx, store.Account{Player: guest.Player}, user)
}
