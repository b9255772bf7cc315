package cli

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// directory answers searches, and fails every other call with the ID that it was given.
type directory struct{ admin.Cluster }

func reached(id any) error { return fmt.Errorf("reached player %d", id) }

func (directory) Ask(_ context.Context, _ string, req, reply proto.Message) error {
	switch req := req.(type) {
	case *linkpb.ListReports:
		return reached(req.About)
	case interface{ GetPlayer() uint64 }:
		return reached(req.GetPlayer())
	}
	found := reply.(*linkpb.SearchReply)
	for i, name := range []string{"Ann", "Anna", "Bo", "BO", "7", "José Li"} {
		if strings.HasPrefix(strings.ToLower(name), strings.ToLower(req.(*linkpb.Search).Query)) {
			found.Players = append(found.Players, &linkpb.PlayerMatch{Player: uint64(i + 1), Name: name})
		}
	}
	return nil
}

func (directory) Ban(_ context.Context, id game.PlayerID, _ linkpb.Ban_What) (string, error) {
	return "", reached(id)
}

func (directory) BanFor(_ context.Context, id game.PlayerID, _ time.Duration) (resigned, kept int, err error) {
	return 0, 0, reached(id)
}

func (directory) Mute(_ context.Context, id game.PlayerID, _ time.Duration) error { return reached(id) }

func (directory) Maintenance(_ context.Context, w operator.Works) (operator.Maintenance, error) {
	if w.In == nil {
		return operator.Maintenance{}, nil
	}
	return operator.Maintenance{}, reached(w.Testers[0])
}

func TestPlayersByName(t *testing.T) {
	for _, line := range []string{"ban", "kick", "reset", "mute", "player", "reports --player", "clips --player", "maintenance on --testers"} {
		for name, want := range map[string]string{
			"ann": "reached player 1", "7": "reached player 7", "Jose\u0301  Li": "reached player 6",
			"Bo": "give an ID:\n  Bo (3), guest\n  BO (4), guest", "Jos": "similar names:\n  José Li (6)", "Cy": `no player is named "Cy"`,
			"99999999999999999999": "not a player ID",
		} {
			cmd := New(func(context.Context) (admin.Cluster, error) { return directory{}, nil })
			cmd.SetArgs(append(strings.Fields(line), name))
			cmd.SetOut(io.Discard)
			cmd.SetErr(io.Discard)
			if err := cmd.ExecuteContext(t.Context()); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%s %s: %v, want %q", line, name, err, want)
			}
		}
	}
}
