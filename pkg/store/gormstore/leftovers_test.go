package gormstore_test

import (
	"reflect"
	"testing"
)

// testEarlierDumps simulates loading each earlier release's dump by cutting back the list of applied migrations. Migrate must then
// empty the tables that the dump lacks.
func testEarlierDumps(t *testing.T, dsn string) {
	s, db := open(t, dsn), look(t, dsn)
	must(t, s.Schema.Migrate(t.Context()))
	furnish(t, s)
	want := db.rows(t)
	db.strings(t, "DELETE FROM "+versions+" WHERE version_id >= 18")
	must(t, s.Schema.Migrate(t.Context()))
	if got := db.rows(t); !reflect.DeepEqual(got, want) {
		t.Errorf("a damaged list of migrations leaves\n%q\nwant\n%q", got, want)
	}
	db.strings(t, "DELETE FROM webhooks")
	want["webhooks"] = nil
	for _, dump := range []struct {
		version int
		lacks   []string
	}{
		{33, []string{"carryover"}},
		{32, []string{"cleanups"}},
		{30, []string{"inventories"}},
		{29, []string{"unpaired_events"}},
		{26, []string{"guests", "marks", "revocations", "match_members"}},
		{22, []string{"bans", "chat_limits", "replaced_names", "matches", "match_seats", "checkpoint_parts"}},
		{18, []string{"external_logins"}},
	} {
		db.strings(t, "DELETE FROM "+versions+" WHERE version_id > ?", dump.version)
		must(t, s.Schema.Migrate(t.Context()))
		for _, name := range dump.lacks {
			want[name] = nil
		}
		if got := db.rows(t); !reflect.DeepEqual(got, want) {
			t.Fatalf("a dump of schema %d ends with\n%q\nwant\n%q", dump.version, got, want)
		}
	}
}
