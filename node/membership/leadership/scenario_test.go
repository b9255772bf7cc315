package leadership

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
)

// TestScenarios checks the files in testdata. Each paragraph has a comment, facts, a line of dashes and the decision. The node a leads,
// and b and c are the other voters. Unless a line says otherwise, each is healthy and has a link to the one gateway, g1.
func TestScenarios(t *testing.T) {
	files, _ := filepath.Glob("testdata/*.txt")
	if len(files) == 0 {
		t.Fatal("no scenarios")
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for scenario := range strings.SplitSeq(strings.TrimSpace(string(text)), "\n\n") {
			facts, want, _ := strings.Cut(scenario, "\n----\n")
			g, got := parse(t, facts), "stay"
			asked := slices.ContainsFunc(g.Others, func(r Replica) bool { return r.Asks })
			consulted := asked || g.Exit != "" || NeedsReview(g)
			if d := Decide(g); consulted && d.Target != "" {
				got = fmt.Sprint(d.Target, " ", d.Reason)
			}
			if got != want {
				t.Errorf("%s:\n%s\nbut the decision is: %s", file, scenario, got)
			}
		}
	}
}

func parse(t *testing.T, text string) Group {
	facts := map[string][]string{"g1": nil}
	for line := range strings.Lines(text) {
		if subject, words, _ := strings.Cut(line, ":"); line[0] != '#' {
			for name := range strings.FieldsSeq(subject) {
				facts[name] = append(facts[name], strings.Fields(words)...)
			}
		}
	}
	g := Group{Voters: [][]string{{"a", "b", "c"}}}
	set(t, facts["group"], map[string]any{"exit": (*string)(&g.Exit), "signs": &g.Signs})
	for _, name := range g.Voters[0] {
		r, own := parseReplica(t, name, facts[name])
		for _, gateway := range []string{"g1", "g2", "g3"} {
			words, exists := facts[gateway]
			load, key := new(linkpb.Load), "right"
			set(t, words, map[string]any{"unlinked": &load.Unlinked, "suspects": &load.Unsteady, "key": &key})
			load.TokenKeys, load.WrongKey = [][]byte{[]byte(key)}, key != "right"
			if exists && !slices.Contains(load.Unlinked, name) {
				r.Gateways, r.Reports = append(r.Gateways, gateway), append(r.Reports, &linkpb.GatewayLoad{Gateway: gateway, Load: load})
			}
		}
		if own.considers {
			r.Asks = Asks(r, own.links(g.Voters[0], r.Gateways), own.gateway)
		}
		g.Others = append(g.Others, r)
	}
	g.Leader, g.Others = g.Others[0], g.Others[1:]
	return g
}

// ownView is what only a replica knows. One that considers a request asks as Asks decides.
type ownView struct {
	considers, late, pausing, returning bool
	gateway                             string
	down, suspects, unproven            []string
}

func (v ownView) links(voters, gateways []string) Links {
	to := func(name string) Link {
		return Link{Up: !slices.Contains(v.down, name), Suspect: slices.Contains(v.suspects, name), Proven: !slices.Contains(v.unproven, name)}
	}
	links := Links{Timely: !v.late, Pausing: v.pausing, Returning: v.returning, Gateways: make(map[string]Link)}
	for _, name := range voters {
		links.Voters = append(links.Voters, to(name))
	}
	for _, name := range gateways {
		links.Gateways[name] = to(name)
	}
	return links
}

// parseReplica reads times in milliseconds.
func parseReplica(t *testing.T, name string, words []string) (Replica, ownView) {
	var own ownView
	db, move := &linkpb.DatabasePath{WroteMs: 1, SlowestMs: 1}, &linkpb.Work{Kind: "quiz.move", SucceededMs: 1}
	s := &linkpb.Standing{Work: []*linkpb.Work{move, {Kind: "quiz.setup", SucceededMs: 1}}}
	r, key, behind := Replica{Name: name, Yield: &linkpb.Yield{Database: db, Standing: s}}, "right", false
	noCalls := false
	set(t, words, map[string]any{
		"asks": &r.Asks, "preferred": &r.Preferred, "behind": &behind, "given": &r.Given, "matched": &r.Matched, "key": &key,
		"considers": &own.considers, "for": &own.gateway, "late": &own.late, "pausing": &own.pausing, "returning": &own.returning,
		"down": &own.down, "suspects": &own.suspects, "unproven": &own.unproven,
		"db-failing": &db.FailingMs, "db-wrote": &db.WroteMs, "db-suspect": &db.Impaired, "db-slow": &db.SlowMs, "db-slowest": &db.SlowestMs,
		"workers-down": &r.GamesDown, "moves-failing": &move.FailingMs, "moved": &move.SucceededMs, "no-calls": &noCalls,
		"lacks-tables": &s.LacksTables, "lacks-paused": &s.LacksPaused, "incompatible": &s.Incompatible,
		"cut-off": &s.CutOff, "slow-disk": &s.SlowDisk, "full-disk": &s.FullDisk, "probation": &s.Probation, "keeps-losing": &s.KeepsLosing,
	})
	r.Ready, r.SigningKey, db.SlowestMs = !behind, []byte(key), max(db.SlowestMs, db.SlowMs)
	if noCalls {
		s.Work = nil
	}
	if db.FailingMs != 0 {
		db.Impaired, db.WroteMs = true, 0
	}
	return r, own
}

func set(t *testing.T, words []string, fields map[string]any) {
	for _, word := range words {
		name, value, _ := strings.Cut(word, "=")
		switch field := fields[name].(type) {
		case *[]string:
			*field = strings.Split(value, ",")
		case *string:
			*field = value
		default:
			if _, err := fmt.Sscan(cmp.Or(value, "true"), field); err != nil {
				t.Fatalf("%s: %v", word, err)
			}
		}
	}
}

// Whatever the facts, and although every replica keeps asking, transfers end. They void no table, and end at a node that a viable
// gateway reaches if that can play all tables. NeedsReview misses none that needs no request.
func TestNoLeadershipMovesInACircle(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	some := func(words, separator string, oneIn int) string {
		return strings.Join(slices.DeleteFunc(strings.Fields(words), func(string) bool { return r.IntN(oneIn) > 0 }), separator)
	}
	const faults = "db-failing=9 db-wrote=0 db-suspect db-slow=500 workers-down=quiz moves-failing=9 moved=99 no-calls lacks-tables=1 lacks-paused=1 cut-off slow-disk full-disk probation keeps-losing"
	for range 3000 {
		text := "b: preferred\n"
		for i := range 1 + r.IntN(3) {
			text += "g" + strconv.Itoa(i+1) + ": unlinked=" + some("a b c", ",", 4) + " suspects=" + some("a b c", ",", 4) + "\n"
		}
		for _, name := range []string{"a", "b", "c"} {
			text += name + ": asks " + some(faults, " ", 9) + "\n"
		}
		unasked := parse(t, strings.ReplaceAll(text, "asks", ""))
		if d := Decide(unasked); d.Target != "" && !NeedsReview(unasked) {
			t.Fatalf("the leader would not notice that %s should lead (%s):\n%s", d.Target, d.Reason, text)
		}
		g := parse(t, text)
		for transfers := 0; Decide(g).Target != ""; transfers++ {
			next := &g.Others[slices.IndexFunc(g.Others, func(r Replica) bool { return r.Name == Decide(g).Target })]
			if transfers == 2 || next.Standing.LacksTables > g.Leader.Standing.LacksTables {
				t.Fatalf("transfer %d goes to %s:\n%s", transfers+1, next.Name, text)
			}
			g.Leader, *next = *next, g.Leader
		}
		viable := newOrder(g).gateways.viable
		reached := slices.ContainsFunc(viable, func(one gateway) bool { return slices.Contains(g.Leader.Gateways, one.name) })
		if len(viable) > 0 && !reached && !strings.Contains(text, "lacks-tables") {
			t.Fatalf("%s leads:\n%s", g.Leader.Name, text)
		}
	}
}

func TestNewestReportOfAGatewayCounts(t *testing.T) {
	g := parse(t, "g1: unlinked=a suspects=a,b,c\ng2:\nb: asks")
	g.Others[0].Reports[0].SentUnixMs = 2
	g.Others[1].Reports[0] = &linkpb.GatewayLoad{Gateway: "g1", Load: new(linkpb.Load), SentUnixMs: 1}
	if d := Decide(g); d.Target != "" {
		t.Errorf("a transfer for a suspect gateway: %v", d)
	}
}

func TestUnfitReplicaDoesNotAsk(t *testing.T) {
	for _, fault := range []string{"incompatible", "cut-off"} {
		if parse(t, "b: preferred considers "+fault).Others[0].Asks {
			t.Errorf("it asks with %s", fault)
		}
	}
}
