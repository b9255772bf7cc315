package admin

import (
	"context"
	"errors"
	"net/url"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// clipTitle is the header in which node/storage/buckets stores a clip's title.
const clipTitle = "X-Amz-Meta-Title"

// clipsBucket returns the id of the bucket that holds clips, or store.ErrNotFound until the first clip is uploaded.
func (s *Service) clipsBucket(ctx context.Context) (uint64, error) {
	all, err := s.cfg.Moderation.Clips.Buckets(ctx)
	if err != nil {
		return 0, err
	}
	for _, b := range all {
		if b.Name == store.ClipsBucket {
			return b.ID, nil
		}
	}
	return 0, store.ErrNotFound
}

func (s *Service) listClips(c service.Call[linkpb.ListClips]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		out, prefix := new(linkpb.ListClipsReply), ""
		bucket, err := s.clipsBucket(ctx)
		if errors.Is(err, store.ErrNotFound) {
			return out, nil
		}
		if err != nil {
			return nil, err
		}
		if c.Body.Player != 0 {
			prefix = store.ClipsOf(game.PlayerID(c.Body.Player))
		}
		objects, err := s.cfg.Moderation.Clips.Objects(ctx, bucket, prefix, c.Body.From, pageSize+1)
		if err != nil {
			return nil, err
		}
		if len(objects) > pageSize {
			objects, out.Next = objects[:pageSize], objects[pageSize].Name
		}
		var owners []game.PlayerID
		for _, o := range objects {
			owner, _, _ := strings.Cut(o.Name, "-")
			player, _ := strconv.ParseUint(owner, 10, 64) // 0 for an object that an operator has put there
			title, err := url.PathUnescape(o.Headers[clipTitle])
			if err != nil {
				title = o.Headers[clipTitle]
			}
			owners = append(owners, game.PlayerID(player))
			out.Clips = append(out.Clips, &linkpb.StoredClip{
				Id: o.Name, Player: player, Title: strings.ToValidUTF8(title, "?"), Bytes: o.Size, AtUnixMs: unixMs(o.At),
			})
		}
		names := s.names(ctx, owners)
		for _, clip := range out.Clips {
			clip.Name = names[game.PlayerID(clip.Player)]
		}
		return out, nil
	})
}

func (s *Service) removeClip(c service.Call[linkpb.RemoveClip]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		var clip store.Object
		bucket, err := s.clipsBucket(ctx)
		if err == nil {
			clip, err = s.cfg.Moderation.Clips.Object(ctx, bucket, c.Body.Id)
		}
		if err == nil {
			err = s.cfg.Moderation.Clips.Remove(ctx, clip, time.Now())
		}
		if errors.Is(err, store.ErrNotFound) {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "no clip has this ID")
		}
		return new(linkpb.RemoveClipReply), err
	})
}
