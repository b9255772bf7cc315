package bots

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"slices"
	"text/tabwriter"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"teahouse/bench/harness/greet"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/wire/wirepb"
)

// answerWithin is the timeout of a login or a call, including retries.
const answerWithin = time.Minute

// Ladder holds the standings on a cluster's bot ladder.
type Ladder struct {
	Own    []Rung `json:"own"`    // the bots of this run
	Listed []Rung `json:"listed"` // the best bots among those with enough deals
}

// Rung is a bot's standing on the ladder: the JSON form of a wirepb.Rung.
type Rung struct {
	Name  string `json:"name"`
	Deals uint64 `json:"deals"`
	Mean  int64  `json:"mean"`
	Sure  int64  `json:"sure"`
}

// Climb has one bot of each strength play the given number of deals on the ladder of the cluster at addr, using the public API.
// The bots belong to a temporary account that is deleted afterwards, so they do not stay in the ranking.
func Climb(ctx context.Context, addr string, deals int, strengths ...game.Strength) (_ *Ladder, err error) {
	if err := greet.Await(ctx, addr); err != nil {
		return nil, err
	}
	tag, password := rand.Text()[:8], rand.Text()
	owner, err := dial(ctx, client.Config{Addr: addr, Name: "maker-" + tag, Password: password, Register: true})
	if err != nil {
		return nil, err
	}
	defer func() {
		defer owner.Close()
		gone := ask(context.WithoutCancel(ctx), owner, "account.delete", &wirepb.DeleteRequest{Password: password}, nil)
		// Deletion revokes the logins first, so the Bye may arrive before the reply. The call then fails with OUTCOME_UNKNOWN.
		if game.CodeOf(owner.Err(), wirepb.Code_OK) != wirepb.Code_LOGGED_OUT {
			err = errors.Join(err, gone)
		}
	}()
	l := &Ladder{Own: make([]Rung, len(strengths))}
	all, playing := errgroup.WithContext(ctx)
	for i, strength := range strengths {
		all.Go(func() (err error) {
			made := new(wirepb.MakeBotReply)
			if err := ask(playing, owner, "bot.make", &wirepb.MakeBotRequest{Name: fmt.Sprintf("%v-%.4s%d", strength, tag, i)}, made); err != nil {
				return err
			}
			l.Own[i], err = climb(playing, client.Config{Addr: addr, Name: made.Name, Password: made.Key}, deals, strength)
			return err
		})
	}
	if err := all.Wait(); err != nil {
		return nil, err
	}
	shown := new(wirepb.LadderReply)
	if err := ask(ctx, owner, "ladder.show", new(wirepb.LadderRequest), shown); err != nil {
		return nil, err
	}
	for _, r := range shown.Rungs {
		l.Listed = append(l.Listed, Rung{r.Name, r.Deals, r.Mean, r.Sure})
	}
	return l, nil
}

// climb logs in as one bot and plays until it has completed the deals.
func climb(ctx context.Context, bot client.Config, deals int, strength game.Strength) (Rung, error) {
	mahjong, err := tablegame.New(tablegame.Config{})
	if err != nil {
		return Rung{}, err
	}
	c, err := dial(ctx, bot)
	if err != nil {
		return Rung{}, err
	}
	defer c.Close()
	for answer := new(wirepb.LadderPlayRequest); ; {
		q := new(wirepb.LadderPlayReply)
		if err := ask(ctx, c, "ladder.play", answer, q); err != nil {
			return Rung{}, err
		}
		if own := q.GetOwn(); int(own.GetDeals()) >= deals {
			return Rung{bot.Name, own.GetDeals(), own.GetMean(), own.GetSure()}, nil
		}
		answer.Turn = q.Turn
		if answer.Move, err = mahjong.Think(q.Rules, q.View, q.Prompt, strength); err != nil {
			return Rung{}, err
		}
	}
}

func dial(ctx context.Context, cfg client.Config) (*client.Client, error) {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	cfg.Program = "teahouse-bench"
	return client.Dial(ctx, cfg)
}

func ask(ctx context.Context, c *client.Client, method string, request, reply proto.Message) error {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	if err := c.Repeat(ctx, method, 0, request, reply); err != nil {
		return fmt.Errorf("bots: %s: %w", method, err)
	}
	return nil
}

// Print writes the ladder as text.
func (l *Ladder) Print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintln(w, "rank\tbot\tdeals\tpoints per 100 deals vs. the strong bot\tlower bound (95 %)")
	for i, r := range l.Listed {
		fmt.Fprintf(w, "%d\t%s\t%d\t%+d\t%+d\n", i+1, r.Name, r.Deals, r.Mean, r.Sure)
	}
	for _, r := range l.Own {
		if !slices.Contains(l.Listed, r) {
			fmt.Fprintf(w, "–\t%s\t%d\t%+d\t–\n", r.Name, r.Deals, r.Mean) // too few deals for a lower bound
		}
	}
	return w.Flush()
}
