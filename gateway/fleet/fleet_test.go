package fleet

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/gateway/conn/availability"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/registry"
)

func passesOn(key []byte, loads ...*linkpb.Load) *linkpb.LoadReply {
	reply := &linkpb.LoadReply{SigningKey: key}
	for i, l := range loads {
		reply.Others = append(reply.Others, &linkpb.GatewayLoad{Gateway: fmt.Sprint(i), Load: l})
	}
	return reply
}

func TestNewestWordCounts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var v View
		for i, step := range []struct {
			after           time.Duration
			listed, relayed string // "" = that source lacks the gateway; "silent" = no node answers
			want            string
		}{
			{0, "a", "silent", "a"}, {time.Second, "a", "b", "b"}, {time.Second, "a", "silent", "b"}, {time.Second, "c", "silent", "c"},
			{time.Second, "", "d", "d"},
			{time.Hour, "", "silent", "d"}, // this gateway is cut off
			{time.Second, "", "e", "e"}, {2 * time.Second, "", "", "e"}, {time.Second, "", "", ""}, {goneAfter, "", "", ""},
		} {
			time.Sleep(step.after)
			switch step.relayed {
			case "":
				v.Answered("node", true, passesOn(nil))
			case "silent":
			default:
				v.Answered("node", true, passesOn(nil, &linkpb.Load{Entry: map[string]string{"says": step.relayed}}))
			}
			var listed []registry.Instance
			if step.listed != "" {
				listed = append(listed, registry.Instance{Name: "0", Meta: map[string]string{"says": step.listed}})
			}
			got := ""
			for _, other := range v.Complete(nil, listed) {
				got += other.Meta["says"]
			}
			if got != step.want {
				t.Errorf("step %d: %q, want %q", i, got, step.want)
			}
		}
		if len(v.others) != 0 {
			t.Errorf("still remembers %v", v.others)
		}
	})
}

func TestRoom(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var v View
		var got []int
		for _, accepting := range []string{"false", "standby", "true"} {
			v.Complete(nil, []registry.Instance{{Name: "0", Meta: map[string]string{Accepting: accepting}}})
			got = append(got, v.Room())
		}
		for _, reply := range []*linkpb.LoadReply{{Room: 7}, {}} {
			v.Answered("node", true, reply)
			v.Answered("follower", false, &linkpb.LoadReply{Room: 99, Impaired: true})
			got = append(got, v.Room())
		}
		impaired := v.ImpairedNodes()
		time.Sleep(answerLifetime + 1)
		v.Answered("other", false, new(linkpb.LoadReply))
		if got := fmt.Sprint(append(got, v.Room()), impaired, v.ImpairedNodes()); got != "[0 0 1 7 0 1] [follower] []" {
			t.Error(got)
		}
	})
}

func TestLogins(t *testing.T) {
	var v View
	if _, known := v.Logins(); known {
		t.Error("the logins are known before the leader has answered")
	}
	counts := &linkpb.Load{Logins: 3}
	drained := passesOn([]byte{1}, counts, counts)
	drained.Others[0].Drained = true
	for want, reply := range map[string]*linkpb.LoadReply{
		"map[0:3] true": passesOn([]byte{1}, counts), "map[1:3] true": drained,
	} {
		v.Answered("node", true, reply)
		if got := fmt.Sprint(v.Logins()); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

func TestKeys(t *testing.T) {
	signer := func(seed byte) (*token.Signer, []byte) {
		s, err := token.NewSigner(ed25519.NewKeyFromSeed(bytes.Repeat([]byte{seed}, ed25519.SeedSize)))
		if err != nil {
			t.Fatal(err)
		}
		return s.For("cluster"), s.Verifier().PublicKeys()[0]
	}
	stale, own := signer(1)
	current, key := signer(2)
	_, third := signer(3)
	has := func(key []byte) *linkpb.Load { return &linkpb.Load{TokenKeys: [][]byte{key}} }
	refusing, outOfService := has(key), has(key)
	refusing.Entry, outOfService.WrongKey = map[string]string{Accepting: "false"}, true
	later, invalid := availability.ErrOtherGateway, token.ErrInvalid
	for name, c := range map[string]struct {
		hears    func(*View)
		wrongKey bool
		want     error
	}{
		"another gateway has the key":  {func(v *View) { v.Answered("a", true, passesOn(key, has(key))) }, true, later},
		"but takes no clients":         {func(v *View) { v.Answered("a", true, passesOn(key, refusing)) }, false, later},
		"no gateway has it":            {func(v *View) { v.Answered("a", true, passesOn(key, has(third), has([]byte("no key")))) }, false, invalid},
		"a rotation has withdrawn it":  {func(v *View) { v.Answered("a", true, passesOn(own, outOfService)) }, false, invalid},
		"no leader answers":            {func(v *View) { v.Answered("a", false, passesOn(own)) }, false, later},
		"the leader has just started":  {func(v *View) { v.Answered("a", true, &linkpb.LoadReply{SigningKey: key, Partial: true}) }, false, later},
		"and signs with the right key": {func(v *View) { v.Answered("a", true, &linkpb.LoadReply{SigningKey: own, Partial: true}) }, false, invalid},
		"the other gateway restarts": {func(v *View) {
			v.Answered("a", true, passesOn(key, has(key)))
			time.Sleep(goneAfter)
			v.Answered("a", true, passesOn(key))
		}, false, later},
		"the other gateway is gone": {func(v *View) {
			v.Answered("a", true, passesOn(key, has(key)))
			time.Sleep(goneAfter + 1)
			v.Answered("a", true, passesOn(key))
		}, false, invalid},
		"most nodes outvote the leader": {func(v *View) {
			v.Answered("a", true, passesOn(key, has(key)))
			v.Answered("b", false, passesOn(own))
			v.Answered("c", false, passesOn(own))
		}, false, later},
	} {
		synctest.Test(t, func(t *testing.T) {
			v := Verifier{Own: stale.Verifier(), Cluster: "cluster", Others: new(View)}
			c.hears(v.Others)
			text, _ := current.Sign(token.Claims{Player: 1}, time.Now())
			claims, err := v.VerifyLate(text, time.Now())
			if wrong := v.Others.WrongKey([][]byte{own}); wrong != c.wrongKey || !errors.Is(err, c.want) || claims.Player != 0 {
				t.Errorf("%s: wrong key = %v; %v, %v", name, wrong, claims, err)
			}
			if _, err := v.Verify("garbage", time.Now()); !errors.Is(err, invalid) {
				t.Errorf("%s: garbage gets %v", name, err)
			}
		})
	}
}

func TestForeignKeysAreFewAndNotOwn(t *testing.T) {
	var v View
	v.Answered("a", true, passesOn(nil, &linkpb.Load{TokenKeys: [][]byte{{1}, {2}, {2}, {3}, {4}, {5}, {6}}}))
	if keys, _ := v.foreignKeys([][]byte{{1}}); fmt.Sprint(keys) != "[[2] [3] [4] [5]]" {
		t.Error(keys)
	}
}

func TestClockAndRegistered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var v View
		for node, behind := range map[string]time.Duration{"a": time.Minute, "b": time.Minute + time.Second, "wrong": -time.Hour} {
			v.Answered(node, false, &linkpb.LoadReply{NowUnixMs: time.Now().Add(-behind).UnixMilli(), Others: []*linkpb.GatewayLoad{{Gateway: "unlisted"}}})
		}
		v.Answered("old", false, new(linkpb.LoadReply))
		v.Answered("older", false, new(linkpb.LoadReply))
		v.Complete(nil, []registry.Instance{{Name: "listed", Meta: map[string]string{Accepting: "true"}}})
		if ahead, listed := v.ClockAhead(), v.Registered(); ahead != time.Minute+time.Second || len(listed) != 1 || listed[0] != "listed" {
			t.Errorf("%v ahead; %v are registered", ahead, listed)
		}
		time.Sleep(answerLifetime + 1)
		if ahead := v.ClockAhead(); ahead != 0 {
			t.Errorf("%v ahead of nodes that no longer answer", ahead)
		}
	})
}

func TestSuspicionTakesAtMostHalfOfTheHomes(t *testing.T) {
	for want, recovered := range map[string][]uint64{"[1]": {9, 5, 7}, "[0 2]": {0, 5, 0}, "[3 1]": {9, 5, 7, 0}} {
		var v View
		for i, ms := range recovered {
			v.Answered(fmt.Sprint(i), false, &linkpb.LoadReply{Impaired: true, RecoveredMs: ms})
		}
		if got := fmt.Sprint(v.ImpairedNodes()); got != want {
			t.Errorf("%v: %s, want %s", recovered, got, want)
		}
	}
}

func TestListedGatewayThatTheLeaderNoLongerHearsIsNoAlternative(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var v View
		v.Answered("node", true, passesOn([]byte("key"), new(linkpb.Load)))
		time.Sleep(answerLifetime + time.Second)
		v.Answered("node", true, passesOn([]byte("key")))
		if others := v.Complete(nil, []registry.Instance{{Name: "0", Meta: map[string]string{Accepting: "true"}}}); len(others) != 0 {
			t.Errorf("the alternatives are %v", others)
		}
	})
}

// The other gateway may have recovered since the leader's last answer, so a gateway that hears no node must not disregard it for good.
func TestCutOffGatewayForgetsTheLeadersOmission(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var v View
		listed := []registry.Instance{{Name: "other", Meta: map[string]string{Accepting: "true"}}}
		key := []byte("key")
		v.Answered("leader", true, &linkpb.LoadReply{SigningKey: key, Others: []*linkpb.GatewayLoad{{Gateway: "other", Load: new(linkpb.Load)}}})
		time.Sleep(unheardAfter + time.Second)
		v.Answered("leader", true, &linkpb.LoadReply{SigningKey: key})
		time.Sleep(answerLifetime + time.Second)
		v.Answered("follower", false, new(linkpb.LoadReply))
		if known := v.Complete(nil, listed); len(known) != 0 {
			t.Errorf("while a node answers, the omitted gateway counts: %v", known)
		}
		time.Sleep(answerLifetime + time.Second)
		if known := v.Complete(nil, listed); len(known) != 1 {
			t.Errorf("while no node answers, the listed gateway does not count: %v", known)
		}
		if known := v.Complete(nil, nil); len(known) != 0 {
			t.Errorf("a gateway that both sources lack counts: %v", known)
		}
	})
}

func TestInheritedKeys(t *testing.T) {
	signer := func(seed byte) *token.Signer {
		s, err := token.NewSigner(ed25519.NewKeyFromSeed(bytes.Repeat([]byte{seed}, ed25519.SeedSize)))
		if err != nil {
			t.Fatal(err)
		}
		return s.For("cluster")
	}
	synctest.Test(t, func(t *testing.T) {
		lost, now := signer(1), time.Now()
		text, err := lost.Sign(token.Claims{Player: 7, Guest: true}, now)
		if err != nil {
			t.Fatal(err)
		}
		v := Verifier{Own: signer(2).Verifier(), Cluster: "cluster", Others: new(View)}
		inherited := append([][]byte{[]byte("no key")}, lost.Verifier().PublicKeys()...)
		for _, step := range []struct {
			what  string
			leads bool
			reply *linkpb.LoadReply
			at    time.Time
			want  error
		}{
			{"the leader has yet to read the keys", true, &linkpb.LoadReply{InheritedUnknown: true}, now, availability.ErrOtherGateway},
			{"it has read them", true, &linkpb.LoadReply{InheritedKeys: inherited}, now, nil},
			{"another node answers", false, new(linkpb.LoadReply), now, nil},
			{"a new leader lacks the database", true, &linkpb.LoadReply{InheritedUnknown: true}, now, nil},
			{"the token has expired", true, &linkpb.LoadReply{InheritedKeys: inherited}, now.Add(token.Lifetime), token.ErrExpired},
			{"the key is withdrawn", true, new(linkpb.LoadReply), now, token.ErrInvalid},
		} {
			v.Others.Answered("a", step.leads, step.reply)
			claims, err := v.Verify(text, step.at)
			if !errors.Is(err, step.want) || (claims.Player == 7) != (step.want == nil) {
				t.Errorf("%s: player %d, %v; want %v", step.what, claims.Player, err, step.want)
			}
		}
	})
}
