package coordinator

import (
	"strings"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestRoomSettingsAreNeitherCappedNorIgnored(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		c := cl.nodes[0].c
		for asked, want := range map[*wirepb.RoomPlay]string{
			{Game: "gomoku", WatchS: 3601}:       "3601 seconds, at most 3600",
			{Game: "gomoku", Seats: 3}:           "exactly 2 seats",
			{Game: "gomoku", MinSeats: 1}:        "exactly 2 seats",
			{Queue: "standard", WatchS: 5}:       "need a private table",
			{Queue: "standard", Unwatched: true}: "need a private table",
		} {
			if _, err := c.readPlay(asked); game.CodeOf(err, 0) != wirepb.Code_RULES_INVALID || !strings.Contains(err.Error(), want) {
				t.Errorf("%v: %v", asked, err)
			}
		}
		if play, err := c.readPlay(&wirepb.RoomPlay{Game: "gomoku", WatchS: 3600, Seats: 2, MinSeats: 2}); err != nil || play.WatchS != 3600 {
			t.Errorf("%v, %v", play, err)
		}
	})
}
