package operator

import (
	"context"
	"encoding/json"
	"io"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/process/bundle"
	"teahouse/pkg/wire/wirepb"
)

// auditBundled is the number of audit log entries in a bundle.
const auditBundled = 1000

// Bundle writes a support bundle as a tar.gz. It holds each reachable node's version, settings, status and log tail, without
// secrets; the files that More returns; and the coordinator's view of the cluster. A failed query becomes a file with its
// error, so Bundle returns only errors of w.
func (l *Links) Bundle(ctx context.Context, w io.Writer) error {
	out := bundle.NewWriter(w) // nodes are read one at a time, because each returns a megabyte
	scrub := bundle.NewScrubber(nil)
	note := func(name string, v any, err error) {
		text, encode := json.MarshalIndent(v, "", "  ")
		if err == nil {
			err = encode
		}
		if err != nil {
			name, text = name+".failed.txt", []byte(err.Error()+"\n")
		}
		out.Add(bundle.File{Name: name, Data: scrub.Scrub(text)})
	}
	nodes, err := l.Nodes(ctx, nil)
	note("cluster/nodes.json", nodes, err)
	level, err := l.Level(ctx, 0, nil, false)
	note("cluster/level.json", level, err)
	queues, err := l.Queues(ctx, nil, false)
	note("cluster/queues.json", json.RawMessage(queues), err)
	deeds, err := l.Audit(ctx, 0, auditBundled)
	note("cluster/audit.json", deeds, err)
	if l.More != nil {
		out.Add(l.More(ctx)...)
	}
	addresses := l.Addresses()
	for _, name := range slices.Sorted(maps.Keys(addresses)) {
		reply, err := l.collect(ctx, addresses[name])
		if err != nil {
			note(name+"/node", nil, err)
		}
		for _, f := range reply.GetFiles() {
			out.Add(bundle.File{Name: f.Name, Data: f.Data})
		}
	}
	return out.Close()
}

func (l *Links) collect(ctx context.Context, addr string) (*linkpb.CollectReply, error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	r, _, err := l.call(ctx, addr, &linkpb.Request{Method: link.MethodCollect})
	if err != nil {
		return nil, err
	}
	if r.Code != wirepb.Code_OK {
		return nil, Refusal{r.Code, r.Detail}
	}
	reply := new(linkpb.CollectReply)
	return reply, proto.Unmarshal(r.Payload, reply)
}
