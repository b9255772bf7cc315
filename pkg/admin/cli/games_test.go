package cli

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

func TestGamesTellOlderFromMissingVersions(t *testing.T) {
	r := &linkpb.ListGamesReply{Games: []*linkpb.GameUse{
		{Game: "go", Version: 1, OpenTables: 3, PausedMatches: 3, Paused: []uint64{uint64(game.MakeTableID(1, 7)), uint64(game.MakeTableID(2, 5))}},
		{Game: "quiz", Version: 1, OpenTables: 1}, {Game: "quiz", Version: 2, Nodes: []string{"a"}}, {Game: "quiz", Version: 3, OpenTables: 1},
	}}
	var games, members strings.Builder
	printGames(&games, r)
	printMembers(&members, operator.Nodes{}, r)
	const paused = "paused matches of go version 1: 3 (1-7 2-5 ...);"
	for _, want := range []string{"go\t1\t3\t-\tNONE", "quiz\t1\t1\t-\t(those of version 2)", "quiz\t2\t0\t-\ta\n", "quiz\t3\t1\t-\tNONE", paused} {
		if !strings.Contains(games.String(), want) {
			t.Errorf("no %q in\n%s", want, &games)
		}
	}
	if !strings.Contains(members.String(), paused) || strings.Contains(members.String(), "quiz") {
		t.Errorf("members:\n%s", &members)
	}
}

type onePaused struct{ admin.Cluster }

func (onePaused) Ask(_ context.Context, _ string, _, reply proto.Message) error {
	return protojson.Unmarshal([]byte(`{"pending_matches":0,"games":[{"game":"quiz","paused_matches":1,"paused":["7"],"pause_reasons":["a bug"]}]}`), reply)
}

func TestGamesSince(t *testing.T) {
	for before, want := range map[string]string{
		`{"games":[{"game":"quiz","paused_matches":1,"paused":["7"]}],"later":1}`: "reason: a bug; deploy a release",
		`{}`:           "Error: newly paused matches of quiz",
		`GAME VERSION`: "Error: --since needs the output",
	} {
		synctest.Test(t, func(t *testing.T) {
			var out strings.Builder
			cmd := New(func(context.Context) (admin.Cluster, error) { return onePaused{}, nil })
			cmd.SetArgs([]string{"games", "--since", "-"})
			cmd.SetIn(strings.NewReader(before))
			cmd.SetOut(&out)
			cmd.SetErr(&out)
			if err := cmd.ExecuteContext(t.Context()); (err != nil) != strings.HasPrefix(want, "Error") || !strings.Contains(out.String(), want) {
				t.Errorf("%s: %v\n%s", before, err, &out)
			}
		})
	}
}
