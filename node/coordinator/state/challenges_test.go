package state

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/challenges"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	accept   = coordpb.ChallengeAct_ACCEPT
	decline  = coordpb.ChallengeAct_DECLINE
	withdraw = coordpb.ChallengeAct_WITHDRAW

	ok, gone, full = wirepb.Code_OK, wirepb.Code_CHALLENGE_GONE, wirepb.Code_CHALLENGES_FULL
)

// byLink is a seat that is free for a player with the link.
var byLink Result

// act is a ChallengeAct as the leader would propose it.
type act struct{ *coordpb.ChallengeAct }

func (a act) command() *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Challenge{Challenge: a.ChallengeAct}}
}

func (a act) with(edit func(*coordpb.ChallengeAct)) act {
	edit(a.ChallengeAct)
	return a
}

// relating edits the leader's lookup result (ChallengeParty) for the last player of the act.
func (a act) relating(edit func(*coordpb.ChallengeParty)) act {
	edit(a.Parties[len(a.Parties)-1])
	return a
}

func actOf(p Result, others ...uint64) act {
	a := &coordpb.ChallengeAct{Player: uint64(p.Player), Epoch: p.Epoch, UnixMs: today}
	for _, id := range append([]uint64{a.Player}, records.Without(others, a.Player)...) {
		a.Parties = append(a.Parties, &coordpb.ChallengeParty{Player: id, Name: fmt.Sprint("name-", id), Account: true})
	}
	return act{a}
}

func (w *world) sending(p Result, opponents ...Result) act {
	draft := &coordpb.Challenge{Play: overDays(uint32(1+len(opponents)), false), Seats: []*coordpb.ChallengeSeat{{Player: uint64(p.Player)}}}
	for _, other := range opponents {
		draft.Seats = append(draft.Seats, &coordpb.ChallengeSeat{Player: uint64(other.Player)})
		if other == byLink {
			draft.Link = fmt.Sprint("secret-", len(w.log))
		}
	}
	a := actOf(p, challenges.Players(draft)...)
	a.Send, a.Key = draft, uint64(len(w.log))
	return a
}

// answering builds p's answer to a challenge. The act carries the challenge's id, and its link if it has one.
func (w *world) answering(p Result, id uint64, answer coordpb.ChallengeAct_Answer) act {
	c := w.challenges.Get(id)
	a := actOf(p, challenges.Players(c)...)
	a.Id, a.Link, a.Answer = id, c.GetLink(), answer
	return a
}

// call applies an act, continues from a snapshot, and returns the challenge's id.
func (w *world) call(a act, want game.Code) uint64 {
	w.t.Helper()
	return w.expect(a.command(), want).Results[0].Ticket
}

func upkeepAt(unixMs, saved uint64) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_ChallengeUpkeep{ChallengeUpkeep: &coordpb.ChallengeUpkeep{UnixMs: unixMs, Saved: saved}}}
}

func (w *world) lists(p Result, want ...uint64) {
	w.t.Helper()
	var got []uint64
	for _, c := range w.PlayerMatches(p.Player, today).Challenges {
		got = append(got, c.Id)
	}
	if !slices.Equal(got, want) {
		w.t.Fatalf("player %d has the challenges %v, want %v", p.Player, got, want)
	}
}

// announced checks the stages of a challenge's webhooks.
func (w *world) announced(id uint64, want string) {
	w.t.Helper()
	var got []string
	for _, e := range w.ChallengeEvents(0, maxChallengeEvents) {
		if e.Challenge.Id == id {
			got = append(got, e.Challenge.Stage.String())
		}
	}
	if strings.Join(got, " ") != want {
		w.t.Fatalf("challenge %d has the events %v, want %s", id, got, want)
	}
}

// challengeNews describes the ChallengeChanged notices of an entry.
func challengeNews(e *Effects) (all []string) {
	for _, n := range e.challengeNews {
		all = append(all, fmt.Sprint(n.to.player, " ", n.news.GetChallengeChanged().Kind))
	}
	return all
}

func (w *world) guests(n int) (all []Result) {
	for range n {
		all = append(all, w.one(guest("")))
	}
	return all
}

func TestChallengeStartsWithItsLastSeat(t *testing.T) {
	w := newMatchWorld(t, nil)
	p := w.guests(4)
	send := w.sending(p[0], p[1], byLink).with(func(a *coordpb.ChallengeAct) { a.Send.Play.Data = []byte(`"private"`) })
	e := w.expect(send.command(), ok)
	id := e.Results[0].Ticket
	if got := challengeNews(e); !slices.Equal(got, []string{fmt.Sprint(p[1].Player, " RECEIVED")}) || len(w.Pushes(e)) != 1 {
		t.Errorf("notices: %v", got)
	}
	p[0] = w.one(resume(p[0].Player))
	send.Epoch = p[0].Epoch
	if again := w.call(send, ok); again != id {
		t.Errorf("a retry in a new session gets challenge %d, want %d", again, id)
	}
	w.lists(p[1], id)
	own, other := w.ShowChallenge(id, p[0].Player), w.ShowChallenge(id, p[1].Player)
	if own.Link != send.Send.Link || other.Link != "" || len(own.Play.Data) > 0 || !own.Play.HasData || own.ExpiresUnixMs != today+14*dayMs {
		t.Errorf("the challenger sees %v, and the opponent %v", own, other)
	}
	w.call(w.answering(p[2], id, accept).with(func(a *coordpb.ChallengeAct) { a.Link = "" }), gone)
	w.call(w.answering(p[2], id, accept).with(func(a *coordpb.ChallengeAct) { a.Link += "x" }), gone)
	w.call(w.answering(p[0], id, accept), ok)

	late := w.answering(p[2], id, accept)
	w.call(w.answering(p[3], id, accept), ok)
	w.call(late, gone)
	w.call(w.answering(p[3], id, decline), ok)
	w.lists(p[3])
	w.call(w.answering(p[2], id, accept), ok)
	w.call(w.answering(p[1], id, withdraw), wirepb.Code_BAD_REQUEST)
	w.holds(p[0], 0, 0)

	unchecked := w.answering(p[1], id, accept).with(func(a *coordpb.ChallengeAct) { a.Parties = a.Parties[:2] })
	w.call(unchecked, wirepb.Code_BUSY)
	w.call(w.answering(p[1], id, accept), ok)
	w.lists(p[0])
	w.expect(matchTicketsAt(today), ok)
	table, e := w.confirm()
	var seated []game.PlayerID
	for _, seat := range table.Seats {
		seated = append(seated, game.PlayerID(seat.Player))
	}
	slices.Sort(seated)
	if !slices.Equal(seated, []game.PlayerID{p[0].Player, p[1].Player, p[2].Player}) || !table.Unrated || string(table.Data) != `"private"` || len(e.matchNews) != 3 {
		t.Errorf("the table is %v, with the notices %v", table, e.matchNews)
	}
	if shown := w.ShowChallenge(id, p[1].Player); shown.State != wirepb.Challenge_STARTED || shown.Match != table.Table {
		t.Errorf("afterwards: %v", shown)
	}
	w.announced(id, "WAITING STARTED")
	if events := fmt.Sprint(w.ChallengeEvents(0, 10)); strings.Contains(events, "secret") || strings.Contains(events, "private") {
		t.Errorf("the events reveal the link or the data: %s", events)
	}
	w.expect(upkeepAt(today+dayMs, 1), ok)
	w.announced(id, "STARTED")
	w.call(w.answering(p[1], id, accept), gone)
	if due := w.Agenda().Challenges.DueUnixMs; due != 0 || indexes(w.challenges) != indexes(challenges.NewBook()) {
		t.Errorf("after a day, %d is due and the book has %s", due, indexes(w.challenges))
	}
}

func TestChallengeRaces(t *testing.T) {
	t.Run("the withdrawal comes first", func(t *testing.T) {
		w := newMatchWorld(t, nil)
		p := w.guests(2)
		id := w.call(w.sending(p[0], p[1]), ok)
		e := w.do(0, w.answering(p[0], id, withdraw).command(), w.answering(p[1], id, accept).command(), matchTicketsAt(today))
		if e.Results[1].Code != gone || len(w.unconfirmed()) != 0 || !slices.Equal(challengeNews(e), []string{fmt.Sprint(p[1].Player, " WITHDRAWN")}) {
			t.Errorf("results %v, notices %v", e.Results, challengeNews(e))
		}
		w.call(w.answering(p[0], id, withdraw), ok)
		w.announced(id, "WAITING WITHDRAWN")
	})
	t.Run("the acceptance comes first, and a shard refuses", func(t *testing.T) {
		w := newMatchWorld(t, nil)
		p := w.guests(2)
		id := w.call(w.sending(p[0], p[1]), ok)
		w.call(w.answering(p[1], id, accept), ok)
		undo := func() {
			w.call(w.answering(p[1], id, accept), ok)
			w.call(w.answering(p[0], id, withdraw), ok)
			w.call(w.answering(p[1], id, decline), ok)
			w.expect(matchCancel(p[0], id), wirepb.Code_NO_TICKET)
			if shown := w.ShowChallenge(id, p[0].Player); shown.State != wirepb.Challenge_STARTED {
				t.Fatalf("the challenge is %v", shown)
			}
			w.expect(matchTicketsAt(today), ok)
		}
		undo()
		w.expect(created(w.unconfirmed()[0].ID(), true), ok)
		undo()
		w.confirm()
		undo()
		w.holds(p[0], 1, 0)
		w.announced(id, "WAITING STARTED")
	})
	t.Run("no shard can create the table", func(t *testing.T) {
		w := newMatchWorld(t, nil)
		p := w.guests(2)
		id := w.call(w.sending(p[0], p[1]), ok)
		w.do(0, w.answering(p[1], id, accept).command(), matchTicketsAt(today))
		refusal := created(w.unconfirmed()[0].ID(), true)
		refusal.GetCreated().Permanent = true
		if news := w.expect(refusal, ok).matchNews; len(news) != 2 {
			t.Errorf("notices: %v", news)
		}
		w.holds(p[0], 0, 0)
		w.announced(id, "WAITING FAILED")
		for _, player := range p {
			w.findsEnded(player, id, wirepb.ChallengeChanged_Kind(0), noPlayer)
		}
	})
}

func TestChallengePinsOnlyThoseThatAccepted(t *testing.T) {
	w := newMatchWorld(t, func(s *coordpb.Settings) { s.MaxAbsenceS = 60 })
	p := w.guests(2)
	id := w.call(w.sending(p[0], p[1]), ok)
	w.do(61_000, guest(""))
	if !w.MayReturn(p[0].Player, p[0].Epoch) || w.Who(p[1].Player).Name != "" {
		t.Fatal("the challenger is forgotten, or a stranger can pin a player")
	}
	w.lists(p[1], id)
	if name := w.ShowChallenge(id, p[0].Player).Seats[1].Name; name != fmt.Sprint("name-", p[1].Player) {
		t.Errorf("the forgotten player is called %q", name)
	}
	if agenda := w.Agenda(); agenda.Timed || agenda.Challenges.DueUnixMs != today+14*dayMs {
		t.Errorf("the agenda is %+v", agenda)
	}
	w.expect(upkeepAt(today+14*dayMs-1, 0), ok)
	w.lists(p[0], id)

	second := w.expect(w.sending(p[0], p[1]).command(), ok)
	for to, n := range second.Unreached {
		if to != p[1].Player || n.GetChallengeChanged().GetBy().GetName() != p[0].Name {
			t.Errorf("player %d is told %v", to, n)
		}
	}
	p[1] = w.one(resume(p[1].Player))
	tooLate := w.answering(p[1], id, accept).with(func(a *coordpb.ChallengeAct) { a.UnixMs = today + 14*dayMs })
	if got := challengeNews(w.expect(tooLate.command(), gone)); len(got) != 4 {
		t.Errorf("notices of two expired challenges: %v", got)
	}
	w.announced(id, "WAITING EXPIRED")
	if w.MayReturn(p[0].Player, p[0].Epoch) || w.Counts().Idle != w.Counts().Players {
		t.Error("the challenger is still pinned")
	}
}

func TestWhatEndsChallenges(t *testing.T) {
	for name, c := range map[string]struct {
		command func(Result) *coordpb.Command
		ends    bool
	}{
		"a ban":       {func(p Result) *coordpb.Command { return revoking(p, &coordpb.Revoke{BanEndsUnixMs: token.Indefinite}) }, true},
		"a timed ban": {func(p Result) *coordpb.Command { return revoking(p, &coordpb.Revoke{BanEndsUnixMs: today + 1000}) }, true},
		"a deletion": {func(p Result) *coordpb.Command {
			return &coordpb.Command{Body: &coordpb.Command_Rename{Rename: &coordpb.Rename{Player: uint64(p.Player), Name: "deleted", Resign: true}}}
		}, true},
		"a ban that only the database has": {func(p Result) *coordpb.Command {
			return actOf(Result{}, uint64(p.Player)).relating(func(party *coordpb.ChallengeParty) { party.Gone = true }).command()
		}, true},
		"a guest's logout":    {func(p Result) *coordpb.Command { return revoking(p, &coordpb.Revoke{Family: p.Epoch, Guest: true}) }, true},
		"an account's logout": {func(p Result) *coordpb.Command { return revoking(p, &coordpb.Revoke{Family: p.Epoch}) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			w := newMatchWorld(t, nil)
			p := w.guests(2)
			sent, received, shared := w.call(w.sending(p[0], p[1]), ok), w.call(w.sending(p[1], p[0]), ok), w.call(w.sending(p[1], byLink, byLink), ok)
			w.call(w.answering(p[0], shared, accept), ok)
			w.one(c.command(p[0]))
			if !c.ends {
				w.lists(p[0], shared, received, sent)
				w.call(w.answering(p[1], sent, accept), ok)
				return
			}
			w.lists(p[0])
			w.lists(p[1], shared)
			w.call(w.answering(p[1], sent, accept), gone)
			w.announced(sent, "WAITING WITHDRAWN")
			w.announced(received, "WAITING DECLINED")
		})
	}
	w := newMatchWorld(t, nil)
	p := w.guests(4)
	w.do(0, revoking(p[1], &coordpb.Revoke{BanEndsUnixMs: token.Indefinite}), revoking(p[2], &coordpb.Revoke{Family: p[2].Epoch, Guest: true}))
	w.call(w.sending(p[0], p[1]), wirepb.Code_NOT_FOUND)
	w.call(w.sending(p[0], p[2]).relating(func(party *coordpb.ChallengeParty) { party.Account = false }), wirepb.Code_NOT_FOUND)
	w.call(w.sending(p[0], p[3]).relating(func(party *coordpb.ChallengeParty) { party.Name = "" }), wirepb.Code_NOT_FOUND)
	w.call(w.sending(p[0], p[0]), wirepb.Code_BAD_REQUEST)
	w.call(w.sending(p[0], p[3], p[3]), wirepb.Code_BAD_REQUEST)
	w.call(w.sending(p[1], p[0]), wirepb.Code_LOGGED_OUT)
}

func TestChallengesAndBlocks(t *testing.T) {
	blocks, blocked := func(p *coordpb.ChallengeParty) { p.Blocks = true }, func(p *coordpb.ChallengeParty) { p.Blocked = true }
	w := newMatchWorld(t, nil)
	p := w.guests(3)
	w.call(w.sending(p[0], p[1]).relating(blocked), wirepb.Code_BAD_REQUEST)

	e := w.expect(w.sending(p[0], p[1]).relating(blocks).command(), ok)
	hidden := e.Results[0].Ticket
	w.lists(p[0], hidden)
	w.lists(p[1])
	w.call(w.answering(p[1], hidden, accept), gone)
	if seats := w.ChallengeEvents(0, 1)[0].Challenge.Seats; len(seats) != 1 || len(challengeNews(e)) > 0 || len(challengeNews(w.expect(w.answering(p[0], hidden, withdraw).command(), ok))) > 0 {
		t.Errorf("the player that has blocked the challenger is notified, or among %v", seats)
	}

	for want, later := range map[string]func(*coordpb.ChallengeParty){"WAITING WITHDRAWN": blocks, "WAITING DECLINED": blocked} {
		named, shared := w.call(w.sending(p[0], p[2]), ok), w.call(w.sending(p[0], byLink), ok)
		w.call(w.answering(p[2], named, accept).relating(later), gone)
		w.call(w.answering(p[2], shared, accept).relating(later), gone)
		w.announced(named, want)
		w.announced(shared, "WAITING")
	}
	w.holds(p[2], 0, 0)
}

func TestChallengeLimits(t *testing.T) {
	friend := func(p *coordpb.ChallengeParty) { p.Friend = true }
	t.Run("recipient", func(t *testing.T) {
		w := newMatchWorld(t, nil)
		target, pest := w.one(guest("")), w.one(guestAt(1))
		for range maxUnanswered {
			w.call(w.answering(pest, w.call(w.sending(pest, target), ok), withdraw), ok)
		}
		w.call(w.sending(pest, target), full)
		w.call(w.sending(w.one(guestAt(1)), target), full)
		for i := range uint64(maxFromStrangers) {
			w.call(w.sending(w.one(guestAt(2+i/maxInvitations)), target), ok)
			if i == maxInvitations-1 {
				w.call(w.sending(w.one(guestAt(2)), target), full)
			}
		}
		w.call(w.sending(w.one(guestAt(99)), target), full)
		known := w.one(guestAt(1))
		for range maxInvitations {
			w.call(w.sending(known, target).relating(friend), ok)
		}
		w.call(w.sending(known, target).relating(friend), full)
		for range game.MaxMatches {
			w.call(w.sending(target, byLink), ok)
		}
	})
	t.Run("strangers without an address share no limit", func(t *testing.T) {
		w := newMatchWorld(t, nil)
		target := w.one(guest(""))
		for range maxInvitations + 1 {
			w.call(w.sending(w.one(guestAt(0)), target), ok)
		}
	})
	t.Run("player", func(t *testing.T) {
		w := newMatchWorld(t, nil)
		p := w.guests(2)
		received, sent := w.call(w.sending(p[1], p[0]), ok), w.call(w.sending(p[0], p[1]), ok)
		for range game.MaxMatches - 1 {
			w.call(w.sending(p[0], byLink), ok)
		}
		w.call(w.sending(p[0], byLink), wirepb.Code_MATCHES_FULL)
		w.call(w.answering(p[0], received, accept), wirepb.Code_MATCHES_FULL)
		w.expect(matchJoin(p[0], 1<<40), wirepb.Code_MATCHES_FULL)
		w.call(w.answering(p[1], sent, accept), ok) // the challenge already counts toward the match limit of p[0]
		w.holds(p[0], 0, 1)
	})
	t.Run("address and cluster", func(t *testing.T) {
		w := newMatchWorld(t, func(s *coordpb.Settings) { s.MaxOriginMatches, s.MaxMatches = 3*originShare, 4*clusterShare })
		first := w.one(guestAt(1))
		large := w.call(w.sending(first, byLink).with(func(a *coordpb.ChallengeAct) { a.Send.Play.Data = make([]byte, 2048) }), ok)
		w.call(w.sending(w.one(guestAt(1)), byLink), full)
		w.call(w.sending(w.one(guestAt(2)), byLink), ok)
		w.call(w.sending(w.one(guestAt(3)), byLink), full)
		w.call(w.answering(first, large, withdraw), ok)
		w.call(w.sending(first, byLink), ok)
	})
	t.Run("maintenance and level", func(t *testing.T) {
		w := newMatchWorld(t, nil)
		p := w.guests(2)
		id := w.call(w.sending(p[0], p[1]), ok)
		w.one(&coordpb.Command{Body: &coordpb.Command_Maintenance{Maintenance: &coordpb.Maintenance{FromUnixMs: today, Begun: true}}})
		w.call(w.answering(p[1], id, accept), wirepb.Code_MAINTENANCE)
		w.lists(p[1], id)
		w = newWorldAt(t, versions.Challenges.Level()-1, nil)
		w.call(w.sending(w.one(guest("")), byLink), wirepb.Code_LEVEL_LOW)
	})
}

func allowRated(most uint32) func(*coordpb.Settings) {
	return func(s *coordpb.Settings) { s.Queues[len(s.Queues)-1].RatedChallenges = most }
}

// rating makes an act send a rated challenge of the default correspondence queue.
func (w *world) rating(a *coordpb.ChallengeAct) {
	play, _ := w.MatchPlay("correspondence", "", 0)
	a.Send.Play, a.Send.Queue, a.Send.Mode, a.Send.Rated = play, play.Queue, play.Mode, true
	play.Queue, play.Mode = "", ""
}

func TestRatedChallenges(t *testing.T) {
	guestParty := func(p *coordpb.ChallengeParty) { p.Account = false }
	w := newMatchWorld(t, nil)
	p := w.guests(2)
	w.call(w.sending(p[0], p[1]).with(w.rating), wirepb.Code_RULES_INVALID)

	w = newMatchWorld(t, allowRated(1))
	p = w.guests(3)
	w.call(w.sending(p[0], p[1]).with(w.rating).relating(guestParty), wirepb.Code_NO_ACCOUNT)
	w.call(w.sending(p[0], p[1]).with(w.rating).relating(func(p *coordpb.ChallengeParty) { p.Name = store.BotName + "x" }), wirepb.Code_RULES_INVALID)
	w.call(w.sending(p[0], p[1]).with(w.rating).with(func(a *coordpb.ChallengeAct) { a.Send.Play.Rules = []byte(`{"size":9}`) }), wirepb.Code_RULES_INVALID)
	for _, timers := range []*linkpb.Timers{{TurnMs: 3600_000}, {ReserveMs: new(uint32(3600_000))}, {IncrementMs: new(uint32(3600_000))}} {
		timers.Correspondence = true
		w.call(w.sending(p[0], p[1]).with(w.rating).with(func(a *coordpb.ChallengeAct) { a.Send.Play.Timers = timers }), wirepb.Code_RULES_INVALID)
	}
	first, second, third := w.call(w.sending(p[0], p[1]).with(w.rating), ok), w.call(w.sending(p[1], byLink).with(w.rating), ok), w.call(w.sending(p[0], p[2]).with(w.rating), ok)
	w.call(w.answering(p[2], second, accept).with(func(a *coordpb.ChallengeAct) { guestParty(a.Parties[0]) }), wirepb.Code_NO_ACCOUNT)
	w.do(0, w.answering(p[1], first, accept).command(), matchTicketsAt(today))
	if table, _ := w.confirm(); table.Unrated || table.Queue != "correspondence" || table.Stake != 1 {
		t.Errorf("the table is %v", table)
	}
	w.call(w.sending(p[1], p[0]).with(w.rating), full)
	nextWeek := w.answering(p[0], second, accept)
	nextWeek.UnixMs += 7*dayMs - 1
	w.call(nextWeek, full)
	w.call(w.answering(p[0], second, accept).with(func(a *coordpb.ChallengeAct) { a.UnixMs += 7 * dayMs }), ok)

	w.expect(&coordpb.Command{Body: &coordpb.Command_Queues{Queues: &coordpb.Queues{Queues: QueueMessages(matchQueues(), newest)}}}, ok)
	w.call(w.answering(p[2], third, accept), wirepb.Code_RULES_INVALID)
}

func TestRatedChallengesInQueueFile(t *testing.T) {
	read := func(keys string) ([]Queue, error) {
		return ReadQueues([]byte(`{"queues": [{"name": "q", "modes": [{"name": "m", "game": "mahjong"}], `+keys+`}]}`), completed)
	}
	queues, err := read(`"correspondence": true, "rated_challenges": 3`)
	if err != nil {
		t.Fatal(err)
	}
	file, _ := QueuesFile(QueueMessages(queues, newest))
	if again, err := ReadQueues(file, completed); err != nil || again[0].RatedChallenges != 3 {
		t.Errorf("%s reads as %+v, %v", file, again, err)
	}
	if below := versions.Challenges.Level() - 1; QueueMessages(queues, below)[0].RatedChallenges != 0 {
		t.Error("the key is logged below its level")
	}
	for _, keys := range []string{`3`, `-1, "correspondence": true`, `1001, "correspondence": true`, `true, "correspondence": true`} {
		if _, err := read(`"rated_challenges": ` + keys); err == nil || !strings.Contains(err.Error(), "rated_challenges") {
			t.Errorf("%s: %v", keys, err)
		}
	}
}

func TestCrossingRematchesStartOneMatch(t *testing.T) {
	w := newMatchWorld(t, allowRated(1))
	p := w.guests(2)
	rematch := func(match uint64, from int) *coordpb.Command {
		return w.sending(p[from], p[1-from]).with(w.rating).with(func(a *coordpb.ChallengeAct) {
			a.Send.Rematch, a.Send.Dealer = match, 1
			a.Send.Seats[from].Chosen, a.Send.Seats[1-from].Chosen = 2, 1 // p[1] gets seat 0
		}).command()
	}
	for _, match := range []uint64{71, 72} {
		e := w.do(0, rematch(match, 0), rematch(match, 1), matchTicketsAt(today))
		id := e.Results[0].Ticket
		table, _ := w.confirm()
		if again := w.expect(rematch(match, 0), ok).Results[0].Ticket; again != id || e.Results[1].Ticket != id {
			t.Errorf("the calls get the challenges %d, %d and %d", id, e.Results[1].Ticket, again)
		}
		if beyondLimit := match == 72; table.Seats[0].Player != uint64(p[1].Player) || table.Dealer != 1 || table.Unrated != beyondLimit {
			t.Errorf("the rematch of %d is %v", match, table)
		}
	}
	w.holds(p[0], 2, 0)
	declined := w.one(rematch(73, 0)).Ticket
	w.call(w.answering(p[1], declined, decline), ok)
	w.lists(p[0], w.one(rematch(73, 1)).Ticket)
}

func TestQueuePrefersNewOpponents(t *testing.T) {
	// join enters the queue some milliseconds after today, and returns the number of new matches.
	join := func(w *world, p Result, ms uint64, rating int64) int {
		c := matchJoin(p, uint64(len(w.log)))
		c.GetMatchJoin().UnixMs, c.GetMatchJoin().Rating = today+ms, rating
		before := w.Counts().Matches
		w.do(0, c, matchTicketsAt(today+ms))
		return w.Counts().Matches - before
	}
	opponents := func(w *world, p []Result) {
		join(w, p[0], 0, 0)
		join(w, p[1], 0, 0)
		if join(w, p[0], 1000, 0)+join(w, p[1], 2000, 0) != 0 {
			w.t.Fatalf("two opponents are paired again at once")
		}
	}
	t.Run("a third player arrives", func(t *testing.T) {
		w := newMatchWorld(t, nil)
		p := w.guests(3)
		opponents(w, p)
		if join(w, p[2], 3000, 0) != 1 || join(w, p[2], 4000, 0) != 1 {
			t.Fatal("the third player is not paired at once")
		}
		for _, one := range p {
			if n := len(w.players.Get(one.Player).Matches); n != 2 {
				t.Errorf("player %d has %d matches, want one with each of the others", one.Player, n)
			}
		}
	})
	t.Run("the two have only each other", func(t *testing.T) {
		w := newMatchWorld(t, nil)
		opponents(w, w.guests(2))
		if due, next := w.TicketsDue(w.now, today+2000); due || next != today+2000+repeatAfterMs {
			t.Fatalf("due %v, next after %d ms", due, next-today)
		}
		w.expect(matchTicketsAt(today+2000+repeatAfterMs), ok)
		if n := w.Counts().Matches; n != 2 {
			t.Errorf("%d matches", n)
		}
	})
	t.Run("a window is about to admit a third player", func(t *testing.T) {
		w := newMatchWorld(t, nil)
		p := w.guests(3)
		opponents(w, p)
		join(w, p[2], 3000, 2200)
		_, next := w.TicketsDue(w.now, today+2000+repeatAfterMs)
		w.do(0, matchTicketsAt(today+2000+repeatAfterMs), matchTicketsAt(next))
		if len(w.players.Get(p[2].Player).Matches) != 1 || w.Counts().Matches != 2 {
			t.Errorf("after %d ms: %+v", next-today, w.Counts())
		}
	})
	t.Run("below the level", func(t *testing.T) {
		w := newWorldAt(t, LevelPolicy, func(s *coordpb.Settings) { s.Queues = QueueMessages(matchQueues(), LevelPolicy) })
		p := w.guests(2)
		if n := join(w, p[0], 0, 0) + join(w, p[1], 0, 0) + join(w, p[0], 0, 0) + join(w, p[1], 0, 0); n != 2 {
			t.Errorf("%d matches, and the previous release starts 2", n)
		}
	})
}

// Whatever happens, a challenge has one outcome and at most one match, an accepted one is not lost, and snapshots agree.
func TestChallengesKeepTheirBooks(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := newMatchWorld(t, func(s *coordpb.Settings) {
			s.MaxIdle, s.MaxOriginIdle, s.MaxMatches, s.MaxOriginMatches = 3, 2, 30, 40
			s.Queues = s.Queues[len(s.Queues)-1:] // fewer to copy at each step
			allowRated(1)(s)
		})
		w.t = rt
		players := []Result{w.one(guestAt(1)), w.one(guestAt(1)), w.one(guestAt(2))}
		twin, err := Restore(w.bytes())
		if err != nil {
			rt.Fatal(err)
		}
		promised := make(map[uint64]bool) // challenges that a reply has shown as started
		for n := range uint64(30) {
			p, other := rapid.SampledFrom(players).Draw(rt, "player"), rapid.SampledFrom(players).Draw(rt, "other")
			ids := []uint64{1}
			for _, c := range w.challenges.Message().GetChallenges() {
				ids = append(ids, c.Id)
			}
			id := rapid.SampledFrom(ids).Draw(rt, "challenge")
			table := rapid.SampledFrom(append(w.matchTables(), 1)).Draw(rt, "table")
			accepting := w.answering(p, id, accept).command()
			commands := rapid.SampledFrom([][]*coordpb.Command{
				{guestAt(n % 3)}, {resume(p.Player)}, {w.sending(p, other).command()}, {w.sending(p, byLink).command()},
				{w.sending(p, other, byLink).command()}, {w.sending(p, other).with(w.rating).command()},
				{w.sending(p, other).with(func(a *coordpb.ChallengeAct) { a.Send.Rematch = 5 + uint64(p.Player+other.Player) }).command()},
				{w.sending(p, other).relating(func(party *coordpb.ChallengeParty) { party.Blocks = true }).command()},
				{accepting}, {accepting, accepting, matchTicketsAt(today)}, {w.answering(other, id, accept).command(), matchTicketsAt(today)},
				{w.answering(p, id, decline).command()}, {w.answering(p, id, withdraw).command()}, {matchCancel(p, id)},
				{created(table, false)}, {created(table, true)}, {w.Ending(table)}, {upkeepAt(today+n*dayMs/2, 0)},
				{revoking(p, &coordpb.Revoke{Family: p.Epoch, Guest: true})},
			}).Draw(rt, "commands")
			e := w.do(700, commands...)
			twin.Apply(w.log[len(w.log)-1])
			if r := e.Results[0]; r.Epoch != 0 {
				players = append(slices.DeleteFunc(players, func(o Result) bool { return o.Player == r.Player }), r)
			} else if commands[0].GetChallenge() != nil && w.ShowChallenge(r.Ticket, 0).State == wirepb.Challenge_STARTED {
				promised[r.Ticket] = true
			}
			image := w.bytes()
			if !bytes.Equal(twin.bytes(), image) {
				rt.Fatal("the restored replica has diverged")
			}
			if twin, err = Restore(image); err != nil || twin.challengeBooks() != w.challengeBooks() {
				rt.Fatalf("%v\nlive:     %s\nrestored: %s", err, w.challengeBooks(), twin.challengeBooks())
			}
		}
		outcomes := make(map[uint64]coordpb.Challenge_Stage)
		for _, e := range w.challenges.EventsAfter(0) {
			if c := e.Challenge; outcomes[c.Id] != coordpb.Challenge_WAITING {
				rt.Fatalf("challenge %d has two outcomes", c.Id)
			}
			outcomes[e.Challenge.Id] = e.Challenge.Stage
		}
		for id, stage := range outcomes {
			pending := w.matchTickets.Get(id) != nil || slices.ContainsFunc(w.unconfirmed(), func(item *outbox.Item) bool { return item.Tickets[0].ID == id })
			settled := stage == coordpb.Challenge_STARTED || stage == coordpb.Challenge_FAILED // a logout can cause FAILED
			if pending && settled || promised[id] != (pending || settled) {
				rt.Fatalf("challenge %d is %v; promised %v, pending %v", id, stage, promised[id], pending)
			}
		}
	})
}

// challengeBooks prints the indexes and counts that are derived from challenges.
func (s *State) challengeBooks() string {
	if s == nil {
		return ""
	}
	text := s.books() + indexes(s.challenges)
	for id, p := range s.allPlayers {
		text += fmt.Sprint(id, p.Challenges)
	}
	return text
}
