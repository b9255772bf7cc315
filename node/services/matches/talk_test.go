package matches

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/storetest"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

const talkedIn = 5

// chatRoom is the database, the coordinator and the shard of a match of the players 1 to 4. Player 2 is at the table, and the rules
// keep messages from player 4.
type chatRoom struct {
	Store
	*testing.T
	service *Service

	finished, finishes  bool // finishes = the match ends during the next call to the coordinator
	unknown, unlisted   bool // the coordinator (unknown) or the shard (unlisted) lacks the match
	noTable, noAudience bool
	down                game.GroupID // the unreachable group; 0 = none, 9 = the coordinator
	muted               bool
	game                string // of the finished match

	lines []store.MatchLine
	sent  chan string
}

func inChatRoom(t *testing.T, r *chatRoom, test func()) {
	synctest.Test(t, func(t *testing.T) {
		r.T, r.sent = t, make(chan string, 100)
		var err error
		r.service, err = New(Config{
			Store: r, History: storetest.NoRestores{}, Pool: pool{}, Call: r.call,
			Online: func(_ context.Context, players []game.PlayerID) map[game.PlayerID]linkpb.Doing {
				return map[game.PlayerID]linkpb.Doing{players[0]: linkpb.Doing_IDLE}
			},
			Tell: func(_ context.Context, players []game.PlayerID, n *wirepb.Notice) []game.PlayerID {
				r.sent <- fmt.Sprintf("news to %d: %s", players[0], n.GetMatchNews().GetSaid().GetText())
				return players
			},
			Chat: Chat{
				Governed: func(name string) bool { return name == "werewolf" },
				Line: func(_ game.PlayerID, text string, emote wirepb.ChatLine_Emote) (*wirepb.ChatLine, error) {
					return &wirepb.ChatLine{Text: text, Emote: emote}, nil
				},
				Push: func(_ string, p *linkpb.Push) { r.sent <- fmt.Sprint("push to session ", p.Session) },
				Report: func(_ *linkpb.Request, _ game.TableID, _ uint32, lines []*wirepb.ChatLine, reply func(*linkpb.Response)) {
					r.sent <- fmt.Sprint("report among ", len(lines))
					reply(&linkpb.Response{})
				},
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		test()
		time.Sleep(time.Minute)
	})
}

func (r *chatRoom) call(_ context.Context, group game.GroupID, _ string, req, reply proto.Message) error {
	match := &wirepb.Match{Id: talkedIn, Table: uint64(game.MakeTableID(1, talkedIn))}
	if r.noTable {
		match.Table = 0
	}
	switch reply := reply.(type) {
	case *linkpb.PlayerMatchesReply:
		if r.down == 9 {
			return errors.New("no coordinator")
		}
		r.finished = r.finishes
		asked := req.(*linkpb.PlayerMatches)
		if bound := asked.Ids != nil || asked.Player <= 4; bound && !r.unknown {
			reply.Matches = []*wirepb.Match{match}
		}
	case *linkpb.ReadMatchesReply:
		asked := req.(*linkpb.ReadMatches)
		if group != 1 || r.down == 1 {
			return errors.New("no shard")
		}
		if r.unlisted || asked.Player > 4 {
			return nil
		}
		reply.Matches = []*wirepb.Match{match}
		if asked.Audience && !r.noAudience {
			reply.Audience = &linkpb.Audience{Match: talkedIn, Seats: []*linkpb.Audience_Listener{
				{Player: 1, Hears: true}, {Player: 2, Hears: true, Gateway: "gw", Session: 22}, {Player: 3, Hears: true}, {Player: 4},
			}}
		}
	}
	return nil
}

func (r *chatRoom) MatchPlayers(context.Context, game.TableID) ([]*wirepb.Person, error) {
	if !r.finished {
		return nil, nil
	}
	return []*wirepb.Person{{Player: 1}, {Player: 4}}, nil
}

func (r *chatRoom) PastMatch(context.Context, game.PlayerID, game.TableID) (store.MatchResult, error) {
	summary, err := proto.Marshal(&wirepb.Match{Game: r.game})
	return store.MatchResult{Summary: summary}, err
}

func (r *chatRoom) SayInMatch(_ context.Context, l store.MatchLine) (store.Line, []game.PlayerID, error) {
	if r.muted {
		return store.Line{}, nil, store.ErrMuted
	}
	l.Number = uint64(len(r.lines) + 1)
	r.lines = append(r.lines, l)
	return l.Line, slices.DeleteFunc(slices.Clone(l.Hearers), func(p game.PlayerID) bool { return p == l.Player }), nil
}

func (r *chatRoom) ReadMatchLines(_ context.Context, _ game.PlayerID, _ game.TableID, after uint64, _ int) (lines []store.Line, err error) {
	for _, l := range r.lines[after:] {
		lines = append(lines, l.Line)
	}
	return lines, nil
}

func (r *chatRoom) talk(player uint64, m *wirepb.TalkRequest) (game.Code, *wirepb.TalkReply) {
	payload, _ := proto.Marshal(&wirepb.MatchTalkRequest{Id: talkedIn, Talk: m})
	answers, reply := make(chan *linkpb.Response, 1), new(wirepb.TalkReply)
	r.service.Talk("", &linkpb.Request{Player: player, Payload: payload}, func(a *linkpb.Response) { answers <- a })
	a := <-answers
	if err := proto.Unmarshal(a.Payload, reply); err != nil {
		r.Fatal(err)
	}
	return a.Code, reply
}

// delivered returns what has been sent since the last call.
func (r *chatRoom) delivered() string {
	time.Sleep(time.Second)
	var all []string
	for len(r.sent) > 0 {
		all = append(all, <-r.sent)
	}
	slices.Sort(all)
	return strings.Join(all, "; ")
}

func TestMessageReachesItsHearersOrSaysWhyNot(t *testing.T) {
	const ok, notFound, unavailable = wirepb.Code_OK, wirepb.Code_NOT_FOUND, wirepb.Code_UNAVAILABLE
	for name, c := range map[string]struct {
		room         *chatRoom
		player       uint64
		sends, reads game.Code
		delivered    string
	}{
		"an open match":          {&chatRoom{}, 1, ok, ok, "news to 3: hi; push to session 22"},
		"a finished match":       {&chatRoom{finished: true, down: 9}, 1, ok, ok, "news to 4: hi"},
		"it finishes meanwhile":  {&chatRoom{finishes: true, unknown: true}, 1, ok, ok, "news to 4: hi"},
		"no seat":                {&chatRoom{}, 7, notFound, notFound, ""},
		"no seat, finished":      {&chatRoom{finished: true}, 7, notFound, notFound, ""},
		"no such match":          {&chatRoom{unknown: true}, 1, notFound, notFound, ""},
		"no coordinator":         {&chatRoom{down: 9}, 1, unavailable, unavailable, ""},
		"no shard":               {&chatRoom{down: 1}, 7, unavailable, unavailable, ""},
		"it waits for a restore": {&chatRoom{noTable: true}, 1, unavailable, unavailable, ""},
		"it is in a transfer":    {&chatRoom{unlisted: true}, 1, unavailable, unavailable, ""},
		"no audience":            {&chatRoom{noAudience: true}, 1, unavailable, ok, ""},
		"a muted player":         {&chatRoom{muted: true}, 1, wirepb.Code_MUTED, ok, ""},
	} {
		inChatRoom(t, c.room, func() {
			sends, said := c.room.talk(c.player, &wirepb.TalkRequest{Text: "hi"})
			reads, read := c.room.talk(c.player, &wirepb.TalkRequest{})
			if got := c.room.delivered(); sends != c.sends || reads != c.reads || got != c.delivered {
				t.Errorf("%s: sending gets %v, reading %v, and the others get %q", name, sends, reads, got)
			}
			if sends == ok && (len(read.Lines) != 1 || !proto.Equal(read.Lines[0], said.Line) || said.Line.Key == 0 || len(c.room.lines[0].Players) < 2) {
				t.Errorf("%s: %v is stored as %+v, and read as %v", name, said, c.room.lines, read)
			}
		})
	}
}

func TestChatOfAMatchHasLimits(t *testing.T) {
	r := &chatRoom{finished: true}
	inChatRoom(t, r, func() {
		for i := range talkBurst + 1 {
			if code, _ := r.talk(1, &wirepb.TalkRequest{Emote: 1}); (code == wirepb.Code_TOO_OFTEN) != (i == talkBurst) {
				t.Errorf("message %d: %v", i+1, code)
			}
		}
		r.delivered()
		r.talk(4, &wirepb.TalkRequest{Report: 1, After: 3, Text: "a reason"})
		if got := r.delivered(); got != "report among 5" {
			t.Errorf("a report causes %q", got)
		}
		for i := range r.lines {
			r.lines[i].Text = strings.Repeat("x", wire.PageBytes/3)
		}
		for after, want := range map[uint64][]uint64{0: {4, 5}, 4: {5}} {
			var got []uint64
			_, page := r.talk(4, &wirepb.TalkRequest{After: after})
			for _, l := range page.Lines {
				got = append(got, l.Number)
			}
			if !slices.Equal(got, want) {
				t.Errorf("after message %d, a page has %v, want %v", after, got, want)
			}
		}
	})
}

// Consecutive numbers after the end would continue from a message that was withheld.
func TestFinishedMatchWithAudiencesNumbersByTime(t *testing.T) {
	for name, want := range map[string]bool{"werewolf": true, "chess": false} {
		r := &chatRoom{finished: true, game: name}
		inChatRoom(t, r, func() {
			if code, _ := r.talk(1, &wirepb.TalkRequest{Text: "good game"}); code != wirepb.Code_OK || r.lines[0].NumberByTime != want {
				t.Errorf("%s: %v, %+v", name, code, r.lines)
			}
		})
	}
}
