package systest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/node/services/backend"
)

// A backend or an operator's script that was written for a release reads only the fields which that release had. So a trace lists
// those fields with their types, and has the values of only those. Later fields are no difference.

// tracedCommands are the admin commands whose JSON is traced. PLAYER stands for a player's id.
var tracedCommands = []string{"members", "shards", "level", "games", "maintenance", "matches", "retention", "player PLAYER", "why PLAYER"}

// scenarioTrace is what scenarios.mjs prints for one scenario.
type scenarioTrace struct {
	Language, Name string
	Lines, Rounds  []string
	Players        map[string]string // names by id
}

type tracedWebhook struct {
	Type string
	Data map[string]any
}

// tracedBackend receives a cluster's webhooks.
type tracedBackend struct {
	config backend.Config
	mu     sync.Mutex
	events []tracedWebhook
}

func newTracedBackend(t *testing.T) *tracedBackend {
	b := new(tracedBackend)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var e tracedWebhook
		if json.NewDecoder(r.Body).Decode(&e) != nil { // the cluster is stopping
			return
		}
		delete(e.Data, "view") // the game's own, which the players' traces have
		b.mu.Lock()
		defer b.mu.Unlock()
		b.events = append(b.events, e)
	}))
	t.Cleanup(receiver.Close)
	b.config = backend.Config{WebhookURL: receiver.URL, SecretFile: filepath.Join(t.TempDir(), "secret")}
	must(t, os.WriteFile(b.config.SecretFile, []byte("whsec_"+strings.Repeat("AbCd", 11)), 0o600))
	return b
}

// await returns the first event that matches.
func (b *tracedBackend) await(t *testing.T, what string, matches func(tracedWebhook) bool) (found tracedWebhook) {
	eventually(t, "the webhook "+what, func() bool {
		b.mu.Lock()
		defer b.mu.Unlock()
		at := slices.IndexFunc(b.events, matches)
		if at >= 0 {
			found = b.events[at]
		}
		return at >= 0
	})
	return found
}

// results returns the last event of a round, after that of its first hand unless it was voided.
func (b *tracedBackend) results(t *testing.T, table string) []tracedWebhook {
	last := b.await(t, "that ends table "+table, func(e tracedWebhook) bool { return e.Data["table"] == table && strings.HasPrefix(e.Type, "round.") })
	if last.Type == "round.voided" {
		return []tracedWebhook{last}
	}
	first := b.await(t, "of hand 1 at table "+table, func(e tracedWebhook) bool {
		return e.Data["table"] == table && e.Type == "hand.settled" && e.Data["hand"] == 1.0
	})
	return []tracedWebhook{first, last}
}

// trace returns the whole traces, by the language of the game's script. recorded is the release's trace, or nil to record it.
func (b *tracedBackend) trace(t *testing.T, scenarios []scenarioTrace, recorded []string, admin func(args []string) ([]byte, error)) map[string][]string {
	known := func(field string) bool { return recorded == nil || slices.Contains(recorded, field) }
	traces := make(map[string][]string)
	for _, s := range scenarios {
		lines := s.Lines
		for _, table := range s.Rounds {
			for _, e := range b.results(t, table) {
				lines = append(lines, "webhook "+e.Type+" "+s.text("webhook "+e.Type+" ", e.Data, known))
			}
		}
		for _, line := range lines {
			traces[s.Language] = append(traces[s.Language], s.Name+": "+line)
		}
	}
	for _, kind := range []string{"turn.started", "player.arrived", "player.left", "challenge.created", "challenge.ended"} {
		b.await(t, kind, func(e tracedWebhook) bool { return e.Type == kind })
	}
	player := slices.Min(slices.Collect(maps.Keys(scenarios[0].Players)))
	fields := make(map[string]bool)
	missing := func(line string) bool { return strings.HasPrefix(line, fieldPrefix) && !fields[line] }
	for deadline := time.Now().Add(patience); ; time.Sleep(time.Second) { // an event may still be on its way, and a figure 0 for a moment
		b.addFields(fields, player, admin)
		if !slices.ContainsFunc(recorded, missing) || time.Now().After(deadline) {
			break
		}
	}
	maps.DeleteFunc(fields, func(field string, _ bool) bool { return !known(field) })
	for language := range traces {
		traces[language] = append(traces[language], slices.Sorted(maps.Keys(fields))...)
	}
	return traces
}

// addFields adds the fields of the webhooks so far, and of the admin commands that the cluster has.
func (b *tracedBackend) addFields(fields map[string]bool, player string, admin func(args []string) ([]byte, error)) {
	for _, command := range tracedCommands {
		var value any
		out, _ := admin(strings.Fields(strings.Replace(command, "PLAYER", player, 1) + " --json")) // a failure leaves the fields missing
		if json.Unmarshal(out, &value) == nil {
			addFields(fields, "admin "+command+" ", value)
		}
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, e := range b.events {
		if e.Type != "draw.offered" { // the offer may be accepted before it is reported
			addFields(fields, "webhook "+e.Type+" ", e.Data)
		}
	}
}

const fieldPrefix = "field: "

// fieldLine is the line that says that a path has a string, a number or a boolean.
func fieldLine(path string, value any) string {
	return fieldPrefix + path + " " + strings.Replace(fmt.Sprintf("%T", value), "float64", "number", 1)
}

func addFields(fields map[string]bool, path string, value any) {
	switch value := value.(type) {
	case nil:
	case map[string]any:
		for key, member := range value {
			addFields(fields, path+"."+key, member)
		}
	case []any:
		for _, member := range value {
			addFields(fields, path+"[]", member)
		}
	default:
		fields[fieldLine(path, value)] = true
	}
}

// text writes the known fields of an event, without those that differ between runs. Seats are random, so they are sorted.
func (s scenarioTrace) text(path string, value any, known func(field string) bool) string {
	var parts []string
	switch value := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			if text := s.text(path+"."+key, value[key], known); text != "" && key != "table" && key != "stored_at" {
				parts = append(parts, key+":"+text)
			}
		}
		return "{" + strings.Join(parts, " ") + "}"
	case []any:
		for _, member := range value {
			parts = append(parts, s.text(path+"[]", member, known))
		}
		slices.Sort(parts)
		return "[" + strings.Join(parts, " ") + "]"
	}
	if !known(fieldLine(path, value)) {
		return ""
	}
	if text, is := value.(string); is {
		return cmp.Or(s.Players[text], strings.TrimPrefix(text, s.Language+"-"))
	}
	return fmt.Sprint(value)
}
