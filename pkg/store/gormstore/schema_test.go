package gormstore_test

import (
	"database/sql"
	"errors"
	"flag"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

var update = flag.Bool("update", false, "write SCHEMA.md anew")

// column and index describe a table's schema in a form that fits both SQLite and MySQL.
type column struct{ name, kind, fallback string }

type index struct {
	unique  bool
	columns string
}

type schema map[string]struct {
	columns []column
	indexes []index // sorted; the primary key is first
}

// database is a MySQL or SQLite database, accessed without gorm.
type database struct {
	*sql.DB
	mysql bool
}

func look(t *testing.T, dsn string) database {
	kind, rest, _ := strings.Cut(dsn, ":")
	if kind == "file" {
		text, err := os.ReadFile(rest)
		if err != nil {
			t.Fatal(err)
		}
		kind, rest, _ = strings.Cut(strings.TrimSpace(string(text)), ":")
	}
	if kind == "sqlite" {
		kind, rest = "sqlite3", "file:"+strings.NewReplacer("?", "%3f", "%", "%25", " ", "%20").Replace(rest)
	}
	db, err := sql.Open(kind, rest)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	return database{db, kind == "mysql"}
}

// strings returns all rows of a query, with each value as a string.
func (d database) strings(t *testing.T, query string, args ...any) [][]string {
	t.Helper()
	rows, err := d.Query(query, args...)
	if err != nil {
		t.Fatalf("%s: %v", query, err)
	}
	defer rows.Close()
	names, err := rows.Columns()
	if err != nil {
		t.Fatal(err)
	}
	var all [][]string
	for rows.Next() {
		values, into := make([]sql.NullString, len(names)), make([]any, len(names))
		for i := range values {
			into[i] = &values[i]
		}
		if err := rows.Scan(into...); err != nil {
			t.Fatal(err)
		}
		var row []string
		for _, v := range values {
			row = append(row, v.String)
		}
		all = append(all, row)
	}
	if rows.Err() != nil {
		t.Fatal(rows.Err())
	}
	return all
}

func (d database) tables(t *testing.T) (names []string) {
	query := "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite%' ORDER BY name"
	if d.mysql {
		query = "SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE() ORDER BY table_name"
	}
	for _, row := range d.strings(t, query) {
		names = append(names, row[0])
	}
	return names
}

func (d database) schema(t *testing.T) schema {
	all := make(schema)
	for _, name := range d.tables(t) {
		one := all[name]
		columns := "SELECT name, type, COALESCE(dflt_value, '') FROM pragma_table_info(?) ORDER BY cid"
		indexes := `SELECT CAST("unique" AS TEXT), (SELECT group_concat(c.name, ', ') FROM pragma_index_info(l.name) c)
			FROM pragma_index_list(?) l WHERE origin <> 'pk'`
		key := "SELECT '1', group_concat(name, ', ') FROM (SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk)"
		if d.mysql {
			columns = "SELECT column_name, column_type, COALESCE(column_default, '') FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = ? ORDER BY ordinal_position"
			grouped := "SELECT CAST(1 - MAX(non_unique) AS CHAR), GROUP_CONCAT(column_name ORDER BY seq_in_index SEPARATOR ', ') FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = ? AND index_name %s 'PRIMARY' GROUP BY index_name"
			indexes, key = fmt.Sprintf(grouped, "<>"), fmt.Sprintf(grouped, "=")
		}
		for _, c := range d.strings(t, columns, name) {
			one.columns = append(one.columns, column{c[0], c[1], c[2]})
		}
		for _, i := range d.strings(t, indexes, name) {
			one.indexes = append(one.indexes, index{i[0] == "1", i[1]})
		}
		slices.SortFunc(one.indexes, func(a, b index) int { return strings.Compare(a.columns, b.columns) })
		for _, i := range d.strings(t, key, name) {
			one.indexes = slices.Insert(one.indexes, 0, index{i[0] == "1", i[1]})
		}
		all[name] = one
	}
	return all
}

// rows returns the rows of all tables, except the list of migrations.
func (d database) rows(t *testing.T) map[string][][]string {
	all := make(map[string][][]string)
	for _, name := range d.tables(t) {
		if name != versions {
			all[name] = d.strings(t, "SELECT * FROM "+name)
			slices.SortFunc(all[name], slices.Compare)
		}
	}
	return all
}

const versions = "goose_db_version"

// furnish puts rows into every table.
func furnish(t *testing.T, s *gormstore.Store) {
	t.Helper()
	ctx, now := t.Context(), time.Unix(1_700_000_000, 0)
	s.Webhooks.EnableWebhooks()
	hand := handOf(5)
	hand.Totals, hand.Mode, hand.Scores, hand.Finished = []int64{-2000, 0, 0, 2000}, "xuezhan", []int64{-2000, 0, 0, 2000}, now
	_, born := s.History.Bear(ctx, store.Birth{Cluster: "c", Created: now})
	err := errors.Join(
		born, s.Results.Settle(ctx, hand), s.Results.Void(ctx, "c", game.MakeTableID(1, 2)),
		s.Accounts.Register(ctx, store.Account{Player: 2, Name: "Bo", Key: "bo", Created: now}),
		s.Moderation.Report(ctx, store.Report{Cluster: "c", Table: hand.Key.Table, By: 1, About: 4, Text: "快点", At: now}),
		s.Audit.Note(ctx, store.Deed{Cluster: "c", At: now, Who: "op", What: "ban 3"}),
		s.People.Block(ctx, 1, 4, true, 10, now), s.Chat.Mute(ctx, 9, now), s.Retention.Reign(ctx, 1),
		s.Accounts.Ban(ctx, store.Ban{Player: 9, Guest: true}), s.Accounts.WithdrawName(ctx, 9, "rude", "player-9", nil), s.Chat.SetChatLimit(ctx, 5),
		s.Packs.Packed(ctx, 1, store.Pack{Object: [32]byte{1}, Size: 9, Place: "folder", Made: now}, nil),
	)
	_, carried := s.Carryover.ChangeCarried(ctx, 0, []gormstore.Carried{{CarriedKey: gormstore.CarriedKey{Kind: 1}, Data: []byte("s")}})
	must(t, carried)
	_, _, shared := s.Links.Share(ctx, store.Link{Token: "AB", Key: hand.Key, Player: hand.Players[0], Made: now}, 9)
	_, said := s.Chat.Say(ctx, []store.Line{{Player: 3, Text: "你好", At: now, Key: 1}})
	_, _, asked := s.People.Ask(ctx, 1, 2, 10, now)
	_, told := s.People.Announce(ctx, store.Announcement{En: "hello", At: now, Until: now})
	_, dealt := s.Dailies.Daily(ctx, store.Daily{Day: 20_000, Secret: []byte("s"), Game: "mahjong", Version: 1, Rules: []byte("{}")})
	_, begun := s.Dailies.Begin(ctx, store.Attempt{Day: 20_000, Player: 1, State: []byte("s")})
	if _, err := s.Dailies.Answer(ctx, store.Attempt{Day: 20_000, Player: 1, Answers: 1, State: []byte("s"), Done: true}); err != nil && !errors.Is(err, store.ErrReplaced) {
		t.Fatal(err) // ErrReplaced is tolerated, because the attempt may have survived a migration's rollback
	}
	err = errors.Join(err, shared, dealt, begun, s.Links.Hide(ctx, 3, true), said, asked, told, s.Chat.Complain(ctx, store.Complaint{By: 2, Number: 1, At: now}))
	err = errors.Join(err, s.Buckets.ChangeBucket(ctx, store.Bucket{Name: "clips", Owner: "films", Made: now}, store.BucketChange{}), s.Buckets.AddBucketKey(ctx, store.BucketKey{Access: "A", Made: now}))
	err = errors.Join(err, s.Accounts.LinkExternal(ctx, 2, store.ExternalLogin{Issuer: "https://id.example", Subject: "bo"}))
	err = errors.Join(err, s.Accounts.Register(ctx, store.Account{Player: 77, Name: "Cy", Key: "cy", Created: now}), s.Accounts.Delete(ctx, 77, "deleted"))
	if err := s.Ladder.Climb(ctx, store.Rung{Player: 2, Turn: 1, Hand: []byte("h")}); err != nil && !errors.Is(err, store.ErrReplaced) {
		t.Fatal(err)
	}
	_, saved := s.Matches.SaveMatches(ctx, "c", []store.Checkpoint{{Match: 8, Table: 8, Changes: 1, Saved: now, State: []byte("s")}}, nil)
	err = errors.Join(err, saved, s.Matches.FinishMatch(ctx, "c", store.MatchResult{Match: 9, Ended: now, Players: []game.PlayerID{1}}))
	err = errors.Join(err, s.Matches.LeaveMatch(ctx, "c", store.MatchExit{StayEvent: store.StayEvent{Type: store.PlayerLeft, Table: 8, Player: 1}, Out: wirepb.Out_OUT_TIMEOUT}))
	err = errors.Join(err, s.Webhooks.SaveChallengeEvents(ctx, "c", []store.ChallengeEvent{{ID: 1, Players: []game.PlayerID{1}}}))
	err = errors.Join(err, s.Accounts.SaveVisits(ctx, map[game.PlayerID]string{3: "小明"}, now), s.Accounts.SaveRevocations(ctx, "saved", []token.Revocation{{Number: 1, Player: 2, Family: 3}}))
	_, seated := s.Inventories.SeatInventories(ctx, "duel", []game.PlayerID{1}, []byte(`{"hat":"斗笠"}`))
	all, listed := s.Buckets.Buckets(ctx)
	if err = errors.Join(err, seated, listed); err != nil {
		t.Fatal(err)
	}
	_, _, reserved := s.Buckets.Reserve(ctx, store.Object{Bucket: all[0].ID, Name: "a", Ends: now}, store.Part{Number: 1}, store.Piece{Object: [32]byte{1}, Size: 1})
	err = errors.Join(err, reserved)
	if _, refill := s.Results.Points(ctx, 1, 50, now); errors.Join(err, refill) != nil {
		t.Fatal(err, refill)
	}
}

// testUpAndDown rolls back and reapplies each migration. The schema must be unchanged, and so must the rows of the tables that stay.
func testUpAndDown(t *testing.T, dsn string) {
	ctx := t.Context()
	s, db := open(t, dsn), look(t, dsn)
	if err := s.Schema.Migrate(ctx); err != nil {
		t.Fatal(err)
	}
	furnish(t, s)
	_, last, err := s.Schema.Version(ctx)
	if err != nil {
		t.Fatal(err)
	}
	to := func(version int64) (schema, map[string][][]string) {
		t.Helper()
		if err := s.Schema.MigrateTo(ctx, version); err != nil {
			t.Fatal(err)
		}
		if now, _, err := s.Schema.Version(ctx); err != nil || now != version {
			t.Fatalf("the schema has version %d, %v; want %d", now, err, version)
		}
		return db.schema(t), db.rows(t)
	}
	upper, before := db.schema(t), db.rows(t)
	for name, rows := range before {
		if len(rows) == 0 {
			t.Errorf("%s is empty: fill it in furnish", name)
		}
	}
	for version := last - 1; version >= 0; version-- {
		lower, left := to(version)
		again, _ := to(version + 1)
		if !reflect.DeepEqual(again, upper) {
			t.Errorf("version %d is not the same after it was taken back:\n%v\n%v", version+1, again, upper)
		}
		once, kept := to(version)
		if !reflect.DeepEqual(once, lower) {
			t.Errorf("version %d is not the same after the next one was made and taken back:\n%v\n%v", version, once, lower)
		}
		for name, rows := range left {
			if len(rows) != len(before[name]) || !reflect.DeepEqual(rows, kept[name]) {
				t.Errorf("down to version %d, %s has %v, then %v; before, %v", version, name, rows, kept[name], before[name])
			}
		}
		upper = lower
	}
	if err := s.Schema.MigrateTo(ctx, last+1); err == nil || !strings.Contains(err.Error(), fmt.Sprint(last)) {
		t.Errorf("to a version that nobody knows: %v", err)
	}
	if err := s.Schema.Migrate(ctx); err != nil {
		t.Fatal(err)
	}
	furnish(t, s)
}

func TestUpAndDown(t *testing.T) { testUpAndDown(t, sqliteDSN(t)) }

// testReference compares SCHEMA.md and the SQLite schema with the MySQL schema.
func testReference(t *testing.T, dsn string) {
	lite := sqliteDSN(t)
	if err := errors.Join(open(t, lite).Schema.Migrate(t.Context()), open(t, dsn).Schema.Migrate(t.Context())); err != nil {
		t.Fatal(err)
	}
	server, file := look(t, dsn).schema(t), look(t, lite).schema(t)
	for name, table := range server {
		if name == versions {
			continue
		}
		other := file[name]
		if !reflect.DeepEqual(table.indexes, other.indexes) {
			t.Errorf("%s has indexes %v in MySQL, %v in SQLite", name, table.indexes, other.indexes)
		}
		if !slices.EqualFunc(table.columns, other.columns, func(a, b column) bool { return a.name == b.name }) {
			t.Errorf("%s has columns %v in MySQL, %v in SQLite", name, table.columns, other.columns)
		}
	}
	var text strings.Builder
	text.WriteString("# Database schema\n\nGenerated from the migrations and `tables.go` by `TEAHOUSE_SLOW=1 go test ./pkg/store/gormstore -run MySQL/Reference -update`. Types are MariaDB's; MySQL and SQLite\n" +
		"have the same columns and indexes. Ids are unsigned in the program and stored as the same 64 bits; times are Unix milliseconds. The privileges\n" +
		"of nodes are those of the [service account](../../../deploy/docs/en/operating/mysql.md#accounts-and-grants).\n")
	known := gormstore.Tables()
	for _, table := range known {
		s, there := server[table.Name]
		if !there {
			t.Errorf("there is no table %s", table.Name)
		}
		delete(server, table.Name)
		fmt.Fprintf(&text, "\n## %s\n\nA row is %s. Written by: %s. Kept: %s. Nodes may %s.\n\n| column | type | default |\n|---|---|---|\n",
			table.Name, table.Row, table.Writer, table.Kept, mayDo(table.Service))
		for _, c := range s.columns {
			fmt.Fprintf(&text, "| %s | %s | %s |\n", c.name, c.kind, c.fallback)
		}
		text.WriteString("\nIndexes: ")
		for i, index := range s.indexes {
			if i > 0 {
				text.WriteString("; ")
			}
			fmt.Fprintf(&text, "(%s)", index.columns)
			if index.unique {
				text.WriteString(" unique")
			}
		}
		text.WriteString(".\n")
	}
	for name := range server {
		t.Errorf("say in tables.go what %s is for", name)
	}
	if *update {
		if err := os.WriteFile("SCHEMA.md", []byte(text.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if old, err := os.ReadFile("SCHEMA.md"); err != nil || string(old) != text.String() {
		t.Errorf("SCHEMA.md is stale (%v): TEAHOUSE_SLOW=1 go test ./pkg/store/gormstore -run MySQL/Reference -update", err)
	}
}

func mayDo(rights string) string { return strings.TrimSuffix("SELECT, "+rights, ", ") }
