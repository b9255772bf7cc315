package operator

import (
	"context"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
)

// Retention describes the data that expires from the database.
type Retention struct {
	Kinds []Kept    `json:"kinds"`
	Last  time.Time `json:"last"` // when the current leader last finished a full pass; zero = not yet
	// Counting reports that the Kept.Due counts are incomplete. The leader resumes counting if the request is repeated at once.
	Counting bool `json:"counting,omitempty"`
}

// Kept is the retention of one kind of data.
type Kept struct {
	What string `json:"what"`
	Days uint32 `json:"days"` // retention period; 0 = until the item expires
	Gone uint64 `json:"gone"` // items deleted by the current leader's process
	Due  uint64 `json:"due"`  // items that would be deleted now; counted only on request
	More bool   `json:"more"` // Due is incomplete
}

// Retention returns the retention periods and counts. With due, it also counts what would be deleted now.
func (l *Links) Retention(ctx context.Context, due bool) (Retention, error) {
	reply := new(linkpb.OldReply)
	err := l.Ask(ctx, link.MethodOld, &linkpb.Old{Due: due}, reply)
	r := Retention{Kinds: []Kept{}, Counting: reply.Counting}
	if reply.LastUnix != 0 {
		r.Last = time.Unix(reply.LastUnix, 0).UTC()
	}
	for _, k := range reply.Kinds {
		r.Kinds = append(r.Kinds, Kept{k.What, k.Days, k.Gone, k.Due, k.More})
	}
	return r, err
}
