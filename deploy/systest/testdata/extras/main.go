// Command extras adds to a release's fixture what bench does not play. deploy/tools/fixture.sh builds it with the release's source.
//
//	extras moved STATE     creates a challenge and matches, and moves some matches to other shards
//	extras tables STATE    creates a challenge, matches, an open table and live tables with a chess clock
//
// Both print what they have created as JSON. With any other arguments it is a cluster process that has the quiz.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/deploy/cluster"
	"teahouse/node/program"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed/typedtest"
	"teahouse/pkg/gomoku/gomokupb"
	"teahouse/pkg/wire/wirepb"
)

// extra is a table of the fixture, as deploy/systest reads it.
type extra struct {
	Table     game.TableID
	Order     operator.TableOrder // its key names the table
	Players   []game.PlayerID
	Positions []string  // what each player of an open match saw last
	Abandoned bool      // it ends without its players
	Moved     bool      // the match has left its first shard
	Link      string    // of a challenge, which has no table yet
	Expires   time.Time `json:",omitzero"`
}

func main() {
	create := map[string]func(context.Context, cluster.State) []extra{"moved": moved, "tables": tables}
	if len(os.Args) != 3 || create[os.Args[1]] == nil {
		cluster.Main(program.Command(typedtest.Quiz()), typedtest.Quiz())
		return
	}
	log.SetFlags(log.Lshortfile)
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	state := must(cluster.ReadState(os.Args[2]))
	all := create[os.Args[1]](ctx, state)
	all = append(all, challenge(ctx, state, os.Args[1]+"-challenge"))
	os.Stdout.Write(must(json.Marshal(all)))
}

// moved creates matches on every shard, and retires the shard of the first match.
func moved(ctx context.Context, state cluster.State) (all []extra) {
	for i := range 6 {
		order := operator.TableOrder{Key: fmt.Sprint("early-", i), Game: []string{"gomoku", "quiz"}[i%2], Correspondence: true}
		all = append(all, play(ctx, state, order, 3, false))
	}
	retired := all[0].Table.Shard()
	must(must(state.Operator()).Nodes(ctx, &linkpb.Nodes{Retire: uint32(retired)}))
	if err := must(cluster.Open(os.Args[2])).AwaitRest(ctx, nil); err != nil {
		log.Fatal(err)
	}
	for i := range all {
		all[i].Moved = all[i].Table.Shard() == retired
	}
	return all
}

// challenge leaves a link to a gomoku match that no opponent has accepted.
func challenge(ctx context.Context, state cluster.State, key string) extra {
	c := must(client.Dial(ctx, client.Config{Addr: state.Address}))
	defer c.Close()
	request := &wirepb.ChallengeSendRequest{LinkSeats: 1, Play: &wirepb.RoomPlay{Game: "gomoku", Hands: 1}}
	sent := must(c.SendChallenge(ctx, request))
	order := operator.TableOrder{Key: key, Game: "gomoku", Correspondence: true}
	return extra{Order: order, Players: []game.PlayerID{c.Player()}, Link: sent.Link, Expires: time.UnixMilli(int64(sent.ExpiresUnixMs))}
}

func tables(ctx context.Context, state cluster.State) (all []extra) {
	chess := func(key, name, bank string) operator.TableOrder {
		return operator.TableOrder{Key: key, Game: name, TurnLimit: "0s", Reserve: bank, Increment: "100ms"}
	}
	open := chess("quiz-open", "quiz", "30m")
	open.OpenSeats, open.Seats, open.CloseAfter = new(true), 3, "30m"
	for _, c := range []struct {
		order     operator.TableOrder
		moves     int64
		abandoned bool
	}{
		{chess("bank-spent", "quiz", "2s"), 1, true},
		{operator.TableOrder{Key: "finished-match", Game: "quiz", Correspondence: true}, 6, true},
		{operator.TableOrder{Key: "gomoku-match", Game: "gomoku", Correspondence: true}, 5, false},
		// A hand has six moves, so one is settled and one guess is hidden.
		{operator.TableOrder{Key: "quiz-match", Game: "quiz", Hands: 2, Correspondence: true, TurnLimit: "2d", Reserve: "1d"}, 9, false},
		{chess("gomoku-clock", "gomoku", "30m"), 5, false},
		{chess("quiz-clock", "quiz", "30m"), 3, false},
		{open, 9, false},
		{chess("bank-running", "quiz", "30s"), 1, true}, // runs out after the upgrade
	} {
		all = append(all, play(ctx, state, c.order, c.moves, c.abandoned))
	}
	return all
}

// play creates a table for two new guests, and makes some moves.
func play(ctx context.Context, state cluster.State, order operator.TableOrder, moves int64, abandoned bool) (e extra) {
	var players []*client.Client
	for range 2 {
		c := must(client.Dial(ctx, client.Config{Addr: state.Address, OpenTables: true}))
		defer c.Close()
		players = append(players, c)
		e.Players = append(e.Players, c.Player())
		order.Players = append(order.Players, fmt.Sprint(uint64(c.Player())))
	}
	e.Order, e.Table = order, must(must(state.Operator()).OpenTable(ctx, order)).Table
	e.Abandoned = abandoned
	playing, stop := context.WithCancel(ctx)
	defer stop()
	var begun, made atomic.Int64
	var seats sync.WaitGroup
	for seat, c := range players {
		table := must(c.Attach(ctx, e.Table))
		seats.Go(func() {
			defer table.Detach()
			for stones := uint32(0); ; {
				event, err := table.Receive(playing)
				if playing.Err() != nil {
					return
				}
				prompt := must(event, err).View.GetPrompt().GetNumber()
				if event.Event.GetPrompt() != nil {
					prompt = event.Number
				}
				if prompt == 0 || begun.Add(1) > moves {
					continue
				}
				move := fmt.Append(nil, 1+seat)
				if order.Game == "gomoku" { // each seat fills a row of its own
					move = must(proto.Marshal(&gomokupb.Move{Answer: &gomokupb.Move_Place{Place: &gomokupb.Point{X: stones, Y: 2 * uint32(seat)}}}))
					stones++
				}
				must(table.Move(ctx, prompt, move))
				if made.Add(1) == moves {
					stop()
				}
			}
		})
	}
	seats.Wait()
	if err := ctx.Err(); err != nil {
		log.Fatalf("%s: %v", order.Key, err)
	}
	if order.Correspondence && !abandoned {
		for _, c := range players {
			v := must(must(c.OpenMatch(ctx, uint64(e.Table))).Receive(ctx)).View
			e.Positions = append(e.Positions, fmt.Sprintf("hand %d, totals %v, prompt %t: %q", v.Hand, v.Totals, v.Prompt != nil, v.Game))
		}
	}
	return e
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Output(2, err.Error())
		os.Exit(1)
	}
	return value
}
