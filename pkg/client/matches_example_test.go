package client_test

import (
	"context"
	"fmt"
	"log"
	"os"

	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/wire/wirepb"
)

// One visit of a correspondence player: it moves wherever it is the player's turn, reads the results, and queues if no match is open.
// Run it once a day, for example.
func ExampleClient_Matches() {
	ctx := context.Background()
	rules := gomoku.New()
	token, _ := os.ReadFile("token") // without one, the player is a new guest
	c, err := client.Dial(ctx, client.Config{
		Addr: "127.0.0.1:7700", Token: string(token),
		Games: func(name string) game.Game {
			if name == rules.Name() {
				return rules
			}
			return nil
		},
	})
	if err != nil {
		log.Fatal(err)
	}
	defer c.Close()
	if err := os.WriteFile("token", []byte(c.Token()), 0o600); err != nil {
		log.Fatal(err)
	}

	list, err := c.Matches(ctx)
	if err != nil {
		log.Fatal(err)
	}
	for _, m := range list.Matches {
		switch {
		case m.State == wirepb.Match_FINISHED:
			fmt.Println("finished with places", m.Places)
			err = c.SeeMatch(ctx, m.Id)
		case m.State == wirepb.Match_OPEN && m.YourTurn:
			err = takeTurn(ctx, c, m.Id)
		default:
			continue
		}
		if err != nil {
			log.Println(err)
		}
	}
	if len(list.Matches)+len(list.Tickets) == 0 {
		if _, err := c.JoinMatch(ctx, &wirepb.MatchJoinRequest{Queue: "correspondence"}); err != nil {
			log.Fatal(err)
		}
	}
}

// takeTurn opens a match and answers its prompt, which arrives in a snapshot or as an event.
func takeTurn(ctx context.Context, c *client.Client, id uint64) error {
	table, err := c.OpenMatch(ctx, id)
	if err != nil {
		return err
	}
	defer table.Detach()
	for {
		e, err := table.Receive(ctx)
		if err != nil {
			return err
		}
		number, prompt := e.Number, e.Event.GetPrompt()
		if e.View != nil {
			number, prompt = e.View.GetPrompt().GetNumber(), e.View.GetPrompt().GetPrompt()
		}
		if e.View != nil && prompt == nil {
			return nil // the deadline has passed since the list was read
		}
		if prompt == nil {
			continue
		}
		move, err := table.View().Think(prompt.GetGame(), game.Strong)
		if err == nil {
			_, err = table.Move(ctx, number, move)
		}
		return err
	}
}
