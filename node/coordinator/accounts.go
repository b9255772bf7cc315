package coordinator

import (
	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// account returns the command for what a home node asks about an account's player. It has seen the password: the coordinator never does.
func account(req *linkpb.Request, place *coordpb.Place, level uint32) (*coordpb.Command, error) {
	player, family := req.GetPlayer(), req.GetFamily()
	if !versions.Accounts.At(level) {
		return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "accounts need cluster level %d; run `admin level raise`", versions.Accounts)
	}
	if req.GetMethod() == link.MethodEnter {
		m := &linkpb.Enter{}
		if err := decode(req, m); err != nil {
			return nil, err
		}
		valid := family.GetName() != "" && family.GetEndsUnix() != 0
		if m.GetGuest() {
			named := player == 0 || family.GetName() != "" // a new guest gets a generated name
			valid = named && family.GetEndsUnix() == 0 && versions.Growth.At(level)
		}
		if !valid || family.GetNumber() != 0 {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "invalid account login")
		}
		place.Gateway = m.GetGateway()
		if player == 0 {
			return &coordpb.Command{Body: &coordpb.Command_Guest{Guest: &coordpb.Guest{Name: family.GetName(), Place: place}}}, nil
		}
		return &coordpb.Command{Body: &coordpb.Command_Resume{Resume: &coordpb.Resume{Player: player, Place: place, Name: family.GetName()}}}, nil
	}
	if player == 0 {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "no player")
	}
	if req.GetMethod() == link.MethodRename {
		m := &linkpb.Rename{}
		if err := decode(req, m); err != nil {
			return nil, err
		}
		if m.GetName() == "" {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "no name")
		}
		return &coordpb.Command{Body: &coordpb.Command_Rename{Rename: &coordpb.Rename{
			Player: player, Name: m.GetName(), Resign: m.GetResign() && versions.Policies.At(level),
			KeepsMatches: m.GetKeepsMatches() && versions.Growth.At(level),
		}}}, nil
	}
	m := &linkpb.Leave{}
	if err := decode(req, m); err != nil {
		return nil, err
	}
	if m.GetAll() && versions.Growth.At(level) {
		return &coordpb.Command{Body: &coordpb.Command_Revoke{Revoke: &coordpb.Revoke{Player: player}}}, nil
	}
	if family.GetNumber() == 0 { // that would end all that the player has begun
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "no login")
	}
	return &coordpb.Command{Body: &coordpb.Command_Revoke{Revoke: &coordpb.Revoke{Player: player, Family: family.GetNumber()}}}, nil
}
