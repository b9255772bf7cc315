package player

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"time"
)

// Protocol is the version in a worker's first line. The manual's page on the worker protocol describes the messages.
const Protocol = 1

// Call is one call of the function. A request is a line with an array of them.
type Call struct {
	ID      int             `json:"id"`
	Seed    string          `json:"seed,omitempty"` // only in a player's first call
	Place   Place           `json:"place,omitzero"` // only if it has changed
	View    json.RawMessage `json:"view,omitempty"` // only if it has changed
	Prompt  *Prompt         `json:"prompt,omitempty"`
	Signals []Signal        `json:"signals,omitempty"`
}

// A worker reports its stack once it has been busy at slowLooks looks in a row.
const lookEvery, slowLooks = 200 * time.Millisecond, 4

// Serve answers the calls of bench with play, one at a time, and exits the process when bench has ended.
func Serve[V, Memory any](play func(*Player[V, Memory]) Action) {
	if os.Getenv("TEAHOUSE_WORKER") == "" {
		fmt.Fprintln(os.Stderr, `This program is a Teahouse player script. Start it with: teahouse-bench swarm --player "go run ./player"`)
		os.Exit(2)
	}
	if err := serve(os.NewFile(3, "requests"), os.NewFile(4, "replies"), play); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(0)
}

// replier writes a worker's lines.
type replier struct {
	mu   sync.Mutex
	out  *json.Encoder
	busy bool // a request waits for its reply
}

func (r *replier) begin() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.busy = true
}

func (r *replier) reply(key string, value any) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.busy = false
	return r.out.Encode(map[string]any{key: value})
}

// watch tells bench where a slow or hanging function spends its time.
func (r *replier) watch(stop <-chan struct{}) {
	for looks := 0; ; {
		select {
		case <-stop:
			return
		case <-time.After(lookEvery):
		}
		r.mu.Lock()
		looks++
		if !r.busy {
			looks = 0
		} else if looks%slowLooks == 0 {
			_ = r.out.Encode(map[string]string{"stack": playingStack()}) // the reply meets the same error
		}
		r.mu.Unlock()
	}
}

func playingStack() string {
	all := make([]byte, 1<<20)
	for stack := range strings.SplitSeq(string(all[:runtime.Stack(all, true)]), "\n\n") {
		if strings.Contains(stack, "player.answer[") {
			return stack
		}
	}
	return ""
}

func serve[V, Memory any](in io.Reader, out io.Writer, play func(*Player[V, Memory]) Action) error {
	r, stop := &replier{out: json.NewEncoder(out)}, make(chan struct{})
	r.out.SetEscapeHTML(false)
	defer close(stop)
	go r.watch(stop)
	players, requests := make(map[int]*Player[V, Memory]), json.NewDecoder(in)
	err := r.reply("player", Protocol)
	for err == nil {
		var calls []Call
		if err = requests.Decode(&calls); err != nil {
			break
		}
		r.begin()
		if actions, failure := answer(players, calls, play); failure != nil {
			err = r.reply("error", failure.Error())
		} else {
			err = r.reply("actions", actions)
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

func answer[V, Memory any](players map[int]*Player[V, Memory], calls []Call, play func(*Player[V, Memory]) Action) (actions []Action, err error) {
	defer func() {
		if value := recover(); value != nil {
			err = fmt.Errorf("panic: %v\n%s", value, debug.Stack())
		}
	}()
	for _, c := range calls {
		if c.Seed != "" {
			players[c.ID] = &Player[V, Memory]{ID: c.ID, Random: rand.New(rand.NewChaCha8(sha256.Sum256([]byte(c.Seed))))}
		}
		p := players[c.ID]
		if c.Place != (Place{}) {
			p.Place = c.Place
		}
		if c.View != nil {
			p.View = *new(V)
			if err := json.Unmarshal(c.View, &p.View); err != nil {
				return nil, fmt.Errorf("the view does not fit its type: %w", err)
			}
		}
		p.Prompt, p.Signals = c.Prompt, c.Signals
		actions = append(actions, play(p))
	}
	return actions, nil
}
