package login

import (
	"cmp"
	"context"
	"errors"

	"teahouse/node/services/idp"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// anonymousGuests returns where the guests of anonymous users are stored. It is nil while the cluster may have nodes that cannot read
// such a mapping; these users then get accounts.
func (s *Service) anonymousGuests() idp.Guests {
	if !versions.Growth.At(s.cfg.Level()) {
		return nil
	}
	guests, _ := s.cfg.Ways.Users.(idp.Guests)
	return guests
}

// guestOf returns the guest that a user got while anonymous, or the zero value. It refuses a banned one, and a link to another player.
func (s *Service) guestOf(ctx context.Context, v visit, user externalUser) (store.Account, error) {
	guests, ok := s.cfg.Ways.Users.(idp.Guests)
	if !ok {
		return store.Account{}, nil
	}
	switch guest, err := guests.ExternalGuest(ctx, user.ExternalLogin); {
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
	guests := s.anonymousGuests()
	player, name := cmp.Or(own.Player, game.PlayerID(v.Player)), own.Name
	if own.Player == 0 && player != 0 { // link first: that may fail, and the login would already have replaced the guest's session
		if err := guests.LinkGuest(ctx, player, user.ExternalLogin); err != nil {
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
		err = guests.LinkGuest(ctx, game.PlayerID(in.Player), user.ExternalLogin)
	}
	if err != nil {
		return nil, err
	}
	return in, guests.SaveVisits(ctx, map[game.PlayerID]string{game.PlayerID(in.Player): in.Name}, s.cfg.Now())
}

// promote gives a guest an account, once its user is no longer anonymous. It revokes the guest's tokens, which no account lists.
func (s *Service) promote(ctx context.Context, guest store.Account, user externalUser) (store.Account, error) {
	if err := s.ask(ctx, &linkpb.Request{Method: link.MethodLeave, Player: uint64(guest.Player)}, &linkpb.Leave{All: true}, nil); err != nil {
		return guest, err
	}
	user.name = cmp.Or(user.name, guest.Name)
	return s.registerExternal(ctx, store.Account{Player: guest.Player}, user)
}
