package swarm

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"teahouse/pkg/client"
	"teahouse/pkg/wire/wirepb"
)

// offered checks that the cluster offers the swarm's queue, mode and number of hands, and adopts the mode.
func (s *Swarm) offered(ctx context.Context, c *client.Client) error {
	var list wirepb.ListReply
	if err := c.Repeat(ctx, "queue.list", 0, &wirepb.ListRequest{}, &list); err != nil {
		return err
	}
	var names []string
	for _, q := range list.Queues {
		for i, m := range q.Modes {
			if q.Name == s.cfg.Queue && (m.Name == s.cfg.Mode || s.cfg.Mode == "" && i == 0) {
				if m.OpenEnded && s.cfg.Hands == 1 && len(q.Hands) > 0 { // 1 is the flag's default, so use the mode's own
					s.cfg.Hands = cmp.Or(m.Hands, q.Hands[0])
				}
				if !slices.Contains(q.Hands, s.cfg.Hands) {
					return fmt.Errorf("queue %s offers rounds of %v hands, not %d: use --hands", q.Name, q.Hands, s.cfg.Hands)
				}
				s.mode = m
				s.tableSize.Store(int64(m.Seats))
				return nil
			}
			names = append(names, q.Name+"/"+m.Name)
		}
	}
	return fmt.Errorf("this cluster does not offer %s/%s; it offers %s", s.cfg.Queue, s.cfg.Mode, strings.Join(names, ", "))
}
