package host

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	// deedsKept bounds what is remembered of operators.
	deedsKept = 10_000
	// noteWithin bounds how long an operator's answer waits for its note. A database that is away must not keep a node from being drained.
	noteWithin = 2 * time.Second
)

// audited returns reply, or, if an operator is about to change something, one that notes what has come of it first. What nobody who
// leads has heard is not noted: it is asked again elsewhere.
func (n *node) audited(from string, req *linkpb.Request, reply func(*linkpb.Response)) func(*linkpb.Response) {
	what := order(req)
	if what == "" {
		return reply
	}
	if req.Method == link.MethodVerbose {
		what += " " + n.name
	}
	d := game.Deed{Cluster: n.birth.Cluster, Who: from, From: req.Asker, What: what}
	return func(r *linkpb.Response) {
		if r.Code == wirepb.Code_NOT_LEADER {
			reply(r)
			return
		}
		d.At, d.Outcome, d.Detail = time.Now(), r.Code.String(), r.Detail
		n.log.Info("operator action", "who", d.Who, "from", d.From, "what", d.What, "outcome", d.Outcome)
		err := n.pool.Submit(func() {
			defer reply(r)
			ctx, cancel := context.WithTimeout(context.Background(), noteWithin)
			defer cancel()
			if err := n.store.Note(ctx, d, deedsKept); err != nil {
				n.log.Error("cannot write the audit log; this line is the only record of the action", "error", err)
			}
		})
		if err != nil {
			n.log.Error("cannot write the audit log; this line is the only record of the action", "error", err)
			reply(r)
		}
	}
}

// order says what a request is to change, as the command is written; "" = nothing.
func order(req *linkpb.Request) string {
	read := func(m proto.Message) bool { return proto.Unmarshal(req.Payload, m) == nil }
	switch req.Method {
	case link.MethodNodes:
		m := new(linkpb.Nodes)
		if !read(m) || m.DryRun {
			return ""
		}
		return ordered(m)
	case link.MethodLevel:
		if m := new(linkpb.Level); read(m) && m.Raise != 0 && !m.DryRun {
			return fmt.Sprint("level raise, to ", m.Raise) + option(len(m.Without) > 0, " --without "+strings.Join(m.Without, ","))
		}
	case link.MethodQueues:
		if m := new(linkpb.Queues); read(m) && len(m.File) > 0 && !m.DryRun {
			return fmt.Sprintf("queues set, a file of %d bytes", len(m.File))
		}
	case link.MethodBan:
		if m := new(linkpb.Ban); read(m) {
			return fmt.Sprint(strings.ToLower(m.What.String()), " ", m.Player) +
				option(m.LastsMs > 0, fmt.Sprint(" --for ", time.Duration(m.LastsMs)*time.Millisecond))
		}
	case link.MethodAnnounce:
		if m := new(linkpb.Announcement); read(m) {
			return fmt.Sprintf("announce %q", cmp.Or(m.En, m.Zh))
		}
	case link.MethodMaintain:
		if m := new(linkpb.Maintain); read(m) && (m.InS != nil || m.End) {
			return "maintenance " + option(m.End, "off") + option(!m.End, fmt.Sprintf("on, in %d s", m.GetInS()))
		}
	case link.MethodPlace:
		if m := new(linkpb.Place); read(m) {
			return fmt.Sprintf("place %d, in %.64q", m.Players, m.Queue)
		}
	case link.MethodVerbose:
		if m := new(linkpb.Verbose); read(m) && m.Level != "" {
			return fmt.Sprintf("log-level %.8s --for %v", m.Level, time.Duration(m.LastsMs)*time.Millisecond)
		}
	case link.MethodBoards:
		return "boards rebuild"
	case link.MethodAudit:
		if m := new(linkpb.Audit); read(m) && len(m.Done) <= mostDone {
			return m.Done
		}
	case link.MethodDistrust:
		if m := new(linkpb.Distrust); read(m) {
			return "revoke, the certificate " + m.Certificate.GetSerial()
		}
	}
	return ""
}

// ordered says what is to be changed of the nodes, as the command is written; "" = nothing.
func ordered(m *linkpb.Nodes) string {
	switch {
	case m.Successor != "":
		return fmt.Sprintf("replace %s %s", m.Drain, m.Successor)
	case m.Lost != 0:
		return fmt.Sprint("lost ", m.Lost)
	case m.Transfer != 0:
		return fmt.Sprintf("transfer %d %s", m.Transfer, m.Leader)
	case m.Drain != "":
		return "drain " + m.Drain + option(m.Shrink, " --shrink") + option(m.Dead, " --dead")
	case m.Undrain != "":
		return "undrain " + m.Undrain
	case m.Weigh != "":
		return fmt.Sprintf("weigh %s %d", m.Weigh, m.Weight)
	case m.Hold != nil:
		return "hold " + option(*m.Hold, "on") + option(!*m.Hold, "off")
	case m.Move != nil:
		return "move " + option(m.Move.Shard == 0, "coordinator") + option(m.Move.Shard != 0, fmt.Sprint(m.Move.Shard)) + " " + m.Move.From + " " + m.Move.To
	case m.Voters != nil:
		return "voters " + option(*m.Voters == 0, "auto") + option(*m.Voters != 0, fmt.Sprint(*m.Voters))
	case m.Zone != nil:
		return fmt.Sprintf("zone %s %s", m.Zone.Node, cmp.Or(m.Zone.Name, "none"))
	case m.Retire != 0:
		return fmt.Sprint("retire ", m.Retire)
	case m.Manual != nil:
		return "admission " + option(*m.Manual, "manual") + option(!*m.Manual, "open")
	case m.Admit != "":
		return "admit " + m.Admit
	}
	return ""
}

func option(holds bool, text string) string {
	if holds {
		return text
	}
	return ""
}

const (
	usualDeeds = 100
	mostDone   = 200 // bytes
	mostDeeds  = 1000
)

// audit lists what operators have asked for.
func (n *node) audit(req *linkpb.Request, reply func(*linkpb.Response)) {
	m := new(linkpb.Audit)
	switch err := proto.Unmarshal(req.Payload, m); {
	case err == nil && len(m.Done) > mostDone:
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: fmt.Sprintf("at most %d bytes of what was done", mostDone)})
		return
	case err != nil || m.Limit > mostDeeds:
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: fmt.Sprintf("at most %d entries per request", mostDeeds)})
		return
	case !n.servesCoordinator():
		reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		return
	case m.Limit == 0:
		m.Limit = usualDeeds
	}
	err := n.lookup.answer(reply, func(reply func(*linkpb.Response)) {
		ctx, cancel := context.WithTimeout(context.Background(), noteWithin)
		defer cancel()
		deeds, err := n.store.Noted(ctx, n.birth.Cluster, m.Before, int(m.Limit))
		out := new(linkpb.AuditReply)
		for _, d := range deeds {
			out.Entries = append(out.Entries, &linkpb.AuditEntry{
				Id: d.ID, AtUnixMs: d.At.UnixMilli(), Who: d.Who, From: d.From, What: d.What, Outcome: d.Outcome, Detail: d.Detail,
			})
		}
		payload, encode := proto.Marshal(out)
		if err != nil || encode != nil {
			n.log.Warn("cannot read the audit log", "error", err, "encoding", encode)
			reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "the database is unavailable"})
			return
		}
		reply(&linkpb.Response{Payload: payload})
	})
	if err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: "too many lookups in progress: retry shortly"})
	}
}
