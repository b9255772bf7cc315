package cli

import (
	"strings"
	"testing"

	"teahouse/pkg/admin/operator"
)

func TestLevelExplainsMissingGateways(t *testing.T) {
	for want, gateways := range map[bool]map[string]uint32{true: nil, false: {"gateway-1": 13}} {
		var out strings.Builder
		err := printLevel(&out, operator.Level{Gateways: gateways})
		if err != nil || strings.Contains(out.String(), "no gateway is linked") != want {
			t.Errorf("%v: %v\n%s", gateways, err, &out)
		}
	}
}
