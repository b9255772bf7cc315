package simulate

import (
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"reflect"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

var challengeSeeds = flag.Uint64("challenge-seeds", 2, "seeds of TestChallengesUnderKills")

// challengeVisits is the number of visits during which players send challenges.
const challengeVisits = 40

// TestChallengesUnderKills is TestWeeksOfCorrespondence with visits minutes apart, in which every match begins with a challenge. Right
// after an entry about a challenge, a leader may be killed or cut off, and shards refuse tables. A challenge must have one outcome, the
// one that its players were told, and a match exactly if it has started. The database is a model that fails now and then.
func TestChallengesUnderKills(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	t.Parallel()
	happened := map[string]int{}
	for seed := uint64(1); seed <= *challengeSeeds; seed++ {
		var trace io.Writer
		if *weeksTrace {
			trace = os.Stdout
		}
		s := newSeason(seed, trace)
		s.challenge()
		if s.book.broken() {
			t.Fatalf("seed %d, after %v: %s", seed, s.now, s.book.wrong)
		}
		for what, n := range s.happened {
			happened[what] += n
		}
	}
	t.Log(happened)
	for _, what := range []string{
		"kill after challenge", "partition after challenge", "refused table", "repeated event", "racing answers",
		"challenge started", "challenge declined", "challenge withdrawn", "rematch",
	} {
		if happened[what] == 0 {
			t.Errorf("no %s has happened", what)
		}
	}
}

// challenges is what the players and the database know of challenges.
type challenges struct {
	sending bool
	keys    uint64                            // idempotency keys used so far
	links   []string                          // challenge links shared so far
	shown   map[uint64]wirepb.Challenge_State // by challenge: the outcome that a reply has shown
	created map[uint64]store.ChallengeEvent
	closed  map[uint64]store.ChallengeEvent
	stored  map[game.TableID]store.MatchResult
}

func newChallenges() challenges {
	return challenges{
		shown: map[uint64]wirepb.Challenge_State{}, created: map[uint64]store.ChallengeEvent{}, closed: map[uint64]store.ChallengeEvent{},
		stored: map[game.TableID]store.MatchResult{},
	}
}

// challenge runs the season of TestChallengesUnderKills.
func (s *season) challenge() {
	s.hurried, s.queues, s.plan.refuse = true, 0, 5
	s.rest(false)
	unfinished := func() bool {
		return len(s.closed) < len(s.created) || s.groups[0].leader().n.coord.Counts().Matches > 0
	}
	for visits := 0; !s.book.broken() && (visits < challengeVisits || unfinished()); visits++ {
		p := slices.MinFunc(s.people, func(a, b *correspondent) int { return int(a.next - b.next) })
		s.sleep(p.next)
		if s.now > day {
			s.book.violate("the challenges or their matches do not end")
		}
		s.calm, s.sending = false, visits < challengeVisits
		if s.sending {
			s.after(s.between(0, 200*time.Millisecond), s.mishap)
		}
		p.visit()
		s.sleepless(s.between(0, time.Second))
		s.rest(false)
	}
	s.auditChallenges()
	s.close()
}

// answerChallenges answers the listed challenges at random, and sends new ones.
func (p *correspondent) answerChallenges(d *device, listed []*wirepb.Challenge) {
	s := p.s
	for _, c := range listed {
		named := &wirepb.ChallengeRequest{Id: c.Id}
		switch own := c.Seats[0].Player == uint64(p.id); {
		case own && s.sending && !s.chance(4):
		case own:
			p.call(d, "challenge.withdraw", named)
		default:
			methods := []string{"challenge.accept", "challenge.accept", "challenge.decline"}
			s.rand.Shuffle(len(methods), reflect.Swapper(methods))
			for _, method := range methods[:2] {
				p.call(d, method, named)
			}
			s.happened["racing answers"]++
		}
	}
	if !s.sending {
		return
	}
	if len(s.links) > 0 && s.chance(2) {
		p.call(d, "challenge.accept", &wirepb.ChallengeRequest{Link: s.links[len(s.links)-1]})
	}
	s.keys++
	send := &wirepb.ChallengeSendRequest{Key: s.keys, LinkSeats: 1, Play: &wirepb.RoomPlay{Game: "strict", Hands: 1}}
	if other := s.people[s.rand.IntN(len(s.people))]; other != p && other.id != 0 {
		send.Players, send.LinkSeats = []uint64{uint64(other.id)}, 0
	}
	for _, id := range slices.Sorted(maps.Keys(s.stored)) { // sorted, so that both players tend to request the same rematch
		if slices.Contains(s.stored[id].Players, p.id) && s.chance(3) {
			p.call(d, "match.rematch", &wirepb.MatchRematchRequest{Key: s.keys, Id: uint64(id)})
			return
		}
	}
	p.call(d, "challenge.send", send)
}

// call makes a call about a challenge, which the visit waits for, and notes the outcome that the reply shows.
func (p *correspondent) call(d *device, method string, req proto.Message) {
	s, reply := p.s, &wirepb.ChallengeReply{}
	p.moving++
	d.engine.Repeat(method, 0, encode(req), reply, func(err error) {
		p.moving--
		switch c, code := reply.Challenge, game.CodeOf(err, wirepb.Code_INTERNAL); {
		case code == wirepb.Code_CHALLENGE_GONE, code == wirepb.Code_CHALLENGES_FULL, lostSession(err):
		case err != nil:
			s.book.violate("player %d: %s: %v", p.id, method, err)
		case c.State == wirepb.Challenge_WAITING:
			if c.Link != "" && method == "challenge.send" {
				s.links = append(s.links, c.Link)
			}
		case s.shown[c.Id] != 0 && s.shown[c.Id] != c.State:
			s.book.violate("challenge %d was %v, and is %v", c.Id, s.shown[c.Id], c.State)
		default:
			s.shown[c.Id] = c.State
		}
	})
}

// auditChallenges compares the webhooks with the replies and the matches, and sets the number of matches that the season must have had.
func (s *season) auditChallenges() {
	if s.book.broken() {
		return
	}
	if uint64(len(s.created)) > s.keys {
		s.book.violate("%d keys have created %d challenges", s.keys, len(s.created))
	}
	for id, state := range s.shown {
		if outcome := s.closed[id].Outcome; outcome == "" || (outcome == "started") != (state == wirepb.Challenge_STARTED) {
			s.book.violate("a player was told that challenge %d is %v, and its outcome is %q", id, state, outcome)
		}
	}
	matches, repeated := map[game.TableID]bool{}, map[game.TableID]bool{}
	for id, e := range s.closed {
		s.happened["challenge "+e.Outcome]++
		if e.Outcome != "started" {
			continue
		}
		seats := s.stored[e.Match].Players
		if matches[e.Match] || !slices.Equal(slices.Sorted(slices.Values(seats)), slices.Sorted(slices.Values(e.Players))) {
			s.book.violate("challenge %d of %v shares match %v, or that has the players %v", id, e.Players, e.Match, seats)
		}
		matches[e.Match] = true
		if e.Rematch == 0 {
			continue
		}
		if repeated[e.Rematch] || seats[0] == s.stored[e.Rematch].Players[0] {
			s.book.violate("match %v has two rematches, or the same player begins in %v", e.Rematch, e.Match)
		}
		repeated[e.Rematch] = true
		s.happened["rematch"]++
	}
	s.matches = len(matches)
}

// challengeDatabase implements coordinator.Config.Challenges for a node.
type challengeDatabase struct {
	s *season
	n *node
}

// later runs a query a little later, unless the node dies first.
func (db challengeDatabase) later(query func()) {
	db.n.after(db.s.between(0, 5*time.Millisecond), func() {
		query()
		db.n.replicas[0].stepper.soon()
	})
}

func (db challengeDatabase) Parties(caller game.PlayerID, others []game.PlayerID, _ []string, done func([]*coordpb.ChallengeParty, error)) {
	var parties []*coordpb.ChallengeParty
	for _, id := range append([]game.PlayerID{caller}, others...) {
		parties = append(parties, &coordpb.ChallengeParty{Player: uint64(id), Name: fmt.Sprint(id)})
	}
	db.later(func() { done(parties, db.s.write(func() {})) })
}

func (db challengeDatabase) Finished(_ game.PlayerID, match game.TableID, done func(store.MatchResult, error)) {
	db.later(func() { done(db.s.stored[match], db.s.write(func() {})) })
}

func (db challengeDatabase) SaveEvents(events []store.ChallengeEvent, done func(error)) {
	s := db.s
	db.later(func() {
		done(s.write(func() {
			for _, e := range events {
				table := s.created
				if e.Outcome != "" {
					table = s.closed
				}
				if first, known := table[e.ID]; known && !reflect.DeepEqual(first, e) {
					s.book.violate("the event %+v is repeated as %+v", first, e)
				} else if known {
					s.happened["repeated event"]++
				}
				table[e.ID] = e
			}
		}))
	})
}
