package cluster

import (
	"fmt"
	"strings"
	"testing"
)

func TestGatewayFlagsHaveTheGatewaysSyntax(t *testing.T) {
	err := roleSpec{Data: t.TempDir(), Flags: []string{"--access-log=true"}}.runGateway(t.Context(), nil, nil)
	if !strings.Contains(fmt.Sprint(err), "expected a path") {
		t.Error(err)
	}
}
