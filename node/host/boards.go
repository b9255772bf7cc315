package host

import (
	"errors"

	"teahouse/node/home"
	"teahouse/node/login"
	"teahouse/node/rank"
	"teahouse/pkg/game"
	"teahouse/pkg/redisstore"
)

// The services find these abilities by type assertion.
var (
	_ rank.Inspector = (*redisstore.Store)(nil)
	_ login.Buckets  = (*redisstore.Store)(nil)
)

// openRedis returns nil if there is none.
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

// makeBoards makes the service that shows leaderboards. The one who leads the coordinator keeps them up to date.
func (n *node) makeBoards(redis *redisstore.Store, looking home.Pool) (err error) {
	cfg := rank.Config{
		Standings: n.cached, Pool: looking, Logger: n.log,
		Leads: n.member.LeadsCoordinator, TimeZone: n.cfg.timeZone, Friends: n.store.Friends, Days: n.old.Days(game.OldDays),
	}
	if redis != nil {
		cfg.Boards = redis
	}
	n.boards, err = rank.New(cfg)
	return err
}
