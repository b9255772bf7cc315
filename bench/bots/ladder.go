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

	"teahouse/bench/greet"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/wire/wirepb"
)

// answerWithin bounds a log-in or a call, with its repetitions.
const answerWithin = time.Minute

// Ladder is how bots stand on a cluster.
type Ladder struct {
	Own    []Rung `json:"own"`    // those of this run
	Listed []Rung `json:"listed"` // the best of all who have played enough
}

// Rung is a wirepb.Rung.
type Rung struct {
	Name  string `json:"name"`
	Deals uint64 `json:"deals"`
	Mean  int64  `json:"mean"`
	Sure  int64  `json:"sure"`
}

// Climb has a bot of each strength play so many deals on the ladder of the cluster at addr, as anybody's program would. They belong to an
// account that is made for it and deleted afterwards, so they take nobody's place for long.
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
		// The log-ins end first, so the Bye may overtake the answer. The call's own code is OUTCOME_UNKNOWN then.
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

// climb is all that a program has to do.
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

// Print writes the ladder for people.
func (l *Ladder) Print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintln(w, "rank\tbot\tdeals\tpoints per 100 deals vs. the strong bot\tlower bound (95 %)")
	for i, r := range l.Listed {
		fmt.Fprintf(w, "%d\t%s\t%d\t%+d\t%+d\n", i+1, r.Name, r.Deals, r.Mean, r.Sure)
	}
	for _, r := range l.Own {
		if !slices.Contains(l.Listed, r) {
			fmt.Fprintf(w, "–\t%s\t%d\t%+d\t–\n", r.Name, r.Deals, r.Mean) // of a few deals nothing is sure
		}
	}
	return w.Flush()
}
