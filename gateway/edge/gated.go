package edge

import (
	"teahouse/gateway/session/admission"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// gatedUpstream is the upstream of sessions and the HTTP API, whose calls pass the admission gate.
type gatedUpstream struct {
	*lateUpstream
	gate *admission.Gate
}

func (u gatedUpstream) Call(req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response)) {
	u.gate.Call(req, scope, done)
}

func (u gatedUpstream) Withdraw(session uint64) { u.gate.Withdraw(session) }
