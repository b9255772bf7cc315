package people

import (
	"context"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/services/topic"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/chat"
	"teahouse/pkg/wire/wirepb"
)

// listNews answers news.list, which needs no login.
func (s *Service) listNews(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	s.calls.Login(req, new(wirepb.NewsRequest), reply, func(ctx context.Context) (proto.Message, error) {
		s.mu.Lock()
		defer s.mu.Unlock()
		now := s.cfg.Now()
		if s.news != nil && now.Sub(s.read) < newsEvery {
			return s.news, nil
		}
		all, err := s.cfg.News.News(ctx, now, maxNews)
		switch {
		case err != nil && s.news == nil:
			return nil, err
		case err != nil:
			s.cfg.Logger.Warn("cannot refresh announcements", "error", err)
		default:
			s.news = new(wirepb.NewsReply)
			for _, a := range all {
				s.news.News = append(s.news.News, newsOf(a))
			}
		}
		s.read = now
		return s.news, nil
	})
}

// ForgetNews drops a removed announcement from this node's cache.
func (s *Service) ForgetNews(id uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.news != nil {
		s.news = &wirepb.NewsReply{News: slices.DeleteFunc(slices.Clone(s.news.News), func(n *wirepb.News) bool { return n.Id == id })}
	}
}

func newsOf(a store.Announcement) *wirepb.News {
	n := &wirepb.News{Id: a.ID, En: a.En, Zh: a.Zh, TimeMs: a.At.UnixMilli(), AtLogin: a.AtLogin}
	if !a.Until.IsZero() {
		n.UntilMs = a.Until.UnixMilli()
	}
	return n
}

// Announce stores an operator's announcement, and pushes it to the players that are online. Its texts are cleaned like chat messages.
func (s *Service) Announce(ctx context.Context, a store.Announcement) (store.Announcement, error) {
	a.At = s.cfg.Now().Truncate(time.Millisecond)
	if a.En == "" && a.Zh == "" || !a.Until.IsZero() && !a.Until.After(a.At) {
		return a, game.Errorf(wirepb.Code_BAD_REQUEST, "an announcement needs a text and an end time in the future")
	}
	for _, text := range []*string{&a.En, &a.Zh} {
		if *text == "" {
			continue
		}
		clean, err := chat.Clean(*text)
		if err != nil {
			return a, err
		}
		*text = clean
	}
	a, err := s.cfg.News.Announce(ctx, a)
	if err != nil {
		return a, err
	}
	s.mu.Lock()
	s.read = time.Time{} // a player who logs in next has missed the push
	s.mu.Unlock()
	s.cfg.Publish(topic.News, &wirepb.Notice{Body: &wirepb.Notice_News{News: newsOf(a)}})
	return a, nil
}
