package host

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"slices"
	"sync/atomic"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/store"
)

const (
	// checkPage is how many matches one query lists.
	checkPage = 500
	// namedFailures is how many failed matches of a game the report names.
	namedFailures = 5
)

// errUnchecked is the result for a match whose script worker does not support the check request.
var errUnchecked = errors.New("its worker library cannot check matches; update that")

// checkedGame is one game's part of the report.
type checkedGame struct {
	passed, unchecked, failed int
	failures                  []string
	whyUnchecked              error
}

// CheckMatches tries this build's games and the scripts on the checkpoints of a cluster's open correspondence matches, and writes a
// report to out. It only reads the store. The error says if a match would be paused or would lose a view field.
func (s Scripts) CheckMatches(ctx context.Context, own []game.Game, db store.Checkpoints, cluster string, log *slog.Logger, out io.Writer) (err error) {
	var notice atomic.Pointer[string] // the workers report their first exception with its stack
	s.Notice = func(text string) { notice.Store(&text) }
	n, err := loadGames(ctx, s, own, log)
	if err != nil {
		return err
	}
	defer n.scripts.Close()
	report := make(map[string]*checkedGame)
	for after := game.TableID(0); ; {
		page, err := db.OpenMatches(ctx, cluster, after, checkPage)
		if err != nil {
			return err
		}
		if len(page) == 0 {
			return writeCheckReport(out, report)
		}
		for _, listed := range page {
			after = listed.Match
			stored, err := db.Checkpoint(ctx, cluster, listed.Match)
			if errors.Is(err, store.ErrNotFound) { // the match has finished since it was listed
				continue
			} else if err != nil {
				return err
			}
			notice.Store(nil)
			name, err := checkMatch(ctx, n.games, stored.State, listed.Match)
			if text := notice.Load(); text != nil && err != nil {
				err = fmt.Errorf("%w\n  %s", err, *text)
			}
			report[name] = cmp.Or(report[name], new(checkedGame))
			report[name].add(listed.Table, err)
		}
	}
}

// GameVersions returns the version of each game that a node with these scripts and the Go games in own has.
func (s Scripts) GameVersions(ctx context.Context, own []game.Game, log *slog.Logger) (map[string]uint32, error) {
	n, err := loadGames(ctx, s, own, log)
	if err != nil {
		return nil, err
	}
	defer n.scripts.Close()
	newest := make(map[string]uint32)
	for name, g := range n.games {
		newest[name] = g.Version()
	}
	return newest, nil
}

// loadGames returns a node that has nothing but its games, with one worker for each script. The caller closes its scripts.
// It is no method of Scripts, because every importer compiles all generic code that an exported type and its methods lead to.
func loadGames(ctx context.Context, s Scripts, own []game.Game, log *slog.Logger) (*node, error) {
	s.Workers = 1
	games, err := gamesWith(own, s.Timeout)
	if err != nil {
		return nil, err
	}
	n := &node{cfg: Config{Scripts: s}, log: log, games: games}
	if err := n.startScripts(ctx); err != nil {
		n.scripts.Close()
		return nil, err
	}
	return n, nil
}

// checkMatch returns the game of a checkpoint, and why these games cannot continue it.
func checkMatch(ctx context.Context, games map[string]game.Game, state []byte, match game.TableID) (name string, err error) {
	m, err := table.ReadCheckpoint(state, match)
	if err != nil {
		return "(unreadable)", err
	}
	name, g := m.GetGame(), games[m.GetGame()]
	scripted, isScript := g.(*script.Game)
	switch {
	case !isScript && len(m.GetScript()) > 0:
		return name, errors.New("this build does not have the game; a script needs --game, and must keep its name")
	case g == nil, isScript && len(m.GetScript()) == 0:
		return name, errors.New("this build does not have the Go game; run check-matches with the binary that contains it")
	case g.Version() < m.GetGameVersion():
		return name, fmt.Errorf("the match needs version %d, and this build has version %d", m.GetGameVersion(), g.Version())
	}
	t, err := table.CheckCheckpoint(g, m)
	switch {
	case err != nil || !isScript:
		return name, err
	case !scripted.Checks():
		return name, errUnchecked
	}
	return name, t.ScriptCheck()(ctx, scripted.Worker(), true)
}

func (g *checkedGame) add(id game.TableID, err error) {
	switch {
	case err == nil:
		g.passed++
	case errors.Is(err, errUnchecked), errors.Is(err, table.ErrSeveralBuilds), script.Unchecked(err):
		g.unchecked++
		g.whyUnchecked = err
	default:
		if errors.Is(err, script.ErrViewFieldMissing) {
			err = fmt.Errorf("%w; only a rollback may remove one, and nodes do not check this", err)
		}
		g.failed++
		if len(g.failures) < namedFailures {
			g.failures = append(g.failures, fmt.Sprintf("  table %v: %v\n", id, err))
		}
	}
}

func writeCheckReport(out io.Writer, report map[string]*checkedGame) error {
	text, failed := "", 0
	for _, name := range slices.Sorted(maps.Keys(report)) {
		g := report[name]
		failed += g.failed
		text += fmt.Sprintf("%s: %d passed, %d failed, %d unchecked\n", name, g.passed, g.failed, g.unchecked)
		for _, line := range g.failures {
			text += line
		}
		if g.unchecked > 0 {
			text += fmt.Sprintf("  unchecked: %v\n", g.whyUnchecked)
		}
	}
	if _, err := io.WriteString(out, cmp.Or(text, "there are no open matches\n")); err != nil || failed == 0 {
		return err
	}
	return fmt.Errorf("this build cannot continue %d of the open matches: correct the game before you deploy it", failed)
}
