package systest

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

// extra is a table that testdata/extras has left in a fixture.
type extra struct {
	Table     game.TableID
	Order     operator.TableOrder
	Players   []game.PlayerID
	Positions []string
	Abandoned bool
	Moved     bool
	Link      string
	Expires   time.Time
}

// continuesExtras checks that a fixture's matches, challenges, open tables and chess clocks continue where its release has left them,
// and end by that release's rules. Fixtures before 0.4.0 have none. recorded is the database as the release left it.
func (f fixture) continuesExtras(t *testing.T, c *cluster.Client, signer *token.Signer, clusterID string, recorded *gormstore.Store) {
	text, err := os.ReadFile(filepath.Join(f.data, "../tables.json"))
	if errors.Is(err, fs.ErrNotExist) {
		return
	}
	r := &restoring{T: t, Client: c}
	r.must(err)
	var extras []extra
	for lists := json.NewDecoder(bytes.NewReader(text)); lists.More(); {
		var list []extra
		r.must(lists.Decode(&list))
		extras = append(extras, list...)
	}
	r.ctx, r.state = ready(t, c)
	store := f.store(t)
	endings := make(map[string]string)
	for _, e := range extras {
		m := &pairing{id: uint64(e.Table), game: e.Order.Game, live: !e.Order.Correspondence}
		for _, id := range e.Players {
			text, err := signer.Sign(token.Claims{Player: uint64(id), Guest: true}, time.Now())
			r.must(err)
			m.players = append(m.players, &correspondent{cfg: client.Config{Token: text, OpenTables: true}})
		}
		if e.Link != "" {
			r.continueChallenge(e, m)
			continue
		}
		if e.Order.OpenSeats != nil {
			r.continueOpenTable(m)
			eventually(t, "the second hand of "+e.Order.Key, func() bool {
				return slices.ContainsFunc(settlements(t, store, clusterID), func(s gormstore.Settlement) bool {
					return s.Key.Table == e.Table && s.Key.Hand == 2
				})
			})
			continue
		}
		if !e.Abandoned {
			r.continueExtra(e, m)
		}
		eventually(t, "the end of "+e.Order.Key, func() bool {
			event, err := recorded.Webhooks.RoundEvent(r.ctx, e.Table) // the cluster deletes the events of a fixture that is over a week old
			if err != nil {
				event, err = store.Webhooks.RoundEvent(r.ctx, e.Table)
			}
			endings[e.Order.Key] = event.Result.Ending
			return err == nil
		})
		if got := endings[e.Order.Key]; !e.Abandoned && got != "played" {
			t.Errorf("%s has the ending %q", e.Order.Key, got)
		}
	}
	if before, after := endings["bank-spent"], endings["bank-running"]; before == "" || after != before {
		t.Errorf("an empty time bank gave the ending %q in %s, and gives its running table %q", before, f.name, after)
	}
	for _, s := range settlements(t, store, clusterID) {
		if slices.ContainsFunc(extras, func(e extra) bool { return e.Table == s.Key.Table && e.Order.OpenSeats == nil }) {
			r.must(replays(t, store, s))
		}
	}
}

// continueExtra checks what the returning players find, and plays to the end.
func (r *restoring) continueExtra(e extra, m *pairing) {
	for _, p := range m.players {
		r.login(p)
	}
	if !m.live && !slices.Equal(r.positions(m), e.Positions) {
		r.Errorf("%s continues at\n%v\nwant\n%v", e.Order.Key, r.positions(m), e.Positions)
	}
	if e.Moved {
		if listed := r.listed(m.players[0], m); listed.GetTable() == m.id {
			r.Errorf("%s is at its first table: %v", e.Order.Key, listed)
		}
		r.wantAtFirstTable(m, e.Positions)
	}
	r.play(m, 1000)
}

// continueChallenge has a new player accept a challenge and play its match. Challenges expire by the wall clock, so in an older
// fixture the link must be refused.
func (r *restoring) continueChallenge(e extra, m *pairing) {
	expired := time.Until(e.Expires) < patience
	if expired {
		time.Sleep(time.Until(e.Expires))
	}
	challenger, opponent := m.players[0], r.player("", "")
	_, err := opponent.AcceptChallenge(r.ctx, &wirepb.ChallengeRequest{Link: e.Link})
	if expired {
		if game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_CHALLENGE_GONE {
			r.Errorf("accepting %s after %v: %v", e.Order.Key, e.Expires, err)
		}
		return
	}
	r.must(err)
	r.login(challenger)
	eventually(r.T, "the match of "+e.Order.Key, func() bool {
		list, err := challenger.Matches(r.ctx)
		r.must(err)
		for _, listed := range list.Matches {
			m.id = listed.Id
		}
		return m.id != 0
	})
	m.players = append(m.players, opponent)
	r.finish(m)
}

// continueOpenTable makes the three moves that the second hand of the quiz lacks.
func (r *restoring) continueOpenTable(m *pairing) {
	for _, p := range m.players {
		r.login(p)
		if p.Table() != game.TableID(m.id) {
			r.Fatalf("the player returns to table %v, want %d", p.Table(), m.id)
		}
	}
	r.play(m, 3)
}

// attach opens a match or a live table for a player.
func (r *restoring) attach(p *correspondent, m *pairing) (*client.Table, error) {
	if m.live {
		return p.Attach(r.ctx, game.TableID(m.id))
	}
	return p.OpenMatch(r.ctx, m.id)
}
