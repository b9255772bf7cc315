package upstream

import (
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// Signals gets the messages about signals from the leaders of tables, in order with the pushes and under the rules of Sink.
type Signals interface {
	// Signal must not keep the message.
	Signal(*linkpb.Signal)
	SignalNotice(*linkpb.SignalNotice)
}

// leader returns the node that leads a table's shard, or "". It takes no lock.
func (u *Upstream) leader(table uint64) string {
	return u.routes.Load().Leader(game.TableID(table).Shard()).Node
}

// Signal sends a signal to its table's leader. It returns false if there is none, or its link has no room to spare. It runs no callback.
func (u *Upstream) Signal(m *linkpb.Signal) bool {
	conn := u.pool.Conn(u.leader(m.Table))
	if conn == nil {
		return false
	}
	u.inbox.holdLink(conn)
	return conn.SendSignal(m) == nil
}

// SignalsMissed tells a table's leader about a slow listener, if it can. It runs no callback.
func (u *Upstream) SignalsMissed(m *linkpb.SignalNotice) {
	if conn := u.pool.Conn(u.leader(m.Table)); conn != nil {
		_ = conn.SendSignalNotice(m) // the gateway's metrics have counted the signals
	}
}

// fromLeader reports whether a message about a table's signals counts. A deposed leader may not know the table's audiences.
func (u *Upstream) fromLeader(conn *link.Conn, table uint64) bool {
	u.deliver(conn)
	return u.cfg.Signals != nil && u.leader(table) == conn.Peer().Name
}

func (u *Upstream) signalled(conn *link.Conn, m *linkpb.Signal) {
	if u.fromLeader(conn, m.Table) {
		u.cfg.Signals.Signal(m)
	}
}

func (u *Upstream) signalNoticed(conn *link.Conn, m *linkpb.SignalNotice) {
	if u.fromLeader(conn, m.Table) {
		u.cfg.Signals.SignalNotice(m)
	}
}
