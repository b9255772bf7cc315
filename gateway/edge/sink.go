package edge

import (
	"context"
	"slices"
	"sync"

	"teahouse/gateway/upstream"
	"teahouse/pkg/game"
)

// sink passes the nodes' messages to the sessions, and Led from a goroutine of its own. Led visits every session, once for each shard
// of a failed node. On a link's goroutine, that would delay the answers to the moves that have waited for those shards.
type sink struct {
	upstream.Sink
	wake chan struct{}

	mu  sync.Mutex
	led []game.GroupID // each group at most once
}

func newSink(sessions upstream.Sink) *sink {
	return &sink{Sink: sessions, wake: make(chan struct{}, 1)}
}

func (s *sink) Led(group game.GroupID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Contains(s.led, group) {
		s.led = append(s.led, group)
	}
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

func (s *sink) run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-s.wake:
		}
		s.mu.Lock()
		led := s.led
		s.led = nil
		s.mu.Unlock()
		for _, group := range led {
			s.Sink.Led(group)
		}
	}
}
