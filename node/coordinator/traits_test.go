package coordinator

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

var update = flag.Bool("update", false, "rewrite testdata/traits.golden")

// TestTraits pins, for each method, the reply and the logged command in the situations that dispatch tells apart.
func TestTraits(t *testing.T) {
	requests := map[string]proto.Message{
		link.MethodEnded: &linkpb.TableEnded{}, link.MethodJoin: &linkpb.Join{}, link.MethodEnter: &linkpb.Enter{}, link.MethodLeave: &linkpb.Leave{},
		link.MethodRename: &linkpb.Rename{}, link.MethodBan: &linkpb.Ban{}, link.MethodMaintain: &linkpb.Maintain{}, link.MethodPlace: &linkpb.Place{},
		link.MethodRevoked: &linkpb.Revoked{}, link.MethodWho: &coordpb.Who{}, link.MethodEngaged: &linkpb.Engaged{}, link.MethodWhy: &linkpb.Why{},
		link.MethodBlock: &linkpb.Block{}, link.MethodChallenges: &linkpb.ChallengeFilter{}, link.MethodWithdrawChallenges: &linkpb.ChallengeFilter{},
		link.MethodPlaying: &linkpb.Inventory{}, link.MethodSpending: &coordpb.Spending{},
		link.MethodPlayerMatches: &linkpb.PlayerMatches{}, link.MethodPresent: &linkpb.Present{}, link.MethodRelay: &linkpb.Present{},
	}
	var got strings.Builder
	pin := func(method string, request protoreflect.MessageDescriptor) {
		fmt.Fprintln(&got, method)
		for _, situation := range []string{"filled", "empty", "damaged", "no player", "lapsed", "follower"} {
			if situation != "lapsed" || strings.HasPrefix(method, "auth.") || method == link.MethodEnter { // an expired (lapsed) token family matters only to login methods
				fmt.Fprintf(&got, "  %s: %s\n", situation, handleIn(t, situation, method, request))
			}
		}
	}
	for _, m := range wire.NewMethods().All() {
		if m.Scope == wirepb.Scope_CLUSTER {
			pin(m.Name, m.Request)
		}
	}
	for _, m := range link.Methods() {
		if request := requests[m.Name]; request != nil {
			pin(m.Name, request.ProtoReflect().Descriptor())
		}
	}
	const golden = "testdata/traits.golden"
	if *update {
		if err := os.WriteFile(golden, []byte(got.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if want, err := os.ReadFile(golden); err != nil || string(want) != got.String() {
		t.Errorf("%s differs: run with -update and read the diff (%v)", golden, err)
	}
}

// decoderText is the part of a detail that the protobuf library varies from build to build.
var decoderText = regexp.MustCompile(`proto:.*`)

// handleIn sends one request of a new guest to a new coordinator, and describes what happens.
func handleIn(t *testing.T, situation, method string, request protoreflect.MessageDescriptor) string {
	s := newStepped(t, func(c *Config) {
		c.Birth = func() Birth { return Birth{Cluster: "c1", Members: members("node-1"), Level: versions.BaseLevel} }
		c.Rand, c.Challenges = rand.NewChaCha8([32]byte{}), noParties{}
		c.Play = func(string, []byte) ([]byte, int, error) { return []byte("{}"), 2, nil }
	})
	var logged []*coordpb.Command
	settle := func() {
		logged = nil
		for s.step(); len(s.proposed) > 0; s.step() {
			var batch coordpb.Batch
			if err := proto.Unmarshal(s.proposed[0].data, &batch); err != nil {
				t.Fatal(err)
			}
			logged = append(logged, batch.Commands...)
			s.land(nil)
			s.now = s.now.Add(time.Millisecond)
		}
	}
	handle := func(req *linkpb.Request) (reply *linkpb.Response) {
		s.c.Handle("gw-1", req, func(r *linkpb.Response) { reply = r })
		settle()
		return reply
	}
	s.lead(true)
	settle()
	guest := &wirepb.LoginReply{}
	if err := proto.Unmarshal(handle(requestOf("auth.guest", nil, nil)).GetPayload(), guest); err != nil || guest.Player == 0 {
		t.Fatalf("login: %v, %v", guest, err)
	}
	req := requestOf(method, guest, filled(request, guest.Player))
	req.Family, req.Origin, req.OpenTables = &linkpb.Family{Number: guest.Epoch, Name: "Ann", Checked: 3}, 5, true
	if method == link.MethodEnter {
		req.Family.Number = 0
	}
	switch situation {
	case "empty":
		req.Payload = nil
	case "damaged":
		req.Payload = []byte{0xff}
	case "no player":
		req.Player = 0
	case "lapsed":
		req.Family.Lapsed = guest.Player
	case "follower":
		s.lead(false)
	}
	r := handle(req)
	out := fmt.Sprintf("%v %q %.40x", r.Code, decoderText.ReplaceAllString(r.Detail, "…"), r.Payload)
	if len(logged) > 0 {
		command, _ := proto.Marshal(logged[0])
		out += fmt.Sprintf(" logs %x", command)
	}
	return out
}

// filled returns a message that names the player, and in which each other number is 1, each text "a" and each flag set.
func filled(d protoreflect.MessageDescriptor, player uint64) proto.Message {
	m := dynamicpb.NewMessage(d)
	for i := range d.Fields().Len() {
		f := d.Fields().Get(i)
		v, scalar := map[protoreflect.Kind]any{
			protoreflect.Uint32Kind: uint32(1), protoreflect.Uint64Kind: uint64(1), protoreflect.Fixed64Kind: uint64(1),
			protoreflect.StringKind: "a", protoreflect.BoolKind: true,
		}[f.Kind()]
		if strings.HasPrefix(string(f.Name()), "player") && f.Kind() == protoreflect.Uint64Kind {
			v = player
		}
		switch {
		case scalar && f.IsList():
			m.Mutable(f).List().Append(protoreflect.ValueOf(v))
		case scalar:
			m.Set(f, protoreflect.ValueOf(v))
		case f.Message() != nil && f.Message().Name() == "RoomPlay":
			m.Set(f, protoreflect.ValueOf((&wirepb.RoomPlay{Game: "a"}).ProtoReflect()))
		}
	}
	return m
}

// noParties is a database that knows no player and no match.
type noParties struct{}

func (noParties) Parties(_ game.PlayerID, _ []game.PlayerID, _ []string, done func([]*coordpb.ChallengeParty, error)) {
	done(nil, game.Errorf(wirepb.Code_NOT_FOUND, "no such player"))
}

func (noParties) Finished(_ game.PlayerID, _ game.TableID, done func(store.MatchResult, error)) {
	done(store.MatchResult{}, store.ErrNotFound)
}

func (noParties) SaveEvents(_ []store.ChallengeEvent, done func(error)) { done(nil) }
