package systest

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku/gomokupb"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// buyIn is the number of chips that the webhook receiver debits when a player arrives.
const buyIn = 100

// TestEveryChipIsAccountedFor loses a shard and then restores a database dump, both with open tables in play and the gateway running.
func TestEveryChipIsAccountedFor(t *testing.T) {
	slow(t)
	t.Parallel()
	r := newDumping(t, cluster.Config{Nodes: 4, GiveUpAfter: 3 * time.Second})
	r.must(r.AwaitRest(r.ctx, nil))
	now, err := r.Nodes(r.ctx, nil)
	r.must(err)
	dead, lostShards := doomed(t, now)
	isDoomed := func(c *cashTable) bool { return slices.Contains(lostShards, uint32(c.id.Shard())) }
	var lost, safe []*cashTable
	for len(lost) < 1 || len(safe) < 2 {
		if c := r.openCashTable(); isDoomed(c) {
			lost = append(lost, c)
		} else {
			safe = append(safe, c)
		}
	}
	want := make(map[string]int64) // by player
	for _, c := range []*cashTable{lost[0], safe[0], safe[1]} {
		r.seat(c)
		r.playHand(c)
		c.expect(want, -buyIn, -buyIn)
	}
	won := r.playHand(lost[0])
	r.wantChips(want)

	for _, name := range dead {
		r.stop(name, syscall.SIGKILL)
	}
	for _, shard := range lostShards {
		eventually(t, "a shard that is given up", func() bool {
			_, err := r.Nodes(r.ctx, &linkpb.Nodes{Lost: shard})
			return err == nil
		})
	}
	lost[0].expect(want, 2*won, -2*won)
	r.wantChips(want)
	eventually(t, "the lost table's event", func() bool { return len(r.distinct(store.RoundVoided)) > 0 })
	voided := r.distinct(store.RoundVoided)[0]
	r.mu.Lock()
	if body := string(r.events[voided]); !strings.Contains(body, `"reason":"The table was lost`) {
		t.Errorf("the lost table's event has no reason: %s", body)
	}
	r.mu.Unlock()

	idle, paid := safe[0], safe[1]
	host := r.player("Hal", "")
	challenge, err := host.SendChallenge(r.ctx, &wirepb.ChallengeSendRequest{LinkSeats: 1, Play: &wirepb.RoomPlay{Game: "gomoku", Hands: 1}})
	r.must(err)
	eventually(t, "the challenge's event", func() bool { return len(r.distinct(store.ChallengeCreated)) == 1 })
	eventually(t, "the saved challenge", func() bool { return r.value("SELECT COUNT(*) FROM teahouse.carryover") == "2" })
	dump := r.dump()

	r.playHand(paid)
	late := r.openCashTable()
	r.seat(late)
	r.playHand(late)
	for _, c := range []*cashTable{paid, late} {
		r.must(operate(t, r.state).CancelTable(r.ctx, c.id, ""))
	}
	paid.expect(want, 2*won, -2*won)
	late.expect(want, won, -won)
	r.wantChips(want)
	saved := client.Config{Addr: r.state.Address, Token: host.Token()}
	logsIn := func() bool {
		c, err := client.Dial(r.ctx, saved)
		if err == nil {
			c.Close()
		}
		return err == nil
	}
	host.Close()
	r.admin("ban", fmt.Sprint(uint64(host.Player())))
	eventually(t, "the ban", func() bool { return !logsIn() })

	r.restore(dump, "--undo-all")
	idle.expect(want, won, -won)
	paid.expect(want, won, -won)
	late.expect(want, 0, 0)
	r.wantChips(want)
	eventually(t, "the end of a ban that the dump lacks", logsIn)
	guest := r.player("Gil", "")
	eventually(t, "the challenge that the ban had ended", func() bool {
		_, err := guest.AcceptChallenge(r.ctx, &wirepb.ChallengeRequest{Link: challenge.Link})
		return err == nil
	})
	eventually(t, "its new end", func() bool {
		return r.value(`SELECT COUNT(*) FROM teahouse.webhooks WHERE type = 'challenge.ended' AND data LIKE '%started%Supersedes%'`) == "1"
	})
	// A webhook receiver that ignores restores, and only deduplicates by id, must see one arrival and one departure per player.
	if arrived, left := r.distinct(store.PlayerArrived), r.distinct(store.PlayerLeft); len(arrived) != len(want) || len(left) != len(want) {
		t.Errorf("%d stays have the arrivals %v and the departures %v", len(want), arrived, left)
	}
}

// cashTable is an open gomoku table at which the first of two players wins every hand.
type cashTable struct {
	id      game.TableID
	players []string
	seats   []*client.Table
}

func (c *cashTable) expect(chips map[string]int64, first, second int64) {
	chips[c.players[0]], chips[c.players[1]] = first, second
}

func (r *dumping) openCashTable() *cashTable {
	order := operator.TableOrder{Key: fmt.Sprint(time.Now().UnixNano()), Game: "gomoku", OpenSeats: new(true), Untimed: true}
	made, err := operate(r.T, r.state).OpenTable(r.ctx, order)
	r.must(err)
	return &cashTable{id: made.Table}
}

func (r *dumping) seat(c *cashTable) {
	for range 2 {
		p, err := client.Dial(r.ctx, client.Config{Addr: r.state.Address, OpenTables: true})
		r.must(err)
		r.Cleanup(func() { p.Close() })
		id := fmt.Sprint(uint64(p.Player()))
		_, err = operate(r.T, r.state).SeatPlayer(r.ctx, c.id, operator.Arrival{Key: "buy-in-" + id, Player: id})
		r.must(err)
		table, err := p.Attach(r.ctx, c.id)
		r.must(err)
		c.players, c.seats = append(c.players, id), append(c.seats, table)
	}
}

// playHand plays until a hand is settled, and returns the winner's score.
func (r *dumping) playHand(c *cashTable) (won int64) {
	r.Helper()
	all, ctx := errgroup.WithContext(r.ctx)
	for i, table := range c.seats {
		all.Go(func() error {
			for stones := uint32(0); ; {
				e, err := table.Receive(ctx)
				if err != nil || e.Event.GetHandSettled() != nil {
					return err
				}
				if ended := e.Event.GetHandEnded(); ended != nil && i == 0 {
					won = slices.Max(ended.Scores)
				}
				prompt := e.View.GetPrompt().GetNumber()
				if e.Event.GetPrompt() != nil {
					prompt = e.Number
				}
				if prompt == 0 {
					continue
				}
				at := &gomokupb.Point{X: stones * uint32(i+1), Y: uint32(i)} // the second player leaves gaps
				move, _ := proto.Marshal(&gomokupb.Move{Answer: &gomokupb.Move_Place{Place: at}})
				if _, err := table.Move(ctx, prompt, move); err != nil {
					return err
				}
				stones++
			}
		})
	}
	if r.must(all.Wait()); won == 0 {
		r.Fatal("the hand has no winner")
	}
	return won
}

// wantChips waits until the manual's example webhook receiver shows these net changes of chips, by player.
func (r *dumping) wantChips(want map[string]int64) {
	r.Helper()
	script := fmt.Sprintf("print(json.dumps(dict(stays(events, lambda arrival: %d).values())))", buyIn)
	var got map[string]int64
	defer func() {
		if r.Failed() {
			r.Logf("the receiver has %v, want %v", got, want)
		}
	}()
	eventually(r.T, "the chips", func() bool {
		if r.value("SELECT COUNT(*) FROM teahouse.webhooks WHERE state = 0") != "0" {
			return false
		}
		got = nil
		r.must(json.Unmarshal(r.receive(script), &got))
		return maps.Equal(got, want)
	})
}

// distinct returns the webhook ids of a type.
func (r *dumping) distinct(kind string) (ids []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id, body := range r.events {
		var e struct{ Type string }
		if r.must(json.Unmarshal(body, &e)); e.Type == kind {
			ids = append(ids, id)
		}
	}
	return ids
}

// TestDatabaseBehind puts a backup in place without `database renew`.
func TestDatabaseBehind(t *testing.T) {
	slow(t)
	t.Parallel()
	data := t.TempDir()
	r := newRestoring(t, cluster.Config{Nodes: 1, Data: data})
	file, backup := filepath.Join(data, "teahouse.db"), filepath.Join(t.TempDir(), "copy.db")
	behind := func() string { return r.state.Statuses(r.ctx)["node-1"].DatabaseBehind }
	restart := func(meanwhile func()) {
		r.stop("node-1", syscall.SIGTERM)
		meanwhile()
		r.must(r.Start(r.ctx, "node-1"))
		r.ctx, r.state = ready(t, r.Client)
	}
	r.exec(file, "VACUUM INTO '"+backup+"'")
	r.must(os.Chmod(backup, 0o600))
	r.player("Ada", "a long secret")
	restart(func() {})
	if problem := behind(); problem != "" {
		t.Fatalf("after a restart: %s", problem)
	}
	restart(func() {
		files, _ := filepath.Glob(file + "*")
		for _, name := range files {
			r.must(os.Remove(name))
		}
		r.must(os.Rename(backup, file))
	})
	eventually(t, "the alert", func() bool { return strings.Contains(behind(), "accept-loss") })
	eventually(t, "the line in admin members", func() bool {
		return strings.Contains(r.admin("members"), "the database is behind node-1: this node wrote")
	})
	register := func() error {
		ctx, cancel := context.WithTimeout(r.ctx, time.Second) // the client retries
		defer cancel()
		c, err := client.Dial(ctx, client.Config{Addr: r.state.Address, Name: "Gus", Password: "a long secret", Register: true})
		if err == nil {
			c.Close()
		}
		return err
	}
	refused := func() {
		t.Helper()
		if register() == nil {
			t.Error("a player has registered in the older database")
		}
	}
	refused()
	restart(func() {})
	refused()
	eventually(t, "the alert after a restart", func() bool { return behind() != "" })
	r.node("database", "accept-loss", "--db", "sqlite:"+file)
	eventually(t, "the end of the alert", func() bool { return behind() == "" && !strings.Contains(r.admin("members"), "is behind") })
	r.player("Gus", "a long secret")
}
