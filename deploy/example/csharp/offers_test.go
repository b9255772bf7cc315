//go:build csharp

package csharp

import (
	"context"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// guest is a Go client in the scenarios that ClusterTests.cs and testdata/offers.mjs play with the other libraries.
type guest struct {
	*client.Client
	t     *testing.T
	ctx   context.Context
	table *client.Table
}

func playOffersInGo(t *testing.T, s *shell, address string) {
	ctx, cancel := context.WithTimeout(s.ctx, 2*time.Minute)
	defer cancel()
	dial := func() *guest {
		c, err := client.Dial(ctx, client.Config{Addr: address, OpenTables: true})
		must(t, err)
		t.Cleanup(func() { c.Close() })
		return &guest{Client: c, t: t, ctx: ctx}
	}

	ann, bo := dial(), dial()
	ann.startWith(bo, &wirepb.RoomPlay{Game: "gomoku", Hands: 1, Untimed: new(true)})
	ann.await(func(e client.Event) bool { return e.Event.GetHandStarted() != nil })
	must(t, ann.table.OfferDraw(ctx))
	must(t, bo.table.AcceptDraw(ctx))
	if end := ann.await(func(e client.Event) bool { return e.Event.GetRoundEnded() != nil }); !end.Event.GetRoundEnded().Drawn {
		t.Errorf("the round ends with %v", end.Event)
	}

	ann, bo, cy := dial(), dial(), dial()
	code := ann.startWith(bo, &wirepb.RoomPlay{Game: "quiz", Rules: []byte(`{"questions": 1}`), OpenSeats: new(true), TurnMs: new(uint32(300_000))})
	annAsked, boAsked := ann.prompt(), bo.prompt()
	cy.ask(&wirepb.RoomEnterRequest{Code: code})
	cy.sit()
	if cy.table.Seat() != game.Public {
		t.Errorf("the newcomer has seat %d", cy.table.Seat())
	}
	ann.answer(annAsked)
	bo.answer(boAsked)
	cy.answer(cy.prompt())
	if cy.table.Seat() != 2 {
		t.Errorf("the third player has seat %d", cy.table.Seat())
	}
	must(t, cy.table.Leave(ctx))
	cy.ask(&wirepb.RoomSitRequest{})
	cy.sit()
	must(t, cy.table.SitOut(ctx))

	sent, err := ann.SendChallenge(ctx, &wirepb.ChallengeSendRequest{Players: []uint64{uint64(bo.Player())}, Play: &wirepb.RoomPlay{Game: "quiz"}})
	must(t, err)
	accepted, err := bo.AcceptChallenge(ctx, &wirepb.ChallengeRequest{Id: sent.Id})
	for err == nil && accepted.Match == 0 {
		time.Sleep(50 * time.Millisecond)
		accepted, err = bo.ShowChallenge(ctx, &wirepb.ChallengeRequest{Id: sent.Id})
	}
	must(t, err)
	_, err = bo.SayInMatch(ctx, accepted.Match, "Good luck")
	must(t, err)
	if lines, err := ann.MatchChat(ctx, accepted.Match, 0); len(lines) != 1 || lines[0].Text != "Good luck" {
		t.Errorf("the chat is %v, %v", lines, err)
	}
}

func (g *guest) ask(request proto.Message) *wirepb.Room {
	room, err := g.AskRoom(g.ctx, request)
	must(g.t, err)
	return room
}

// startWith starts a private table, attaches both players and returns the room's code.
func (g *guest) startWith(other *guest, play *wirepb.RoomPlay) uint32 {
	room := g.ask(&wirepb.RoomCreateRequest{Play: play})
	other.ask(&wirepb.RoomEnterRequest{Code: room.Code})
	other.ask(&wirepb.RoomReadyRequest{PlayRevision: room.PlayRevision})
	g.ask(&wirepb.RoomStartRequest{})
	g.sit()
	other.sit()
	return room.Code
}

func (g *guest) sit() {
	id, err := g.WaitMatched(g.ctx)
	must(g.t, err)
	g.table, err = g.Attach(g.ctx, id)
	must(g.t, err)
}

func (g *guest) await(wanted func(client.Event) bool) client.Event {
	for {
		e, err := g.table.Receive(g.ctx)
		must(g.t, err)
		if wanted(e) {
			return e
		}
	}
}

func (g *guest) prompt() uint64 {
	e := g.await(func(e client.Event) bool { return e.Event.GetPrompt() != nil || e.View.GetPrompt() != nil })
	if e.View != nil {
		return e.View.Prompt.Number
	}
	return e.Number
}

func (g *guest) answer(prompt uint64) {
	_, err := g.table.Move(g.ctx, prompt, []byte("1"))
	must(g.t, err)
}
