package admin

import (
	"context"
	"errors"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestKickRevokesIDTokensFirst(t *testing.T) {
	for want, failure := range map[wirepb.Code]error{wirepb.Code_OK: nil, wirepb.Code_OUTCOME_UNKNOWN: errors.New("database down")} {
		f, first := &fake{leads: true}, false
		s := f.service(t)
		s.cfg.RevokeIDTokens = func(_ context.Context, player game.PlayerID) error {
			first = player == 7 && f.ended == 0
			return failure
		}
		payload, _ := proto.Marshal(&linkpb.Ban{Player: 7, What: linkpb.Ban_KICK})
		answer := make(chan *linkpb.Response, 1)
		s.Methods()[link.MethodBan]("operator", &linkpb.Request{Payload: payload}, func(r *linkpb.Response) { answer <- r })
		if r := <-answer; r.Code != want || !first || f.ended != 1 {
			t.Errorf("got %v, want %v; tokens revoked first: %t; logins revoked %d times", r, want, first, f.ended)
		}
	}
}
