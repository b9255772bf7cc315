package systest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"sync"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/deploy/cluster"
	"teahouse/node/services/backend"
	"teahouse/pkg/admin"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// venue is a cluster of one node with two backends and a receiver of webhooks.
type venue struct {
	ctx                   context.Context
	state                 cluster.State
	operator, shop, rival admin.Client
	events                sync.Map // the data of each round's last webhook, under two keys: the table id, and the type with the table id
}

func startVenue(t *testing.T, cfg cluster.Config) *venue {
	p, secret := new(venue), filepath.Join(t.TempDir(), "secret")
	must(t, os.WriteFile(secret, []byte("whsec_"+strings.Repeat("AbCd", 11)), 0o600))
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var e struct {
			Type string
			Data map[string]any
		}
		if body, _ := io.ReadAll(r.Body); json.Unmarshal(body, &e) == nil && e.Type != store.HandSettled {
			p.events.Store(e.Data["table"], e.Data)
			p.events.Store(fmt.Sprint(e.Type, " ", e.Data["table"]), e.Data)
		}
	}))
	t.Cleanup(receiver.Close)
	cfg.Nodes, cfg.Backend = 1, backend.Config{WebhookURL: receiver.URL, SecretFile: secret}
	p.ctx, p.state = ready(t, start(t, cfg))
	addr, token, _ := strings.Cut(strings.TrimPrefix(p.state.Dashboard(), "http://"), "/#token=")
	p.operator, p.shop, p.rival = admin.Client{Addr: addr, Token: token}, admin.Client{Addr: addr, Token: "AAAABBBBCCCCDDDD1"}, admin.Client{Addr: addr, Token: "AAAABBBBCCCCDDDD2"}
	tokens := cluster.Keys(p.state.Data).Operators()
	must(t, os.WriteFile(tokens, fmt.Appendf(nil, "%s\nshop %s scope=tables\nrival %s scope=tables\n", contents(tokens), p.shop.Token, p.rival.Token), 0o600))
	return p
}

func (p *venue) guests(t *testing.T, n int) (all []player, ids []string) {
	for range n {
		c, err := client.Dial(p.ctx, client.Config{Addr: p.state.Address})
		must(t, err)
		t.Cleanup(func() { c.Close() })
		all, ids = append(all, player{Client: c}), append(ids, fmt.Sprint(uint64(c.Player())))
	}
	return all, ids
}

func (p *venue) queue(t *testing.T, queue, mode string, players ...player) {
	for _, one := range players {
		_, err := one.Join(p.ctx, &wirepb.JoinRequest{Queue: queue, Mode: mode})
		must(t, err)
	}
}

// room starts a round of the room that the first player opens with first, and that the others enter by its code or by a rematch.
func (p *venue) room(t *testing.T, first proto.Message, players ...player) {
	room := players[0].ask(t, p.ctx, first, wirepb.Code_OK)
	for _, other := range players[1:] {
		if _, rematch := first.(*wirepb.RoomRematchRequest); rematch {
			other.ask(t, p.ctx, proto.Clone(first), wirepb.Code_OK)
		} else {
			other.ask(t, p.ctx, &wirepb.RoomEnterRequest{Code: room.Code}, wirepb.Code_OK)
		}
		other.ask(t, p.ctx, &wirepb.RoomReadyRequest{PlayRevision: room.PlayRevision}, wirepb.Code_OK)
	}
	players[0].ask(t, p.ctx, &wirepb.RoomStartRequest{}, wirepb.Code_OK)
}

// sit attaches the players, and returns their seats and how the table was opened.
func (p *venue) sit(t *testing.T, players ...player) (tables []*client.Table, opened *wirepb.Opened) {
	for _, one := range players {
		id, err := one.WaitMatched(p.ctx)
		must(t, err)
		table, err := one.Attach(p.ctx, id)
		must(t, err)
		first, err := table.Receive(p.ctx)
		must(t, err)
		tables, opened = append(tables, table), first.Event.GetOpened()
	}
	return tables, opened
}

// result waits for the webhook that ends a table's round, checks that a backend's query returns the same data, and returns that.
func (p *venue) result(t *testing.T, table game.TableID) map[string]any {
	var event any
	eventually(t, "the webhook arrives", func() (ok bool) { event, ok = p.events.Load(fmt.Sprint(uint64(table))); return ok })
	read := p.read(t, table)
	if state := read["state"]; state != "ended" {
		t.Errorf("the state is %v", state)
	}
	if delete(read, "state"); !reflect.DeepEqual(read, event) {
		t.Errorf("the backend reads %v, and the webhook has %v", read, event)
	}
	return read
}

func (p *venue) read(t *testing.T, table game.TableID) (read map[string]any) {
	text, err := p.shop.ReadTable(p.ctx, table)
	must(t, errors.Join(err, json.Unmarshal(text, &read)))
	return read
}

func describePolicy(o *wirepb.Opened) string {
	var teams []uint32
	for _, s := range o.GetSeats() {
		teams = append(teams, s.Team)
	}
	return fmt.Sprintf("%s, %d hands, %d+%d+%d ms, teams %v, waits %t", o.GetTitle(), o.GetHands(), o.GetLimits()[0].GetLimitMs(), o.GetReserveMs(), o.GetIncrementMs(), teams, o.GetWaits())
}
