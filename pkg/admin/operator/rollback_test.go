package operator

import (
	"context"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
)

func openTables() *linkpb.ListGamesReply {
	return &linkpb.ListGamesReply{Games: []*linkpb.GameUse{
		{Game: "dice", Version: 1, LiveTables: 1, Live: []uint64{1}},
		{Game: "quiz", Version: 2, LiveTables: 1, Live: []uint64{2}},
		{Game: "dice", Version: 2, LiveTables: 2, Live: []uint64{3, 4}},
		{Game: "dice", Version: 3},
	}}
}

func TestReleaseMustHaveTheVersionsOfLiveTables(t *testing.T) {
	if err := CheckLiveTables(openTables(), map[string]uint32{"dice": 2, "quiz": 3}); err != nil {
		t.Error(err)
	}
	err := CheckLiveTables(openTables(), map[string]uint32{"dice": 1})
	if err == nil || !strings.Contains(err.Error(), `of "quiz" version 2 (1 open), "dice" version 2 (2 open).`) {
		t.Error(err)
	}
}

func TestEndingAVersionSparesOtherTables(t *testing.T) {
	var voided []uint64
	ask := func(_ context.Context, _ string, req, reply proto.Message) error {
		if end, is := req.(*linkpb.EndTable); is {
			voided = append(voided, end.Table)
		} else {
			proto.Merge(reply, openTables())
		}
		return nil
	}
	ended, err := EndLiveTables(t.Context(), ask, "dice", 2, "A rollback.")
	if ended != 2 || err != nil || !slices.Equal(voided, []uint64{3, 4}) {
		t.Errorf("%d ended, %v: %v", ended, err, voided)
	}
}
