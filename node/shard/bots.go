package shard

import (
	"cmp"
	"time"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// poolRetry is the pause before the next try if the pool is full.
const poolRetry = 50 * time.Millisecond

// botTurn is one prompt that a bot is to answer.
type botTurn struct {
	table game.TableID
	game  game.Game
	table.BotPrompt
	rules, view []byte // the table's rules, and the seat's view
	strength    game.Strength
	pause       time.Duration
}

// think lets a bot answer its prompt. If the bot fails, the prompt times out at its deadline.
func (l *leadership) think(th botTurn) {
	if _, is := th.game.(*script.Game); is {
		l.moveBot(th, nil)
		return
	}
	err := l.pooled(func() {
		defer l.s.played(th.table, l.s.cfg.Now(), false)
		var move []byte
		err := panics.Try(func() (err error) {
			move, err = th.game.Think(th.rules, th.view, th.Payload, th.strength)
			return cmp.Or(err, budget.Check("the move", len(move), budget.Move))
		})
		if err != nil {
			l.s.cfg.Logger.Error("bot returned no move", "table", th.table.String(), "seat", th.Seat, "error", err)
			return
		}
		l.Post(func() { l.moveBot(th, move) })
	})
	if err != nil {
		l.after(poolRetry, func() { l.think(th) })
	}
}

// moveBot proposes a bot's move. A script's worker chooses the move itself.
func (l *leadership) moveBot(th botTurn, move []byte) {
	c := &tablepb.Command{Table: uint64(th.table), Body: &tablepb.Command_Bot{Bot: &tablepb.Bot{Seat: uint32(th.Seat), Prompt: th.Number, Move: move}}}
	if !l.s.triesMoves(th.table) {
		l.command(c, nil)
		return
	}
	retry := func() { l.after(workerRetry, func() { l.moveBot(th, move) }) }
	code := l.scripts.add(c, item{answer: func(r *table.Reply) {
		if r.Code == wirepb.Code_TABLE_UNAVAILABLE {
			l.Post(retry)
		}
	}})
	if code == wirepb.Code_BUSY {
		retry()
	}
}
