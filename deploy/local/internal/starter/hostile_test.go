package starter

import (
	"testing"

	"teahouse/deploy/local/internal/starter/templates/go/rules"
	"teahouse/node/table/hostiletest"
)

// node/shard/scripttest has this test for the other languages.
func TestHostileSeat(t *testing.T) { hostiletest.Run(t, rules.New()) }
