package shard

import (
	"context"
	"encoding/json"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// vote is a slow worker. Its game has a phase of optional moves, and then a prompt for seat 0 that no bot can answer. The
// view shows the latest call, with its elapsed time in seconds.
type vote struct{ d script.Description }

func (w *vote) Describe() *script.Description { return &w.d }

func (w *vote) Call(_ context.Context, r *script.Request) (*script.Reply, error) {
	time.Sleep(time.Second)
	position := `"active":[0,1],"prompts":[{"optional":true},{"optional":true}],"phase":{"key":"day","limit_ms":20000}`
	if r.Op == script.Expire {
		position = `"active":[0]`
	}
	reply := new(script.Reply)
	if err := json.Unmarshal(fmt.Appendf(nil, `{"state":0,"public":{"log":"%s %d"},%s}`, r.Op, r.ElapsedMS/1000, position), reply); err != nil {
		return nil, err
	}
	return reply, w.d.Check(r, reply)
}

func voteCluster(t *testing.T) *cluster {
	c := newCluster(t, 2, func(cfg *Config) {
		g, err := script.New(&vote{script.Description{Protocol: 1, Name: "tiny", MinSeats: 2, Moves: true, Declaration: script.Declaration{Title: "Vote"}}})
		if err != nil {
			t.Fatal(err)
		}
		cfg.Games = map[string]game.Game{"tiny": g}
	})
	c.lead(0)
	return c
}

func TestScriptedPhaseAndForfeit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := voteCluster(t)
		defer c.close()
		c.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
		time.Sleep(7500 * time.Millisecond)
		first := c.send(0, "table.move", tableID(1), 2, 1, c.scriptedMove(2, 1, "1"))
		synctest.Wait()
		c.want(c.call("table.move", tableID(1), 1, 1, c.scriptedMove(1, 1, "1")), wirepb.Code_OK)
		c.want(<-first, wirepb.Code_OK)
		c.wantLog("move 7") // the elapsed time excludes the second spent waiting behind the other move
		time.Sleep(10 * time.Second)
		c.wantLog("move 7")
		time.Sleep(2500 * time.Millisecond)
		c.wantLog("expire 0") // 20 s after the setup, whatever the moves

		c.want(c.call("table.move", tableID(1), 1, 1, &wirepb.MoveRequest{Number: 2, AutoPlay: wirepb.AutoPlay_AUTO_ON}), wirepb.Code_OK)
		time.Sleep(25 * time.Second)
		c.equal()
		if len(c.results.all()) != 0 {
			t.Fatal("auto-play has forfeited before the deadline")
		}
		time.Sleep(10 * time.Second)
		c.wantScores(1, 0, 1)
	})
}
