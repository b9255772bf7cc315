package service

import (
	"fmt"
	"strings"
	"testing"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

func TestNew(t *testing.T) {
	cluster := []link.Method{{Name: "change", Caller: "admin", Mutates: true}, {Name: "read", Caller: "admin"}, {Name: "create", Target: link.ToShard}}
	clients := []wire.Method{{Name: "say", Scope: wirepb.Scope_SESSION}, {Name: "move", Scope: wirepb.Scope_TABLE}, {Name: "watch", Scope: wirepb.Scope_TABLE, Handling: &wirepb.Handling{Local: true}}}
	ok := func(_ string, _ *linkpb.Request, reply Reply) { reply(&linkpb.Response{}) }
	var audited []string
	audit := func(m link.Method, h Handler) Handler {
		return func(from string, req *linkpb.Request, reply Reply) {
			audited = append(audited, m.Name)
			h(from, req, reply)
		}
	}
	admin := Service[int]{Name: "admin", Methods: All(ok, "change", "read"), Status: func(s *int) { *s += 1 }}
	chat := Service[int]{Name: "chat", Methods: All(ok, "say"), Status: func(s *int) { *s += 10 }, Off: true}
	shards := Service[int]{Name: "shards", GroupScope: wirepb.Scope_TABLE, Group: All(ok, "move", "create")}
	for want, services := range map[string][]Service[int]{
		"no service handles move":    {admin, chat, {Name: "coordinator", GroupScope: wirepb.Scope_CLUSTER, Group: shards.Group}},
		"no service handles create":  {admin, chat, {Name: "coordinator", GroupScope: wirepb.Scope_CLUSTER, Group: shards.Group}},
		"shards handles typo":        {admin, chat, {Name: "shards", GroupScope: wirepb.Scope_TABLE, Group: All(ok, "typo")}},
		"no service handles say":     {admin},
		"no service handles change":  {chat},
		"chat and x both handle say": {admin, chat, {Name: "x", Methods: All(ok, "say")}},
		"typo, which is not":         {admin, chat, {Name: "x", Methods: All(ok, "typo")}},
	} {
		if _, err := New(cluster, clients, audit, services...); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	set, err := New(cluster, clients, audit, admin, chat, shards)
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]wirepb.Code{"change": wirepb.Code_OK, "read": wirepb.Code_OK, "create": wirepb.Code_OK, "say": wirepb.Code_UNKNOWN_METHOD} {
		var got *linkpb.Response
		set.Handlers[name]("", &linkpb.Request{}, func(r *linkpb.Response) { got = r })
		if got.Code != want {
			t.Errorf("%s: %v, want %v", name, got, want)
		}
	}
	status := 0
	if set.Status(&status); status != 1 || fmt.Sprint(audited) != "[change]" {
		t.Errorf("status %d, audited %v", status, audited)
	}
}
