package coordinator

import (
	"cmp"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// tokenLifetimeMs returns how long, in ms, the tokens of a family revoked now could still be valid. The state has no wall clock of its own.
func tokenLifetimeMs(f *linkpb.Family, now time.Time) uint64 {
	left := token.GuestAbsence
	if f.GetEndsUnix() != 0 {
		left = min(time.Unix(f.GetEndsUnix(), 0).Sub(now), token.AccountLifetime)
	}
	return uint64(max(left, 0).Milliseconds())
}

// Ban revokes all logins of a player. Leader only; done is called exactly once, from any goroutine.
func (c *Coordinator) Ban(req *linkpb.Request, done func(*linkpb.Response)) {
	if err := typed(call.ban)(call{Coordinator: c, req: req, reply: done}); err != nil {
		done(refusal(err))
	}
}

func (c call) ban(m *linkpb.Ban) error {
	c.Revoke(game.PlayerID(m.GetPlayer()), token.Ban{}, c.reply)
	return nil
}

// Revoke revokes all of a player's logins, or lifts a ban. Leader only; done is called exactly once, from any goroutine.
func (c *Coordinator) Revoke(player game.PlayerID, ban token.Ban, done func(*linkpb.Response)) {
	reply := func(r *linkpb.Response) {
		if r.Code == wirepb.Code_OK && !ban.Lift {
			c.cfg.Logger.Warn("an operator revoked a player's logins", "player", uint64(player))
		}
		done(r)
	}
	m := &coordpb.Revoke{
		Player: uint64(player), LastsMs: uint64(token.AccountLifetime.Milliseconds()),
		BanEndsUnixMs: ban.EndsUnixMs, Restorable: ban.Restorable, Lift: ban.Lift,
	}
	m.KeepsMatches = ban.EndsUnixMs != 0 && ban.EndsUnixMs != token.Indefinite // a timed ban
	c.command(&coordpb.Command{Body: &coordpb.Command_Revoke{Revoke: m}}, c.saving(m, false, reply))
}

// saving sets m.Saved, and wraps reply so that it waits until the database has the revocation, so any later backup contains it.
// If required is false, the revocation succeeds without the database too, and is saved later.
func (c *Coordinator) saving(m *coordpb.Revoke, required bool, reply func(*linkpb.Response)) func(*linkpb.Response) {
	store := c.cfg.Revocations
	if store == nil {
		return reply
	}
	m.Saved = store.Saved()
	return func(r *linkpb.Response) {
		if r.Code != wirepb.Code_OK {
			reply(r)
			return
		}
		store.Flush(func(err error) {
			if err != nil && required {
				r = &linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "the database has not saved the revocation; retry later"}
			}
			reply(r)
		})
	}
}

// checkedTo returns token.Claims.Checked for the token that answers a request: no revocation with a lower number covers the login.
// For a new login, that is the number of the next revocation.
func (c *Coordinator) checkedTo(req *linkpb.Request, command *coordpb.Command) uint64 {
	begins := command.GetGuest() != nil || req.GetMethod() == link.MethodEnter
	if !begins {
		return req.GetFamily().GetChecked()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.NextRevocation()
}

// Revocations lists the next revocations after a number, as this replica has them.
func (c *Coordinator) Revocations(after uint64) *linkpb.RevokedReply {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Revocations(after)
}

// revocations lists revoked logins for a gateway. A deposed leader may list too few; its successor lists the rest.
func (c call) revocations(m *linkpb.Revoked) *linkpb.Response {
	out := c.Revocations(m.GetAfter())
	if c.cfg.Renewed {
		// Revocations from before the restore have numbers below the restored cluster's initial log time. Tell the gateway to forget
		// them: the nodes look up in the database which of them still hold.
		out.Forgotten = max(out.Forgotten, c.cfg.Birth().Log)
	}
	return encoded(out)
}

// Ended reports whether this replica knows that a login is revoked. It may be called from any goroutine.
func (c *Coordinator) Ended(player, family uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Ended(player, family)
}

// explainingBan wraps a session's reply so that LOGGED_OUT names the player's ban, which the gateway may not have heard of yet.
func (c *Coordinator) explainingBan(player uint64, reply func(*linkpb.Response)) func(*linkpb.Response) {
	return func(r *linkpb.Response) {
		if r.Code == wirepb.Code_LOGGED_OUT && r.Detail == "" {
			r.Detail = c.RevocationReason(player, 0) // only a revocation of all families, such as a ban, covers 0
		}
		reply(r)
	}
}

// RevocationReason returns why a login was revoked, or "" if this replica knows of no revocation. It may be called from any goroutine.
func (c *Coordinator) RevocationReason(player, family uint64) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.RevocationReason(player, family)
}

// Renew answers cluster.renew on any node with new tokens. The caller must have checked that the login is still valid.
// name is the player's name, or "" if unknown.
func (c *Coordinator) Renew(req *linkpb.Request, name string) *linkpb.Response {
	if req.GetPlayer() == 0 || req.GetFamily().GetNumber() == 0 {
		return &linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "no player, or no family"}
	}
	if !c.signs() {
		return refusal(errKeyRejected)
	}
	now := c.cfg.Now()
	name = cmp.Or(name, req.GetFamily().GetName())
	out := &linkpb.RenewReply{Name: name}
	family := &linkpb.Family{Number: req.GetFamily().GetNumber(), EndsUnix: req.GetFamily().GetEndsUnix(), Name: name, Checked: req.GetFamily().GetChecked()}
	if family.EndsUnix != 0 {
		family.Turn, family.Token = req.GetFamily().GetTurn(), req.GetFamily().GetToken()
	}
	var err error
	if out.Token, err = c.sign(game.PlayerID(req.GetPlayer()), family, now); err == nil {
		out.Access, err = c.cfg.Signer.SignAccess(claims(game.PlayerID(req.GetPlayer()), family), now)
	}
	if err != nil { // an account's token family has expired
		return &linkpb.Response{Code: wirepb.Code_TOKEN_EXPIRED, Detail: err.Error()}
	}
	return encoded(out)
}

// Who returns this replica's record of a player. It may be called from any goroutine.
func (c *Coordinator) Who(player game.PlayerID) state.Who {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Who(player)
}

// errKeyRejected refuses a login whose token would end the player's session at the next resume.
var errKeyRejected = game.Errorf(wirepb.Code_UNAVAILABLE, "no gateway accepts this node's token key: try again")

func (c *Coordinator) signs() bool { return c.cfg.Signs == nil || c.cfg.Signs() }

// sign makes a session token.
func (c *Coordinator) sign(player game.PlayerID, f *linkpb.Family, now time.Time) (string, error) {
	return c.cfg.Signer.Sign(claims(player, f), now)
}

func claims(player game.PlayerID, f *linkpb.Family) token.Claims {
	c := token.Claims{Player: uint64(player), Guest: f.GetEndsUnix() == 0, Family: f.GetNumber(), Name: f.GetName(), Checked: f.GetChecked()}
	if !c.Guest {
		c.Ends, c.Turn, c.ID = time.Unix(f.GetEndsUnix(), 0), f.GetTurn(), f.GetToken()
	}
	return c
}
