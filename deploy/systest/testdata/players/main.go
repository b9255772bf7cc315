// Command players is the players of a server that grows into a cluster or is restored: players STEP GATEWAY URL FILE.
//
// The step "before" fills the server and notes in FILE what the players saw. "spread" waits until their matches are on several
// shards. "after" checks that everything is as they left it, and finishes the matches. "restored" does so after a restore.
package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"net/http"
	"os"
	"slices"
	"time"

	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/wire/wirepb"
)

const (
	matchesPerPair = 6
	password       = "a long password"
)

// pair is an account and a guest who play each other.
type pair struct {
	Name, GuestToken string
	Players          [2]game.PlayerID
	Boards           map[uint64][]byte // by open match, as the player to move saw it
	Finished         game.TableID
	Replay           []byte
	ClipID           string
	Clip             []byte

	clients [2]*client.Client
}

var gateway, site string

func main() {
	step, file := os.Args[1], os.Args[4]
	gateway, site = os.Args[2], os.Args[3]
	ctx, cancel := context.WithTimeout(context.Background(), 4*time.Minute)
	defer cancel()
	pairs := []*pair{{Name: "annabel"}, {Name: "bertram"}}
	if step != "before" {
		check(json.Unmarshal(must(os.ReadFile(file)), &pairs))
	}
	for _, p := range pairs {
		p.logIn(ctx)
		defer p.clients[0].Close()
		defer p.clients[1].Close()
	}
	switch step {
	case "before":
		for _, p := range pairs {
			p.play(ctx)
		}
		openQuiz(ctx)
	case "spread":
		retry(ctx, func() error { return checkSpread(ctx, pairs) })
	case "after":
		for _, p := range pairs {
			p.checkLeaderboard(ctx)
			p.comeBack(ctx, false)
		}
	case "restored":
		for _, p := range pairs {
			p.comeBack(ctx, true)
		}
	default:
		log.Fatalf("unknown step %q", step)
	}
	for _, p := range pairs {
		p.GuestToken = p.clients[1].Token()
	}
	check(os.WriteFile(file, must(json.Marshal(pairs)), 0o600))
}

func (p *pair) logIn(ctx context.Context) {
	isNew := p.GuestToken == ""
	for i, cfg := range []client.Config{{Name: p.Name, Password: password, Register: isNew}, {Token: p.GuestToken}} {
		cfg.Addr, cfg.Games = gateway, func(string) game.Game { return gomoku.New() }
		retry(ctx, func() (err error) { p.clients[i], err = client.Dial(ctx, cfg); return err })
		if isNew {
			p.Players[i] = p.clients[i].Player()
		}
		if p.clients[i].Player() != p.Players[i] {
			log.Fatalf("player %d has come back as %d", p.Players[i], p.clients[i].Player())
		}
	}
}

func (p *pair) challenge(ctx context.Context, key uint64) {
	request := &wirepb.ChallengeSendRequest{Key: key, Players: []uint64{uint64(p.Players[1])}, Play: &wirepb.RoomPlay{Queue: "correspondence"}}
	retry(ctx, func() error {
		sent, err := p.clients[0].SendChallenge(ctx, request)
		if err == nil {
			_, err = p.clients[1].AcceptChallenge(ctx, &wirepb.ChallengeRequest{Id: sent.Id})
		}
		return err
	})
}

func (p *pair) play(ctx context.Context) {
	p.Boards = make(map[uint64][]byte)
	for _, c := range p.clients {
		retry(ctx, func() error {
			_, err := c.JoinMatch(ctx, &wirepb.MatchJoinRequest{Queue: "correspondence"})
			return err
		})
	}
	for n := range matchesPerPair { // the queue would wait for other opponents
		p.await(ctx, wirepb.Match_OPEN, n+1)
		p.challenge(ctx, uint64(n+1))
	}
	for _, m := range p.await(ctx, wirepb.Match_OPEN, matchesPerPair+1) {
		p.turn(ctx, m.Id, move)
		if m.Rated { // only the queue's match, whose result reaches the leaderboard
			p.turn(ctx, m.Id, resign)
			p.Finished = game.TableID(m.Id)
			continue
		}
		p.turn(ctx, m.Id, func(_ context.Context, _ *client.Table, view *wirepb.TableView) error {
			p.Boards[m.Id] = view.Game
			return nil
		})
	}
	retry(ctx, func() (err error) { p.Replay, err = p.clients[1].Archive(ctx, p.Finished, 1); return err })

	p.Clip = []byte("\x00\x00\x00\x14ftypisom\x00\x00\x02\x00avc1" + rand.Text())
	var stored struct{ ID string }
	check(json.Unmarshal(must(p.request(ctx, http.MethodPost, "/clips/?title=opening", p.Clip)), &stored))
	p.ClipID = stored.ID
}

// openQuiz leaves a match of the scripted game open, between two new guests.
func openQuiz(ctx context.Context) {
	var p pair
	for i := range p.clients {
		retry(ctx, func() (err error) { p.clients[i], err = client.Dial(ctx, client.Config{Addr: gateway}); return err })
		defer p.clients[i].Close()
		retry(ctx, func() error {
			_, err := p.clients[i].JoinMatch(ctx, &wirepb.MatchJoinRequest{Queue: "daily-quiz"})
			return err
		})
	}
	p.await(ctx, wirepb.Match_OPEN, 1)
}

func checkSpread(ctx context.Context, pairs []*pair) error {
	byShard := make(map[game.GroupID]int)
	for _, p := range pairs {
		for _, m := range p.await(ctx, wirepb.Match_OPEN, matchesPerPair) {
			byShard[game.TableID(m.Table).Shard()]++
		}
	}
	log.Println("matches by shard:", byShard)
	if len(byShard) < 3 || slices.Max(slices.Collect(maps.Values(byShard))) > matchesPerPair {
		return errors.New("the matches have not spread")
	}
	return nil
}

func (p *pair) checkLeaderboard(ctx context.Context) {
	retry(ctx, func() error {
		var board wirepb.BoardReply
		if err := p.clients[0].Call(ctx, "board.show", 0, new(wirepb.BoardRequest), &board); err != nil || board.Own != nil {
			return err
		}
		return fmt.Errorf("%s is not on the leaderboard", p.Name)
	})
}

func (p *pair) comeBack(ctx context.Context, restored bool) {
	var replay, clip []byte
	retry(ctx, func() (err error) { replay, err = p.clients[1].Archive(ctx, p.Finished, 1); return err })
	retry(ctx, func() (err error) { clip, err = p.request(ctx, http.MethodGet, "/clips/"+p.ClipID, nil); return err })
	if !bytes.Equal(replay, p.Replay) || !bytes.Equal(clip, p.Clip) {
		log.Fatalf("the replay or the clip of %s has changed", p.Name)
	}
	for id, board := range p.Boards {
		p.turn(ctx, id, func(ctx context.Context, t *client.Table, view *wirepb.TableView) error {
			if !bytes.Equal(view.Game, board) || (view.RestoredUnixMs != 0) != restored {
				log.Fatalf("match %d is not as it was left: %v", id, view)
			}
			return move(ctx, t, view)
		})
		p.turn(ctx, id, resign)
	}
	p.await(ctx, wirepb.Match_FINISHED, matchesPerPair+1)
	for id := range p.Boards {
		retry(ctx, func() error { _, err := p.clients[0].Archive(ctx, game.TableID(id), 1); return err })
	}
}

// await waits until the account has n matches in a state.
func (p *pair) await(ctx context.Context, state wirepb.Match_State, n int) (found []*wirepb.Match) {
	retry(ctx, func() error {
		list, err := p.clients[0].Matches(ctx)
		found = slices.DeleteFunc(list.GetMatches(), func(m *wirepb.Match) bool { return m.State != state })
		if err == nil && len(found) != n {
			err = fmt.Errorf("%d matches are %v, want %d", len(found), state, n)
		}
		return err
	})
	return found
}

// turn opens a match as the player to move.
func (p *pair) turn(ctx context.Context, id uint64, act func(context.Context, *client.Table, *wirepb.TableView) error) {
	seat := 0
	retry(ctx, func() error {
		seat = 1 - seat
		t, err := p.clients[seat].OpenMatch(ctx, id)
		if err != nil {
			return err
		}
		defer t.Detach()
		first, err := t.Receive(ctx)
		if err != nil {
			return err
		}
		if first.View.GetPrompt() == nil {
			return fmt.Errorf("match %d has no prompt for player %d", id, seat)
		}
		return act(ctx, t, first.View)
	})
}

func move(ctx context.Context, t *client.Table, view *wirepb.TableView) error {
	_, err := t.Move(ctx, view.Prompt.Number, must(t.View().Think(view.Prompt.Prompt.GetGame(), game.Weak)))
	return err
}

func resign(ctx context.Context, t *client.Table, _ *wirepb.TableView) error {
	_, err := t.Resign(ctx)
	return err
}

func (p *pair) request(ctx context.Context, method, path string, body []byte) ([]byte, error) {
	request := must(http.NewRequestWithContext(ctx, method, site+path, bytes.NewReader(body)))
	request.Header.Set("Authorization", "Bearer "+p.clients[0].Token())
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if response.StatusCode/100 != 2 {
		err = fmt.Errorf("%s %s: %s: %s", method, path, response.Status, text)
	}
	return text, err
}

// retry waits out rate limits, elections and settlement.
func retry(ctx context.Context, f func() error) {
	var last error
	for pause := time.Millisecond; ctx.Err() == nil; pause = min(2*pause, time.Second) {
		err := f()
		if err == nil {
			return
		}
		if ctx.Err() == nil {
			last = err
		}
		time.Sleep(pause)
	}
	log.Panicf("gave up: %v", last)
}

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
