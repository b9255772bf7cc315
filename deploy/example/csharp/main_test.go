//go:build csharp

// Package csharp tests the C# client on .NET, and with -mono also on Mono. It needs dotnet and node in PATH, and for -mono also mono and csc:
//
//	go test -tags csharp ./csharp -mono
package csharp

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/oauth2-proxy/mockoidc"
	"google.golang.org/protobuf/proto"

	"teahouse/deploy/cluster"
	"teahouse/node/app"
	"teahouse/node/program"
	"teahouse/node/services/backend"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"

	"example.com/dice/quiz"
)

const (
	questions = 8
	queues    = `{"queues": [
		{"name": "quiz", "modes": [{"name": "quiz", "game": "quiz", "rules": {"questions": 8}, "min_seats": 3, "max_seats": 3}], "hands": [1], "turn_limit": "5m", "auto_play": false},
		{"name": "live-dotnet", "modes": [{"name": "quiz", "game": "quiz"}]},
		{"name": "live-mono", "modes": [{"name": "quiz", "game": "quiz"}]},
		{"name": "letters-dotnet", "modes": [{"name": "quiz", "game": "quiz", "rules": {"questions": 2}, "max_seats": 2}], "hands": [1], "correspondence": true},
		{"name": "letters-mono", "modes": [{"name": "quiz", "game": "quiz", "rules": {"questions": 2}, "max_seats": 2}], "hands": [1], "correspondence": true}]}`
)

var withMono = flag.Bool("mono", false, "also build and run the C# client with Mono")

// runtimes lists the commands that run C# programs, with .NET first.
func runtimes() []string {
	if *withMono {
		return []string{"dotnet", "mono"}
	}
	return []string{"dotnet"}
}

var rpcs = app.Handlers{
	"app.echo": func(_ context.Context, caller app.Caller, request json.RawMessage) (any, error) {
		return map[string]any{"request": request, "key": caller.IdempotencyKey}, nil
	},
	"app.refuse": func(context.Context, app.Caller, json.RawMessage) (any, error) { return nil, app.Refuse("not now") },
}

// The test binary is also every process of its cluster.
func TestMain(m *testing.M) {
	if len(os.Args) == 2 && os.Args[1] == cluster.RoleArgument {
		cluster.MainWith(program.CommandWith(rpcs, quiz.New(), endingGame), rpcs, quiz.New(), endingGame)
		return
	}
	os.Exit(m.Run())
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// shell runs commands in a directory outside the checkout.
type shell struct {
	ctx        context.Context
	dir, guide string
	env        []string
}

func newShell(t *testing.T) *shell {
	top, err := filepath.Abs("../../..")
	must(t, err)
	guide, err := os.ReadFile(filepath.Join(top, "deploy/docs/en/guides/csharp.md"))
	must(t, err)
	home := t.TempDir()
	must(t, os.MkdirAll(filepath.Join(home, ".nuget/NuGet"), 0o700))
	must(t, os.WriteFile(filepath.Join(home, ".nuget/NuGet/NuGet.Config"), []byte("<configuration><packageSources><clear/></packageSources></configuration>"), 0o600))
	ctx, cancel := context.WithTimeout(t.Context(), 9*time.Minute)
	t.Cleanup(cancel)
	return &shell{ctx: ctx, dir: t.TempDir(), guide: string(guide), env: append(os.Environ(),
		"TEAHOUSE="+top, "TreatWarningsAsErrors=true", "AnalysisLevel=latest-recommended",
		// The SDK contacts no host, and leaves no process behind.
		"DOTNET_CLI_HOME="+home, "DOTNET_CLI_TELEMETRY_OPTOUT=1", "DOTNET_NOLOGO=1", "DOTNET_GENERATE_ASPNET_CERTIFICATE=0", "DOTNET_ADD_GLOBAL_TOOLS_TO_PATH=0",
		"DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=true", "DOTNET_SKIP_WORKLOAD_INTEGRITY_CHECK=true", "DOTNET_EnableDiagnostics=0",
		"MSBUILDDISABLENODEREUSE=1", "DOTNET_CLI_USE_MSBUILD_SERVER=0", "UseSharedCompilation=false", "NuGetAudit=false")}
}

// run runs the commands at the same time, and returns what each has printed.
func (s *shell) run(t *testing.T, commands ...string) []string {
	t.Helper()
	ctx, cancel := context.WithCancel(s.ctx)
	defer cancel()
	outputs := make([]string, len(commands))
	var all sync.WaitGroup
	for i, command := range commands {
		all.Go(func() {
			cmd := exec.CommandContext(ctx, "sh", "-ec", command)
			cmd.Dir, cmd.Env, cmd.SysProcAttr = s.dir, s.env, &syscall.SysProcAttr{Setpgid: true}
			cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
			out, err := cmd.CombinedOutput()
			if outputs[i] = string(out); err != nil {
				t.Errorf("%s: %v\n%s", command, err, out)
				cancel()
			}
		})
	}
	if all.Wait(); t.Failed() {
		t.FailNow()
	}
	return outputs
}

func (s *shell) fromGuide(t *testing.T, command string) string {
	t.Helper()
	if !strings.Contains(s.guide, "\n"+command+"\n") {
		t.Fatalf("the guide does not have the command %s", command)
	}
	return command
}

// suite returns the commands that run the C# tests on each runtime, each after the shell prefix env.
func (s *shell) suite(env, pattern string) (commands []string) {
	files := map[string]string{"dotnet": "tests/Teahouse.Tests.dll", "mono": "tests.exe"}
	for _, runtime := range runtimes() {
		commands = append(commands, fmt.Sprintf(`%scd "$TEAHOUSE/pkg/client/csharp"; %s '%s' %s`, env, runtime, filepath.Join(s.dir, files[runtime]), pattern))
	}
	return commands
}

func TestClient(t *testing.T) {
	s := newShell(t)
	s.run(t, s.fromGuide(t, `cp "$TEAHOUSE"/deploy/example/csharp/Quiz.* .`))
	builds := []string{
		`dotnet build -warnaserror -o tests "$TEAHOUSE/pkg/client/csharp/Tests~"; ` + s.fromGuide(t, `dotnet build -o out`),
		`node "$TEAHOUSE/gateway/web/kit/build.js" node_modules/teahouse-client/dist
		cp "$TEAHOUSE/gateway/web/kit/package.json" node_modules/teahouse-client
		cp -R "$TEAHOUSE/gateway/web/node_modules/ws" node_modules
		cp "$TEAHOUSE/deploy/example/play.mjs" "$TEAHOUSE/deploy/example/csharp/testdata/"*.mjs .`,
	}
	if *withMono {
		builds = append(builds,
			`csc -nologo -warnaserror -langversion:9 -out:tests.exe -recurse:"$TEAHOUSE/pkg/client/csharp/Runtime/*.cs" "$TEAHOUSE"/pkg/client/csharp/Tests~/*.cs`,
			s.fromGuide(t, `csc -langversion:9 -out:Quiz.exe Quiz.cs -recurse:"$TEAHOUSE/pkg/client/csharp/Runtime/*.cs"`))
	}
	s.run(t, builds...)
	t.Run("library", func(t *testing.T) { t.Log(s.run(t, s.suite("", "")...)) })
	t.Run("chains", func(t *testing.T) { checkChains(t, s) })

	provider, err := mockoidc.Run()
	must(t, err)
	t.Cleanup(func() { provider.Shutdown() })
	c, state := start(t, s, queues, cluster.Config{TLS: true, Backend: backend.Config{Issuer: provider.Issuer(), Audiences: []string{provider.ClientID}}})
	t.Run("cluster", func(t *testing.T) {
		commands := s.suite("", "ClusterTests")
		for i, runtime := range runtimes() {
			token, err := provider.Keypair.SignJWT(jwt.MapClaims{
				"iss": provider.Issuer(), "sub": runtime, "aud": provider.ClientID, "iat": time.Now().Unix(), "exp": time.Now().Add(time.Hour).Unix(),
			})
			must(t, err)
			commands[i] = fmt.Sprintf("export TEAHOUSE_URL=http://%s TEAHOUSE_RUNTIME=%s TEAHOUSE_ID_TOKEN=%s; %s", state.Address, runtime, token, commands[i])
		}
		t.Log(s.run(t, commands...))
	})
	t.Run("offers", func(t *testing.T) {
		s.run(t, "node offers.mjs http://"+state.Address)
		playOffersInGo(t, s, state.Address)
	})
	t.Run("signatures", func(t *testing.T) { checkSignatures(t, s) })
	t.Run("certificates", func(t *testing.T) { checkCertificates(t, s, state) })
	t.Run("endings", func(t *testing.T) { playEndings(t, s) })
	t.Run("guide", func(t *testing.T) { playThroughFaults(t, s, c, state.Address) })
}

// start runs a cluster until the test ends.
func start(t *testing.T, s *shell, queues string, cfg cluster.Config) (*cluster.Client, cluster.State) {
	dir := t.TempDir()
	cfg.State, cfg.Queues, cfg.Listen = filepath.Join(dir, "state.json"), filepath.Join(dir, "queues.json"), "127.0.0.1:0"
	must(t, os.WriteFile(cfg.Queues, []byte(queues), 0o600))
	var err error
	cfg.Executable, err = os.Executable()
	must(t, err)
	supervisor, err := cluster.New(cfg)
	must(t, err)
	ctx, cancel := context.WithCancel(s.ctx)
	ended := make(chan struct{})
	var failure error
	go func() {
		defer close(ended)
		failure = supervisor.Run(ctx)
	}()
	t.Cleanup(func() { cancel(); <-ended })
	for {
		if c, err := cluster.Open(cfg.State); err == nil && c.AwaitHealthy(ctx) == nil {
			state, err := c.State(ctx)
			must(t, err)
			return c, state
		}
		select {
		case <-ended:
			t.Fatalf("the cluster has stopped: %v", failure)
		case <-time.After(50 * time.Millisecond):
		}
	}
}

// playThroughFaults lets two copies of the example, one on each runtime, play against play.mjs. The table's leader is killed as the third prompt is delivered.
// After the sixth, the replies to both C# clients are withheld and the gateway is killed, so each must resend a move that has counted.
func playThroughFaults(t *testing.T, s *shell, c *cluster.Client, gateway string) {
	check := func(err error) {
		if err != nil {
			t.Error(err)
		}
	}
	var killNode sync.Once
	withheld := make(chan struct{}, 2)
	newPlayer := func() *relay {
		muted, cut := false, false
		return newRelay(t, gateway, func(r *relay, message []byte) (deliver bool) {
			if muted {
				if !cut && bytes.HasPrefix(message, []byte(`{"reply"`)) {
					cut = true
					withheld <- struct{}{}
				}
				muted = !bytes.HasPrefix(message, []byte(`{"welcome"`))
				return !muted
			}
			if bytes.Contains(message, []byte(`"prompt":{`)) {
				switch bytes.Count(r.delivered, []byte(`"prompt":{`)) + 1 {
				case 3:
					killNode.Do(func() { check(killLeader(s.ctx, c, tableOf(message))) })
				case 6:
					muted = true
				}
			}
			return true
		})
	}
	players := []*relay{newPlayer(), newPlayer()}
	var faults sync.WaitGroup
	defer faults.Wait()
	ctx, cancel := context.WithCancel(s.ctx)
	defer cancel()
	faults.Go(func() {
		for range players {
			select {
			case <-withheld:
			case <-ctx.Done():
				t.Error("the gateway was not killed")
				return
			}
		}
		check(c.Kill(s.ctx, "gateway-1", syscall.SIGKILL))
		check(c.Start(s.ctx, "gateway-1"))
	})
	first := s.fromGuide(t, "dotnet out/Quiz.dll")
	second := first
	if *withMono {
		second = s.fromGuide(t, "mono Quiz.exe")
	}
	outputs := s.run(t, first+" "+players[0].url, second+" "+players[1].url, "node play.mjs http://"+gateway)
	t.Log(outputs)

	for i, player := range players {
		delivered := player.transcript()
		table := tableOf(delivered)
		reader, err := client.Dial(s.ctx, client.Config{Addr: gateway, Token: string(regexp.MustCompile(`.*"token":"([^"]+)"`).FindSubmatch(delivered)[1])})
		must(t, err)
		defer reader.Close()
		var recorded, guessed []string
		for _, move := range movesOf(t, s.ctx, reader, table) {
			recorded = append(recorded, string(move.Move))
		}
		for _, guess := range regexp.MustCompile(`(?m)^Guessing (\d+)$`).FindAllStringSubmatch(outputs[i], -1) {
			guessed = append(guessed, guess[1])
		}
		if len(guessed) != questions || !slices.Equal(guessed, recorded) || strings.Contains(outputs[i], "Too late") || !strings.Contains(outputs[i], "Reconnecting\n") {
			t.Errorf("the record has the moves %v, and the client printed:\n%s", recorded, outputs[i])
		}
		scores := regexp.MustCompile(`\w+: \d+`)
		got, want := scores.FindAllString(outputs[i], -1), scores.FindAllString(outputs[2], -1)
		slices.Sort(got)
		if slices.Sort(want); len(want) != 3 || !slices.Equal(got, want) {
			t.Errorf("the scores are %v, and in Node.js %v", got, want)
		}
	}
}

// tableOf returns the first table that the messages name.
func tableOf(messages []byte) game.TableID {
	id, _ := strconv.ParseUint(string(regexp.MustCompile(`"table":"([1-9]\d*)"`).FindSubmatch(messages)[1]), 10, 64)
	return game.TableID(id)
}

func killLeader(ctx context.Context, c *cluster.Client, table game.TableID) error {
	nodes, err := c.Nodes(ctx, nil)
	if err != nil {
		return err
	}
	return c.Kill(ctx, nodes.Shards[table.Shard()].Leader, syscall.SIGKILL)
}

// movesOf returns the player's answers in the record of the first hand, once that is stored.
func movesOf(t *testing.T, ctx context.Context, player *client.Client, table game.TableID) (moves []*tablepb.Move) {
	record, err := player.Archive(ctx, table, 1)
	for slices.Contains([]wirepb.Code{wirepb.Code_NOT_FOUND, wirepb.Code_NOT_OVER}, game.CodeOf(err, wirepb.Code_OK)) {
		time.Sleep(100 * time.Millisecond)
		record, err = player.Archive(ctx, table, 1)
	}
	must(t, err)
	archive := new(wirepb.HandArchive)
	must(t, proto.Unmarshal(record, archive))
	for _, entry := range archive.Entries {
		command := new(tablepb.Command)
		must(t, proto.Unmarshal(entry.Command, command))
		if move := command.GetMove(); move.GetPrompt() != 0 && move.Player == uint64(player.Player()) {
			moves = append(moves, move)
		}
	}
	return moves
}
