package attack

import (
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"
	"unicode"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protopath"
	"google.golang.org/protobuf/reflect/protorange"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku/gomokupb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Player lists the attacks on one player's data. Each first creates its victim through the client port.
func Player() []Attack {
	return []Attack{
		{"others-numbers", "name another player and his table in every field of every method", OthersNumbers},
		{"one-code", "use one recovery code on all connections at the same moment", OneCode},
	}
}

// victim logs in the player to attack.
func (target Target) victim(ctx context.Context, cfg client.Config) (*client.Client, error) {
	if err := target.check(); err != nil {
		return nil, err
	}
	cfg.Addr, cfg.Dial = target.Addr, target.From.Dialer()
	return client.Dial(ctx, cfg)
}

// OthersNumbers calls the methods with the victim's player or table id in their fields. Methods and fields come from the protocol
// definition, so new ones are covered. A reply that reveals the victim's table, or a successful call on it, counts as Stolen.
func OthersNumbers(ctx context.Context, target Target) (Seen, error) {
	victim, err := target.victim(ctx, client.Config{})
	if err != nil {
		return Seen{}, err
	}
	defer victim.Close()
	if _, err := victim.Join(ctx, &wirepb.JoinRequest{Queue: "practice", Mode: "gomoku", Hands: 1}); err != nil {
		return Seen{}, err
	}
	table, err := victim.WaitMatched(ctx)
	if err != nil {
		return Seen{}, err
	}
	defer resign(ctx, victim, table)
	ownSession := []string{"auth.logout", "table.unwatch", "table.detach"} // these succeed, and affect only the caller
	methods := slices.DeleteFunc(wire.NewMethods().All(), func(m wire.Method) bool { return m.Login || slices.Contains(ownSession, m.Name) })
	numbers := [...]uint64{uint64(victim.Player()), uint64(table)}
	var attackers atomic.Uint64
	var next [len(numbers)]atomic.Uint64 // attackers that use the same id share a position in methods
	return target.lines(ctx, func(l *line) {
		// Each attacker uses either the player id or the table id. Otherwise it could put the table id on its own blocklist,
		// and later replies would echo that id and look like a leak.
		his := attackers.Add(1) % uint64(len(numbers))
		for in := l.login(); in; {
			m, number := methods[next[his].Add(1)%uint64(len(methods))], numbers[his]
			ask := call(m.Name, Named(m.Request, number, "Ann"))
			ask.GetCall().Table = uint64(table)
			l.say(ask)
			r := l.answer()
			if r == nil {
				return
			}
			told := dynamicpb.NewMessage(m.Response)
			proto.Unmarshal(r.Payload, told) // a partial decode is enough
			tells := number != uint64(table) && Tells(told, uint64(table))
			if tells || m.Scope == wirepb.Scope_TABLE && r.Code == wirepb.Code_OK {
				l.notes.add(func(s *Seen) { s.Stolen++ })
			}
			l.rest(100 * time.Millisecond)
		}
	})
}

// resign ends the victim's game of gomoku if it can: a table that is only left stays for minutes, and keeps its shard from closing.
func resign(ctx context.Context, victim *client.Client, id game.TableID) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 10*time.Second)
	defer cancel()
	move, _ := proto.Marshal(&gomokupb.Move{Answer: &gomokupb.Move_Resign{Resign: &gomokupb.Resign{}}})
	table, err := victim.Attach(ctx, id)
	for err == nil {
		var e client.Event
		if e, err = table.Receive(ctx); err == nil && e.Event.GetPrompt() != nil {
			table.Move(ctx, e.Number, move)
		}
		if e.Event.GetReleased() != nil {
			return
		}
	}
}

// Named returns a request with number in every singular uint64 and fixed64 field and name in every singular string field.
func Named(of protoreflect.MessageDescriptor, number uint64, name string) proto.Message {
	m := dynamicpb.NewMessage(of)
	for i := range of.Fields().Len() {
		f := of.Fields().Get(i)
		if f.IsList() || f.IsMap() {
			continue
		}
		switch f.Kind() {
		case protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
			m.Set(f, protoreflect.ValueOfUint64(number))
		case protoreflect.StringKind:
			m.Set(f, protoreflect.ValueOfString(name))
		case protoreflect.MessageKind:
			m.Set(f, protoreflect.ValueOfMessage(Named(f.Message(), number, name).ProtoReflect()))
		}
	}
	return m
}

// Tells reports whether number occurs anywhere in m, as a uint64 value or as a whole word in a string. The same digits inside a
// timestamp or hash do not count.
func Tells(m proto.Message, number uint64) (tells bool) {
	protorange.Range(m.ProtoReflect(), func(at protopath.Values) error {
		switch v := at.Index(-1).Value.Interface().(type) {
		case uint64:
			tells = tells || v == number
		case string:
			words := strings.FieldsFunc(v, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
			tells = tells || slices.Contains(words, fmt.Sprint(number))
		}
		return nil
	})
	return tells
}

// OneCode uses one recovery code on all connections at once. Every success after the first counts as Stolen.
func OneCode(ctx context.Context, target Target) (Seen, error) {
	name, password := fmt.Sprint("Ann", time.Now().UnixMilli()%1e10), rand.Text()
	victim, err := target.victim(ctx, client.Config{Name: name, Password: password, Register: true})
	if err != nil {
		return Seen{}, err
	}
	codes := new(wirepb.CodesReply)
	err = victim.Repeat(ctx, "account.codes", 0, &wirepb.CodesRequest{Password: password}, codes)
	victim.Close()
	if err != nil {
		return Seen{}, err
	}
	seen, err := target.lines(ctx, func(l *line) {
		l.say(hello())
		for l.say(call("auth.recover", &wirepb.RecoverRequest{Name: name, Code: codes.Codes[0], Password: rand.Text()})) && l.answer() != nil {
			l.rest(100 * time.Millisecond)
		}
	})
	seen.Stolen = max(0, seen.Answered-1)
	return seen, err
}

// rest sleeps to stay below the session's rate limit, for attacks that do not test that limit.
func (l *line) rest(d time.Duration) {
	retry.Sleep(l.ctx, d)
}
