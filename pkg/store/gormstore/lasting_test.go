package gormstore_test

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// The players of a lived cluster.
const (
	bystander game.PlayerID = 1 + iota
	leaver
	robbed
	cheat
	cheatsBot
	pardoned
	reprieved
	careful
	rowdyGuest
	newCheat  // registers after the backup
	newLeaver // likewise
)

var founding = time.UnixMilli(1_800_000_000_000).UTC()

func day(n int) time.Time { return founding.AddDate(0, 0, n) }

const (
	// What access says of the first backup, and of the database a day later.
	asBackedUp = "1:old 2:old 3:old 4:old 5:old 6:old,gone,until-0 7:old,gone,until-0 8:old 9:guest 10:guest 11:guest " +
		"codes=[a] logins=[1] revoked=[] mutes=[] certificates=[] token-keys=map[k:1] s3=[[dropped] [kept]] links=[[dropped] [kept]]"
	asChanged = "1:old 2:guest,gone 3:new 4:old,gone,until-9 5:old,gone 6:old 7:old,gone,until-5 8:old 9:guest,gone,until-0 10:guest,gone,until-0 11:guest,gone " +
		"codes=[b] logins=[2] revoked=[1] mutes=[[9]] certificates=[ab] token-keys=map[k:3 n:1] s3=[[kept]] links=[[kept]]"
	allCarried = "carried over from the replaced database: 2 deletions, 4 bans, 1 lifted ban, 1 mute, 0 takedowns, 1 password change and 5 revocations\n"
)

// lived is a cluster's database with a backup.
type lived struct {
	*testing.T
	dsn, home, backup string
	restores          int
}

// newLived founds a cluster and backs it up on its first day.
func newLived(t *testing.T, dsn string) *lived {
	l := &lived{T: t, dsn: dsn, home: t.TempDir()}
	if file, isSQLite := strings.CutPrefix(dsn, "sqlite:"); isSQLite {
		l.home = filepath.Dir(file)
	}
	l.with(func(s *gormstore.Store) {
		must(t, s.Schema.Migrate(t.Context()))
		l.bear(s, founding)
		for player := bystander; player <= careful; player++ {
			l.register(s, player)
		}
		l.ban(s, pardoned, time.Time{})
		l.ban(s, reprieved, time.Time{})
		must(t, s.Marks.SaveMarks(t.Context(), map[string]int64{gormstore.TokenKeyMarks + "k": gormstore.TokenKeyInUse}, nil))
	})
	l.exec("INSERT INTO bucket_keys VALUES ('kept', 's', 'o', 0, %[1]d), ('dropped', 's', 'o', 0, %[1]d)", founding.UnixMilli())
	l.exec("INSERT INTO links VALUES ('kept', -1, 1, %[1]d), ('dropped', -2, 1, %[1]d)", founding.UnixMilli())
	l.backup = l.backUp(1)
	return l
}

func (l *lived) with(f func(*gormstore.Store)) {
	s, err := gormstore.Open(l.Context(), gormstore.Config{DSN: l.dsn, Pool: patient})
	must(l.T, err)
	defer s.Close()
	f(s)
}

func (l *lived) query(format string, args ...any) [][]string {
	db := look(l.T, l.dsn)
	defer db.Close()
	return db.strings(l.T, fmt.Sprintf(format, args...))
}

func (l *lived) exec(format string, args ...any) { l.query(format, args...) }

func (l *lived) bear(s *gormstore.Store, at time.Time) {
	_, err := s.History.Bear(l.Context(), store.Birth{Cluster: "c", Created: at, Voters: []store.Server{{Level: 17}}})
	must(l.T, err)
}

func (l *lived) register(s *gormstore.Store, player game.PlayerID) {
	name := fmt.Sprint("p", uint64(player))
	a := store.Account{Player: player, Name: name, Key: name, Password: "old", Created: founding, Codes: [][]byte{[]byte("a")}, Logins: []store.Login{{Family: 1}}}
	if player == cheatsBot {
		a.Owner = cheat
	}
	must(l.T, s.Accounts.Register(l.Context(), a))
}

func (l *lived) change(s *gormstore.Store, player game.PlayerID, f func(*store.Account)) {
	_, err := s.Accounts.Change(l.Context(), player, day(2), func(a *store.Account) error { f(a); return nil })
	must(l.T, err)
}

func (l *lived) ban(s *gormstore.Store, player game.PlayerID, until time.Time) {
	if player != rowdyGuest {
		l.change(s, player, func(a *store.Account) { a.Banned = true })
	}
	must(l.T, s.Accounts.Ban(l.Context(), store.Ban{Player: player, Name: "p", Guest: player == rowdyGuest, Until: until}))
}

// pass records that nodes and an operator have written on a day.
func (l *lived) pass(n int) {
	l.exec("REPLACE INTO marks VALUES ('stamp:disk', %d)", day(n).UnixMilli())
	l.exec("INSERT INTO deeds (cluster, at_ms, who, origin, what, outcome, detail) VALUES ('c', %d, '', '', '', '', '')", day(n).UnixMilli())
}

func (l *lived) backUp(n int) string {
	l.pass(n)
	file := filepath.Join(l.TempDir(), "backup.db")
	l.with(func(s *gormstore.Store) { must(l.T, s.Schema.Snapshot(l.Context(), file, io.Discard)) })
	return file
}

// goOn makes one change of each lasting kind on the second day.
func (l *lived) goOn() {
	ctx := l.Context()
	l.with(func(s *gormstore.Store) {
		l.register(s, newCheat)
		l.register(s, newLeaver)
		l.change(s, robbed, func(a *store.Account) { a.Password, a.Revoked, a.Logins = "new", day(2), []store.Login{{Family: 2}} })
		l.change(s, careful, func(a *store.Account) { a.Codes = [][]byte{[]byte("b")} })
		l.change(s, cheatsBot, func(a *store.Account) { a.Banned = true })
		l.change(s, pardoned, func(a *store.Account) { a.Banned = false })
		l.ban(s, cheat, day(9))
		l.ban(s, reprieved, day(5))
		l.ban(s, rowdyGuest, time.Time{})
		l.ban(s, newCheat, time.Time{})
		must(l.T, errors.Join(
			s.Accounts.Unban(ctx, pardoned), s.Accounts.Delete(ctx, leaver, "deleted"), s.Accounts.Delete(ctx, newLeaver, "deleted"),
			s.Accounts.SaveRevocations(ctx, "saved", []token.Revocation{{Number: 1, Player: uint64(robbed), Family: 1}}),
			s.Carryover.SaveCarryover(ctx, gormstore.Carryover{Level: 17, Revoked: map[string]int64{"ab": day(99).Unix()}}),
			s.Marks.SaveMarks(ctx, map[string]int64{gormstore.TokenKeyMarks + "k": gormstore.TokenKeyWithdrawn, gormstore.TokenKeyMarks + "n": gormstore.TokenKeyInUse}, nil),
		))
	})
	l.exec("INSERT INTO mutes VALUES (%d, %d)", rowdyGuest, day(9).UnixMilli())
	l.exec("DELETE FROM bucket_keys WHERE access = 'dropped'")
	l.exec("DELETE FROM links WHERE token = 'dropped'")
	l.pass(2)
}

// access describes who and what has access.
func (l *lived) access() string {
	var out strings.Builder
	ctx := l.Context()
	l.with(func(s *gormstore.Store) {
		accounts := make(map[game.PlayerID]store.Account)
		for player := bystander; player <= newLeaver; player++ {
			a, err := s.Accounts.Account(ctx, player)
			if errors.Is(err, store.ErrNotFound) {
				a.Password, err = "guest", nil
			}
			gone, goneErr := s.Accounts.Departed(ctx, []game.PlayerID{player})
			ban, banErr := s.Accounts.BanOf(ctx, player)
			must(l.T, errors.Join(err, goneErr, banErr))
			accounts[player] = a
			fmt.Fprintf(&out, "%d:%s%s", player, a.Password, strings.Repeat(",gone", len(gone)))
			if ban.Player != 0 {
				fmt.Fprint(&out, ",until-", max(0, int(ban.Until.Sub(founding).Hours()/24)))
			}
			out.WriteString(" ")
		}
		revoked, err := s.Accounts.RevokedFamilies(ctx, robbed, []uint64{1, 2})
		settings, settingsErr := s.Carryover.Carryover(ctx)
		keys, keysErr := s.Marks.Marks(ctx, gormstore.TokenKeyMarks)
		must(l.T, errors.Join(err, settingsErr, keysErr))
		var serials []string
		for serial := range settings.Revoked {
			serials = append(serials, serial)
		}
		fmt.Fprintf(&out, "codes=%s logins=[%d] revoked=%v mutes=%v certificates=%v token-keys=%s", accounts[careful].Codes, accounts[robbed].Logins[0].Family,
			revoked, l.query("SELECT player FROM mutes"), serials, strings.ReplaceAll(fmt.Sprint(keys), gormstore.TokenKeyMarks, ""))
	})
	return fmt.Sprintf("%s s3=%v links=%v", &out, l.query("SELECT access FROM bucket_keys ORDER BY 1"), l.query("SELECT token FROM links ORDER BY 1"))
}

func (l *lived) tryRestore(file string, undoAll bool, out io.Writer) error {
	saved, err := gormstore.ReadSaved(l.Context(), file)
	must(l.T, err)
	r, err := gormstore.NewReplacement(l.Context(), saved, l.dsn)
	must(l.T, err)
	r.UndoAll = undoAll
	l.restores++
	return r.Run(l.Context(), filepath.Join(l.home, fmt.Sprint("aside-", l.restores)), out)
}

// wantRestored restores a file, and checks what the restore says and who has access then.
func (l *lived) wantRestored(file string, undoAll bool, says, access string) {
	l.Helper()
	var out strings.Builder
	must(l.T, l.tryRestore(file, undoAll, &out))
	if !strings.Contains(out.String(), says) {
		l.Errorf("the restore says %q, want %q", &out, says)
	}
	if got := l.access(); got != access {
		l.Errorf("after the restore:\n got %s\nwant %s", got, access)
	}
}

func newLivedSQLite(t *testing.T) *lived {
	t.Parallel()
	return newLived(t, "sqlite:"+filepath.Join(t.TempDir(), "teahouse.db"))
}

func TestARestoreKeepsLastingChanges(t *testing.T) {
	l := newLivedSQLite(t)
	l.goOn()
	l.wantRestored(l.backup, false, allCarried, asChanged)
	if got := fmt.Sprint(l.query("SELECT player, settlement FROM changed_players WHERE player IN (4, 5, 6) ORDER BY 1")); got != "[[4 -1] [5 -1] [6 -2]]" {
		l.Errorf("the leaderboards are to be updated for %s", got)
	}
	l.wantRestored(l.backup, false, allCarried, asChanged)
	l.with(func(s *gormstore.Store) { l.bear(s, day(3)) })
	l.pass(4)
	l.wantRestored(l.backup, false, allCarried, asChanged)
	l.wantRestored(l.backup, true, "as requested", asBackedUp)
	l.wantRestored(l.backup, false, "0 deletions, 0 bans, 0 lifted bans, 0 mutes, 0 takedowns, 0 password changes and 0 revocations", asBackedUp)
}

func TestARestoreKeepsTakedowns(t *testing.T) {
	l, ctx := newLivedSQLite(t), t.Context()
	later := time.Now().Add(time.Hour).UnixMilli()
	for number, line := range []struct{ player, high, atMs int64 }{{1, 0, 1}, {1, 0, 1}, {4, 0, 1}, {4, 1, 1}, {4, 0, later}} {
		l.exec("INSERT INTO chat_lines (low, high, number, player, name, text, emote, at_ms, say_key, hidden) VALUES (0, %d, %d, %d, 'n', 't', 0, %d, %[2]d, 0)",
			line.high, number+1, line.player, line.atMs)
	}
	l.exec("INSERT INTO announcements (id, en, zh, at_ms, until_ms, at_login) VALUES (1, 'typo', '', 1, 0, 0), (2, 'news', '', 1, 0, 0)")
	l.with(func(s *gormstore.Store) {
		must(t, s.Accounts.SaveVisits(ctx, map[game.PlayerID]string{rowdyGuest: "rude"}, founding))
	})
	backup := l.backUp(2)
	rename := func(s *gormstore.Store, player game.PlayerID, name string) {
		l.change(s, player, func(a *store.Account) { a.Name, a.Key = name, name })
	}
	l.with(func(s *gormstore.Store) {
		must(t, errors.Join(
			s.Chat.RemoveMessage(ctx, 1), s.Chat.WithdrawMessages(ctx, cheat), s.People.RemoveAnnouncement(ctx, 1),
			s.Accounts.WithdrawName(ctx, cheat, "p4", "r4", []string{"p4"}), s.Accounts.WithdrawName(ctx, robbed, "p3", "r3", []string{"p3"}),
			s.Accounts.WithdrawName(ctx, rowdyGuest, "rude", "r9", nil),
		))
		rename(s, cheat, "r4")
		rename(s, bystander, "other")
	})
	l.exec("DELETE FROM names WHERE name_key = 'p1'")
	l.with(func(s *gormstore.Store) { rename(s, robbed, "p1") }) // the backup has this name for another account
	l.pass(3)
	shown := func() (all string) {
		for _, query := range []string{
			"SELECT number FROM chat_lines", "SELECT en FROM announcements", "SELECT name FROM accounts WHERE player IN (1, 3, 4)", "SELECT name FROM guests",
		} {
			all += fmt.Sprint(l.query("%s ORDER BY 1", query))
		}
		return all
	}
	for range 2 {
		l.wantRestored(backup, false, "6 takedowns", asBackedUp)
		if got, want := shown(), "[[2] [4] [5]][[news]][[p1] [r3] [r4]][[r9]]"; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
		l.with(func(s *gormstore.Store) {
			for key, want := range map[string]game.PlayerID{"p1": bystander, "p3": robbed, "p4": cheat, "r4": cheat} {
				if a, err := s.Accounts.Named(ctx, key); err != nil || a.Player != want {
					t.Errorf("%s logs in as %d: %v", key, a.Player, err)
				}
			}
		})
	}
	newer := l.backUp(4)
	l.wantRestored(newer, false, "0 takedowns", asBackedUp)
	if got := fmt.Sprint(l.query("SELECT COUNT(*) FROM accounts")); got != "[[8]]" {
		t.Errorf("%s accounts after a guest's name was carried over", got)
	}

	// The database is older than a backup in which one player is deleted, and another has lost a second name.
	l.with(func(s *gormstore.Store) {
		must(t, errors.Join(s.Accounts.Delete(ctx, cheat, "deleted"), s.Accounts.WithdrawName(ctx, rowdyGuest, "worse", "s9", nil)))
	})
	newest := l.backUp(6)
	must(t, errors.Join(l.tryRestore(newer, true, io.Discard), l.tryRestore(newest, false, io.Discard)))
	if got := fmt.Sprint(l.query("SELECT name FROM replaced_names ORDER BY 1")); got != "[[r3] [s9]]" {
		t.Errorf("the replaced names are %s", got)
	}

	l.wantRestored(backup, true, "as requested", asBackedUp)
	if got, want := shown(), "[[1] [2] [3] [4] [5]][[news] [typo]][[p1] [p3] [p4]][[rude]]"; got != want {
		t.Errorf("after undoing all: got %s, want %s", got, want)
	}
}

// An operator may restore the wrong backup first, or accept a database that is behind.
func TestAnOlderDatabaseUndoesNothingInTheBackup(t *testing.T) {
	l := newLivedSQLite(t)
	l.goOn()
	l.exec("INSERT INTO bucket_keys VALUES ('new', 's', 'o', 0, %d)", day(2).UnixMilli())
	newer := l.backUp(3)
	want := strings.NewReplacer("10:guest", "10:old", "s3=[[kept]]", "s3=[[kept] [new]]", // the backup has these
		"6:old", "6:old,gone,until-0", "until-5", "until-0").Replace(asChanged) // the longer ban counts if the restore cannot tell which is newer
	for name, then := range map[string]func(){
		"unused": func() {},
		"used": func() {
			l.with(func(s *gormstore.Store) { l.bear(s, day(4)) })
			l.pass(5)
		},
		"with an accepted loss": func() {
			l.exec("INSERT INTO marks VALUES ('losses_accepted', %d)", day(4).UnixMilli())
			l.pass(5)
		},
	} {
		t.Log(name)
		must(t, l.tryRestore(l.backup, true, io.Discard))
		then()
		l.wantRestored(newer, false, "0 deletions, 2 bans, 0 lifted bans, 0 mutes, 0 takedowns, 0 password changes and 0 revocations", want)
	}

	must(t, l.tryRestore(l.backup, true, io.Discard))
	l.with(func(s *gormstore.Store) { l.bear(s, day(6)) })
	l.exec("INSERT INTO bucket_keys VALUES ('new', 's', 'o', 0, %d)", day(7).UnixMilli())
	branch := l.backUp(7)
	must(t, l.tryRestore(newer, true, io.Discard))
	l.exec("DELETE FROM bucket_keys WHERE access = 'new'")
	l.pass(8)
	want = strings.NewReplacer("s3=[[kept]]", "s3=[[kept] [new]]", "6:old", "6:old,gone,until-0", "until-5", "until-0", "codes=[b]", "codes=[a]").Replace(asChanged)
	l.wantRestored(branch, false, "2 deletions, 3 bans, 0 lifted bans", want)
}

func TestARestoreKeepsASecondTakedownOfAName(t *testing.T) {
	l := newLivedSQLite(t)
	l.with(func(s *gormstore.Store) {
		must(t, s.Accounts.WithdrawName(t.Context(), rowdyGuest, "rude", "first", nil))
	})
	backup := l.backUp(2)
	l.with(func(s *gormstore.Store) {
		must(t, s.Accounts.WithdrawName(t.Context(), rowdyGuest, "worse", "second", nil))
	})
	l.pass(3)
	l.wantRestored(backup, false, "1 takedown,", asBackedUp)
	if got := fmt.Sprint(l.query("SELECT name FROM replaced_names")); got != "[[second]]" {
		t.Errorf("the replaced names are %s", got)
	}
}

// The backup and the database have both gone through an earlier restore. Another installation was founded while that one was under way.
func TestARestoreOfARestoredCluster(t *testing.T) {
	l := newLivedSQLite(t)
	must(t, l.tryRestore(l.backup, true, io.Discard))
	l.with(func(s *gormstore.Store) { l.bear(s, day(3)) })
	backup := l.backUp(4)
	l.goOn()
	l.pass(5)
	l.wantRestored(backup, false, allCarried, asChanged)

	other := newLived(t, "sqlite:"+filepath.Join(t.TempDir(), "teahouse.db"))
	other.goOn()
	other.exec("UPDATE births SET created_ms = %d", day(2).UnixMilli())
	other.wantRestored(backup, false, "another cluster or installation", asBackedUp)
}

// Idle nodes go on stamping the database. A database that was restored from their backup still knows all that is in it.
func TestARestoreOfAnIdleClusterCanBeRepeated(t *testing.T) {
	l := newLivedSQLite(t)
	l.exec("REPLACE INTO marks VALUES ('stamp:disk', %d)", day(1).Add(time.Hour).UnixMilli())
	backup := filepath.Join(t.TempDir(), "idle.db")
	l.with(func(s *gormstore.Store) { must(t, s.Schema.Snapshot(t.Context(), backup, io.Discard)) })
	l.goOn()
	l.wantRestored(backup, false, allCarried, asChanged)
	l.with(func(s *gormstore.Store) { l.bear(s, day(3)) })
	l.pass(4)
	l.wantRestored(backup, false, allCarried, asChanged)
}

// A new login takes no access away, so a restore undoes it. The replaced database may return its rows in any order.
func TestARestoreCarriesNothingThatTheBackupHas(t *testing.T) {
	l := newLivedSQLite(t)
	l.goOn()
	l.exec("INSERT INTO links VALUES ('a', -3, 1, 1), ('z', -4, 1, 1)")
	backup, before := l.backUp(3), l.access()
	l.with(func(s *gormstore.Store) {
		l.change(s, robbed, func(a *store.Account) { a.Logins = []store.Login{{Family: 3}} })
	})
	l.exec("ALTER TABLE links RENAME TO indexed_links")
	l.exec("CREATE TABLE links AS SELECT * FROM indexed_links ORDER BY token DESC")
	l.pass(4)
	l.wantRestored(backup, false, "0 deletions, 0 bans, 0 lifted bans, 0 mutes, 0 takedowns, 0 password changes and 0 revocations", before)
}

func TestARestoreTakesNothingFromStrangers(t *testing.T) {
	l := newLivedSQLite(t)
	for _, change := range []string{"cluster = 'other'", "created_ms = created_ms + 1", "created_ms = created_ms - 1"} {
		other := newLived(t, "sqlite:"+filepath.Join(t.TempDir(), "teahouse.db"))
		other.goOn()
		other.exec("UPDATE births SET %s", change)
		other.wantRestored(l.backup, false, "another cluster or installation", asBackedUp)
	}
}

func TestARestoreReadsWhatItCanOfADamagedDatabase(t *testing.T) {
	l := newLivedSQLite(t)
	l.goOn()
	l.exec("DROP TABLE links")
	l.exec("UPDATE accounts SET logins = '{' WHERE player = %d", bystander)
	withLink := strings.Replace(asChanged, "links=[", "links=[[dropped] ", 1)
	l.wantRestored(l.backup, false, "NOT carried over: some or all disabled replay links", withLink)
	l.exec("UPDATE accounts SET logins = '{' WHERE player = %d", bystander)
	var out strings.Builder
	if must(t, l.tryRestore(l.backup, false, &out)); !strings.Contains(out.String(), "NOT carried over: some or all password changes") {
		t.Errorf("with an unreadable account, the restore says %q", &out)
	}
	file := strings.TrimPrefix(l.dsn, "sqlite:")
	must(t, os.WriteFile(file, []byte(strings.Repeat("junk", 2000)), 0o600))
	l.wantRestored(l.backup, false, "cannot be read", asBackedUp)
	must(t, os.Remove(file))
	l.wantRestored(l.backup, false, "replaces no database", asBackedUp)
}

func TestARestoreCarriesManyChanges(t *testing.T) {
	l := newLivedSQLite(t)
	const players = "WITH RECURSIVE n(i) AS (SELECT 100 UNION ALL SELECT i + 1 FROM n WHERE i < 1099) "
	l.exec(players + "INSERT INTO accounts (player, name, name_key, password, created_ms, renamed_ms, banned) SELECT i, i, i, 'old', 0, 0, 0 FROM n")
	backup := l.backUp(2)
	l.exec("UPDATE accounts SET password = 'new', revoked_ms = 1 WHERE player >= 100")
	l.exec(players + "INSERT INTO revocations SELECT i, 1, 0, 0 FROM n UNION ALL SELECT 1, 1, 0, 0")
	l.wantRestored(backup, false, "1000 password changes and 1001 revocations", asBackedUp)
}

// killer ends a restore at its first message.
type killer struct{}

func (killer) Write([]byte) (int, error) { panic(killer{}) }

func (l *lived) interrupt() {
	defer func() {
		if recover() != (killer{}) {
			l.Fatal("the restore was not interrupted")
		}
	}()
	l.tryRestore(l.backup, false, killer{})
}

func TestAnInterruptedRestoreLosesNoLastingChange(t *testing.T) {
	l := newLivedSQLite(t)
	l.goOn()
	l.interrupt() // the old file is gone, and the new one not yet in its place

	// A node that starts meanwhile creates an empty database.
	l.with(func(s *gormstore.Store) { must(t, s.Schema.Migrate(t.Context())) })
	l.interrupt()
	l.wantRestored(l.backup, false, allCarried, asChanged)
	if left, _ := filepath.Glob(filepath.Join(l.home, "*unfinished")); len(left) > 0 {
		t.Errorf("the restore has left %s", left)
	}
}

func testLastingInMySQL(t *testing.T, server *daemon.MariaDB) {
	must(t, server.Exec(t.Context(), "CREATE DATABASE lasting"))
	l := newLived(t, server.DSN("lasting"))
	dump, err := exec.CommandContext(t.Context(), "mariadb-dump", "--no-defaults", "--socket", server.Socket(), "--user=root", "--hex-blob", "lasting").Output()
	must(t, err)
	whole, failing := filepath.Join(t.TempDir(), "whole.sql"), filepath.Join(t.TempDir(), "failing.sql")
	must(t, os.WriteFile(whole, dump, 0o600))
	must(t, os.WriteFile(failing, slices.Concat(dump, []byte("INSERT INTO none VALUES (1);\n-- Dump completed\n")), 0o600))
	l.goOn()
	for _, file := range []string{whole, l.backup} {
		l.interrupt()
		for range 2 {
			wantErrorText(t, "a load that fails", l.tryRestore(failing, false, io.Discard), "doesn't exist")
		}
		elsewhere := &lived{T: t, dsn: l.dsn, home: t.TempDir()}
		wantErrorText(t, "a repetition on another machine", elsewhere.tryRestore(file, false, io.Discard), "where it began")
		l.wantRestored(file, false, allCarried, asChanged)
		l.with(func(s *gormstore.Store) {
			_, err := s.History.Born(t.Context())
			wantErrorText(t, "a node", err, "cluster c waits for its new nodes")
		})
	}
	l.wantRestored(whole, true, "as requested", asBackedUp)
}
