package redisstore

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

const (
	triesKey  = "tries:"
	bucketKey = "bucket:"
)

// take is a token bucket whose only state is the key's time to live: the time until the bucket is full again.
// It therefore depends on no node's clock.
var take = redis.NewScript(`
local debt = math.max(redis.call("PTTL", KEYS[1]), 0) + tonumber(ARGV[2])
if debt > tonumber(ARGV[1]) * tonumber(ARGV[2]) then return 0 end
redis.call("SET", KEYS[1], 1, "PX", debt)
return 1`)

// Take takes a token from the bucket key, which holds burst tokens and gains one each interval. A refusal costs nothing.
func (s *connection) Take(ctx context.Context, key string, burst int, interval time.Duration) (ok bool, err error) {
	ok, err = take.Run(ctx, s.client(), []string{s.prefix + bucketKey + key}, burst, max(interval.Milliseconds(), 1)).Bool()
	if err != nil {
		return false, s.failed(err)
	}
	return ok, nil
}

// Try increments the counter key and returns its new value. The counter expires within after its first increment.
func (s *connection) Try(ctx context.Context, key string, within time.Duration) (int64, error) {
	var n *redis.IntCmd
	_, err := s.client().TxPipelined(ctx, func(p redis.Pipeliner) error {
		p.SetNX(ctx, s.prefix+triesKey+key, 0, within)
		n = p.Incr(ctx, s.prefix+triesKey+key)
		return nil
	})
	if err != nil {
		return 0, s.failed(err)
	}
	return n.Val(), nil
}

// Forget resets key's counter and token bucket.
func (s *connection) Forget(ctx context.Context, key string) error {
	if err := s.client().Del(ctx, s.prefix+triesKey+key, s.prefix+bucketKey+key).Err(); err != nil {
		return s.failed(err)
	}
	return nil
}
