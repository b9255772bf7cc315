package shard

import (
	"fmt"
	"testing"
	"testing/synctest"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A report of table chat carries the server's copy of the messages, and only a seated player can file one.
func TestTalkReport(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var reported []string
		c := newCluster(t, 1, func(cfg *Config) {
			cfg.Games = map[string]game.Game{"tiny": won{}}
			cfg.Line = func(_ game.PlayerID, text string, _ wirepb.ChatLine_Emote) (*wirepb.ChatLine, error) {
				return &wirepb.ChatLine{Text: text}, nil
			}
			cfg.ReportLine = func(req *linkpb.Request, table game.TableID, _ uint32, lines []*wirepb.ChatLine, reply func(*linkpb.Response)) {
				for _, l := range lines {
					reported = append(reported, fmt.Sprint(req.Player, table == tableID(1), l.Player, " ", l.Text))
				}
				reply(&linkpb.Response{})
			}
		})
		defer c.close()
		c.lead(0)
		c.create(createTable(1, "bench", ``, 1, 11, 12, 0, 14), false)
		c.want(c.call("table.talk", tableID(1), 11, 1, &wirepb.TalkRequest{Text: "rude"}), wirepb.Code_OK)
		c.want(c.call("table.talk", tableID(1), 12, 1, &wirepb.TalkRequest{Report: 1}), wirepb.Code_OK)
		c.want(c.call("table.talk", tableID(1), 99, 1, &wirepb.TalkRequest{Report: 1}), wirepb.Code_NOT_SEATED)
		if fmt.Sprint(reported) != "[12 true 11 rude]" {
			t.Errorf("reported %q", reported)
		}
	})
}
