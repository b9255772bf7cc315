package operator

import (
	"context"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
)

// Deed is an audit log entry.
type Deed struct {
	ID      uint64    `json:"id"` // rises with time
	At      time.Time `json:"at"`
	Who     string    `json:"who"`     // the name in the operator's certificate
	From    string    `json:"from"`    // the caller's address, or the name and address of the user that it acts for
	What    string    `json:"what"`    // the action, in command-line syntax
	Outcome string    `json:"outcome"` // a result code
	Detail  string    `json:"detail"`  // why it was refused
}

// Audit lists audit log entries, newest first: at most limit (1 to 1000) with IDs below before; 0 = start at the newest.
func (l *Links) Audit(ctx context.Context, before uint64, limit int) ([]Deed, error) {
	reply := new(linkpb.AuditReply)
	err := l.Ask(ctx, link.MethodAudit, &linkpb.Audit{Before: before, Limit: uint32(limit)}, reply)
	deeds := []Deed{}
	for _, e := range reply.Entries {
		deeds = append(deeds, Deed{e.Id, time.UnixMilli(e.AtUnixMs).UTC(), e.Who, e.From, e.What, e.Outcome, e.Detail})
	}
	return deeds, err
}

// Note logs an action that an operator performed directly on the cluster's processes. It retries for a few seconds if there
// is no leader.
func (l *Links) Note(ctx context.Context, done string) error {
	return l.insist(ctx, max(l.Insist, Timeout), link.MethodAudit, &linkpb.Audit{Done: done, Limit: 1}, new(linkpb.AuditReply))
}

type asker struct{}

// As returns a context for calls on behalf of a user without a certificate. who identifies that user in the audit log.
func As(ctx context.Context, who string) context.Context {
	return context.WithValue(ctx, asker{}, who)
}

func askerOf(ctx context.Context) string {
	who, _ := ctx.Value(asker{}).(string)
	return who
}
