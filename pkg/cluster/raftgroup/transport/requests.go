package transport

import (
	"errors"
	"fmt"
	"io"

	"github.com/hashicorp/raft"
)

// Request is another server's request to a local group. It must be answered once, from any goroutine. One that did not come from
// the network, such as the zero value, needs no answer.
type Request struct {
	Group uint32
	// Command is a raft request, a *Survey, a *Relieve or Leading.
	Command any

	from  *conn
	frame frame // the request's header, which the answer echoes
}

// Relieve asks a voter to campaign, because its leader's log store is stalled.
type Relieve struct{ raft.TimeoutNowRequest }

// Leading asks a server whether it leads.
type Leading struct{}

// Final is a refusal by a process that does not understand the request, and so would refuse it again. A retry makes sense only
// after that server has restarted.
type Final string

func (e Final) Error() string { return string(e) }

// Answer sends err if it is not nil, and otherwise response: raft's response, a Position, or nil for plain success. If the
// connection is closed or its queue is full, the answer is lost and the peer asks again.
func (r Request) Answer(response any, err error) {
	if r.from == nil {
		return
	}
	var m message
	switch resp := response.(type) {
	case *raft.AppendEntriesResponse:
		m = appendReply{resp}
	case *raft.RequestVoteResponse:
		m = voteReply{resp}
	case *raft.RequestPreVoteResponse:
		m = preVoteReply{resp}
	case *raft.InstallSnapshotResponse:
		m = snapshotReply{resp}
	case Position:
		m = &resp
	case *raft.TimeoutNowResponse, nil:
		m = emptyMsg{}
	default:
		err = errors.Join(err, fmt.Errorf("no answer: %T", resp))
	}
	_ = r.from.reply(r.frame, m, err)
}

// Snapshot returns the data stream of a *raft.InstallSnapshotRequest. Call it before Handler.Request returns, and close the
// stream. Reading fails once the connection ends or cancel is closed.
func (n *Transport) Snapshot(r Request, cancel <-chan struct{}) io.ReadCloser {
	return n.streams.open(r.from, r.frame, cancel)
}

// onFrame runs on the reader of an incoming connection. An error means that the peer violates the protocol, and ends the connection.
func (n *Transport) onFrame(c *conn, f frame) error {
	head := c.head
	r := Request{Group: f.group, from: c, frame: frame{kind: f.kind, group: f.group, id: f.id}}
	var m message = emptyMsg{}
	switch f.kind {
	case kindAppend:
		//lint:ignore SA1019 raft falls back to it if the header has no address
		req := &raft.AppendEntriesRequest{RPCHeader: head, Leader: head.Addr}
		r.Command, m = req, appendMsg{req}
	case kindVote:
		//lint:ignore SA1019 raft falls back to it if the header has no address
		req := &raft.RequestVoteRequest{RPCHeader: head, Candidate: head.Addr}
		r.Command, m = req, voteMsg{req}
	case kindPreVote:
		req := &raft.RequestPreVoteRequest{RPCHeader: head}
		r.Command, m = req, preVoteMsg{req}
	case kindSnapshot:
		req := &raft.InstallSnapshotRequest{RPCHeader: head, Leader: head.Addr}
		r.Command, m = req, snapshotMsg{req}
	case kindPosition:
		req := new(Survey)
		r.Command, m = req, req
	case kindTimeoutNow:
		r.Command = &raft.TimeoutNowRequest{RPCHeader: head}
	case kindRelieve:
		r.Command = &Relieve{raft.TimeoutNowRequest{RPCHeader: head}}
	case kindLeading:
		r.Command = Leading{}
	case kindSnapshotChunk:
		return n.onChunk(c, f)
	case kindBeat:
		return n.onBeat(c, f)
	case kindPing:
		return c.reply(f, emptyMsg{}, nil)
	default:
		return fmt.Errorf("%w: kind %d", errFrame, f.kind)
	}
	if err := decodeBody(f.body, m); err != nil {
		return err
	}
	n.handler.Request(r)
	return nil
}
