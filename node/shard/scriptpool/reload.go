package scriptpool

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/game/script"
)

const (
	watchInterval = 250 * time.Millisecond
	maxEarlier    = 4 // generations kept for running tables; the least recently used one goes first
)

// watch reloads the script whenever its sources have changed and then stayed the same for one interval.
func (p *Pool) watch(ctx context.Context, tried string) {
	var seen, handled string
	for pause := watchInterval; retry.Sleep(ctx, pause); {
		start := time.Now()
		files := sources(p.cfg.Command)
		now := stamp(files)
		pause = min(max(watchInterval, 50*time.Since(start)), 4*watchInterval) // a large directory is scanned less often
		if now != seen || now == handled {
			seen = now
			continue
		}
		handled = now
		build := fingerprint(files)
		if build == p.Describe().Build && build == tried {
			continue
		}
		tried = build
		name := p.Describe().Name
		if err := p.reload(ctx, build); err == nil {
			p.log.Info("game script reloaded", "build", build)
			p.cfg.Notice(fmt.Sprintf("%s: reloaded; new tables use build %s", name, build))
		} else if ctx.Err() == nil {
			p.log.Error("game script not reloaded; keeping the previous version", "error", err)
			p.cfg.Notice(fmt.Sprintf("%s: keeping the previous version: %v", name, err))
		}
	}
}

func (p *Pool) reload(ctx context.Context, build string) error {
	w, err := p.start(ctx)
	if err != nil {
		return err
	}
	if setting := fixedChange(p.Describe(), w.description); setting != "" {
		p.discard(w)
		if setting == "version" {
			return errors.New("a node reports the game's version when it starts, so run local upgrade to apply this change")
		}
		return fmt.Errorf("queues depend on the game's %s, so restart the cluster to apply this change", setting)
	}
	p.adopt(ctx, w, build)
	return nil
}

// fixedChange names a setting that differs and cannot be reloaded, or returns "".
func fixedChange(a, b *script.Description) string {
	switch {
	case a.Name != b.Name:
		return "name"
	case max(a.Version, 1) != max(b.Version, 1): // checked before the other settings, because a new version may change them
		return "version"
	case cmp.Or(a.MinSeats, a.MaxSeats) != cmp.Or(b.MinSeats, b.MaxSeats), cmp.Or(a.MaxSeats, a.MinSeats) != cmp.Or(b.MaxSeats, b.MinSeats):
		return "seats"
	case cmp.Or(a.Scoring, "points") != cmp.Or(b.Scoring, "points"):
		return "scoring"
	case !reflect.DeepEqual(a.Options, b.Options):
		return "options"
	case (a.Moves || a.Bot) != (b.Moves || b.Bot):
		return "bots"
	case !reflect.DeepEqual(a.Teams, b.Teams):
		return "teams"
	case a.Hands != b.Hands:
		return "hands"
	case a.OpenSeats != b.OpenSeats:
		return "open seats"
	case a.EndsRound != b.EndsRound:
		return "way to end a round"
	}
	return ""
}

// replaceLocked makes g the current generation, and keeps the previous ones that running tables may need.
func (p *Pool) replaceLocked(g *generation) {
	if previous := p.current.Swap(g); previous != nil {
		p.earlier = append(p.earlier, previous)
	}
	for _, old := range slices.Clone(p.earlier) {
		if old.live == 0 || old.description.Build == g.description.Build {
			p.retireLocked(old)
		}
	}
	if len(p.earlier) > maxEarlier {
		p.retireLocked(slices.MinFunc(p.earlier[:maxEarlier], func(a, b *generation) int { return a.lastUsed.Compare(b.lastUsed) }))
	}
}
