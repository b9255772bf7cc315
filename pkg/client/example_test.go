package client_test

import (
	"context"
	"fmt"
	"log"

	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/wire/wirepb"
)

// A bot client: it joins a table with three built-in bots and plays the moves of the strong one. It is the counterpart of
// gateway/web/kit/bot.ts.
func Example_bot() {
	ctx := context.Background()
	mahjong, err := tablegame.New(tablegame.Config{})
	if err != nil {
		log.Fatal(err)
	}
	c, err := client.Dial(ctx, client.Config{
		Addr: "127.0.0.1:7700", Name: "Li", // for a bot account, put its name here and its key in Password
		Games: func(name string) game.Game { // the games for which the client maintains a view
			if name == mahjong.Name() {
				return mahjong
			}
			return nil
		},
	})
	if err != nil {
		log.Fatal(err)
	}
	defer c.Close()
	if _, err := c.Join(ctx, &wirepb.JoinRequest{Queue: "practice", Hands: 1}); err != nil {
		log.Fatal(err)
	}
	id, err := c.WaitMatched(ctx)
	if err != nil {
		log.Fatal(err)
	}
	table, err := c.Attach(ctx, id)
	if err != nil {
		log.Fatal(err)
	}
	for {
		e, err := table.Receive(ctx)
		if err != nil {
			log.Fatal(err)
		}
		if prompt := e.Event.GetPrompt(); prompt != nil {
			move, err := table.View().Think(prompt.GetGame(), game.Strong)
			if err != nil {
				log.Fatal(err)
			}
			if _, err := table.Move(ctx, e.Number, move); err != nil {
				log.Println(err) // such as PROMPT_GONE: the deadline had passed
			}
		}
		if end := e.Event.GetHandEnded(); end != nil {
			fmt.Println("the hand is over:", end.GetTotals())
		}
		if e.Event.GetReleased() != nil {
			if err := table.Leave(ctx); err != nil {
				log.Fatal(err)
			}
			return
		}
	}
}
