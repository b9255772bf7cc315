package edge

import (
	"fmt"
	"os"
	"syscall"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/edge/handover"
	"teahouse/gateway/edge/handover/handoverpb"
	"teahouse/gateway/front"
	"teahouse/gateway/session/imagepb"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/process/logging"
	"teahouse/pkg/wire/wirepb"
)

func (e *Edge) openRecorder() (err error) {
	log := logging.Config{File: e.cfg.AccessLog, Format: e.cfg.LogFormat}
	if log.File == "-" {
		log.File, log.Out = "", os.Stdout
	}
	e.access, err = access.NewRecorder(e.name, log, e.cfg.Logger)
	if err != nil {
		return fmt.Errorf("edge: --access-log: %w", err)
	}
	return nil
}

// answerNode answers the operator's query that a node relays. It does not block.
func (e *Edge) answerNode(conn *link.Conn, req *linkpb.Request) {
	_ = conn.Respond(req.Id, e.listConnections(req)) // if the link is full or broken, the node reports a missing answer
}

func (e *Edge) listConnections(req *linkpb.Request) *linkpb.Response {
	if req.Method != link.MethodConnections {
		return &linkpb.Response{Code: wirepb.Code_UNKNOWN_METHOD}
	}
	m := new(linkpb.ListConnections)
	if proto.Unmarshal(req.Payload, m) != nil {
		return &linkpb.Response{Code: wirepb.Code_BAD_REQUEST}
	}
	answer := e.access.Recent(m.Player) // read before the open connection, so that one that closes now is not listed twice
	if open := e.hub.Connection(game.PlayerID(m.Player)); open != nil {
		answer.Connections = append(answer.Connections, open)
	}
	door := e.door.Stats()
	answer.Clients, answer.MaxClients = uint32(door.Conns), uint32(door.MaxConns)
	payload, _ := proto.Marshal(answer) // cannot fail, because package access keeps only valid UTF-8
	return &linkpb.Response{Payload: payload}
}

// adopt resumes serving a connection from its descriptor and serialized session, in a hot restart. If that fails, it closes the
// connection and returns false.
func (e *Edge) adopt(fd int, visit *front.Visit, image *imagepb.Session) bool {
	err := e.hub.Adopt(fd, visit, image)
	if err == nil {
		return true
	}
	e.cfg.Logger.Error("hot restart dropped a connection; the client must reconnect", "session", image.GetId(), "err", err)
	cause := access.Cause{Reason: access.Internal, Detail: "dropped in a hot restart"}
	visit.Access().EndSession(cause, access.Session{Player: image.GetCaller().GetPlayer()})
	syscall.Close(fd)
	visit.Leave()
	return false
}

// successor is the process that has taken this one's place. It treats the closing of their channel as the exit of this process.
type successor struct {
	*handover.Next
	reported access.Stats // the counters at the end of the handover, when this process stops serving metrics
}

// closeRecorder runs when all connections have ended. It passes the recent disconnects to the successor, if any.
// Until then this process has answered queries about them itself.
func (e *Edge) closeRecorder() {
	e.access.Close()
	if e.successor == nil {
		return
	}
	m := new(handoverpb.History)
	m.Disconnects, m.Unreported = e.access.Export(e.successor.reported)
	if err := e.successor.SendHistory(m); err != nil {
		e.cfg.Logger.Info("cannot pass the recent disconnects to the new process", "err", err)
	}
}
