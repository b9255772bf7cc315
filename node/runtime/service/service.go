// Package service collects the parts of a node that answer calls or run in the background.
//
// New fails unless every declared method has exactly one handler, and wraps the handlers of mutating operator methods for the
// audit log. Authorization and routing are in node/runtime/ingress.
package service

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Reply answers a request. It is called once, from any goroutine.
type Reply = func(*linkpb.Response)

// Handler executes a request from the named peer. It must not block.
type Handler = func(from string, req *linkpb.Request, reply Reply)

// Methods are handlers by method name.
type Methods = map[string]Handler

// Service is one part of a node whose status has the type S. All fields but Name are optional.
type Service[S any] struct {
	Name    string
	Methods Methods
	// Group holds the methods that a kind of Raft group dispatches itself: the coordinator (scope CLUSTER) or the shards (TABLE).
	// Another service may take one of them over.
	Group      Methods
	GroupScope wirepb.Scope
	Run        func(context.Context) error // runs until the context ends; an error stops the node
	Status     func(*S)                    // fills in the service's part
	// Off makes the service's methods answer UNKNOWN_METHOD. Run and Status are not called.
	Off bool
}

// Auditor wraps the handler of an operator's method that can change something.
type Auditor func(link.Method, Handler) Handler

// Set is a node's services. It is immutable.
type Set[S any] struct {
	Handlers Methods
	Running  []Service[S] // the services without Off
}

// scopes maps the target of a cluster method to the scope of the client methods that the same groups execute.
var scopes = map[link.Target]wirepb.Scope{link.ToCoordinator: wirepb.Scope_CLUSTER, link.ToShard: wirepb.Scope_TABLE}

// New checks the services against the declared methods. Handlers lacks the client methods that a group executes, because node/runtime/ingress
// passes those straight to the group.
func New[S any](cluster []link.Method, clients []wire.Method, audit Auditor, services ...Service[S]) (*Set[S], error) {
	set, owners := &Set[S]{Handlers: make(Methods)}, make(map[string]string)
	groups := make(map[wirepb.Scope]Methods)
	var errs []error
	for _, s := range services {
		groups[s.GroupScope] = s.Group
		for name, handler := range s.Methods {
			if owner, taken := owners[name]; taken {
				errs = append(errs, fmt.Errorf("services %s and %s both handle %s", owner, s.Name, name))
			}
			if s.Off {
				handler = disabled(s.Name)
			}
			owners[name], set.Handlers[name] = s.Name, handler
		}
		if !s.Off {
			set.Running = append(set.Running, s)
		}
	}
	declared := make(map[string]bool)
	for _, m := range cluster {
		declared[m.Name] = true
		if set.Handlers[m.Name] == nil {
			set.Handlers[m.Name] = groups[scopes[m.Target]][m.Name]
		}
		if set.Handlers[m.Name] == nil {
			errs = append(errs, fmt.Errorf("no service handles %s", m.Name))
		}
		if m.Audited() {
			set.Handlers[m.Name] = audit(m, set.Handlers[m.Name])
		}
	}
	for _, m := range clients {
		declared[m.Name] = true
		if set.Handlers[m.Name] == nil && groups[m.Scope][m.Name] == nil && !m.Handling.GetLocal() {
			errs = append(errs, fmt.Errorf("no service handles %s", m.Name))
		}
	}
	for _, s := range services {
		for _, name := range slices.AppendSeq(slices.Collect(maps.Keys(s.Methods)), maps.Keys(s.Group)) {
			if !declared[name] {
				errs = append(errs, fmt.Errorf("service %s handles %s, which is not declared", s.Name, name))
			}
		}
	}
	return set, errors.Join(errs...)
}

// Status lets each service fill in its part.
func (set *Set[S]) Status(status *S) {
	for _, s := range set.Running {
		if s.Status != nil {
			s.Status(status)
		}
	}
}

// All gives several methods the same handler.
func All(handler Handler, names ...string) Methods {
	all := make(Methods)
	for _, name := range names {
		all[name] = handler
	}
	return all
}

func disabled(name string) Handler {
	return func(_ string, _ *linkpb.Request, reply Reply) {
		reply(&linkpb.Response{Code: wirepb.Code_UNKNOWN_METHOD, Detail: name + " is disabled on this server"})
	}
}
