package client

import (
	"bytes"
	"fmt"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/delta"
	"teahouse/pkg/wire/wirepb"
)

// expand turns a push into what the gateway would have sent with Config.WholeViews. p may be nil.
func (c *conn) expand(p *wirepb.Push) (err error) {
	switch p.GetCoding() {
	case wirepb.Push_DELTA:
		if p.Payload, err = delta.Patch(c.base, p.Payload, max(budget.Frame, int(c.welcome.GetMaxFrame()))); err != nil {
			return fmt.Errorf("client: push %d: %w: %w", p.Number, game.Errorf(wirepb.Code_BAD_FRAME, "not a view delta"), err)
		}
		fallthrough
	case wirepb.Push_BASE:
		c.base, p.Coding = bytes.Clone(p.Payload), nil
	}
	return nil
}
