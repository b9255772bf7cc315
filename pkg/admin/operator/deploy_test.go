package operator

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func pausedQuiz(count uint32, named ...string) *linkpb.ListGamesReply {
	use := &linkpb.GameUse{Game: "quiz", Version: 1, PausedMatches: count, PauseReasons: []string{"a bug"}}
	for _, text := range named {
		id, _ := game.ParseTableID(text)
		use.Paused = append(use.Paused, uint64(id))
	}
	return &linkpb.ListGamesReply{Games: []*linkpb.GameUse{{Game: "go", Version: 1}, {Game: "quiz"}, use}, PendingMatches: new(uint32)}
}

func TestNewlyPaused(t *testing.T) {
	for name, c := range map[string]struct {
		before, now *linkpb.ListGamesReply
		want        string
	}{
		"no baseline":        {nil, pausedQuiz(1, "1-5"), "newly paused matches of quiz version 1: 1 (1-5); reason: a bug"},
		"the same":           {pausedQuiz(1, "1-5"), pausedQuiz(1, "1-5"), ""},
		"the only game":      {&linkpb.ListGamesReply{Games: pausedQuiz(1, "1-5").Games[2:]}, pausedQuiz(1, "1-5"), ""},
		"fewer, but another": {pausedQuiz(2, "1-4", "1-5"), pausedQuiz(1, "1-6"), ": 1 (1-6)"},
		"only counted":       {pausedQuiz(2, "1-5"), pausedQuiz(2, "1-5", "1-6"), ""},
		"more than counted":  {pausedQuiz(2, "1-5"), pausedQuiz(3, "1-5", "1-6", "1-7"), ": 1 (...)"},
		"older or elsewhere": {pausedQuiz(9, "1-5"), pausedQuiz(2, "1-4", "2-6"), ": 2 (1-4 2-6)"},
	} {
		got := strings.Join(newlyPaused(c.before, c.now), "\n")
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestAwaitMatches(t *testing.T) {
	pending := func(n uint32) *linkpb.ListGamesReply { return &linkpb.ListGamesReply{PendingMatches: &n} }
	type phase struct {
		lasts  time.Duration
		answer any
	}
	healthy, paused := phase{time.Hour, pausedQuiz(0)}, phase{time.Hour, pausedQuiz(1, "1-5")}
	for name, c := range map[string]struct {
		phases []phase
		want   string
	}{
		"a long check":    {[]phase{{time.Minute, pending(3)}, {time.Minute, pending(2)}, {time.Minute, pending(1)}, paused}, "the release that ran before"},
		"a stuck check":   {[]phase{{3 * time.Minute, pending(1)}, healthy}, "cannot tell"},
		"a brief pause":   {[]phase{{time.Minute, pending(1)}, {time.Second, paused.answer}, healthy}, "<nil>"},
		"a missing shard": {[]phase{{time.Hour, &linkpb.ListGamesReply{UnreachableShards: []uint32{2}}}}, "shard 2 does not answer"},
		"an election":     {[]phase{{time.Second, ErrNoLeader}, {time.Second, Refusal{Code: wirepb.Code_BUSY}}, healthy}, "<nil>"},
		"no leader":       {[]phase{{time.Hour, ErrNoLeader}}, "cannot tell"},
		"a wrong token":   {[]phase{{time.Second, errors.New("wrong token")}, healthy}, "wrong token"},
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			err := AwaitMatches(t.Context(), func(_ context.Context, _ string, _, reply proto.Message) error {
				if time.Since(began) >= c.phases[0].lasts {
					began, c.phases = time.Now(), c.phases[1:]
				}
				if err, is := c.phases[0].answer.(error); is {
					return err
				}
				proto.Merge(reply, c.phases[0].answer.(proto.Message))
				return nil
			}, nil, nil)
			if !strings.Contains(fmt.Sprint(err), c.want) {
				t.Errorf("%s: %v, want %q", name, err, c.want)
			}
		})
	}
}
