package gormstore

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

func openForTokens(t *testing.T) *Store {
	s, err := Open(t.Context(), Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "t.db")})
	if err == nil {
		t.Cleanup(func() { s.Close() })
		err = s.Schema.Migrate(t.Context())
	}
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestJoinTokensOnlyLoseRights(t *testing.T) {
	s, a, b := openForTokens(t), strings.Repeat("a", 32), strings.Repeat("b", 32)
	for _, token := range []JoinToken{
		{a, "gateway", 20, 500, 0}, {b, "node", 10, 0, 0}, {a, "gateway", 20, 300, 0}, {a, "gateway", 20, 400, 0}, {b, "node", 10, 0, 30}, {b, "node", 10, 0, 0},
	} {
		if err := s.Marks.SaveJoinToken(t.Context(), token); err != nil {
			t.Fatal(err)
		}
	}
	got, err := s.Marks.JoinTokens(t.Context())
	if want := []JoinToken{{b, "node", 10, 0, 30}, {a, "gateway", 20, 300, 0}}; !slices.Equal(got, want) {
		t.Errorf("%+v, %v", got, err)
	}
	if longest := max(len(joinRevoked+a), len(joinTokenMarks+a+":gateway")); longest > 64 {
		t.Errorf("a name of %d bytes does not fit MySQL's column", longest)
	}
}

func TestUptimeLeavesOutTheGaps(t *testing.T) {
	s := openForTokens(t)
	gaps := map[string]int64{gapPrefix + "0": 50, gapPrefix + "90": 110, gapPrefix + "200": 300, gapPrefix + "990": 1100}
	if err := s.Marks.SaveMarks(t.Context(), gaps, nil); err != nil {
		t.Fatal(err)
	}
	if up, err := s.Marks.Uptime(t.Context(), time.UnixMilli(100), time.UnixMilli(1000)); up != 780*time.Millisecond {
		t.Errorf("%v, %v", up, err)
	}
}

func TestServerAddress(t *testing.T) {
	for dsn, want := range map[string]string{
		"mysql://u:p@db.internal/t": "db.internal:3306", "mysql:u:p@tcp(10.0.0.5:3307)/t": "10.0.0.5:3307", "mysql:u@unix(/run/socket)/t": "", "sqlite:t.db": "",
	} {
		if got, err := ServerAddress(dsn); got != want || err != nil {
			t.Errorf("%s: %q, %v", dsn, got, err)
		}
	}
}
