package cluster

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/alicebob/miniredis/v2"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store/redisstore"
)

// maxPassword limits the size of a password file, in bytes.
const maxPassword = 4096

// runsRedis reports whether one of the cluster's processes is a Redis.
func (s *Supervisor) runsRedis() bool {
	return s.cfg.Redis == "" && s.cfg.Hosts == nil || s.cfg.Redis == Redis
}

// prepareRedis chooses the Redis settings for the nodes.
func (s *Supervisor) prepareRedis() error {
	if s.runsRedis() && s.cfg.RedisAccess != (redisstore.Access{}) {
		return errors.New("cluster: Redis TLS and ACL settings apply only to an external server; set --redis to its URL")
	}
	if !s.runsRedis() {
		if s.cfg.Redis != NoRedis {
			s.redis = redisstore.Config{URL: s.cfg.Redis, PasswordFile: s.cfg.RedisPasswordFile}
		}
		return nil
	}
	address, err := s.ports.Free(loopback)
	s.redis = redisstore.Config{URL: redisScheme + address, PasswordFile: Keys(s.data).Redis()}
	return err
}

const redisScheme = "redis://"

// runRedis runs redis-server or an in-memory Redis until ctx is done. The password keeps out other users of this machine.
func (r roleSpec) runRedis(ctx context.Context, ready func(map[string]string)) error {
	text, err := keyfile.ReadPrivate(r.Password, maxPassword)
	if err != nil {
		return err
	}
	password, address := strings.TrimSpace(string(text)), strings.TrimPrefix(r.Redis, redisScheme)
	if r.RealRedis {
		server, err := daemon.StartRedis(ctx, filepath.Join(r.Data, Redis), address, password)
		if err != nil {
			return err
		}
		defer server.Stop()
		ready(map[string]string{"redis": address})
		return awaitServer(ctx, server)
	}
	server := miniredis.NewMiniRedis()
	server.RequireAuth(password)
	if err := server.StartAddr(address); err != nil {
		return fmt.Errorf("cluster: the embedded Redis: %w", err)
	}
	defer server.Close()
	ready(map[string]string{"redis": address})
	tick := time.NewTicker(100 * time.Millisecond) // miniredis has no clock of its own to expire keys and refill rate limits
	defer tick.Stop()
	for last := time.Now(); ; {
		select {
		case <-ctx.Done():
			return nil
		case now := <-tick.C:
			server.FastForward(now.Sub(last))
			last = now
		}
	}
}
