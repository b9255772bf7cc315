package coordinator

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// fakeChallenges is a database in which every player is an account whose name is its id.
type fakeChallenges struct {
	mu       sync.Mutex
	down     bool
	finished store.MatchResult
	events   []string
	edit     func([]*coordpb.ChallengeParty) // runs during Parties
}

func (f *fakeChallenges) change(edit func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	edit()
}

func (f *fakeChallenges) Parties(caller game.PlayerID, others []game.PlayerID, names []string, done func([]*coordpb.ChallengeParty, error)) {
	players := append([]game.PlayerID{caller}, others...)
	for _, name := range names {
		var id uint64
		fmt.Sscan(name, &id)
		players = append(players, game.PlayerID(id))
	}
	var parties []*coordpb.ChallengeParty
	for _, id := range players {
		parties = append(parties, &coordpb.ChallengeParty{Player: uint64(id), Name: fmt.Sprint(uint64(id)), Account: true})
	}
	var err error
	f.change(func() {
		if f.down {
			err = errTest
		}
	})
	if f.edit != nil {
		f.edit(parties)
	}
	done(parties, err)
}

func (f *fakeChallenges) Finished(_ game.PlayerID, match game.TableID, done func(store.MatchResult, error)) {
	var r store.MatchResult
	f.change(func() { r = f.finished })
	if r.Match != match {
		done(store.MatchResult{}, store.ErrNotFound)
		return
	}
	done(r, nil)
}

func (f *fakeChallenges) SaveEvents(events []store.ChallengeEvent, done func(error)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.down {
		done(errTest)
		return
	}
	for _, e := range events {
		f.events = append(f.events, fmt.Sprint(e.ID, e.Outcome))
	}
	done(nil)
}

// challengeBubble runs a test on a cluster that offers "cards", a game for 2 to 4 players that rejects the setup data 13.
func challengeBubble(t *testing.T, nodes int, run func(*testing.T, *cluster, *fakeChallenges)) {
	db := &fakeChallenges{}
	matchBubble(t, nodes, func(c *Config) {
		c.Challenges = db
		c.Queues[len(c.Queues)-1].RatedChallenges = 5
		c.Play = func(name string, rules []byte) ([]byte, int, error) {
			seats := map[string]int{"cards": 4, "gomoku": 2}[name]
			if seats == 0 {
				return nil, 0, errTest
			}
			return rules, seats, nil
		}
		c.Traits = func(string) game.Traits { return game.Traits{MinSeats: 2, Scoring: game.ZeroSum} }
		c.Validate = func(_ string, s game.Setup, done func(error)) {
			if string(s.Data) == "13" {
				done(errTest)
				return
			}
			done(nil)
		}
	}, func(t *testing.T, cl *cluster) {
		cl.log.lead(cl.nodes[0])
		synctest.Wait()
		run(t, cl, db)
	})
}

func (r *replica) challenge(t *testing.T, method string, p *wirepb.LoginReply, m proto.Message, want wirepb.Code) *wirepb.Challenge {
	t.Helper()
	reply := &wirepb.ChallengeReply{}
	if code := r.do(t, requestOf(method, p, m), reply); code != want {
		t.Fatalf("%s %v: got %v, want %v", method, m, code, want)
	}
	return reply.Challenge
}

// started returns the table of a challenge's match.
func (cl *cluster) started(t *testing.T, p *wirepb.LoginReply, id uint64) *linkpb.CreateTable {
	t.Helper()
	pass(time.Second)
	match := cl.nodes[0].challenge(t, "challenge.show", p, &wirepb.ChallengeRequest{Id: id}, wirepb.Code_OK).Match
	cl.shards.mu.Lock()
	defer cl.shards.mu.Unlock()
	return cl.shards.tables[game.TableID(match)]
}

func TestChallengeExpiresAndIsAnnouncedByTheNextLeader(t *testing.T) {
	challengeBubble(t, 2, func(t *testing.T, cl *cluster, db *fakeChallenges) {
		first, second := cl.nodes[0], cl.nodes[1]
		a, b := first.guest(t), first.guest(t)
		db.change(func() { db.down = true })
		play := &wirepb.RoomPlay{Game: "gomoku"}
		first.challenge(t, "challenge.send", a, &wirepb.ChallengeSendRequest{Key: 1, Players: []uint64{b.Player}, Play: play}, wirepb.Code_UNAVAILABLE)
		sent := first.challenge(t, "challenge.send", a, &wirepb.ChallengeSendRequest{Key: 1, LinkSeats: 1, Play: play}, wirepb.Code_OK)
		link := &wirepb.ChallengeRequest{Link: sent.Link}
		first.challenge(t, "challenge.accept", b, link, wirepb.Code_UNAVAILABLE)
		pass(5 * time.Second)
		cl.log.lead(second)
		pass(5 * time.Second)
		db.change(func() { db.down = false })
		pass(time.Minute)
		first.challenge(t, "challenge.show", b, link, wirepb.Code_NOT_LEADER)

		entries := len(cl.log.batches(t))
		pass(14*24*time.Hour - 2*time.Minute)
		shown := second.challenge(t, "challenge.show", b, link, wirepb.Code_OK)
		if n := len(cl.log.batches(t)) - entries; n != 0 || len(sent.Link) != 26 || shown.Link != "" || shown.Seats[0].Name != a.Name {
			t.Errorf("waiting took %d entries; the link is %q, and shows %v", n, sent.Link, shown)
		}
		pass(time.Minute)
		second.challenge(t, "challenge.show", b, link, wirepb.Code_CHALLENGE_GONE)
		pass(15 * 24 * time.Hour) // the challenger never dismisses the outcome
		db.change(func() {
			if want := []string{fmt.Sprint(sent.Id), fmt.Sprint(sent.Id, "expired")}; !slices.Equal(db.events, want) {
				t.Errorf("the events are %v, want %v", db.events, want)
			}
		})
		if left := kept(second.c).GetChallenges(); len(left.GetChallenges())+len(left.GetEvents()) > 0 {
			t.Errorf("the state still has %v", left)
		}
	})
}

func TestChallengeSettings(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		r := cl.nodes[0]
		a, b, c := r.guest(t), r.guest(t), r.guest(t)
		type send = wirepb.ChallengeSendRequest
		type play = wirepb.RoomPlay
		for want, requests := range map[wirepb.Code][]*send{
			wirepb.Code_BAD_REQUEST: {
				{LinkSeats: 1, Play: &play{Game: "gomoku"}}, {Key: 1, Play: &play{Game: "gomoku", Bots: true}},
				{Key: 1, Players: []uint64{b.Player}, LinkSeats: 1<<32 - 1, Play: &play{Game: "cards"}},
			},
			wirepb.Code_RULES_INVALID: {
				{Key: 1, LinkSeats: 1}, {Key: 1, LinkSeats: 2, Play: &play{Game: "gomoku"}}, {Key: 1, LinkSeats: 1, Play: &play{Game: "cards", MinSeats: 3}},
				{Key: 1, LinkSeats: 1, Play: &play{Game: "cards", Data: []byte("13")}}, {Key: 1, LinkSeats: 1, Play: &play{Game: "cards", Untimed: new(true)}},
				{Key: 1, LinkSeats: 1, Play: &play{Game: "gomoku"}, Rated: true}, {Key: 1, LinkSeats: 1, Play: &play{Queue: "correspondence", TurnMs: new(uint32(5))}},
			},
			wirepb.Code_QUEUE_UNKNOWN: {{Key: 1, LinkSeats: 1, Play: &play{Queue: "standard"}}},
			wirepb.Code_NOT_FOUND:     {{Key: 1, Players: []uint64{0}, Play: &play{Game: "gomoku"}}},
		} {
			for _, m := range requests {
				r.challenge(t, "challenge.send", a, m, want)
			}
		}
		sent := r.challenge(t, "challenge.send", a, &send{
			Key: 1, Names: []string{fmt.Sprint(b.Player)}, LinkSeats: 1,
			Play: &play{Game: "cards", MinSeats: 4, Bots: true, Hands: 2, TurnMs: new(uint32(60_000)), Data: []byte("7")},
		}, wirepb.Code_OK)
		r.challenge(t, "challenge.accept", b, &wirepb.ChallengeRequest{Id: sent.Id}, wirepb.Code_OK)
		r.challenge(t, "challenge.accept", c, &wirepb.ChallengeRequest{Link: sent.Link}, wirepb.Code_OK)
		table := cl.started(t, a, sent.Id)
		if len(table.GetSeats()) != 4 || table.Hands != 2 || table.Timers.TurnMs != 60_000 || !table.Timers.Correspondence || string(table.Data) != "7" {
			t.Errorf("the table is %v", table)
		}
		r.challenge(t, "match.rematch", a, &wirepb.MatchRematchRequest{Key: 2, Id: table.Table}, wirepb.Code_NOT_OVER)
		r.challenge(t, "match.rematch", a, &wirepb.MatchRematchRequest{Key: 2, Id: 5}, wirepb.Code_NOT_FOUND)
	})
}

// Two modes differ only in their rating pools.
func TestRatingPoolDecidesTheLookup(t *testing.T) {
	db := &fakeChallenges{}
	var pools sync.Map // the last one looked up, by player
	matchBubble(t, 1, func(c *Config) {
		q := &c.Queues[len(c.Queues)-1]
		blitz := q.Modes[0]
		blitz.Name, blitz.RatingPool = "fast", "blitz"
		c.Challenges, q.RatedChallenges, q.Modes = db, 5, append(q.Modes, blitz)
		c.Play = func(_ string, rules []byte) ([]byte, int, error) { return rules, 2, nil }
		c.LookupIn = func(id game.PlayerID, pool string, _ int64, done func(int64, int64, error)) {
			pools.Store(uint64(id), pool)
			done(game.StartPoints, 1000, nil)
		}
	}, func(t *testing.T, cl *cluster) {
		r := cl.nodes[0]
		cl.log.lead(r)
		synctest.Wait()
		a, b, queued := r.guest(t), r.guest(t), r.guest(t)
		summary, _ := proto.Marshal(&wirepb.Match{Game: "gomoku", Queue: "correspondence", Hands: 1})
		settings, _ := proto.Marshal(&linkpb.CreateTable{Game: "gomoku", Timers: &linkpb.Timers{Correspondence: true}, RatingPool: "blitz"})
		db.change(func() {
			db.finished = store.MatchResult{Match: 9, Players: []game.PlayerID{game.PlayerID(a.Player), game.PlayerID(b.Player)}, Summary: summary, Settings: settings}
		})
		asked := r.challenge(t, "match.rematch", b, &wirepb.MatchRematchRequest{Key: 1, Id: 9}, wirepb.Code_OK)
		r.challenge(t, "match.rematch", a, &wirepb.MatchRematchRequest{Key: 1, Id: 9}, wirepb.Code_OK)
		if table := cl.started(t, a, asked.Id); table.RatingPool != "blitz" || table.Unrated {
			t.Errorf("the rematch is %v", table)
		}
		r.challenge(t, "match.join", queued, &wirepb.MatchJoinRequest{Key: 1, Queue: "correspondence", Mode: "fast"}, wirepb.Code_OK)
		for _, p := range []*wirepb.LoginReply{a, b, queued} {
			if pool, _ := pools.Load(p.Player); pool != "blitz" {
				t.Errorf("player %d is rated in %v", p.Player, pool)
			}
		}
	})
}

func TestChallengeIsPrivateUnlessOpened(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		r := cl.nodes[0]
		for _, play := range []*wirepb.RoomPlay{{Game: "gomoku"}, {Game: "gomoku", WatchS: 5}, {Queue: "correspondence"}, {Queue: "correspondence", WatchS: 5}} {
			a, b := r.guest(t), r.guest(t)
			sent := r.challenge(t, "challenge.send", a, &wirepb.ChallengeSendRequest{Key: 1, LinkSeats: 1, Play: play}, wirepb.Code_OK)
			r.challenge(t, "challenge.accept", b, &wirepb.ChallengeRequest{Link: sent.Link}, wirepb.Code_OK)
			table, closed := cl.started(t, a, sent.Id), play.WatchS == 0
			if table.Unwatched != closed || sent.Play.Unwatched != closed || table.WatchS != play.WatchS {
				t.Errorf("%v gives the challenge %v and the table %v", play, sent.Play, table)
			}
		}
	})
}

func TestRematchSettings(t *testing.T) {
	days := func(n uint32) *linkpb.Timers {
		return &linkpb.Timers{Correspondence: true, TurnMs: n * 24 * 3600 * 1000}
	}
	for name, c := range map[string]struct {
		queue string
		last  *linkpb.CreateTable
		bots  int
		rated bool
	}{
		"private, with a bot":     {"private", &linkpb.CreateTable{Game: "cards", Rules: []byte(`{"a":1}`), Data: []byte("7"), Timers: days(1), Dealer: 2, WatchS: 5}, 1, false},
		"of a queue":              {"correspondence", &linkpb.CreateTable{Game: "gomoku", Timers: days(3), Dealer: 1}, 0, true},
		"the queue has new times": {"correspondence", &linkpb.CreateTable{Game: "gomoku", Timers: days(1)}, 0, false},
		"the queue has new rules": {"correspondence", &linkpb.CreateTable{Game: "gomoku", Rules: []byte(`{"a":1}`), Timers: days(3)}, 0, false},
		"aborted":                 {"correspondence", &linkpb.CreateTable{Game: "gomoku", Timers: days(3), Dealer: 1}, 0, true},
		"of an earlier release":   {"correspondence", nil, 0, true},
	} {
		t.Run(name, func(t *testing.T) {
			challengeBubble(t, 1, func(t *testing.T, cl *cluster, db *fakeChallenges) {
				r := cl.nodes[0]
				a, b := r.guest(t), r.guest(t)
				players := append([]game.PlayerID{game.PlayerID(a.Player), game.PlayerID(b.Player)}, make([]game.PlayerID, c.bots)...)
				summary, _ := proto.Marshal(&wirepb.Match{Game: "gomoku", Queue: c.queue, Hands: 1, Aborted: name == "aborted"})
				settings, _ := proto.Marshal(c.last)
				db.change(func() {
					db.finished = store.MatchResult{Match: 9, Players: players, Summary: summary, Settings: settings}
				})
				asked := r.challenge(t, "match.rematch", b, &wirepb.MatchRematchRequest{Key: 1, Id: 9}, wirepb.Code_OK)
				r.challenge(t, "match.rematch", a, &wirepb.MatchRematchRequest{Key: 1, Id: 9}, wirepb.Code_OK)
				table := cl.started(t, a, asked.Id)
				if name == "aborted" { // the rematch of an aborted match keeps the seating
					a, b = b, a
				}
				if table.GetSeats()[0].Player != b.Player || table.Seats[len(players)-1].Player != a.Player || table.Unrated == c.rated || asked.Rated != c.rated {
					t.Errorf("the table is %v", table)
				}
				if opened := c.last.GetWatchS() != 0; table.Unwatched == opened || asked.Play.Unwatched == opened {
					t.Errorf("unwatched is %t at the table, and %t in the challenge", table.Unwatched, asked.Play.Unwatched)
				}
				kept := &linkpb.CreateTable{Game: table.Game, Rules: table.Rules, Data: table.Data, Timers: table.Timers, Dealer: table.Dealer, WatchS: table.WatchS}
				if c.last != nil && !proto.Equal(kept, c.last) {
					t.Errorf("the settings are %v, want %v", kept, c.last)
				}
			})
		})
	}
}
