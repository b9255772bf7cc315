// Command studio is a node with a custom RPC written in Go. Package backend beside it is the studio's HTTP server, and
// main_test.go runs both with an OIDC provider. deploy/docs/en/guides/backend.md is the guide.
package main

import (
	"context"
	"fmt"

	"teahouse/deploy/cluster"
	"teahouse/node/app"
	"teahouse/node/program"
)

type greeting struct {
	Word string `json:"word"`
}

var rpcs = app.Handlers{
	"app.greet": app.Func(func(_ context.Context, caller app.Caller, in greeting) (string, error) {
		if in.Word == "" {
			return "", app.Refuse("say something first")
		}
		return fmt.Sprintf("%s, player %d", in.Word, caller.Player), nil
	}),
}

func main() { cluster.MainWith(program.CommandWith(rpcs), rpcs) }
