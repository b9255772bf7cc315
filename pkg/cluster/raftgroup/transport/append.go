package transport

import (
	"fmt"

	"github.com/hashicorp/raft"
)

// Append sends entries, in as many consecutive parts as the peer's send window needs. resp is the answer to the last part, or to the
// first that the peer refuses. So a success covers the whole request, which Append does not modify.
func (p *Peer) Append(group uint32, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse, cancel <-chan struct{}) error {
	if _, err := p.connect(nil, cancel); err != nil {
		return err
	}
	for {
		s, part, err := p.QueueAppend(group, req, resp)
		if err != nil {
			return err
		}
		s.Flush()
		if err := s.Wait(cancel); err != nil || !resp.Success || part == req {
			return err
		}
		req = After(req, End(part))
	}
}

// QueueAppend queues as much of a request as fits the peer's send window, and returns that part. The requests of several groups can
// then share a write. It neither dials nor blocks.
func (p *Peer) QueueAppend(group uint32, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (s *Sending, part *raft.AppendEntriesRequest, err error) {
	l, _ := p.links()
	if l == nil {
		return nil, nil, errConnClosed
	}
	p.net.counters.appends.Add(1)
	s, err = p.queue(l, kindAppend, group, func(share int) (m message, size int, err error) {
		part, size, err = firstPart(req, share)
		return appendMsg{part}, size, err
	}, appendReply{resp})
	return s, part, err
}

// firstPart returns req if it has at most limit bytes or one entry, and otherwise a request for its first entries.
func firstPart(req *raft.AppendEntriesRequest, limit int) (part *raft.AppendEntriesRequest, size int, err error) {
	for i, e := range req.Entries {
		if prev := req.PrevLogEntry + uint64(i); e.Index != prev+1 {
			return nil, 0, fmt.Errorf("raftgroup: entry %d does not follow entry %d", e.Index, prev)
		}
		more := len(e.Data) + len(e.Extensions)
		if size+more > limit && i > 0 {
			part = new(*req)
			part.Entries = req.Entries[:i]
			return part, size, nil
		}
		size += more
	}
	return req, size, nil
}

// End returns the index up to which a follower that accepts a request has the leader's log.
func End(req *raft.AppendEntriesRequest) uint64 { return req.PrevLogEntry + uint64(len(req.Entries)) }

// After returns a request for those entries of req that follow the one at index, which must be one of them.
func After(req *raft.AppendEntriesRequest, index uint64) *raft.AppendEntriesRequest {
	rest, skipped := *req, index-req.PrevLogEntry
	rest.PrevLogEntry, rest.PrevLogTerm, rest.Entries = index, req.Entries[skipped-1].Term, req.Entries[skipped:]
	return &rest
}
