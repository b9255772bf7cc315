package host

import (
	"testing"

	"teahouse/node/internal/membership"
	"teahouse/node/login"
	"teahouse/node/rank"
)

// A node with a missing or duplicate handler does not start.
func TestEveryMethodHasOneHandler(t *testing.T) {
	n := &node{boards: new(rank.Service), accounts: new(login.Service), cached: new(cached), member: new(membership.Node)}
	if err := n.makeServices(nil, nil); err != nil {
		t.Error(err)
	}
}
