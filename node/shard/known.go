package shard

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
	"unique"

	"teahouse/node/shard/state"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// known caches facts that no later entry can change: the players of each existing table, and the highest table number created so
// far. A leader uses it to refuse requests from players without a seat, with no log entry. That is safe even for a leader that has
// been replaced without noticing. The exception is an open table, whose players change. Handle reads known while entries are applied.
type known struct {
	mu      sync.RWMutex
	created uint64
	games   map[string]game.Game
	tables  map[game.TableID]knownTable

	// Indexes over tables. A writer holds Shard.mu too.
	lacking      int                   // number of tables that this node could not play as leader
	live         map[gameVersion]int   // the open live tables; without zeros
	incompatible map[string]int        // by game: open tables of an earlier build that this build has failed to continue
	stranded     map[string]int        // by game, the paused matches that this node cannot play; without zeros
	paused       int                   // number of paused matches
	unpaused     map[game.TableID]bool // the matches that this node cannot play, and that are not paused
	tended       map[gameVersion]tendedMatches
	checks       scriptChecks
}

func (k *known) init(games map[string]game.Game) {
	k.games, k.tables, k.incompatible = games, make(map[game.TableID]knownTable), make(map[string]int)
	k.stranded, k.live = make(map[string]int), make(map[gameVersion]int)
	k.unpaused, k.tended = make(map[game.TableID]bool), make(map[gameVersion]tendedMatches)
	k.checks = scriptChecks{postponed: make(map[game.TableID]bool), failed: make(map[game.TableID]bool), wake: make(chan struct{}, 1)}
	k.checks.reasons = make(map[game.TableID]string)
}

// knownTable is small, because there is one for each sleeping match.
type knownTable struct {
	players []game.PlayerID // the players whose requests the table answers; see table.Table.Guests
	facts   unique.Handle[state.Facts]
	checked verdict
}

// facts describes a table; all are zero if there is none. The caller holds mu.
func (k *known) facts(id game.TableID) (f state.Facts) {
	if t, is := k.tables[id]; is {
		return t.facts.Value()
	}
	return f
}

// learn copies the changes from the state.
func (k *known) learn(st *state.State) {
	came := st.Came()
	if len(came) == 0 && st.Created() == k.created {
		return
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.created = st.Created()
	for _, id := range came {
		f, players, there := st.Describe(id)
		if !there {
			k.remove(id)
			delete(k.checks.reasons, id)
			continue
		}
		old, had := k.tables[id]
		t := knownTable{players, unique.Make(f), old.checked}
		if !had || f.Over {
			t.checked = k.firstVerdict(id, f)
		}
		k.put(id, t)
	}
}

// put adds or replaces a table. The caller holds mu.
func (k *known) put(id game.TableID, t knownTable) {
	k.remove(id)
	k.tables[id] = t
	k.count(id, t, 1)
	if f := t.facts.Value(); f.Match {
		k.indexMatch(id, f, t.checked)
	}
}

// remove removes a table, if it is there. The caller holds mu.
func (k *known) remove(id game.TableID) {
	t, is := k.tables[id]
	if !is {
		return
	}
	delete(k.tables, id)
	k.count(id, t, -1)
	if f := t.facts.Value(); f.Match {
		k.forgetMatch(id, f)
	}
}

// count adds a table to the sums (sign 1) or removes it (sign -1).
func (k *known) count(id game.TableID, t knownTable, sign int) {
	f := t.facts.Value()
	k.checks.count(id, t.checked, sign)
	if isLive(f) {
		v := gameVersion{f.Game, f.Version}
		k.live[v] += sign
		if k.live[v] == 0 {
			delete(k.live, v)
		}
	}
	if t.checked == failed || lacks(k.games, f) {
		k.lacking += sign
		if f.Paused {
			k.stranded[f.Game] += sign
		}
		if k.stranded[f.Game] == 0 {
			delete(k.stranded, f.Game)
		}
	}
	if incompatible := t.checked == failed || f.Incompatible; incompatible && !f.Paused {
		k.incompatible[f.Game] += sign
	}
}

// refuse reports whether the table exists or has existed, with an error if it is gone or the player has no seat at it. A player may
// have arrived at an open table in an entry that this replica lacks. So for an open table without that player, it returns false
// unless looked says that the request has already waited for an entry (see Shard.look).
func (k *known) refuse(id game.TableID, player uint64, looked bool) (there bool, err error) {
	k.mu.RLock()
	defer k.mu.RUnlock()
	t, is := k.tables[id]
	switch {
	case is:
		for _, p := range t.players {
			if uint64(p) == player {
				return true, nil
			}
		}
		if !looked && t.facts.Value().ChangesSeats {
			return false, nil
		}
		return true, game.Errorf(wirepb.Code_NOT_SEATED, "player %d does not sit at table %v", player, id)
	case id.Seq() <= k.created:
		return true, game.Errorf(wirepb.Code_TABLE_GONE, "the table is over")
	}
	return false, nil
}

// has reports whether a table exists now or, if not, whether it existed before.
func (k *known) has(id game.TableID) (now, before bool) {
	k.mu.RLock()
	defer k.mu.RUnlock()
	_, now = k.tables[id]
	return now, !now && id.Seq() <= k.created
}

// outdated reports whether a queue's open table runs an earlier build of its script than this node's, as after a reload.
func (s *Shard) outdated(id game.TableID) bool {
	s.known.mu.RLock()
	f := s.known.facts(id)
	s.known.mu.RUnlock()
	current, scripted := s.cfg.game(f.Game).(*script.Game)
	return scripted && f.QueueBuild != "" && f.QueueBuild != current.Build()
}

// Unplayable counts the tables for which LacksScript holds: those that are running, and the paused matches.
func (s *Shard) Unplayable() (running, paused int) {
	s.known.mu.RLock()
	defer s.known.mu.RUnlock()
	for _, matches := range s.known.stranded {
		paused += matches
	}
	return s.known.lacking - paused, paused
}

// Incompatible counts the open tables of an earlier build that this node's build has failed to continue. It leaves out the paused
// matches: no replica can play those, so only another deploy helps.
func (s *Shard) Incompatible() (n int) {
	s.known.mu.RLock()
	defer s.known.mu.RUnlock()
	for _, tables := range s.known.incompatible {
		n += tables
	}
	return n
}

// IncompatibleGames names the games of the tables that Incompatible counts, separated by commas.
func (s *Shard) IncompatibleGames() string {
	s.known.mu.RLock()
	defer s.known.mu.RUnlock()
	names := slices.Sorted(maps.Keys(s.known.incompatible))
	return strings.Join(slices.DeleteFunc(names, func(name string) bool { return s.known.incompatible[name] == 0 }), ", ")
}

// LacksScript reports whether the shard has an open table that this node could not play as leader, because it lacks the
// version of the table's script or Go game, or has failed on it.
func (s *Shard) LacksScript() bool {
	s.known.mu.RLock()
	defer s.known.mu.RUnlock()
	return s.known.lacking > 0
}

// lookupEvery is the minimum time between two entries that are written only to learn whether tables have been created.
const lookupEvery = 100 * time.Millisecond

// lookup is a request for a table that this replica does not know. A replaced leader may just be out of date, so the request waits
// for the next entry. All waiting lookups share one entry, because any client can invent table ids.
type lookup struct {
	again  func() // handles the request once more, now that the state is known to be up to date
	answer func(*table.Reply)
}

// look makes a request wait until an entry has been applied, and then calls again, which must reply.
func (s *Shard) look(again func(), answer func(*table.Reply)) error {
	return refused(s.put(item{answer: answer, after: func(l *leadership) {
		if len(l.lookups) >= l.s.cfg.Mailbox {
			answer(&table.Reply{Code: wirepb.Code_BUSY, Detail: "too many requests are waiting"})
			return
		}
		l.lookups = append(l.lookups, lookup{again, answer})
		if !l.looking {
			l.looking = true
			l.after(max(0, l.looked.Add(lookupEvery).Sub(l.Now())), l.proposeLookup)
		}
	}}))
}

// proposeLookup proposes a no-op command, and retries the waiting lookups once it is applied.
func (l *leadership) proposeLookup() {
	l.command(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: &tablepb.Deadline{}}}, func(l *leadership) {
		all := l.lookups
		l.lookups, l.looking, l.looked = nil, false, l.Now()
		for _, k := range all {
			k.again()
		}
	})
}
