package simulate

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	gatherings = 20 // times that players come online during the correspondence phase
	writers    = 3  // players in the correspondence phase

	// Shared limits are scaled down, so that a few clients can reach them.
	matchLimit, addressMatchLimit, roomLimit = 400, 40, 24
)

// post is the test's record of challenges, matches and blocks.
type post struct {
	keys       uint64
	acceptedAt time.Duration // when a player has last accepted a challenge by its id
	present    []*person     // the players of the current gather call
	letters    map[uint64]*letter
	links      []*letter
	outcomes   map[uint64]outcome // by challenge, as its webhook says
	results    map[game.TableID]store.MatchResult
	blocks     map[[2]uint64]time.Duration // since when the first player has blocked the second
	offers     map[uint64]*drawOffer       // by match
	aborts     map[uint64]bool             // aborted matches; true until their rematch is requested
	rated      map[[2]uint64][]uint64      // each pair's rated challenges that have started
}

func newPost() post {
	return post{
		letters: map[uint64]*letter{}, outcomes: map[uint64]outcome{}, results: map[game.TableID]store.MatchResult{},
		blocks: map[[2]uint64]time.Duration{}, offers: map[uint64]*drawOffer{}, aborts: map[uint64]bool{}, rated: map[[2]uint64][]uint64{},
	}
}

// letter is a challenge whose creation was acknowledged to its sender.
type letter struct {
	id       uint64
	from, to *person // to is nil for a challenge that is shared as a link
	link     string
	expires  time.Time
	answered bool // a player has tried to accept, decline or withdraw it
	settled  bool // its sender has seen the outcome, or has blocked one of its players
}

type outcome struct {
	store.ChallengeEvent
	at time.Duration
}

// drawOffer was made to an absent player whose turn it was.
type drawOffer struct {
	to                  *person
	until               time.Time // deadline of the turn in which the draw was offered
	made                bool
	kills               int // processes killed before the offer; a later kill may lose the notice
	notified, announced bool
}

// inbox is a client's remaining work on its list of matches and challenges.
type inbox struct {
	listed bool
	todo   []func()
	match  *wirepb.Match // the match that the client has open
}

// correspond has one or two people at a time look at their lists, minutes apart. Once, two weeks pass.
func (t *town) correspond() {
	flood, holiday := t.rand.IntN(gatherings), gatherings/2+t.rand.IntN(gatherings/2-2)
	for i := range gatherings {
		t.awake = true
		if i == flood {
			t.flood()
		}
		if t.chance(4) {
			t.after(t.between(0, 300*time.Millisecond), t.killOne)
		}
		t.gather(t.people[t.rand.IntN(writers)], t.people[t.rand.IntN(writers)])
		if i == holiday {
			t.night(14*day + time.Hour)
		} else {
			t.night(t.between(time.Minute, 5*time.Minute))
		}
	}
}

// gather lasts until these people have closed their tabs.
func (t *town) gather(people ...*person) {
	t.present = people
	gone := func() bool { return !slices.ContainsFunc(people, func(p *person) bool { return p.device != nil }) }
	if !t.visit(gone, 2*time.Minute, people...) {
		t.book.violate("a visit does not end")
	}
}

// flood has guests from one IPv6 /56 make challenge links, or rooms, until one is refused. Then other guests, from the same
// carrier's /32, must still get one each.
func (t *town) flood() {
	each, ask := addressMatchLimit/10, func(p *person, answer func(error)) {
		p.call(wirepb.MethodChallengeSend, t.newChallenge(1), func(_ *wirepb.Challenge, err error) { answer(err) })
	}
	if t.chance(2) {
		each, ask = 1, func(p *person, answer func(error)) {
			p.askRoom(&wirepb.RoomCreateRequest{Play: &wirepb.RoomPlay{Game: "duel"}}, answer)
		}
	}
	for i := range 256 {
		if t.guestAsks(fmt.Sprintf("2001:db8:1:%x::1", i), each, ask) != nil {
			t.note(floodRefused)
			break
		}
	}
	for i := range 2 {
		if err := t.guestAsks(fmt.Sprintf("2001:db8:%x::1", 2+i), 1, ask); err != nil {
			t.violate(networkIsLimited, "a player outside the flooding network is refused: %v", err)
		}
	}
}

// guestAsks has a new guest make a call several times, and returns the last refusal.
func (t *town) guestAsks(addr string, times int, ask func(*person, func(error))) (refusal error) {
	p := t.newPerson(addr)
	t.people = append(t.people, p)
	p.errand = func() {
		if times == 0 {
			p.closeTab()
		}
		for ; times > 0; times-- {
			ask(p, func(err error) { refusal = cmp.Or(err, refusal) })
		}
	}
	t.gather(p)
	return refusal
}

func (t *town) newChallenge(linkSeats uint32) *wirepb.ChallengeSendRequest {
	t.keys++
	play := &wirepb.RoomPlay{Game: "duel", Hands: 1, TurnMs: new(uint32(matchTurn.Milliseconds()))}
	return &wirepb.ChallengeSendRequest{Key: t.keys, LinkSeats: linkSeats, Play: play}
}

func (p *person) call(method string, req proto.Message, then func(*wirepb.Challenge, error)) {
	reply := &wirepb.ChallengeReply{}
	p.device.engine.Repeat(method, 0, encode(req), reply, p.waitFor(method, func(err error) {
		if then != nil {
			then(reply.Challenge, err)
		}
	}))
}

// correspond lists the person's matches and challenges, deals with each, and closes the tab.
func (p *person) correspond() {
	switch {
	case !p.listed:
		list, began := &wirepb.MatchListReply{}, p.t.now
		p.device.engine.Repeat(wirepb.MethodMatchList, 0, nil, list, p.waitFor("list", func(err error) {
			if err == nil {
				p.listed = true
				p.t.checkList(p, list, began)
				p.plan(list)
			}
		}))
	case len(p.todo) > 0:
		next := p.todo[0]
		p.todo = p.todo[1:]
		next()
	default:
		p.closeTab()
	}
}

func (p *person) plan(list *wirepb.MatchListReply) {
	t := p.t
	for _, c := range list.Challenges {
		p.todo = append(p.todo, func() { p.answer(c) })
	}
	for _, c := range list.EndedChallenges {
		if l := t.letters[c.Id]; l != nil && l.from == p {
			l.settled = true
		}
		p.todo = append(p.todo, func() { p.call(wirepb.MethodChallengeDismiss, &wirepb.ChallengeRequest{Id: c.Id}, nil) })
	}
	for _, m := range list.Matches {
		if m.State == wirepb.Match_OPEN {
			p.todo = append(p.todo, func() { p.openMatch(m) })
		}
	}
	p.todo = append(p.todo, p.challenge)
	if len(t.links) > 0 && t.chance(2) {
		l := t.links[len(t.links)-1]
		p.todo = append(p.todo, func() {
			l.answered = true
			p.call(wirepb.MethodChallengeAccept, &wirepb.ChallengeRequest{Link: l.link}, nil)
		})
	}
}

// answer accepts, declines or ignores a challenge, or blocks one of its players.
func (p *person) answer(c *wirepb.Challenge) {
	t := p.t
	own := c.Seats[0].Player == uint64(p.id)
	other := c.Seats[t.rand.IntN(len(c.Seats))]
	method := wirepb.MethodChallengeAccept
	switch {
	case other.Accepted && other.Player != uint64(p.id) && t.chance(4):
		t.note(blockedChallenger)
		t.block(p, t.person(other.Player))
		return
	case own && t.chance(6):
		method = wirepb.MethodChallengeWithdraw
	case own, t.chance(6):
		return
	case t.chance(4):
		method = wirepb.MethodChallengeDecline
	}
	if l := t.letters[c.Id]; l != nil {
		l.answered = true
	}
	if method == wirepb.MethodChallengeAccept {
		t.acceptedAt = t.now
	}
	p.call(method, &wirepb.ChallengeRequest{Id: c.Id}, nil)
}

// challenge asks for the rematch of an aborted match, challenges another person, or makes a link for three.
func (p *person) challenge() {
	t := p.t
	send, other := t.newChallenge(0), t.people[t.rand.IntN(writers)]
	for _, id := range slices.Sorted(maps.Keys(t.aborts)) {
		if p.aborts && t.aborts[id] && t.results[game.TableID(id)].Match != 0 {
			t.aborts[id] = false
			p.call(wirepb.MethodMatchRematch, &wirepb.MatchRematchRequest{Key: send.Key, Id: id}, nil)
			return
		}
	}
	if !p.aborts && t.chance(2) {
		other = t.people[0]
	}
	if other == p || other.id == 0 {
		send.LinkSeats, other = 2, nil
	} else {
		send.Players, send.Rated, send.Play = []uint64{uint64(other.id)}, !t.chance(4), &wirepb.RoomPlay{Queue: "daily"}
	}
	began := t.now
	p.call(wirepb.MethodChallengeSend, send, func(c *wirepb.Challenge, err error) {
		if send.Rated {
			t.checkAllowance(pairOf(uint64(p.id), uint64(other.id)), began, err)
		}
		if err != nil {
			return
		}
		// A recipient who is online may have answered before this reply.
		l := &letter{id: c.Id, from: p, to: other, link: c.Link, expires: time.UnixMilli(c.ExpiresUnixMs), answered: other != nil && other.device != nil}
		t.letters[c.Id] = l
		if other == nil {
			t.links = append(t.links, l)
		}
	})
}

func pairOf(a, b uint64) [2]uint64 { return [2]uint64{min(a, b), max(a, b)} }

func (p *person) openMatch(m *wirepb.Match) {
	if o := p.t.offers[m.Id]; o != nil && o.to == p {
		delete(p.t.offers, m.Id)
	}
	p.match = m
	p.sit(game.TableID(m.Table), source{})
}

// playMatch does one thing in a match, and closes it.
func (p *person) playMatch() {
	t, s, m := p.t, p.stay, p.match
	opponent := t.person(s.opponent())
	switch {
	case !s.playing:
	case p.wantsToAbort():
		p.do(wirepb.TableAction_ABORT, func(err error) {
			s.moved = true
			if err == nil {
				t.aborts[m.Id] = true
			}
		})
		return
	case s.prompt != 0:
		p.move()
		return
	case !m.YourTurn && s.opponent() != 0 && !slices.Contains(t.present, opponent) && !s.offered && t.offers[m.Id] == nil:
		o := &drawOffer{to: opponent, until: time.UnixMilli(m.DeadlineUnixMs), kills: t.kills}
		t.offers[m.Id] = o
		p.do(wirepb.TableAction_OFFER_DRAW, func(err error) { o.made = err == nil })
		return
	}
	s.table.Detach()
	p.stay = nil
}

func (t *town) hasBlocked(player, other uint64, before time.Duration) bool {
	since, blocked := t.blocks[[2]uint64{player, other}]
	return blocked && since <= before
}

// checkList checks a list that was asked for at began.
func (t *town) checkList(p *person, list *wirepb.MatchListReply, began time.Duration) {
	for _, c := range list.Challenges {
		for _, seat := range c.Seats {
			if seat.Accepted && t.hasBlocked(uint64(p.id), seat.Player, began-reactWithin) {
				t.violate(blockHolds, "player %d has blocked player %d, and still lists challenge %d", p.id, seat.Player, c.Id)
			}
		}
	}
	for _, id := range slices.Sorted(maps.Keys(t.letters)) {
		if l := t.letters[id]; l.from == p && !l.settled {
			t.checkLetter(l, list, began)
		}
	}
	for _, m := range list.Matches {
		o := t.offers[m.Id]
		if o == nil || o.to != p || !o.made || m.State != wirepb.Match_OPEN || t.clock().After(o.until.Add(-time.Minute)) {
			continue
		}
		t.note(offerListed)
		noticeLost := o.kills != t.kills
		if !m.DrawOffered || !o.announced || !(o.notified || noticeLost) {
			t.violate(seesOffer, "the draw offer in match %d: marked %v, notice %v, webhook %v", m.Id, m.DrawOffered, o.notified, o.announced)
		}
	}
}

// checkLetter checks that a challenge is in its sender's list while it waits, and afterwards with its outcome.
func (t *town) checkLetter(l *letter, list *wirepb.MatchListReply, began time.Duration) {
	waits := slices.ContainsFunc(list.Challenges, func(c *wirepb.Challenge) bool { return c.Id == l.id })
	if !waits && !l.answered && t.clock().Before(l.expires) {
		t.violate(blockIsSecret, "no player has answered challenge %d, and its sender no longer lists it as waiting", l.id)
	}
	end := t.outcomes[l.id]
	if end.at >= began || end.Outcome != "declined" && end.Outcome != "expired" {
		return
	}
	l.settled = true
	t.note(outcomeListed)
	shows := func(c *wirepb.Challenge) bool {
		return c.Id == l.id && strings.EqualFold(c.Outcome.String(), end.Outcome)
	}
	if !slices.ContainsFunc(list.EndedChallenges, shows) {
		t.violate(seesOutcome, "challenge %d of player %d has %s, and is not in the list", l.id, l.from.id, end.Outcome)
	}
}

// closed handles the webhook that reports a challenge's outcome.
func (t *town) closed(e store.ChallengeEvent) {
	t.outcomes[e.ID] = outcome{e, t.now}
	if e.Outcome == "expired" {
		t.note(challengeExpired)
	}
	if e.Outcome != "started" {
		return
	}
	for _, a := range e.Players {
		for _, b := range e.Players {
			if t.hasBlocked(uint64(a), uint64(b), t.now-time.Minute) {
				t.violate(blockHolds, "player %d has blocked player %d, and challenge %d seats both", a, b, e.ID)
			}
		}
	}
	if e.Rated {
		pair := pairOf(uint64(e.Players[0]), uint64(e.Players[1]))
		t.rated[pair] = append(t.rated[pair], e.ID)
	}
}

// checkAllowance checks the reply to a rated challenge. Only played matches may count against a pair's limit, not aborted ones.
func (t *town) checkAllowance(pair [2]uint64, began time.Duration, err error) {
	played, aborted := 0, 0
	for _, id := range t.rated[pair] {
		o := t.outcomes[id]
		result, summary := t.results[o.Match], &wirepb.Match{}
		switch settled := result.Ended.Before(beginning.Add(began - 30*time.Second)); {
		case t.now-o.at > 8*day:
		case proto.Unmarshal(result.Summary, summary) == nil && summary.Aborted && settled:
			aborted++
		default:
			played++
		}
	}
	justStarted := t.acceptedAt > began-30*time.Second // the webhook of a recently accepted challenge may not have arrived yet
	if played >= ratedLimit || played+aborted < ratedLimit || justStarted {
		return
	}
	t.note(ratedAfterAbort)
	if err != nil && strings.Contains(err.Error(), "rated challenges") {
		t.violate(abortIsFree, "players %v have played %d rated challenges and aborted %d: %v", pair, played, aborted, err)
	}
}

// checkRematch checks the first move of a match that repeats one which the person has aborted.
func (t *town) checkRematch(p *person, s *stay) {
	for _, o := range t.outcomes {
		if _, aborted := t.aborts[uint64(o.Rematch)]; !aborted || !p.aborts || uint64(o.Match) != s.opened.Match {
			continue
		}
		t.note(afterMatchAbort)
		if s.movesFirst() {
			t.violate(abortInMatch, "player %d has aborted match %v, and moves first in its rematch %v", p.id, o.Rematch, o.Match)
		}
	}
}
