package shard

import (
	"fmt"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/shard/state"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// versionGrace is how long a leader keeps a table that it cannot play, unless withdrawnGrace applies. Meanwhile the leadership moves to
// a replica that can, if there is one.
const versionGrace = 5 * time.Second

// unplayableEvery is the interval of the notice Unplayable. Repeating it reaches players who attach later, and needs no notice of the end.
const unplayableEvery = 2 * time.Second

// prepare adapts a creation to the leader's build of the game g, which may be nil. It returns why that build cannot play the table,
// or "". The rules of a queue or room may come from another version.
func (c *Config) prepare(g game.Game, create *tablepb.Create) (unknown string) {
	spec := create.GetSpec()
	if g != nil && game.TraitsOf(g).Policy.HasAudiences() && !c.allows(versions.Audiences) {
		return fmt.Sprintf("the rules of %s say who gets signals or table chat, which needs cluster level %d", g.Name(), versions.Audiences.Level())
	}
	if create.GetTiming().GetChecked() {
		if err := table.Pin(g, create); err != nil {
			return validText(err)
		}
		return ""
	}
	if len(create.GetScript()) > 0 {
		if rules, err := table.AdaptRules(g, spec.GetRules()); err == nil {
			spec.Rules = rules
		}
	}
	return state.Games{spec.GetGame(): g}.UnknownPlay(spec)
}

// validText returns a game's error as valid UTF-8, for a protobuf string.
func validText(err error) string { return string([]rune(err.Error())) }

// lacks reports whether a node with these games could not play a table as leader. That includes a Go game's match that this replica has
// quarantined, because other replicas may still be able to play it.
func lacks(games map[string]game.Game, f state.Facts) bool {
	if !f.Scripted {
		stopped := f.Match && f.Quarantined
		return f.Unplayable || stopped
	}
	g, has := games[f.Game].(*script.Game)
	missing := !has || g.Version() < f.Version
	return missing && !f.Over
}

// voidUnplayable voids a table that this leader cannot play, after the grace period. The caller holds Shard.mu.
func (l *leadership) voidUnplayable(t *table.Table) {
	id, grace := t.ID(), versionGrace
	if l.s.holds(id) {
		grace = withdrawnGrace
	}
	l.supervision.voiding[id] = true
	done := func(l *leadership) { delete(l.supervision.voiding, id) }
	l.after(unplayableEvery, func() { l.announceUnplayable(id) })
	l.after(grace, func() {
		l.s.mu.Lock()
		defer l.s.mu.Unlock()
		if t := l.s.state.Table(id); t != nil && t.Quarantined() {
			l.command(t.Voiding(), done)
		} else {
			l.command(endCommand(id, table.Withdrawn), done)
		}
	})
}

// announceUnplayable notifies a table's attached players, and repeats that until the table or the leadership ends.
func (l *leadership) announceUnplayable(id game.TableID) {
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	t := l.s.state.Table(id)
	if t == nil || t.Over() {
		return
	}
	notice, err := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Unplayable{Unplayable: &wirepb.Unplayable{Table: uint64(id)}}})
	if err != nil {
		panic(err) // cannot happen: the message holds only a number
	}
	for _, a := range t.Attachments() {
		l.s.cfg.Push(a.Gateway, &linkpb.Push{Session: a.Session, Epoch: a.Epoch, Kind: wirepb.Push_NOTICE, Payload: notice})
	}
	l.after(unplayableEvery, func() { l.announceUnplayable(id) })
}

// gameVersion identifies the rules of a table.
type gameVersion struct {
	name    string
	version uint32
}

func versionOf(t *table.Table) gameVersion { return gameVersion{t.Game().Name(), t.GameVersion()} }
