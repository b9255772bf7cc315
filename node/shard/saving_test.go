package shard

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/storetest"
	"teahouse/pkg/wire/wirepb"
)

// mailroom is two replicas with a database of matches. It records their external effects, in order.
type mailroom struct {
	*rollout
	db *storetest.Matches

	lock    sync.Mutex
	refuse  func(context.Context, store.Checkpoint) error
	steps   []string
	batches []int
	notices []string
}

type mailroomStore struct {
	*fakeResults
	*storetest.Matches
	m *mailroom
}

func (m *mailroom) note(step string) {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.steps = append(m.steps, step)
}

func (s mailroomStore) SaveMatches(ctx context.Context, cluster string, all []store.Checkpoint, turns []store.Turn) ([]game.TableID, error) {
	s.m.lock.Lock()
	refuse := s.m.refuse
	s.m.batches = append(s.m.batches, len(all))
	s.m.lock.Unlock()
	for _, c := range all {
		if refuse != nil {
			if err := refuse(ctx, c); err != nil {
				return nil, err
			}
		}
	}
	s.m.note("save")
	return s.Matches.SaveMatches(ctx, cluster, all, turns)
}

func (s mailroomStore) FinishMatch(ctx context.Context, cluster string, r store.MatchResult) error {
	s.m.note("finish")
	return s.Matches.FinishMatch(ctx, cluster, r)
}

func (s mailroomStore) Settle(ctx context.Context, r store.HandResult) error {
	s.m.note("settle")
	return s.fakeResults.Settle(ctx, r)
}

func (s mailroomStore) VoidRound(ctx context.Context, r store.VoidedRound) error {
	s.m.note("void")
	return s.fakeResults.VoidRound(ctx, r)
}

func inMailroom(t *testing.T, g game.Game, test func(*testing.T, *mailroom)) {
	synctest.Test(t, func(t *testing.T) {
		m := &mailroom{db: storetest.NewMatches()}
		m.rollout = &rollout{cluster: newCluster(t, 2, func(cfg *Config) {
			store := mailroomStore{cfg.Results.(*fakeResults), m.db, m}
			cfg.Games, cfg.Results, cfg.Checkpoints = map[string]game.Game{"tiny": g}, store, store
			cfg.Ended = func(context.Context, *linkpb.TableEnded) error { m.note("ended"); return nil }
			cfg.Tell = func(player game.PlayerID, n *wirepb.Notice) {
				m.lock.Lock()
				defer m.lock.Unlock()
				if n.GetMatchNews().GetDrawOffered() {
					m.notices = append(m.notices, fmt.Sprint(player, " DRAW"))
				}
			}
			cfg.Notify = func(player game.PlayerID, news *wirepb.MatchChanged) {
				m.lock.Lock()
				defer m.lock.Unlock()
				m.notices = append(m.notices, fmt.Sprint(player, " ", news.GetKind()))
			}
		})}
		defer m.close()
		m.lead(0)
		test(t, m)
	})
}

// begin starts a match of the players 10*seq and 10*seq+1.
func (m *mailroom) begin(seq uint64, hands uint32) {
	spec := matchSpec(seq, 0, 10*seq, 10*seq+1)
	spec.Queue, spec.Hands = "bench", hands
	m.create(spec, false)
}

func (m *mailroom) failSaves(refuse func(context.Context, store.Checkpoint) error) {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.refuse = refuse
}

func (m *mailroom) forgetSteps() {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.steps = nil
}

func hang(ctx context.Context, _ store.Checkpoint) error {
	<-ctx.Done()
	return ctx.Err()
}

// expect waits, and then compares and clears a record.
func (m *mailroom) expect(wait time.Duration, record *[]string, want string) {
	m.t.Helper()
	time.Sleep(wait)
	synctest.Wait()
	m.lock.Lock()
	defer m.lock.Unlock()
	if got := strings.Join(*record, ", "); got != want {
		m.t.Fatalf("got %q, want %q", got, want)
	}
	*record = nil
}

func (m *mailroom) turnsOf() (players []game.PlayerID) {
	for _, turn := range m.db.Turns() {
		players = append(players, turn.Player)
	}
	return players
}

func (m *mailroom) listed(player, seq uint64) *wirepb.Match {
	m.t.Helper()
	r := m.call(link.MethodReadMatches, 0, 0, 0, &linkpb.ReadMatches{Player: player, Tables: []uint64{uint64(tableID(seq)), uint64(tableID(999))}})
	m.want(r, wirepb.Code_OK)
	var reply linkpb.ReadMatchesReply
	if err := proto.Unmarshal(r.GetPayload(), &reply); err != nil || len(reply.Matches) > 1 {
		m.t.Fatal(&reply, err)
	}
	return append(reply.Matches, nil)[0]
}

func about(got, want time.Time) bool { return got.Sub(want).Abs() < 2*time.Second }

func TestMatchIsSavedBeforeItIsSettled(t *testing.T) {
	inMailroom(t, firstRelease(), func(t *testing.T, m *mailroom) {
		deadline := time.Now().Add(game.DefaultCorrespondenceTurn)
		m.begin(1, 1)
		m.expect(3*time.Second, &m.notices, "10 YOUR_TURN")
		if turns := m.db.Turns(); len(turns) != 1 || turns[0].Match != tableID(1) || !about(turns[0].Deadline, deadline) {
			t.Fatalf("the first turn is %+v", turns)
		}
		m.forgetSteps()
		m.view(1, 0)
		m.lead(1)
		m.expect(time.Hour+17*time.Second, &m.steps, "") // nothing has changed
		own, other := m.listed(10, 1), m.listed(11, 1)
		if !own.GetYourTurn() || other.GetYourTurn() || other.GetSeat() != 1 || !slices.Equal(other.GetTurn(), []uint32{0}) || m.listed(12, 1) != nil ||
			!about(time.UnixMilli(own.GetDeadlineUnixMs()), deadline) || other.GetDeadlineUnixMs() != own.GetDeadlineUnixMs() {
			t.Errorf("the players see %v and %v", own, other)
		}

		m.play(1, 3)
		m.expect(2*time.Second, &m.steps, "save") // one save for three moves within a second
		m.play(1, 1)
		m.expect(0, &m.steps, "save, settle, finish, ended")
		m.expect(0, &m.notices, "11 YOUR_TURN, 10 YOUR_TURN, 11 YOUR_TURN, 10 FINISHED, 11 FINISHED")
		if got := m.turnsOf(); !slices.Equal(got, []game.PlayerID{10, 11, 10, 11}) {
			t.Errorf("the backend hears of %v", got)
		}
		var summary wirepb.Match
		r, err := m.db.UnseenMatch(t.Context(), 11, tableID(1))
		if errors.Join(err, proto.Unmarshal(r.Summary, &summary)) != nil || summary.State != wirepb.Match_FINISHED || !slices.Equal(summary.Places, []uint32{1, 2}) {
			t.Errorf("the result is %v, %v", &summary, err)
		}
		m.equal()
	})
}

// A hand is not settled before a checkpoint includes it: after a restore from an earlier checkpoint, it could end differently.
func TestEarlierCheckpointDoesNotSettleALaterHand(t *testing.T) {
	inMailroom(t, firstRelease(), func(t *testing.T, m *mailroom) {
		m.begin(1, 3)
		time.Sleep(3 * time.Second)
		m.play(1, 3)
		time.Sleep(3 * time.Second)
		m.forgetSteps()

		// The second hand ends while the checkpoint with the first is being written. No later checkpoint is stored.
		release := make(chan struct{})
		m.failSaves(func(context.Context, store.Checkpoint) error { <-release; return nil })
		m.play(1, 1)
		m.failSaves(hang)
		time.Sleep(10 * time.Second)
		m.play(1, 4)
		close(release)
		m.expect(time.Minute, &m.steps, "save, settle")

		m.failSaves(nil)
		time.Sleep(time.Minute)
		if got := len(m.results.all()); got != 2 {
			t.Errorf("%d hands are settled once the database is back, want 2", got)
		}
	})
}

func TestVoidedMatchIsSavedFirst(t *testing.T) {
	inMailroom(t, firstRelease(), func(t *testing.T, m *mailroom) {
		m.begin(1, 1)
		time.Sleep(3 * time.Second)
		m.forgetSteps()
		m.want(m.call(link.MethodAbort, tableID(1), 0, 0, &linkpb.EndTable{Reason: "cancelled"}), wirepb.Code_OK)
		m.expect(time.Minute, &m.steps, "save, void, finish, ended")
		var summary wirepb.Match
		r, err := m.db.UnseenMatch(t.Context(), 10, tableID(1))
		if errors.Join(err, proto.Unmarshal(r.Summary, &summary)) != nil || summary.Ending != wirepb.Ending_ENDING_VOIDED || summary.Reason != "cancelled" || summary.Places != nil {
			t.Errorf("the result is %v, %v", &summary, err)
		}
	})
}

func TestSavingCatchesUpAfterAnOutage(t *testing.T) {
	inMailroom(t, firstRelease(), func(t *testing.T, m *mailroom) {
		m.failSaves(hang)
		began := time.Now()
		m.begin(1, 2)
		time.Sleep(3 * time.Second)
		m.play(1, 6)
		m.open(2, 1, 1, ``)
		time.Sleep(3 * time.Second)
		m.play(2, 4)
		m.expect(0, &m.steps, "settle, ended") // both steps belong to the live table
		m.lead(1)
		m.expect(10*time.Minute, &m.steps, "")
		if st := m.shards[1].Status(); st.Unsaved != 1 || !about(began.Add(st.OldestUnsaved), time.Now()) {
			t.Errorf("the new leader reports %+v", st)
		}
		m.lead(0) // the match is asleep, and only its unsaved changes need this leader
		m.failSaves(nil)
		time.Sleep(time.Minute)
		if got, st := m.turnsOf(), m.shards[1].Status(); len(got) != 7 || len(m.results.all()) != 2 || st.Unsaved != 0 || st.OldestUnsaved != 0 {
			t.Errorf("turns of %v, %d hands, %+v", got, len(m.results.all()), st)
		}
		m.equal()
	})
}

func TestRefusedCheckpointDoesNotBlockOthers(t *testing.T) {
	inMailroom(t, firstRelease(), func(t *testing.T, m *mailroom) {
		m.failSaves(func(_ context.Context, c store.Checkpoint) error {
			if c.Match == tableID(3) {
				return errors.New("refused")
			}
			return nil
		})
		for seq := range uint64(300) {
			m.begin(seq+1, 1)
		}
		time.Sleep(10 * time.Second)
		m.lead(1)
		time.Sleep(10 * time.Second)
		if st := m.shards[0].Status(); st.Unsaved != 1 || len(m.db.Turns()) != 299 {
			t.Errorf("%d turns, %+v", len(m.db.Turns()), st)
		}
		m.failSaves(nil)
		time.Sleep(10 * time.Second)
		synctest.Wait()
		if st := m.shards[0].Status(); st.Unsaved != 0 || slices.Max(m.batches) != saveAtOnce || len(m.batches) > 100 {
			t.Errorf("transactions of %v, %+v", m.batches, st)
		}
	})
}

func TestRestoredTableSupersedesTheLostOne(t *testing.T) {
	inMailroom(t, firstRelease(), func(t *testing.T, m *mailroom) {
		m.begin(1, 1)
		time.Sleep(3 * time.Second)
		m.play(1, 1)
		m.expect(time.Hour, &m.notices, "10 YOUR_TURN, 11 YOUR_TURN")
		saved, err := m.db.Checkpoint(t.Context(), "c", tableID(1))
		spec := new(linkpb.CreateTable)
		if err := errors.Join(err, proto.Unmarshal(saved.Spec, spec)); err != nil {
			t.Fatal(err)
		}
		spec.Table = uint64(tableID(2))
		create := &tablepb.Command{Table: spec.Table, Body: &tablepb.Command_Create{Create: &tablepb.Create{Spec: spec, Checkpoint: saved.State}}}
		if err := m.shards[0].propose(create, new(linkpb.Request), func(*linkpb.Response) {}); err != nil {
			t.Fatal(err)
		}
		m.expect(3*time.Second, &m.notices, "11 YOUR_TURN")
		turns := m.db.Turns()
		if last := turns[len(turns)-1]; len(turns) != 3 || last.Match != tableID(1) || last.Table != tableID(2) || last.Player != 11 {
			t.Errorf("turns %+v", turns)
		}
		m.play(1, 3) // at the lost table, which must not settle its hand
		if time.Sleep(time.Hour); len(m.results.all()) > 0 || len(m.db.Turns()) != 3 {
			t.Errorf("results %v, turns %v", m.results.all(), m.db.Turns())
		}
	})
}
