// Command play is a terminal client for liar's dice, and an example of a client written with package client.
//
//	go run ./play --addr 127.0.0.1:7700
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"

	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"

	"example.com/dice/dice"
)

func main() {
	addr := flag.String("addr", "127.0.0.1:7700", "`HOST:PORT` of a gateway")
	name := flag.String("name", "", "what the others call you")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := play(ctx, *addr, *name, os.Stdin, os.Stdout); err != nil && ctx.Err() == nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

// play finds a table and plays a round there. The client reconnects and retries calls automatically.
func play(ctx context.Context, addr, name string, in io.Reader, out io.Writer) error {
	c, err := client.Dial(ctx, client.Config{Addr: addr, Name: name, Games: func(name string) game.Game {
		if g := dice.New(); name == g.Name() {
			return g
		}
		return nil
	}})
	if err != nil {
		return err
	}
	defer c.Close()
	if _, err := c.Join(ctx, &wirepb.JoinRequest{Queue: "dice", Mode: "dice", Hands: 3}); err != nil {
		return err
	}
	fmt.Fprintln(out, "Looking for two others.")
	id, err := c.WaitMatched(ctx)
	if err != nil {
		return err
	}
	table, err := c.Attach(ctx, id)
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "You are player %d. Say how many dice show how many pips, such as: 3 5. Or: liar\n", table.Seat())
	lines := bufio.NewScanner(in)
	for {
		e, err := table.Receive(ctx)
		if err != nil {
			return err
		}
		switch b := e.Event.GetBody().(type) {
		case *wirepb.TableEvent_Game:
			tell(out, b.Game)
		case *wirepb.TableEvent_Prompt:
			if err := answer(ctx, table, e.Number, lines, out); err != nil {
				return err
			}
		case *wirepb.TableEvent_RoundEnded:
			fmt.Fprintln(out, "The round is over. You have", b.RoundEnded.Totals[table.Seat()], "points more than before.")
			return table.Leave(ctx)
		}
	}
}

func tell(out io.Writer, text []byte) {
	var e dice.Event
	if err := json.Unmarshal(text, &e); err != nil {
		fmt.Fprintln(out, "?", err)
		return
	}
	switch {
	case e.Bid != nil:
		fmt.Fprintf(out, "  %d times %d. Now player %d.\n", e.Bid.Count, e.Bid.Pips, e.Turn)
	case e.Shown != nil:
		fmt.Fprintf(out, "Liar! The dice are %v, and player %d pays.\n", e.Shown, e.Turn)
	default:
		fmt.Fprintf(out, "\nYour dice: %v. Player %d begins.\n", e.Dealt, e.Turn)
	}
}

// answer reads moves from the input until the table accepts one.
func answer(ctx context.Context, table *client.Table, prompt uint64, lines *bufio.Scanner, out io.Writer) error {
	for {
		fmt.Fprint(out, "You: ")
		if !lines.Scan() {
			_, err := table.AutoPlay(ctx, true) // end of input: a bot takes over
			return err
		}
		var m dice.Move
		var b dice.Bid
		if m.Call = strings.TrimSpace(lines.Text()) == "liar"; !m.Call {
			if _, err := fmt.Sscan(lines.Text(), &b.Count, &b.Pips); err != nil {
				fmt.Fprintln(out, "Say two numbers, or: liar")
				continue
			}
			m.Bid = &b
		}
		move, err := json.Marshal(m)
		if err != nil {
			return err
		}
		_, err = table.Move(ctx, prompt, move)
		switch game.CodeOf(err, 0) {
		case 0:
			return err
		case wirepb.Code_PROMPT_GONE:
			fmt.Fprintln(out, "Too late: somebody has answered for you.")
			return nil
		}
		fmt.Fprintln(out, "That cannot be said:", err)
	}
}
