package host

import (
	"errors"

	"teahouse/node/runtime/home"
	"teahouse/node/services/rank"
	"teahouse/pkg/store"
	"teahouse/pkg/store/redisstore"
)

// openRedis returns the Redis store, which connects in the background, or nil if Redis is not configured.
func (c Config) openRedis(cluster string) (*redisstore.Store, error) {
	if c.Redis == "" {
		if c.RedisAccess != (redisstore.Access{}) {
			return nil, errors.New("host: Redis TLS or ACL settings are given without --redis; set --redis or remove them")
		}
		return nil, nil
	}
	store, err := redisstore.Open(redisstore.Config{URL: c.Redis, PasswordFile: c.RedisPasswordFile, Access: c.RedisAccess, Cluster: cluster})
	if err == nil {
		store.Monitor(c.Logger)
	}
	return store, err
}

// makeBoards creates the leaderboard service. The coordinator's leader keeps the leaderboards up to date.
func (n *node) makeBoards(redis *redisstore.Store, looking home.Pool) (err error) {
	cfg := rank.Config{
		Standings: n.cached.standings, Pool: looking, Logger: n.log,
		Leads: n.member.LeadsCoordinator, TimeZone: n.cfg.timeZone, Friends: n.store.People.Friends,
		Days: func() int { return n.keep.Days(store.OldDays) },
	}
	if redis != nil {
		cfg.Boards = redis
	}
	n.boards, err = rank.New(cfg)
	return err
}
