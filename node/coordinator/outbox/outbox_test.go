package outbox

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

func TestCreationsAreSentInOrderWithoutWaitingForAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var order []uint64
		c := New(func(_ context.Context, _ game.GroupID, _ string, table uint64, _, _ proto.Message, sent func()) error {
			seq := game.TableID(table).Seq()
			time.Sleep(time.Duration(10-seq) * time.Millisecond)
			if seq == 3 {
				return errors.New("not sent")
			}
			order = append(order, seq)
			sent()
			time.Sleep(time.Second)
			return nil
		})
		began := time.Now()
		var all sync.WaitGroup
		for seq := uint64(1); seq <= 5; seq++ {
			all.Add(1)
			c.Create(t.Context(), &linkpb.CreateTable{Table: uint64(game.MakeTableID(1, seq))}, func(*linkpb.CreateTableReply, error) { all.Done() })
		}
		all.Wait()
		if took := time.Since(began); !slices.Equal(order, []uint64{1, 2, 4, 5}) || took >= 2*time.Second {
			t.Errorf("sent %v in %v", order, took)
		}
	})
}
