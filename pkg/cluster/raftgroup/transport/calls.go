package transport

import (
	"io"
	"time"

	"github.com/hashicorp/raft"
)

// These are the requests that a server sends to another. Each call ends when cancel is closed, which may be nil. An error is a
// Final, ErrTimeout, or describes a failure of the peer or the network.

// Heartbeat sends raft's heartbeat, which does not wait behind entries.
func (p *Peer) Heartbeat(group uint32, term uint64, resp *raft.AppendEntriesResponse, within time.Duration, cancel <-chan struct{}) error {
	p.net.counters.heartbeats.Add(1)
	return p.call(kindAppend, group, appendMsg{&raft.AppendEntriesRequest{Term: term}}, appendReply{resp}, within, cancel)
}

// Vote asks for a vote.
func (p *Peer) Vote(group uint32, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse, within time.Duration, cancel <-chan struct{}) error {
	return p.call(kindVote, group, voteMsg{req}, voteReply{resp}, within, cancel)
}

// PreVote asks whether a vote would be given.
func (p *Peer) PreVote(group uint32, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse, within time.Duration, cancel <-chan struct{}) error {
	return p.call(kindPreVote, group, preVoteMsg{req}, preVoteReply{resp}, within, cancel)
}

// TimeoutNow tells the peer to campaign.
func (p *Peer) TimeoutNow(group uint32, within time.Duration, cancel <-chan struct{}) error {
	return p.call(kindTimeoutNow, group, emptyMsg{}, emptyMsg{}, within, cancel)
}

// Relieve is TimeoutNow from a leader whose log store is stalled.
func (p *Peer) Relieve(group uint32, within time.Duration, cancel <-chan struct{}) error {
	return p.call(kindRelieve, group, emptyMsg{}, emptyMsg{}, within, cancel)
}

// Leading returns nil if the peer answers that it leads the group. It does not dial: without a connection, it fails at once.
func (p *Peer) Leading(group uint32, within time.Duration, cancel <-chan struct{}) error {
	l, _ := p.links()
	if l == nil {
		return errConnClosed
	}
	return p.quickest(l).call(kindLeading, group, emptyMsg{}, emptyMsg{}, time.After(within), cancel)
}

// Survey tells another voter that the leader seems to have failed, and asks for the end of that voter's log.
func (p *Peer) Survey(group uint32, s Survey, within time.Duration, cancel <-chan struct{}) (Position, error) {
	var end Position
	if s.Lost == "" {
		s.Term = 0 // any leader that the peer knows is news
	}
	err := p.call(kindPosition, group, &s, &end, within, cancel)
	return end, err
}

// Install streams a snapshot in chunks. The next chunk is sent when
// the peer has consumed the last one, so the entries of all groups pass between them.
func (p *Peer) Install(group uint32, req *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader, cancel <-chan struct{}) error {
	l, err := p.connect(time.After(dialTimeout), cancel)
	if err != nil {
		return err
	}
	install, err := l.start(kindSnapshot, group, snapshotMsg{req}, snapshotReply{resp})
	if err != nil {
		return err
	}
	p.net.counters.snapshots.Add(1)
	buf := make([]byte, chunkLen)
	for last := false; !last; {
		err := p.bulk(l, kindSnapshotChunk, group, func(share int) (message, int, error) {
			n, err := io.ReadFull(data, buf[:min(share, chunkLen)])
			if last = err == io.EOF || err == io.ErrUnexpectedEOF; err != nil && !last {
				l.close() // the stream cannot continue, and the peer would wait for the rest of it
				return nil, 0, err
			}
			return &chunkMsg{stream: install.id, last: last, data: buf[:n]}, n, nil
		}, emptyMsg{}, cancel)
		if _, ok := err.(remoteError); ok {
			break // the answer to the install request has the reason
		} else if err != nil {
			return err
		}
	}
	return l.wait(install, nil, cancel)
}
