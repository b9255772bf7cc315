package systest

import (
	"context"
	"database/sql"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"teahouse/deploy/cluster"
	"teahouse/node/storage/backup"
	"teahouse/pkg/admin"
	"teahouse/pkg/admin/cli"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku/gomokupb"
	"teahouse/pkg/wire/wirepb"
)

// Started as nodeProgram, the test binary acts as the node command. Started as withQuiz, it is a cluster process with the quiz game.
const nodeProgram, withQuiz = "teahouse-node", "with-quiz"

// TestABackupRestoresTheCluster fills every store, backs up, plays on, and loses everything but the backup. It restores into a new
// directory, with fewer nodes, which at first lack one game.
func TestABackupRestoresTheCluster(t *testing.T) {
	slow(t)
	t.Parallel()
	data := t.TempDir()
	r := newRestoring(t, cluster.Config{Nodes: 3, Data: data, ArchiveAfter: time.Millisecond, Executable: alias(t, withQuiz)})
	ada, gus, eve := r.player("Ada", "a long secret"), r.player("Gus", ""), r.player("Eve", "")
	board, quiz, short, deserted := r.open("gomoku", 1, ada, gus), r.open("quiz", 3, ada, gus), r.open("quiz", 1, ada, gus), r.open("gomoku", 1, ada, eve)
	r.play(board, 5)
	r.play(quiz, 9) // a hand has six moves, so one is settled and one guess is hidden
	r.play(short, 5)
	r.play(deserted, 2)
	_, err := ada.SayInMatch(r.ctx, board.id, "before the dump")
	r.must(err)
	ended := r.open("gomoku", 1, ada, gus)
	r.finish(ended)
	stores := r.fill(ada, gus, ended)
	backups, began := filepath.Join(t.TempDir(), "backups"), time.Now()
	r.awaitCheckpoints()
	r.backUp(backups) // as a machine does that has none of the objects
	var report strings.Builder
	r.must(r.state.Backup(r.ctx, backups, 1, &report))
	if !strings.Contains(report.String(), "objects, 0 of them new") {
		t.Errorf("a second backup: %s", &report)
	}
	shown := r.show(stores)
	saved := map[*pairing][]string{board: r.positions(board), quiz: r.positions(quiz), short: r.positions(short)}

	r.play(board, 3)
	r.play(quiz, 5)
	r.finish(short)
	if err := r.Kill(r.ctx, cluster.Everything, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	r.must(r.Stop(r.ctx))
	r.must(os.RemoveAll(data))
	data = filepath.Join(t.TempDir(), "new")
	r.must(filepath.WalkDir(backups, func(path string, _ fs.DirEntry, err error) error {
		if content, _ := os.ReadFile(path); strings.Contains(string(content), "PRIVATE KEY") {
			t.Errorf("%s has a secret key", path)
		}
		return err
	}))
	b, err := backup.Open(r.ctx, backups, "")
	r.must(err)
	r.must(cluster.Restore(r.ctx, b, cluster.Config{Data: data, Nodes: 1}, backup.Target{Out: t.Output()}))
	r.exec(filepath.Join(data, "teahouse.db"), fmt.Sprintf("INSERT INTO erasures VALUES (%d, 'deleted', 0, 0)", eve.Player()))

	elsewhere := cluster.Config{Executable: os.Args[0], Data: data, State: filepath.Join(t.TempDir(), "state.json"), Database: "file:other.dsn"}
	if _, err := cluster.New(elsewhere); !strings.Contains(fmt.Sprint(err), "restored into SQLite") {
		t.Fatalf("a start with another database: %v", err)
	}

	r = newRestoring(t, cluster.Config{Nodes: 1, Data: data})
	eventually(t, "the report of the missing game", func() bool {
		out := r.admin("members")
		return strings.Contains(out, "2 left, of which 2 failed") && strings.Contains(out, fmt.Sprintf(`match %d cannot be restored: node-1 does not have the game "quiz"`, quiz.id))
	})
	r.login(ada)
	r.login(gus)
	r.wantShown(stores, shown)
	objects, _ := filepath.Glob(filepath.Join(data, "node-1", "objects", "*", "*"))
	for _, file := range objects {
		r.must(os.Remove(file))
	}
	if out := r.fromAfar("restore", backups, "--only", "objects"); !strings.Contains(out, "the store had the other 0") {
		t.Errorf("restoring the objects of a running cluster: %s", out)
	}
	r.wantShown(stores, shown)
	if m := r.listed(gus, quiz); m.GetState() != wirepb.Match_UNREACHABLE {
		t.Errorf("a match without its game is listed as %v", m)
	}
	r.wantRestored(board, saved[board], began)
	unread := r.listed(gus, board).GetUnread()
	_, err = gus.SayInMatch(r.ctx, board.id, "after the restore")
	r.must(err)
	r.visit(ada, board, func(at *client.Table, _ *wirepb.TableView) {
		chat := new(wirepb.TalkReply)
		if err := ada.Call(r.ctx, "table.talk", at.ID(), new(wirepb.TalkRequest), chat); err != nil || len(chat.Lines) != 2 || unread != 1 {
			t.Errorf("the restored match has the chat %v, %v, with %d unread", chat, err, unread)
		}
	})
	r.finish(board)
	if got := r.result(ada, deserted); got.GetEnding() != wirepb.Ending_ENDING_RESIGNATION {
		t.Errorf("the deleted player's match has ended as %v", got)
	}

	r.must(r.Upgrade(r.ctx, alias(t, withQuiz), func(string) {}))
	_, r.state = ready(t, r.Client) // the node has new ports
	for _, m := range []*pairing{quiz, short} {
		r.wantRestored(m, saved[m], began)
		r.finish(m)
	}
	r.wantSettledOnce(ada, board, quiz, short, deserted, ended)
	if out := r.admin("members"); strings.Contains(out, "restor") {
		t.Errorf("after the restore:\n%s", out)
	}
}

// TestMatchesSurviveALostShard gives up shards that have matches, one of them without a checkpoint and one with a damaged one.
func TestMatchesSurviveALostShard(t *testing.T) {
	slow(t)
	t.Parallel()
	data := t.TempDir()
	r := newRestoring(t, cluster.Config{Nodes: 4, Data: data, GiveUpAfter: 3 * time.Second, Executable: alias(t, withQuiz)})
	r.must(r.AwaitRest(r.ctx, nil))
	now, err := r.Nodes(r.ctx, nil)
	r.must(err)
	dead, lost := doomed(t, now)
	ada, gus := r.player("Ada", ""), r.player("Gus", "")
	var hit []*pairing
	for len(hit) < 3 {
		if m := r.open("quiz", 2, ada, gus); slices.Contains(lost, uint32(game.TableID(m.id).Shard())) {
			hit = append(hit, m)
		}
	}
	kept, unsaved, damaged := hit[0], hit[1], hit[2]
	r.play(kept, 9)
	saved, began := r.positions(kept), time.Now()
	r.awaitCheckpoints()
	for _, name := range dead {
		r.must(r.Kill(r.ctx, name, syscall.SIGKILL))
	}
	r.exec(filepath.Join(data, "teahouse.db"), fmt.Sprintf(
		"DELETE FROM matches WHERE match_id = %d; DELETE FROM checkpoint_parts WHERE match_id = %[1]d; UPDATE checkpoint_parts SET data = substr(data, 1, 100) WHERE match_id = %d",
		unsaved.id, damaged.id))

	var would operator.Loss
	for _, shard := range lost {
		eventually(t, "a shard that can be given up", func() bool {
			now, err = r.Nodes(r.ctx, &linkpb.Nodes{Lost: shard, DryRun: true})
			return err == nil
		})
		would.Voided, would.Restored = would.Voided+now.Loss.Voided, would.Restored+now.Loss.Restored
	}
	if would != (operator.Loss{Voided: 1, Restored: 2}) {
		t.Errorf("the dry runs expect %+v", would)
	}
	for _, shard := range lost {
		r.admin("lost", fmt.Sprint(shard), "--wait")
	}
	r.wantRestored(kept, saved, began)
	eventually(t, "the notice of the new table", func() bool {
		table, _ := gus.started.Load(kept.id)
		return table != kept.id // accept any new table: the match may have moved to yet another since the notice
	})
	r.finish(kept)
	r.wantSettledOnce(ada, kept)

	eventually(t, "the report of the damage", func() bool {
		return strings.Contains(r.admin("members"), fmt.Sprintf("match %d cannot be restored: the checkpoint is damaged", damaged.id))
	})
	eventually(t, "the end of the damaged match", func() bool {
		return operate(t, r.state).Ask(r.ctx, "cluster.end-table", &linkpb.EndTable{Table: damaged.id, Reason: "Sorry."}, new(linkpb.EndTableReply)) == nil
	})
	for m, reason := range map[*pairing]string{unsaved: "lost in a server failure", damaged: "Sorry."} {
		if got := r.result(gus, m); got.GetEnding() != wirepb.Ending_ENDING_VOIDED || !strings.Contains(got.GetReason(), reason) || got.GetGame() != "quiz" {
			t.Errorf("a match that cannot be restored is listed as %v", got)
		}
	}
}

// alias returns the test binary under another name.
func alias(t *testing.T, name string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	self, err := os.Executable()
	if err == nil {
		err = os.Symlink(self, path)
	}
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// restoring is a cluster with correspondence matches.
type restoring struct {
	*testing.T
	*cluster.Client
	ctx   context.Context
	state cluster.State
}

// correspondent is a player who can log in to the next cluster too.
type correspondent struct {
	*client.Client
	cfg     client.Config
	started sync.Map // the table of each match, by its last STARTED notice
}

// pairing is a match of two players.
type pairing struct {
	id      uint64
	game    string
	hands   uint32
	players []*correspondent
	live    bool // a live table, not a correspondence match
}

func newRestoring(t *testing.T, cfg cluster.Config) *restoring {
	r := &restoring{T: t, Client: start(t, cfg)}
	r.ctx, r.state = ready(t, r.Client)
	return r
}

func (r *restoring) must(err error) {
	r.Helper()
	if err != nil {
		r.Fatal(err)
	}
}

// node runs the node's program and returns its output.
func (r *restoring) node(args ...string) string {
	r.Helper()
	out, err := exec.CommandContext(r.ctx, alias(r.T, nodeProgram), args...).CombinedOutput()
	if err != nil {
		r.Fatalf("%v: %v\n%s", args, err, out)
	}
	return string(out)
}

func (r *restoring) admin(args ...string) string {
	r.Helper()
	var out strings.Builder
	cmd := cli.New(func(context.Context) (admin.Cluster, error) { return operate(r.T, r.state), nil })
	cmd.SetArgs(args)
	cmd.SetOut(&out)
	cmd.SetErr(&out)
	r.must(cmd.ExecuteContext(r.ctx))
	return out.String()
}

func (r *restoring) database(file string) *sql.DB {
	db, err := sql.Open("sqlite3", "file:"+file+"?_pragma=busy_timeout(60000)")
	r.must(err)
	return db
}

func (r *restoring) exec(file, statements string) {
	r.Helper()
	db := r.database(file)
	defer db.Close()
	_, err := db.ExecContext(r.ctx, statements)
	r.must(err)
}

// awaitCheckpoints waits until the database has every move.
func (r *restoring) awaitCheckpoints() {
	eventually(r.T, "the checkpoints", func() bool {
		unsaved := 0
		for _, s := range r.state.Statuses(r.ctx) {
			for _, replica := range s.Replicas {
				unsaved += replica.Unsaved
			}
		}
		return unsaved == 0
	})
}

func (r *restoring) player(name, password string) *correspondent {
	p := &correspondent{cfg: client.Config{Name: name, Password: password, Register: password != ""}}
	p.cfg.Hooks.Noticed = func(n *wirepb.Notice) {
		if m := n.GetMatchChanged(); m.GetKind() == wirepb.MatchChanged_STARTED {
			p.started.Store(m.Id, m.Table)
		}
	}
	r.login(p)
	return p
}

func (r *restoring) login(p *correspondent) {
	r.Helper()
	if p.cfg.Addr = r.state.Address; p.Client != nil {
		if p.cfg.Register = false; p.cfg.Password == "" {
			p.cfg.Token = p.Token()
		}
		p.Close()
	}
	c, err := client.Dial(r.ctx, p.cfg)
	r.must(err)
	p.Client = c
	r.Cleanup(func() { c.Close() })
}

func (r *restoring) open(name string, hands uint32, players ...*correspondent) *pairing {
	r.Helper()
	order := operator.TableOrder{Key: fmt.Sprint(time.Now().UnixNano()), Game: name, Hands: hands, Correspondence: true, Spectators: new(true)}
	for _, p := range players {
		order.Players = append(order.Players, fmt.Sprint(uint64(p.Player())))
	}
	opened, err := operate(r.T, r.state).OpenTable(r.ctx, order)
	r.must(err)
	return &pairing{id: uint64(opened.Table), game: name, hands: hands, players: players}
}

func (r *restoring) listed(p *correspondent, m *pairing) *wirepb.Match {
	r.Helper()
	list, err := p.Matches(r.ctx)
	r.must(err)
	for _, listed := range list.Matches {
		if listed.Id == m.id {
			return listed
		}
	}
	return nil
}

// visit opens a match and calls f with the player's view.
func (r *restoring) visit(p *correspondent, m *pairing, f func(*client.Table, *wirepb.TableView)) {
	r.Helper()
	table, err := r.attach(p, m)
	r.must(err)
	defer table.Detach()
	e, err := table.Receive(r.ctx)
	if r.must(err); e.View == nil {
		r.Fatalf("a visit begins with %v", e.Event)
	}
	f(table, e.View)
}

// positions returns what each player sees.
func (r *restoring) positions(m *pairing) (all []string) {
	for _, p := range m.players {
		r.visit(p, m, func(_ *client.Table, v *wirepb.TableView) {
			all = append(all, position(v))
		})
	}
	return all
}

func position(v *wirepb.TableView) string {
	return fmt.Sprintf("hand %d, totals %v, prompt %t: %q", v.GetHand(), v.GetTotals(), v.GetPrompt() != nil, v.GetGame())
}

// play makes the given number of moves, or fewer if the match ends. In gomoku each seat fills a row of its own.
func (r *restoring) play(m *pairing, moves int64) {
	r.Helper()
	ctx, done := context.WithCancel(r.ctx)
	defer done()
	var begun, made atomic.Int64
	var all errgroup.Group
	for _, p := range m.players {
		table, err := r.attach(p, m)
		r.must(err)
		defer table.Detach()
		all.Go(func() error {
			defer done()
			var answered uint64
			for {
				e, err := table.Receive(ctx)
				if ctx.Err() != nil || e.Event.GetRoundEnded() != nil {
					return nil
				} else if err != nil {
					return err
				}
				prompt := e.View.GetPrompt().GetNumber()
				if e.Event.GetPrompt() != nil {
					prompt = e.Number
				}
				repeated := e.View != nil && prompt == answered // the client attached again while its move was in flight
				if prompt == 0 || repeated || begun.Add(1) > moves {
					continue
				}
				answered = prompt
				for i := range uint32(3 * 15) { // try board points until one is free; at a live table, auto-play may have taken some
					move := fmt.Append(nil, 1+table.Seat())
					if m.game == "gomoku" {
						move, _ = proto.Marshal(&gomokupb.Move{Answer: &gomokupb.Move_Place{Place: &gomokupb.Point{X: i % 15, Y: 2*uint32(table.Seat()) + i/15*4}}})
					}
					_, err = table.Move(r.ctx, prompt, move)
					if game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_NOT_OFFERED {
						break
					}
				}
				if m.live && game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_PROMPT_GONE { // a live table's stream repeats prompts that are already answered
					continue
				}
				if err != nil || made.Add(1) == moves {
					return err
				}
			}
		})
	}
	r.must(all.Wait())
}

func (r *restoring) finish(m *pairing) {
	r.Helper()
	r.play(m, 1000)
	if got := r.result(m.players[0], m); got.GetEnding() != wirepb.Ending_ENDING_PLAYED {
		r.Fatalf("the match has ended as %v", got)
	}
}

// result waits until a match is listed as finished.
func (r *restoring) result(p *correspondent, m *pairing) (listed *wirepb.Match) {
	eventually(r.T, "a result", func() bool {
		listed = r.listed(p, m)
		return listed.GetState() == wirepb.Match_FINISHED
	})
	return listed
}

// wantRestored checks that the players find the saved position at a new table, and are told so.
func (r *restoring) wantRestored(m *pairing, saved []string, about time.Time) {
	r.Helper()
	if got := r.positions(m); !slices.Equal(got, saved) {
		r.Fatalf("restored to\n%v\nwant\n%v", got, saved)
	}
	for _, p := range m.players {
		listed := r.listed(p, m)
		r.visit(p, m, func(table *client.Table, v *wirepb.TableView) {
			if uint64(table.ID()) == m.id || v.RestoredUnixMs != listed.RestoredUnixMs || time.UnixMilli(v.RestoredUnixMs).Sub(about).Abs() > patience {
				r.Errorf("table %v is restored to %d, and listed as %v", table.ID(), v.RestoredUnixMs, listed)
			}
		})
		if left := time.Until(time.UnixMilli(listed.DeadlineUnixMs)); left < game.DefaultCorrespondenceTurn-patience {
			r.Errorf("the turn has %v left", left)
		}
	}
}

// wantSettledOnce checks the player's history, and that every hand replays under the id of its match.
func (r *restoring) wantSettledOnce(p *correspondent, matches ...*pairing) {
	r.Helper()
	db := r.database(filepath.Join(r.state.Data, "teahouse.db"))
	defer db.Close()
	want := 0
	for _, m := range matches {
		for hand := uint32(1); hand <= m.hands; hand++ {
			want++
			_, err := p.Archive(r.ctx, game.TableID(m.id), hand)
			r.must(err)
			r.must(p.Repeat(r.ctx, "archive.events", 0, &wirepb.EventsRequest{Table: m.id, Hand: hand}, new(wirepb.EventsReply)))
		}
	}
	var settled int
	r.must(db.QueryRowContext(r.ctx, "SELECT COUNT(*) FROM settlements").Scan(&settled))
	if settled != want {
		r.Errorf("%d hands are settled, want %d", settled, want)
	}
}
