package redisstore

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

const bucketKey = "bucket:"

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

// Forget resets key's token bucket.
func (s *connection) Forget(ctx context.Context, key string) error {
	if err := s.client().Del(ctx, s.prefix+bucketKey+key).Err(); err != nil {
		return s.failed(err)
	}
	return nil
}
