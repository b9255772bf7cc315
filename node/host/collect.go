package host

import (
	"path/filepath"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/bundle"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/logging"
	"teahouse/pkg/process"
	"teahouse/pkg/wire/wirepb"
)

// collect tells an operator what helps to find out what is wrong with this node.
func (n *node) collect(_ string, _ *linkpb.Request, reply func(*linkpb.Response)) {
	err := n.lookup.answer(reply, func(reply func(*linkpb.Response)) {
		out := new(linkpb.CollectReply)
		for _, f := range n.report().Files() {
			out.Files = append(out.Files, &linkpb.CollectedFile{Name: f.Name, Data: f.Data})
		}
		payload, err := proto.Marshal(out)
		if err != nil {
			n.log.Error("cannot collect this node's support bundle", "error", err)
			reply(&linkpb.Response{Code: wirepb.Code_INTERNAL})
			return
		}
		reply(&linkpb.Response{Payload: payload})
	})
	if err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: "too many lookups in progress: retry shortly"})
	}
}

// verbose changes for a time which lines this node's log has.
func (n *node) verbose(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	reply = n.audited(from, req, reply)
	m := new(linkpb.Verbose)
	err := proto.Unmarshal(req.Payload, m)
	var now string
	var left time.Duration
	if err == nil {
		now, left, err = logging.Of(n.cfg.Logger).Vary(m.Level, time.Duration(m.LastsMs)*time.Millisecond)
	}
	if err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: err.Error()})
		return
	}
	payload, err := proto.Marshal(&linkpb.VerboseReply{Level: now, LeftMs: uint32(left.Milliseconds())})
	if err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_INTERNAL, Detail: err.Error()})
		return
	}
	reply(&linkpb.Response{Payload: payload})
}

func (n *node) report() bundle.Process {
	return bundle.Process{
		Name: n.name, Version: process.Version(), Settings: n.cfg, Status: n.status(), LogFile: n.cfg.LogFile,
		KeyFiles: []string{n.cfg.TokenKeyFile, n.cfg.Registry.TokenFile, n.cfg.Status.TokenFile, filepath.Join(n.cfg.Certs, "tls.key")},
	}
}
