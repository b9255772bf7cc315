package operator

import (
	"context"
	"time"

	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
)

// Deed is something that an operator has asked the cluster for.
type Deed struct {
	ID      uint64    `json:"id"` // rises with time
	At      time.Time `json:"at"`
	Who     string    `json:"who"`     // the name in the operator's certificate
	From    string    `json:"from"`    // the address, or who stands behind the certificate, and where
	What    string    `json:"what"`    // as the command is written
	Outcome string    `json:"outcome"` // a code
	Detail  string    `json:"detail"`  // why it was refused
}

// Audit lists what operators have asked for, newest first: at most limit entries (1 to 1000) with ids below before, 0 = from the newest on.
func (l *Links) Audit(ctx context.Context, before uint64, limit int) ([]Deed, error) {
	reply := new(linkpb.AuditReply)
	err := l.Ask(ctx, link.MethodAudit, &linkpb.Audit{Before: before, Limit: uint32(limit)}, reply)
	deeds := []Deed{}
	for _, e := range reply.Entries {
		deeds = append(deeds, Deed{e.Id, time.UnixMilli(e.AtUnixMs).UTC(), e.Who, e.From, e.What, e.Outcome, e.Detail})
	}
	return deeds, err
}

// Note adds what an operator has done to the cluster's processes himself. If nobody leads, it tries again for a few seconds.
func (l *Links) Note(ctx context.Context, done string) error {
	return l.insist(ctx, max(l.Insist, Timeout), link.MethodAudit, &linkpb.Audit{Done: done, Limit: 1}, new(linkpb.AuditReply))
}

type asker struct{}

// As returns a context for what somebody asks for who has no certificate himself: the audit log names him.
func As(ctx context.Context, who string) context.Context {
	return context.WithValue(ctx, asker{}, who)
}

func askerOf(ctx context.Context) string {
	who, _ := ctx.Value(asker{}).(string)
	return who
}
