package swarm

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"
	"google.golang.org/protobuf/proto"

	"teahouse/bench/audit"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// IgnoreCurrent skips a goroutine pool that the node packages' imports start at init.
func TestMain(m *testing.M) { goleak.VerifyTestMain(m, goleak.IgnoreCurrent()) }

// nothing is a fake, empty database that records which tables were requested.
type nothing struct {
	mu    sync.Mutex
	asked []game.TableID
	some  chan game.TableID
	err   error
}

func (n *nothing) take(_ context.Context, table game.TableID, _ game.PlayerID) (map[uint32]audit.Hand, error) {
	n.mu.Lock()
	n.asked = append(n.asked, table)
	n.mu.Unlock()
	if n.some != nil {
		n.some <- table
	}
	return nil, n.err
}

// played is a seat that has received some bytes.
func played(bytes int) *audit.Seat {
	s := &audit.Seat{Player: 1}
	s.Stream.Event(1, make([]byte, bytes), time.Time{})
	return s
}

// After a short wind-down, thousands of tables have no finished hand. Asking the database about them would only delay the exit.
func TestBookSkipsRecordsOfCutTables(t *testing.T) {
	db := &nothing{}
	b := newBook(db, 1<<20)
	ended, _ := proto.Marshal(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandEnded{HandEnded: &wirepb.HandEnded{Hand: 1, Scores: []int64{0}}}})
	for table, event := range [][]byte{nil, ended} {
		seat := &audit.Seat{Player: 1, Cut: time.Unix(1, 0)}
		seat.Stream.Event(1, event, time.Time{})
		b.left(game.TableID(table), seat, 1, playedOut)
	}
	b.finish()
	b.start(t.Context(), 1).Wait()
	if len(db.asked) != 1 || db.asked[0] != 1 || b.result.HandsUnfinished < 2 {
		t.Errorf("asked for tables %v: %+v", db.asked, b.result)
	}
}

func TestBookWaitsForTheEnd(t *testing.T) {
	db := &nothing{}
	b := newBook(db, 1<<20)
	done := b.start(t.Context(), 2)
	for table := range game.TableID(3) {
		for range 4 {
			b.left(table+1, played(10), 4, playedOut)
		}
	}
	b.left(9, played(10), 4, playedOut) // the others never left
	db.mu.Lock()
	if len(db.asked) > 0 {
		t.Error("audited while it played")
	}
	db.mu.Unlock()
	b.finish()
	b.finish()
	done.Wait()
	if len(db.asked) != 4 || b.size != 0 || len(b.open) != 0 {
		t.Errorf("audited %v, %d bytes left", db.asked, b.size)
	}
	if b.result.HandsUnfinished != 4 {
		t.Errorf("%+v", b.result)
	}
}

// When the recorded messages exceed the size limit, the oldest tables are audited at once, and players pause when
// that is not enough.
func TestBookIsBounded(t *testing.T) {
	db := &nothing{some: make(chan game.TableID)}
	b := newBook(db, 2000)
	b.left(1, played(1000), 1, playedOut)
	b.left(2, played(1000), 1, playedOut)
	b.left(3, played(1000), 1, playedOut)
	b.left(4, played(2000), 1, playedOut)
	if !b.full() {
		t.Error("twice the bound, and players may go on")
	}
	done := b.start(t.Context(), 1)
	for _, want := range []game.TableID{1, 2, 3} {
		if got := <-db.some; got != want {
			t.Errorf("audited table %v before %v", got, want)
		}
	}
	b.finish()
	<-db.some
	done.Wait()
	if b.full() || b.size != 0 {
		t.Errorf("%d bytes left", b.size)
	}
}

func TestBookEndsWithContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	b := newBook(&nothing{}, 1<<20)
	done := b.start(ctx, 2)
	cancel()
	done.Wait()
}

// Without a database, the audit ends in bounded time and counts every table that it skipped.
func TestBookKeepsTheError(t *testing.T) {
	for _, tables := range []int{1, 1000} {
		synctest.Test(t, func(t *testing.T) {
			broken, began := errors.New("broken"), time.Now()
			db := &nothing{err: broken}
			b := newBook(db, 1<<20)
			for id := range game.TableID(tables) {
				b.left(id, played(1), 1, playedOut)
			}
			b.finish()
			b.start(t.Context(), 2).Wait()
			if !errors.Is(b.err, broken) || b.skipped != tables || time.Since(began) > time.Minute {
				t.Errorf("%d of %d tables skipped after %v: %v", b.skipped, tables, time.Since(began), b.err)
			}
			if tables == 1 && len(db.asked) != maxAttempts {
				t.Errorf("%d attempts, want %d", len(db.asked), maxAttempts)
			}
		})
	}
}

// A long run holds only its recent tables, and a database outage loses none.
func TestBookOvernight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const minutes = 12 * 60
		db := &nothing{}
		b := newBook(db, 1<<30)
		done, most := b.start(t.Context(), 2), 0
		for minute := range game.TableID(minutes) {
			if db.err = nil; minute/5 == 20 {
				db.err = errors.New("down")
			}
			b.left(minute, played(1), 1, playedOut)
			time.Sleep(time.Minute)
			synctest.Wait()
			most = max(most, len(b.queue))
		}
		b.finish()
		done.Wait()
		if most > 15 || b.err != nil || b.result.HandsUnfinished != minutes {
			t.Errorf("up to %d tables waited, %d were audited: %v", most, b.result.HandsUnfinished, b.err)
		}
	})
}

// What archive.hand gave a player must be what the database has.
func TestSampleIsCompared(t *testing.T) {
	for given, want := range map[string]int{"": 1, "something": 2} {
		b := newBook(&nothing{}, 1<<20)
		b.sample(1, 1, 1, []byte(given))
		b.left(1, played(1), 1, playedOut)
		b.finish()
		b.start(t.Context(), 1).Wait()
		// The single event from played is not a valid message, so it counts as wrong too.
		if got := b.result.EventsWrong; got != want {
			t.Errorf("%q: %d events wrong: %q", given, got, b.result.Notes)
		}
	}
}

func TestSeatNotesItsTableOnly(t *testing.T) {
	s := &seat{table: 5}
	s.note(&wirepb.Push{Kind: wirepb.Push_EVENT, Table: 5, Number: 1, Payload: []byte("a")}, time.Time{})
	size := s.Stream.Size()
	s.note(&wirepb.Push{Kind: wirepb.Push_EVENT, Table: 6, Number: 2, Payload: make([]byte, 1000)}, time.Time{})
	s.note(&wirepb.Push{Kind: wirepb.Push_NOTICE, Table: 5, Payload: make([]byte, 1000)}, time.Time{})
	if s.Stream.Size() != size {
		t.Error("it noted what is not its own")
	}
	s.note(&wirepb.Push{Kind: wirepb.Push_EVENT, Table: 5, Number: 2, Payload: make([]byte, 1000)}, time.Time{})
	if s.Stream.Size() <= size {
		t.Error("it did not note its own")
	}
}
