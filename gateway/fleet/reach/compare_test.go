package reach

import (
	"log/slog"
	"testing"

	"teahouse/pkg/game"
	"teahouse/registry"
)

func TestGradesOfGateways(t *testing.T) {
	type meta = map[string]string
	healthy, failed := meta{metaKey: none, failedKey: none}, meta{metaKey: "1", failedKey: "1"}
	suspect := meta{metaKey: "1", failedKey: none, acceptingKey: "false", fallbackKey: "true"}
	for name, c := range map[string]struct {
		failed           []game.GroupID // otherwise the group is suspect
		worst            int
		a, c             meta // the other gateways
		diverts, refuses bool
	}{
		"suspect beside healthy":         {nil, 1, healthy, nil, true, true},
		"suspect beside failed":          {nil, 1, failed, nil, false, false},
		"both suspect":                   {nil, 1, nil, suspect, false, false},
		"failed beside suspect":          {[]game.GroupID{1}, 0, suspect, nil, true, true},
		"both failed":                    {[]game.GroupID{1}, 0, failed, nil, false, false},
		"cut off since":                  {[]game.GroupID{1}, 0, failed, nil, true, true},
		"failed beside suspect and full": {[]game.GroupID{1}, 0, meta{metaKey: "1", failedKey: none, acceptingKey: "false"}, nil, false, false},
		"shared faults":                  {nil, 1, meta{metaKey: none, failedKey: none, commonKey: "1"}, nil, false, false},
		"much worse faults":              {nil, 2, meta{metaKey: none, failedKey: none, commonKey: "1"}, nil, true, true},
		"first of two suspects":          {nil, 1, healthy, suspect, true, true},
		"second of two suspects":         {nil, 1, suspect, healthy, false, false},
		"suspect for different groups":   {nil, 1, meta{metaKey: "2", failedKey: none}, nil, true, false},
	} {
		e := entry{listed: []registry.Instance{{Name: "a", Meta: c.a}, {Name: "c", Meta: c.c}}}
		var diverts, refuses bool
		e.cfg = Config{
			Registry: &world{entries: map[string]registry.Instance{}}, Instance: registry.Instance{Name: "b"}, Logger: slog.New(slog.DiscardHandler),
			Unreached: func() []game.GroupID { return []game.GroupID{1} },
			Faults:    func() ([]game.GroupID, int, int) { return c.failed, c.worst, 2 },
			CutOff:    func() bool { return name == "cut off since" },
			Divert:    func(groups []game.GroupID, newcomers bool) { diverts, refuses = len(groups) > 0, newcomers },
		}
		for range divertAfter {
			e.look(t.Context())
		}
		if own := e.meta(); diverts != c.diverts || refuses != c.refuses || own[failedKey] != word(c.failed) || own[commonKey] != "2" {
			t.Errorf("%s: diverts %t, refuses %t, publishes %v", name, diverts, refuses, own)
		}
	}
}
