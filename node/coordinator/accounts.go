package coordinator

import (
	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// ofAccount returns the reader for an account call from the player's home (owner) node. That node checks passwords, which the
// coordinator never sees.
func ofAccount[M any, P message[M]](read func(call, P) (*coordpb.Command, error)) reader {
	return decoded(func(c call, m P) (*coordpb.Command, error) {
		if c.req.GetPlayer() == 0 && c.req.GetMethod() != link.MethodEnter {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "no player")
		}
		return read(c, m)
	})
}

// readEnter turns an account or guest login into a command. If the request names no player, the command creates one.
func (c call) readEnter(m *linkpb.Enter) (*coordpb.Command, error) {
	player, family := c.req.GetPlayer(), c.req.GetFamily()
	valid := family.GetName() != "" && family.GetEndsUnix() != 0
	if m.GetGuest() {
		named := player == 0 || family.GetName() != "" // a new guest gets a generated name
		valid = named && family.GetEndsUnix() == 0
	}
	if !valid || family.GetNumber() != 0 {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "invalid account login")
	}
	place := c.session()
	place.Gateway = m.GetGateway()
	if player == 0 {
		return &coordpb.Command{Body: &coordpb.Command_Guest{Guest: &coordpb.Guest{Name: family.GetName(), Place: place}}}, nil
	}
	return &coordpb.Command{Body: &coordpb.Command_Resume{Resume: &coordpb.Resume{Player: player, Place: place, Name: family.GetName()}}}, nil
}

func (c call) readRename(m *linkpb.Rename) (*coordpb.Command, error) {
	if m.GetName() == "" {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "no name")
	}
	return &coordpb.Command{Body: &coordpb.Command_Rename{Rename: &coordpb.Rename{
		Player: c.req.GetPlayer(), Name: m.GetName(), Resign: m.GetResign(), KeepsMatches: m.GetKeepsMatches(),
	}}}, nil
}

// readLeave turns a logout into a command that revokes one of the player's logins, or all of them.
func (c call) readLeave(m *linkpb.Leave) (*coordpb.Command, error) {
	revoke := &coordpb.Revoke{Player: c.req.GetPlayer(), Family: c.req.GetFamily().GetNumber()}
	if m.GetAll() {
		revoke.Family = 0
	} else if revoke.Family == 0 { // a family of 0 would revoke all of the player's logins
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "no login")
	}
	return &coordpb.Command{Body: &coordpb.Command_Revoke{Revoke: revoke}}, nil
}
