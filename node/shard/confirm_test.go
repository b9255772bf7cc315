package shard

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// votersOf returns the replicas other than node.
func (c *cluster) votersOf(node string) (voters []Voter) {
	for _, s := range c.shards {
		if s.cfg.Node != node {
			voters = append(voters, voter(s))
		}
	}
	return voters
}

func voter(s *Shard) Voter {
	return func(_ context.Context, req *linkpb.Request) (r *linkpb.Response, _ error) {
		s.Handle("", req, func(answer *linkpb.Response) { r = answer })
		return r, nil
	}
}

func down(context.Context, *linkpb.Request) (*linkpb.Response, error) { return nil, errors.New("down") }

func TestResultNeedsAMajority(t *testing.T) {
	const absent = -1
	for name, want := range map[string]struct {
		bonus           []int64 // by replica, the leader first
		settled, voided int
	}{
		"the leader differs":            {[]int64{1, 0, 0}, 0, 1},
		"all differ":                    {[]int64{0, 1, 2}, 0, 1},
		"one differs, one is down":      {[]int64{0, 1, absent}, 0, 1},
		"one agrees, one is down":       {[]int64{0, absent, 0}, 3, 0},
		"two of five":                   {[]int64{0, 0, 1, 1, 1}, 0, 1},
		"three of five":                 {[]int64{0, 1, 0, absent, 0}, 3, 0},
		"no answer, and no dispute yet": {[]int64{0, absent, absent}, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var games []game.Game
				for _, bonus := range want.bonus {
					games = append(games, guarded(t, buggyGame{bug: noBug, bonus: max(bonus, 0)}))
				}
				c, log := faultCluster(t, nil, games...)
				defer c.close()
				voters := c.votersOf("n0")
				for i := range voters {
					if want.bonus[i+1] == absent {
						voters[i] = down
					}
				}
				c.shards[0].cfg.Voters = func() []Voter { return voters }
				c.create(botTable(1, 3), false)
				time.Sleep(10 * time.Minute)
				if want.settled+want.voided == 0 {
					if n, _ := c.results.count(); n != 0 || len(c.results.voids()) != 0 || c.shards[0].Status().Unsettled != 3 {
						t.Errorf("%d hands settled, voided %v", n, c.results.voids())
					}
					return
				}
				wantOutcome(t, c, want.settled, want.voided)
				if got := strings.Contains(log.String(), `"table voided" shard=7 game=tiny`); got != (want.voided == 1) {
					t.Errorf("the log says %s", log)
				}
			})
		})
	}
}
