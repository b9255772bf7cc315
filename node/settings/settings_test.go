package settings

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin/settingfile"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/process"
	"teahouse/pkg/wire/wirepb"
)

const dsn = "mysql://teahouse:oolong@db/teahouse"

// found starts three nodes, of which the first seeds with these flags.
func (c *cluster) found(args ...string) (a, b, d *member) {
	a = c.start("a", append(args, "init")...)
	must(c.t, a.Seed())
	return a, c.join("b", a), c.join("d", a)
}

func TestJoinedNodeStartsAloneLikeTheFirst(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		words, db := c.file("words.txt", "turnip"), c.file("db.dsn", dsn)
		a, _, _ := c.found("--zone=x", "--words", words, "--db=file:"+db, "--delay=5s", "--keep=b=2,a=1", "--disable=y,x", "--hook=https://h/sencha")
		want := a.Compared()
		c.stop("a", "b", "d")
		must(t, os.Remove(words))
		must(t, os.Remove(db))
		b := c.start("b")
		same(t, "its flags", strings.Join([]string{b.content("words"), b.content("db"), b.value("delay"), b.value("disable"), b.value("hook"), b.value("zone")}, " "),
			"turnip "+dsn+" 5s [y,x] https://h/sencha ")
		same(t, "what health compares", maps.Equal(b.Compared(), want), true)
		same(t, "keep", want["keep"], "a=1,b=2")
		same(t, "changed", b.Changed(), false)
		must(t, filepath.Walk(c.data("b"), func(path string, info os.FileInfo, err error) error {
			same(t, "what others may do with "+path, info.Mode().Perm()&0o077, 0)
			return err
		}))
		same(t, "the first node without its files", c.start("a", "init", "--words", words).content("words"), "turnip")
	})
}

func TestClusterWithOnlyFlagsStoresNothing(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		words := c.file("words.txt", "turnip")
		foreign := filepath.Join(c.data("a"), Dir, "db")
		must(t, os.MkdirAll(foreign, 0o700))
		a, b := c.start("a", "--words", words, "--delay=5s"), c.start("b", "--words", c.file("other.txt", "\ufeffturnip\r\n"), "--delay=5s")
		must(t, a.Seed())
		c.settle()
		_, err := os.Stat(foreign)
		same(t, "another program's file", err, nil)
		same(t, "calls and saves", c.calls+c.saves, 0)
		same(t, "the path", a.value("words"), words)
		same(t, "equal", maps.Equal(a.Compared(), b.Compared()), true)
		same(t, "delay", c.shown("delay"), "5s from a")
		same(t, "limit", c.shown("limit"), "100 from default")
		same(t, "shards", c.shown("shards"), " from default")
		same(t, "zone", c.shown("zone"), "not listed")
		contains(t, c.shown("words"), "a file of 6 bytes, digest ")

		d := c.join("d", a)
		c.settle()
		same(t, "the joined node's list", d.content("words"), "turnip")
		same(t, "a copied flag has spread", a.Stored() || b.Stored() || c.saves > 0, false)
		same(t, "a node that joins through that one", c.join("e", d).value("delay"), "5s")

		c.file("words.txt", "leek")
		c.settle()
		edited := a.Compared()["words"]
		same(t, "an edit shows", edited != b.Compared()["words"], true)
		must(t, os.Remove(words))
		c.settle()
		same(t, "the list in force without its file", a.Compared()["words"], edited)
		contains(t, c.shown("words"), "no such file")
		_, err = a.Export()
		contains(t, err, "--words")

		c.set("delay=7s")
		same(t, "the own flag", a.problems(), "is given --delay itself, which overrides another value of the cluster")
		same(t, "the copied flag", d.problems(), "needs a restart to apply --delay")
		contains(t, c.set().Nodes[0].Own, "[delay words]")
		same(t, "a node that joins now", c.join("f", b).value("delay"), "7s")
		c.set("delay=5s")
		same(t, "an equal own flag", a.problems(), "")
		c.set("delay")
		same(t, "after a reset", a.problems(), "")
		same(t, "the copied flag after a reset", c.start("d").value("delay"), "1m0s")
	})
}

func TestCompared(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		compared := func(args string) string { return fmt.Sprint(c.start("a", strings.Fields(args)...).Compared()) }
		for _, pair := range [][2]string{
			{"", "--limit=100 --delay=60s --archive=ring:?quota=1 --zone=x --db=mysql://other@db/x --words=" + c.file("blank", "\n")},
			{"--limit=0 --archive=", "--shards=0"},
			{"--disable=x,y", "--disable=y,x,x"},
			{"--words=" + c.file("unix", "a\nb"), "--words=" + c.file("dos", "a\r\nb\r\n")},
		} {
			same(t, pair[1], compared(pair[1]), compared(pair[0]))
		}
		seen := map[string]bool{compared(""): true}
		for _, args := range []string{
			"--limit=7", "--delay=0s", "--no-guests", "--disable=x", "--issuer=x", "--keep=x=1", "--archive=database", "--hook=sencha",
			"--words=" + c.file("w", "sencha"), "--hook-secret=" + c.file("s", "sencha"),
		} {
			got := compared(args)
			same(t, args+" is hidden or reveals a secret", seen[got] || strings.Contains(got, "sencha"), false)
			seen[got] = true
		}
		contains(t, compared("--issuer=abc --disable=y,x"), "issuer:digest ba7816bf", "disable:x,y")
	})
}

func TestChangeReachesAllNodes(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		args := []string{"--words", c.file("words.txt", "turnip"), "--db=file:" + c.file("db.dsn", dsn)}
		a, b, d := c.found(args...)
		before := a.Compared()["words"]
		rotated := strings.Replace(dsn, "teahouse:oolong", "second:matcha", 1)
		reply := c.set("words="+c.file("new.txt", "leek"), "db=file:"+c.file("new.dsn", rotated))
		for _, m := range []*member{a, b, d} {
			same(t, "the files that it reloads", m.content("words")+m.content("db"), "leek"+rotated)
			same(t, "problems", m.problems(), "")
			same(t, "compared", m.Compared()["words"] != before, true)
		}
		same(t, "own flags", len(reply.Nodes[0].Own), 0)
		same(t, "a secret is shown", strings.Contains(reply.String(), "matcha"), false)
		same(t, "db", c.shown("db"), "(secret) from cluster")
		contains(t, c.changed, "db words")

		reply = c.set("delay=1h30m", "keep=chat=3 hands=0", "disable=x y", "limit=0")
		for i, name := range []string{"a", "b", "d"} {
			same(t, "the reply", fmt.Sprint(reply.Nodes[i].Name, reply.Nodes[i].Restart), name+"[delay disable keep]")
		}
		same(t, "in force", b.Compared()["delay"], "1m0s")
		same(t, "delay", c.shown("delay"), "1h30m0s from cluster")
		same(t, "keep", c.shown("keep"), "chat=3,hands=0 from cluster")
		a = c.start("a", append(args, "init")...)
		same(t, "after a restart", a.value("delay")+a.content("words")+a.problems(), "1h30m0sleek")

		c.set("words", "delay")
		same(t, "the list until the restart", b.content("words"), "leek")
		same(t, "words", c.shown("words"), " from default")
		path, others := b.value("words"), []string{"notes.txt", "notes", trialPrefix + "1"}
		for _, name := range others {
			c.file(filepath.Join("data-b", Dir, name), "")
		}
		b = c.start("b")
		same(t, "after a reset", b.value("words")+b.value("delay"), "1m0s")
		left, _ := filepath.Glob(filepath.Join(filepath.Dir(path), "*"))
		same(t, "the files", strings.ReplaceAll(strings.Join(left, " "), filepath.Dir(path)+"/", ""), "db notes notes.txt settings.pb")
	})
}

func TestSecretOfAnotherServerWaitsForTheRestart(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		_, b, _ := c.found("--hook=https://old", "--hook-secret", c.file("old", "old secret"), "--db="+dsn, "--words", c.file("w", "turnip"))
		c.set("hook=https://new")
		same(t, "problems", b.problems(), "needs a restart to apply --hook")
		moved := strings.Replace(dsn, "@db", "@other", 1)
		c.set("hook-secret="+c.file("new", "new secret"), "db="+moved, "words="+c.file("w2", "leek"))
		same(t, "the files", b.content("hook-secret")+b.content("db")+b.content("words"), "old secret"+dsn+"leek")
		same(t, "problems", b.problems(), "needs a restart to apply --db, --hook, --hook-secret")
		b = c.start("b")
		same(t, "after the restart", b.content("hook-secret")+b.content("db")+b.problems(), "new secret"+moved)

		c.set("words")
		c.start("b")
		c.set("words=" + c.file("w3", "kale"))
		flags := declare()
		must(t, Apply(c.data("b"), flags))
		same(t, "a command's view before the restart", (&member{flags: flags}).content("words"), "kale")
	})
}

func TestFirstNodesFlags(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		words := c.file("words.txt", "turnip")
		a, b, _ := c.found("--words", words, "--delay=5s", "--db="+dsn)
		c.file("words.txt", "leek")
		c.settle()
		same(t, "after an edit", a.content("words")+" "+b.content("words"), "leek turnip")
		contains(t, a.problems(), "is given --words itself")
		c.set("words=" + words)
		same(t, "once the cluster has it", a.problems(), "")
		c.set("words="+c.file("new.txt", "kale"), "delay=7s")
		same(t, "after the next change", a.content("words"), "kale")

		a = c.start("a", "--words", words, "--delay=5s")
		same(t, "without --init", a.content("words")+a.value("delay"), "kale7s")
		must(t, os.Chmod(c.file("db.dsn", dsn), 0o644))
		a = c.start("a", "init", "--delay=6s", "--db=file:"+filepath.Join(c.dir, "db.dsn"))
		same(t, "a changed flag", a.value("delay")+" "+filepath.Base(a.value("db")), "6s db.dsn")
		same(t, "problems", a.problems(), "is given --delay itself, which overrides another value of the cluster")
		same(t, "an unreadable file", c.start("a", "init", "--hook-secret=/none").value("hook-secret"), "/none")
		contains(t, c.nodes["a"].Seed(), "--hook-secret")
		same(t, "a flag that was removed and is back", c.start("a", "init", "--delay=5s").value("delay"), "5s")
		same(t, "another account", c.start("b", "--db=mysql://other@db/teahouse").problems(), "")
	})
}

func TestRefusedChangeStoresNothing(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		a := c.start("a", "--hook=https://own", "--no-passwords")
		b, d := c.start("b", "--hook=https://own"), c.start("d", "--hook=https://own", "--no-guests")
		half := strings.Repeat("x", settingfile.MaxBytes/2)
		for change, want := range map[string]string{
			"delai=1s":                           `no cluster setting "delai"`,
			"zone=x":                             "belongs to each machine",
			"delay=soon":                         "--delay",
			"delay=1s 2s":                        "expected one value",
			"delay=1s|delay=2s":                  "named twice",
			"limit=-1":                           "negative",
			"no-guests=yes":                      "no way to log in",
			"no-passwords=yes":                   "d: no way to log in",
			"hook=ftp://sencha":                  "nothing was changed: (secret) is no URL",
			"words=" + c.file("w", "!"):          "changed: words.1 is no list",
			"delay=1h|words=" + c.file("w", "!"): "with delay 1h0m0s",
			"words=" + c.file("x", half) + "|hook-secret=" + c.file("y", half): "would exceed",
		} {
			contains(t, c.try(strings.Split(change, "|")...), "BAD_REQUEST", want)
		}
		_, err := c.admin("a", &linkpb.Settings{Change: []*linkpb.Setting{{Name: "words", Values: []string{"/etc/words"}}}})
		contains(t, err, "the content of one file")
		_, err = c.admin("b", c.typed("delay=1s"))
		contains(t, err, "NOT_LEADER")
		trial := c.typed("delay=1s")
		trial.DryRun = true
		_, err = c.admin("a", trial)
		must(t, err)
		c.stop("d")
		contains(t, c.try("no-guests=yes", "no-passwords=no"), "no way to log in") // the leader's own flag stays
		c.stop("b")
		contains(t, c.try("delay=1s"), "UNAVAILABLE", "only 1 of 3 nodes", "b: no link")
		contains(t, c.set().Nodes[1], "no link")
		left, _ := filepath.Glob(filepath.Join(c.dir, "data-*", Dir, "*"))
		same(t, "stored", a.Stored() || b.Stored() || d.Stored() || len(left) > 0, false)
	})
}

func TestValidationIsToldOnlyWhatChangesForTheNode(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		c.start("a")
		c.start("b", "--db="+dsn)
		c.set("delay=1s")
		c.set("db=" + dsn)
		same(t, "changed", fmt.Sprint(c.changed), "[delay delay db]")
		c.stop("b")
		contains(t, c.try("delay=2s"), "only 1 of 2")
	})
}

func TestAbsentNodeCatchesUp(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		c.found("--delay=5s")
		c.do(func() { c.members = append(c.members, "old", "e") })
		e := c.start("e")
		c.stop("d")
		reply := c.set("delay=7s")
		contains(t, reply.Nodes[2].Failure, "no link")
		contains(t, reply.Nodes[4].Failure, "its release has no cluster settings")
		contains(t, e.problems(), "--delay")

		d, err := c.open("d")
		must(t, err)
		same(t, "behind", d.Behind(c.saved) && !d.Changed(), true)
		must(t, d.Fetch(t.Context(), c.ask("d"), "b"))
		same(t, "caught up", !d.Behind(c.saved) && d.Changed(), true)
		same(t, "at its start", c.start("d").value("delay"), "7s")

		fresh := c.start("f") // it has no settings, so it asks nobody
		c.settle()
		same(t, "a node without settings", fresh.problems(), "needs a restart to apply --delay")
	})
}

func TestChangesSurviveLeaderChanges(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		_, b, d := c.found("--delay=5s")
		isolate := func(node, leader string) {
			c.do(func() {
				c.leader, c.cut = leader, func(from, to string, _ *linkpb.SyncSettings) bool { return from == node || to == node }
			})
		}
		isolate("d", "a")
		c.set("no-guests=true", "delay=6s")
		isolate("a", "d") // the new leader has missed that
		contains(t, c.try("no-passwords=true"), "no way to log in")
		c.set("delay=7s")

		c.do(func() { // the leader fails between the validation and the storing
			c.leader, c.cut = "b", func(from, to string, m *linkpb.SyncSettings) bool {
				return from == "b" && len(m.Settings) > 0 && len(m.Check) == 0 || to == "b"
			}
		})
		contains(t, c.try("limit=1", "delay=8s"), "OUTCOME_UNKNOWN", "repeat it")
		time.Sleep(time.Second)
		isolate("b", "a")
		c.set("delay=9s")
		isolate("", "d")
		c.settle()
		same(t, "the later change", c.shown("delay")+", "+c.shown("limit"), "9s from cluster, 1 from cluster")
		same(t, "converged", maps.Equal(b.current().stamps(), d.current().stamps()), true)

		var operators sync.WaitGroup
		for _, change := range []string{"shards=3", "disable=x", "issuer=y"} {
			operators.Go(func() { same(t, change, c.try(change), nil) })
		}
		operators.Wait()
		b = c.start("b")
		same(t, "concurrent changes", b.value("shards")+b.value("disable")+b.value("issuer"), "3[x][y]")
	})
}

func TestNodeSaysThatItCouldNotStart(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		c.found()
		c.stop("d")
		c.set("no-guests=true")
		d := c.start("d", "--no-passwords")
		c.settle()
		same(t, "problems", d.problems(), "could not start with the cluster's settings: no way to log in")
		c.set("no-guests")
		c.settle()
		same(t, "after the correction", d.problems(), "")
	})
}

func TestStampsRiseWhateverTheClock(t *testing.T) {
	ahead := &linkpb.Setting{Name: "a", Stamp: 1 << 62}
	s, _ := stored{}.with([]*linkpb.Setting{ahead, {Name: "../b", Stamp: 1}})
	same(t, "settings", len(s.settings), 1)
	for range 100 {
		same(t, "the next is higher", s.nextStamp() > ahead.Stamp, true)
	}
}

func TestRestore(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		secret, words := c.file("secret", "matcha"), c.file("words.txt", "turnip")
		c.found("--db="+dsn, "--hook=https://h/sencha", "--hook-secret", secret, "--archive=s3://live", "--words", words, "--delay=5s")
		c.stop("d")
		c.set("words="+c.file("new.txt", "leek"), "hook=https://h/sencha2")
		c.settle()
		backup, saves := c.saved, c.saves
		same(t, "a secret is in the backup", slices.ContainsFunc([]string{"oolong", "sencha", "matcha", "live"}, func(s string) bool { return strings.Contains(string(backup), s) }), false)
		time.Sleep(2 * recheckAfter)
		c.do(func() {
			same(t, "saves without a change", c.saves, saves)
			c.saved = nil
		})
		time.Sleep(recheckAfter + copyEvery)
		c.set("hook", "limit=3")
		c.stop("a", "b")
		same(t, "the copy after the database has lost it", len(c.saved) > 0, true)

		bare, err := c.open("x", "init", "--db="+dsn)
		must(t, err)
		contains(t, bare.Restore(backup), "again: --archive, --hook, --hook-secret;", "as --archive=")
		line := []string{"init", "--db=mysql://u@new/t", "--hook=", "--hook-secret", secret, "--archive=s3://trial", "--words", words, "--limit=4"}
		first, err := c.open("y", line...)
		must(t, err)
		must(t, first.Restore(backup))
		same(t, "restored", first.Changed() && !first.Behind(backup), true)
		must(t, first.Seed())
		z := c.join("z", first)
		same(t, "a node that joins the restored cluster", strings.Join([]string{z.content("words"), z.value("delay"), z.content("db"), z.value("hook"),
			z.content("hook-secret"), z.value("archive"), z.value("limit")}, " "), "leek 5s mysql://u@new/t  matcha s3://trial 4")
		c.stop("z")

		survivor, err := c.open("d", "init", "--db=mysql://u@new/t") // it has kept its directory, which lacks the last changes
		must(t, err)
		must(t, survivor.Restore(backup))
		must(t, survivor.Restore([]byte("damaged")))
		must(t, survivor.Seed())
		same(t, "behind", survivor.Behind(backup), false)
		w := c.join("w", survivor)
		same(t, "with a kept directory", w.value("hook")+" "+w.content("words")+" "+w.content("db"), "https://h/sencha leek mysql://u@new/t")

		advice, err := ImportCopy(c.data("v"), backup)
		must(t, err)
		contains(t, advice, "again: --archive, --db, --hook, --hook-secret;")
		v, err := c.open("v")
		must(t, err)
		same(t, "after the restore command", v.content("words")+v.value("hook"), "leek")
		contains(t, v.Restore(backup), "--hook")
		for data, saved := range map[string][]byte{c.data("d"): backup, c.data("u"): nil} {
			advice, err = ImportCopy(data, saved)
			same(t, "the advice", fmt.Sprint(advice, err), "<nil>")
		}
		_, err = os.Stat(c.data("u"))
		same(t, "a backup without settings leaves a directory", err == nil, false)
	})
}

func TestResetSecretIsNotMissing(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		c.found("--hook=https://h")
		c.set("hook")
		c.settle()
		x, err := c.open("x")
		must(t, err)
		must(t, x.Restore(c.saved))
	})
}

func TestApply(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		c.found("--delay=5s", "--limit=3", "--disable=x", "--keep=a=1", "--hook=https://h/sencha", "--db="+dsn, "--hook-secret", c.file("s", "matcha"))
		c.set("delay", "disable=y z", "keep")
		c.stop("a", "b", "d")
		describe := func(data string, args ...string) (text string) {
			flags := parsed(t, args...)
			process.TranslateSettings(flags)
			given := fmt.Sprint(Given(flags))
			must(t, Apply(data, flags))
			must(t, Apply(data, flags))
			same(t, "the given flags after Apply", fmt.Sprint(Given(flags)), given)
			for _, name := range []string{"delay", "limit", "disable", "hook", "shards"} {
				shown, _ := setting.Filled(flags.Lookup(name))
				text += fmt.Sprintf("%v(%s) ", flags.Lookup(name).Value, shown)
			}
			return text
		}
		same(t, "a joined node", describe(c.data("b"), "--limit=9"), "1m0s(1m0s) 9() [y,z](y,z) https://h/sencha((secret)) 0() ")
		same(t, "the first node", describe(c.data("a"), "--delay=5s", "--limit=4", "--disable=x", "--keep=a=1", "--hook="), "1m0s(1m0s) 4() [y,z](y,z) () 0() ")
		same(t, "a new directory", describe(c.data("none")), "1m0s() 0() []() () 0() ")
		must(t, os.Rename(filepath.Join(c.data("d"), Dir), filepath.Join(c.dir, Dir)))
		t.Chdir(c.dir)
		same(t, "no directory", describe(""), "1m0s() 0() []() () 0() ")

		b := c.start("b")
		files := Redact(b.flags)
		same(t, "redacted", fmt.Sprint(files, b.value("hook"), b.value("limit")), fmt.Sprint([]string{b.value("db")[len("file:"):], b.value("hook-secret")}, hidden, "3"))
		inline := parsed(t, "--db=sqlite:x")
		same(t, "a DSN", fmt.Sprint(Redact(inline), inline.Lookup("db").Value, inline.Lookup("hook").Value), "[] sqlite:x ")
	})
}

func TestNonDefault(t *testing.T) {
	same(t, "flags", fmt.Sprint(NonDefault(parsed(t, "--limit=100", "--delay=1m", "--zone=x", "--shards=2", "--disable=x"))), "map[disable:[x] shards:[2]]")
}

func TestImport(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		a, _, _ := c.found("--delay=5s")
		old, err := a.Export()
		must(t, err)
		c.set("delay=7s")
		c.stop("a")
		must(t, Import(c.data("a"), old))
		same(t, "after an older export", c.start("a", "--delay=5s").value("delay"), "7s")

		outside, err := proto.Marshal(&linkpb.StoredSettings{Settings: []*linkpb.Setting{{Name: "../x"}}})
		must(t, err)
		contains(t, Import(c.data("x"), outside), "not the name of a setting")
		contains(t, Import(c.data("x"), []byte("damaged")), "damaged")
		contains(t, Import(c.data("x"), make([]byte, maxStored+1)), "exceed")
		large := c.file("large", strings.Repeat("x", settingfile.MaxBytes))
		x, err := c.open("x", "--words", large, "--hook-secret", large)
		must(t, err)
		_, err = x.Export()
		contains(t, err, "exceed")

		c.stop("b")
		c.file(filepath.Join("data-b", Dir, storedFile), "damaged")
		_, err = c.open("b")
		contains(t, err, "replace it with another node's")
		contains(t, Apply(c.data("b"), declare()), "damaged")
	})
}

func TestCallsAreLimited(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		idle, err := c.open("a")
		must(t, err)
		var codes []wirepb.Code
		for range maxQueued + 1 {
			idle.Methods()[link.MethodSettings]("", new(linkpb.Request), func(r *linkpb.Response) { codes = append(codes, r.Code) })
		}
		same(t, "replies", fmt.Sprint(codes), "[BUSY]")
	})
}

func TestBackupHasTheFirstNodesFlags(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		c.found("--delay=5s")
		time.Sleep(2 * copyEvery)
		c.stop("a", "b", "d")
		restored, err := c.open("x", "init")
		must(t, err)
		must(t, restored.Restore(c.saved))
		same(t, "the restored delay", c.start("x", "init").value("delay"), "5s")
	})
}

func TestSlowValidationCounts(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		c.found()
		c.set("shards=4")
		same(t, "shards", c.start("b").value("shards"), "4")
	})
}

func TestMapWithoutValuesIsNoError(t *testing.T) {
	flags := parsed(t, "--keep=chat=3")
	must(t, flag{Flag: flags.Lookup("keep")}.set(nil))
	same(t, "the map, to which a flag can only add", flags.Lookup("keep").Value.String(), "[chat=3]")
}

func TestLostCopyReturnsWithoutAChange(t *testing.T) {
	simulate(t, func(t *testing.T, c *cluster) {
		c.found("--delay=5s")
		time.Sleep(2 * copyEvery)
		c.do(func() { c.saved = nil })
		time.Sleep(recheckAfter + copyEvery)
		c.do(func() { same(t, "the database has a copy", len(c.saved) > 0, true) })
	})
}
