//go:build long

package systest

import (
	"database/sql"
	"flag"
	"fmt"
	"io"
	"maps"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/bench/load/swarm"
	"teahouse/node/storage/retention"
	"teahouse/pkg/game"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

var agedHands = flag.Int("aged-hands", 1_000_000, "hands in the larger database of TestAgedDatabase; the smaller has 100,000")

const (
	fewerHands = 100_000 // enough to fill every batch
	roundTrip  = 10 * time.Millisecond
	// fewRows is what any statement may examine. Timing decides how full a batch of settlements or leaderboard updates is.
	fewRows = 500
)

// TestAgedDatabase operates a cluster on a distant MariaDB that is over a year old, at two sizes. All work must finish, and no
// statement may examine more than twice as many rows at the larger size.
func TestAgedDatabase(t *testing.T) {
	if *agedHands < 3*fewerHands {
		t.Fatalf("-aged-hands must be at least %d", 3*fewerHands)
	}
	release := t.TempDir()
	lastRelease(t).build(t, release, "./deploy/local")
	var examined []map[string]examination
	for _, hands := range []int{fewerHands, *agedHands} {
		if !t.Run(fmt.Sprint(hands), func(t *testing.T) { examined = append(examined, operateAged(t, release, hands)) }) {
			return
		}
	}
	small, large := examined[0], examined[1]
	for _, form := range slices.Sorted(maps.Keys(large)) {
		report := t.Logf
		if large[form].rows > max(2*small[form].rows, fewRows) {
			report = t.Errorf
		}
		if large[form].rows > fewRows {
			report("%6d and %6d rows: %.240s", small[form].rows, large[form].rows, large[form].statement)
		}
	}
	if len(large) < 50 {
		t.Errorf("the server has logged only %d forms of statements", len(large))
	}
}

// aged is a cluster with its database.
type aged struct {
	*restoring
	root    *sql.DB          // near, and not measured
	store   *gormstore.Store // as far away as the nodes' stores
	veteran game.PlayerID
}

// operateAged runs all work at one size, and returns the most expensive statement of each form.
func operateAged(t *testing.T, release string, hands int) map[string]examination {
	server, err := daemon.StartMariaDB(t.Context(), t.TempDir())
	must(t, err)
	t.Cleanup(server.Stop)
	must(t, server.Exec(t.Context(), "CREATE DATABASE aged", "CREATE USER node@localhost", "GRANT ALL ON aged.* TO node@localhost",
		"SET GLOBAL innodb_buffer_pool_size = 1 << 30, innodb_flush_log_at_trx_commit = 0",
		"SET GLOBAL log_output = 'TABLE', long_query_time = 0, min_examined_row_limit = 1, slow_query_log = 1"))
	a := &aged{restoring: &restoring{T: t}}
	a.root, err = sql.Open("mysql", "root@unix("+server.Socket()+")/aged?multiStatements=true")
	must(t, err)
	defer a.root.Close()
	dsn, dir := "mysql:node@tcp("+distant(t, server.Socket())+")/aged", t.TempDir()
	must(t, os.Link(filepath.Join(release, "local"), filepath.Join(dir, "local")))
	var stateFile string
	a.Client, stateFile = startEarlierBuild(t, dir, "--nodes", "3", "--db", dsn)
	_, a.state = ready(t, a.Client)
	a.ctx = t.Context()
	veteran := a.player("Veteran", "a long secret")
	a.veteran = veteran.Player()
	veteran.Close()
	a.step("aging", func() {
		a.run(fmt.Sprintf("SET @hands = %d, @veteran = %d;\n%s", hands, a.veteran, contents("testdata/aged.sql")))
		a.run("TRUNCATE mysql.slow_log") // until now, the server had the statistics of empty tables
	})

	crowd := startSwarm(t, swarm.Config{State: stateFile, Players: 16, Pace: 30 * time.Millisecond})
	a.step("the upgrade", func() {
		this, err := os.Executable()
		must(t, err)
		must(t, a.Upgrade(a.ctx, this, func(string) {}))
		_, a.state = ready(t, a.Client)
	})
	a.store, err = gormstore.Open(a.ctx, gormstore.Config{DSN: dsn})
	must(t, err)
	defer a.store.Close()
	a.run("INSERT INTO mutes SELECT player, 9000000000000 FROM accounts WHERE name LIKE 'Member%'")
	a.step("the moderators' commands", a.moderate)
	a.step("packing", func() { a.pack(hands) })
	a.step("the audit", func() { crowd.audited(t) })
	a.step("retention", a.expire)
	return a.examinations()
}

func (a *aged) step(name string, f func()) {
	a.Helper()
	began := time.Now()
	f()
	a.Logf("%s took %v", name, time.Since(began).Round(time.Second))
}

func (a *aged) run(statements string) {
	a.Helper()
	_, err := a.root.ExecContext(a.ctx, statements)
	a.must(err)
}

func (a *aged) number(query string, args ...any) (n int) {
	a.Helper()
	a.must(a.root.QueryRowContext(a.ctx, query, args...).Scan(&n))
	return n
}

// moderate runs the moderators' commands on the veteran. Each must succeed at the first try.
func (a *aged) moderate() {
	id := fmt.Sprint(uint64(a.veteran))
	for before, pages := game.TableID(0), 0; pages < 2; pages++ { // the first page, and one from the middle
		page, err := a.store.Matches.PastMatches(a.ctx, a.veteran, before, 20)
		if err != nil || len(page) != 20 {
			a.Fatalf("%d finished matches, %v", len(page), err)
		}
		before = game.TableID(a.number("SELECT MIN(match_id) + COUNT(*) DIV 2 * 2 FROM match_seats WHERE player = ?", id))
	}
	for _, command := range [][2]string{
		{"search Member", "Member1"}, {"search guest-", "guest-10"}, {"search Veteran", id}, {"player " + id, "Veteran"}, {"reports", "slow"},
		{"messages", "good game"}, {"clips", ""}, {"announcements", ""}, {"mute " + id, ""}, {"unmute " + id, ""}, {"kick " + id, ""},
	} {
		if out := a.admin(strings.Fields(command[0])...); !strings.Contains(out, command[1]) {
			a.Errorf("admin %s lacks %q:\n%s", command[0], command[1], out)
		}
	}
	takeDown := func(command string, remains ...string) {
		a.step("admin "+command, func() { a.admin(strings.Fields(command)...) })
		eventually(a.T, "the end of "+command, func() bool { return a.number("SELECT COUNT(*) FROM cleanups") == 0 })
		for _, rows := range remains {
			if n := a.number("SELECT COUNT(*) FROM " + rows); n > 0 {
				a.Errorf("admin %s has left %d rows of %s", command, n, rows)
			}
		}
	}
	own := " WHERE player = " + id
	takeDown("remove-name "+id, "scores"+own+" AND name = 'Veteran'", "chat_lines"+own+" AND name = 'Veteran'", "match_seats"+own+" AND name = 'Veteran'")
	takeDown("remove-messages "+id, "chat_lines"+own)
	takeDown("ban " + id)
	takeDown("delete-account "+id, "scores"+own+" AND name LIKE 'player-%'", "match_seats"+own+" AND name LIKE 'player-%'", "chat_reports WHERE around LIKE '%Veteran%'")
}

// pack waits for the nodes to pack the waiting records, and then lists the packs as their daily reconciliation does.
func (a *aged) pack(hands int) {
	eventually(a.T, "the packs", func() bool {
		return a.number("SELECT COUNT(*) FROM archives WHERE pack = 0 AND settlement_id <= ?", hands) == 0
	})
	listed := 0
	for after := [32]byte{}; ; {
		page, err := a.store.Packs.Packs(a.ctx, after, 500)
		a.must(err)
		if len(page) == 0 {
			break
		}
		listed, after = listed+len(page), page[len(page)-1].Object
	}
	if want := a.number("SELECT COUNT(*) FROM packs"); listed != want {
		a.Errorf("%d of %d packs are listed", listed, want)
	}
}

// expire runs the batches of a retention pass. A node would wait ten minutes for its first pass, and rest for nine tenths of it.
func (a *aged) expire() {
	keeper, err := retention.New(retention.Config{Store: a.store.Retention, Leads: func() (uint64, bool) { return 0, false }, Known: func(game.PlayerID) bool { return false }})
	a.must(err)
	kinds, err := keeper.Kept(a.ctx)
	a.must(err)
	gone := make(map[string]int64)
	for _, kind := range kinds {
		days := kind.Days
		if kind.What == store.OldVisits || kind.What == store.OldLogins { // these have their own lifetimes
			days = 32
		}
		for out := (store.Expired{More: true}); out.More; gone[kind.What] += out.Gone {
			term := uint64(a.number("SELECT term FROM retention"))
			out, err = a.store.Retention.Expire(a.ctx, store.Expiry{What: kind.What, Before: time.Now().AddDate(0, 0, -days), After: out.After, Limit: 200, Term: term})
			a.must(err)
		}
	}
	for _, what := range []string{
		store.OldArchives, store.OldHands, store.OldDays, store.OldVisits, store.OldRevocations, store.OldGuests, store.OldLogins, store.OldAccounts,
		store.OldReports, store.OldComplaints, store.OldLines, store.OldTalks, store.OldMatches,
	} {
		if gone[what] == 0 {
			a.Errorf("no %s have expired: %v", what, gone)
		}
	}
}

// examination is a statement, and the rows that the server has examined for it.
type examination struct {
	statement string
	rows      int
}

// sqlToken matches a text literal, a number, or a word, which is its group.
var sqlToken = regexp.MustCompile(`(?s)'(?:[^'\\]|\\.)*'|\d+|(\w+)`)

// examinations reads the server's log. A statement's form is its distinct words, which are the same for any length of its lists.
func (a *aged) examinations() map[string]examination {
	rows, err := a.root.QueryContext(a.ctx, "SELECT sql_text, rows_examined FROM mysql.slow_log WHERE user_host LIKE 'node[%'")
	a.must(err)
	defer rows.Close()
	most := make(map[string]examination)
	for rows.Next() {
		var e examination
		a.must(rows.Scan(&e.statement, &e.rows))
		var words []string
		for _, token := range sqlToken.FindAllStringSubmatch(e.statement, -1) {
			if !slices.Contains(words, token[1]) {
				words = append(words, token[1])
			}
		}
		if form := strings.Join(words, " "); e.rows > most[form].rows {
			most[form] = e
		}
	}
	a.must(rows.Err())
	return most
}

// distant returns a loopback address that leads to a Unix socket, and delays each reply by roundTrip.
func distant(t *testing.T, socket string) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	var relays sync.WaitGroup
	t.Cleanup(func() { // after the cluster has closed its connections
		listener.Close()
		relays.Wait()
	})
	relays.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			relays.Go(func() { relayLate(client, socket) })
		}
	})
	return listener.Addr().String()
}

func relayLate(client net.Conn, socket string) {
	server, err := net.Dial("unix", socket)
	if err != nil {
		client.Close()
		return
	}
	type chunk struct {
		data []byte
		due  time.Time
	}
	replies := make(chan chunk, 1024)
	var directions sync.WaitGroup
	defer directions.Wait()
	directions.Go(func() {
		io.Copy(server, client)
		server.Close()
	})
	directions.Go(func() {
		for c := range replies {
			time.Sleep(time.Until(c.due))
			client.Write(c.data)
		}
		client.Close()
	})
	defer close(replies)
	for buffer := make([]byte, 64<<10); ; {
		n, err := server.Read(buffer)
		if err != nil {
			return
		}
		replies <- chunk{slices.Clone(buffer[:n]), time.Now().Add(roundTrip)}
	}
}
