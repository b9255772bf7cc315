package transport

import (
	"bytes"
	"math"
	"net"
	"reflect"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

func TestCodec(t *testing.T) {
	req := &raft.AppendEntriesRequest{
		Term: 7, PrevLogEntry: 41, PrevLogTerm: 6, LeaderCommitIndex: 43,
		Entries: []*raft.Log{
			{Index: 42, Term: 6, Type: raft.LogCommand, Data: []byte("a"), Extensions: []byte("e"), AppendedAt: time.Unix(1, 2)},
			{Index: 43, Term: 7, Type: raft.LogNoop, Data: []byte{}},
		},
	}
	for _, tt := range []struct{ in, out message }{
		{appendMsg{req}, appendMsg{&raft.AppendEntriesRequest{}}},
		{appendReply{&raft.AppendEntriesResponse{Term: 1, LastLog: 2, NoRetryBackoff: true}}, appendReply{&raft.AppendEntriesResponse{}}},
		{voteMsg{&raft.RequestVoteRequest{Term: 1, LastLogIndex: 2, LastLogTerm: 3, LeadershipTransfer: true}}, voteMsg{&raft.RequestVoteRequest{}}},
		{voteReply{&raft.RequestVoteResponse{Term: 1, Granted: true}}, voteReply{&raft.RequestVoteResponse{}}},
		{preVoteMsg{&raft.RequestPreVoteRequest{Term: 1, LastLogIndex: 2, LastLogTerm: 3}}, preVoteMsg{&raft.RequestPreVoteRequest{}}},
		{preVoteReply{&raft.RequestPreVoteResponse{Term: 1, Granted: true}}, preVoteReply{&raft.RequestPreVoteResponse{}}},
		{snapshotMsg{&raft.InstallSnapshotRequest{SnapshotVersion: 1, Term: 2, LastLogIndex: 3, LastLogTerm: 4, ConfigurationIndex: 5, Size: 6, Configuration: []byte("c")}}, snapshotMsg{&raft.InstallSnapshotRequest{}}},
		{snapshotReply{&raft.InstallSnapshotResponse{Term: 1, Success: true}}, snapshotReply{&raft.InstallSnapshotResponse{}}},
		{&chunkMsg{stream: 1, last: true, data: []byte("d")}, &chunkMsg{}},
		{&beatMsg{{1, 2}, {math.MaxUint32, 4}}, new(beatMsg)},
		{beatReply{{true, 2, 1}, {}}, make(beatReply, 2)},
		{&Survey{Lost: "x", Term: 3}, &Survey{}},
		{&Position{Term: 1, LastTerm: 2, LastIndex: 3}, &Position{}},
	} {
		if err := decodeBody(tt.in.append(nil), tt.out); err != nil {
			t.Errorf("%T: %v", tt.in, err)
		}
		if !reflect.DeepEqual(tt.in, tt.out) {
			t.Errorf("%T came back as %+v, want %+v", tt.in, tt.out, tt.in)
		}
	}
}

// The commit index of a request never exceeds the entries that the request checks or brings, and a request
// that is too large is cut, not refused.
func TestAppendBounds(t *testing.T) {
	req := &raft.AppendEntriesRequest{Term: 1, PrevLogEntry: 10, LeaderCommitIndex: 99}
	for i := range uint64(5) {
		req.Entries = append(req.Entries, &raft.Log{Index: 11 + i, Data: make([]byte, maxAppendBytes/2)})
	}
	part, _, err := firstPart(req, maxAppendBytes)
	if err != nil || len(part.Entries) != 2 || len(req.Entries) != 5 || req.LeaderCommitIndex != 99 {
		t.Fatalf("a part of %d of %d entries, %v, want 2 of 5", len(part.Entries), len(req.Entries), err)
	}
	b := appendMsg{part}.append(nil)
	if headLen+len(b) > maxFrame {
		t.Errorf("frame of %d bytes", len(b))
	}
	var got raft.AppendEntriesRequest
	if err := decodeBody(b, appendMsg{&got}); err != nil || got.LeaderCommitIndex != 12 {
		t.Errorf("commit index %d, %v, want 12", got.LeaderCommitIndex, err)
	}
	req.Entries[1].Index++
	if _, _, err := firstPart(req, maxAppendBytes); err == nil {
		t.Error("entries with a hole were accepted")
	}
}

// FuzzFrame gives a connection's reader arbitrary bytes: it must end with an error and not crash.
func FuzzFrame(f *testing.F) {
	seed := &conn{wake: make(chan struct{}, 1)}
	seed.enqueue(kindAppend, 1, 2, nil, appendMsg{&raft.AppendEntriesRequest{Term: 1, Entries: []*raft.Log{{Index: 1, Data: []byte("x")}}}})
	seed.enqueue(kindSnapshotChunk, 1, 3, nil, &chunkMsg{stream: 2, data: []byte("chunk")})
	seed.enqueue(kindPosition, 1, 4, nil, &Survey{Lost: "n"})
	seed.enqueue(kindPreVote, 1, 6, nil, preVoteMsg{&raft.RequestPreVoteRequest{Term: 2, LastLogIndex: 3}})
	seed.enqueue(kindSnapshot, 1, 7, nil, snapshotMsg{&raft.InstallSnapshotRequest{Term: 2, Configuration: []byte("c"), Size: 9}})
	seed.enqueue(kindBeat, 0, 8, nil, &beatMsg{{Group: 1, Term: 2}})
	seed.reply(frame{kind: kindVote, group: 1, id: 5}, voteReply{&raft.RequestVoteResponse{Term: 3}}, nil)
	f.Add(seed.queue)
	f.Add([]byte{0xff, 0xff, 0xff, 0xff})
	f.Fuzz(func(t *testing.T, b []byte) {
		c := newConn(said{Reader: bytes.NewReader(b)}, "peer")
		for {
			fr, err := c.read()
			if err != nil {
				return
			}
			for _, m := range []message{
				appendMsg{&raft.AppendEntriesRequest{}}, appendReply{&raft.AppendEntriesResponse{}},
				voteMsg{&raft.RequestVoteRequest{}}, voteReply{&raft.RequestVoteResponse{}},
				preVoteMsg{&raft.RequestPreVoteRequest{}}, preVoteReply{&raft.RequestPreVoteResponse{}},
				snapshotMsg{&raft.InstallSnapshotRequest{}}, snapshotReply{&raft.InstallSnapshotResponse{}},
				&chunkMsg{}, &Survey{}, &Position{}, new(beatMsg), make(beatReply, 2),
			} {
				if decodeBody(fr.body, m) != nil {
					continue
				}
				// A message that was decoded can be encoded and decoded again.
				if err := decodeBody(m.append(nil), m); err != nil {
					t.Errorf("%T: %v", m, err)
				}
			}
		}
	})
}

// said is a connection that reads from a fixed byte slice.
type said struct {
	net.Conn
	*bytes.Reader
}

func (s said) Read(b []byte) (int, error) { return s.Reader.Read(b) }
