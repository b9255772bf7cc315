package gametest

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"teahouse/pkg/game"
)

// resumedSteps is how many steps are replayed from each recorded snapshot. From the first one, the whole hand is replayed.
const resumedSteps = 4

// errFieldLost marks a change that breaks running tables even if the game's version is raised.
var errFieldLost = errors.New("the field is missing or has another type")

// Replay checks that g plays the hands that Record wrote to dir as their versions did, both from the deal and from their
// snapshots. Accepted moves, turns, the number of events, scores and carried values must be the same.
// JSON views and snapshots may only gain fields.
func Replay(g game.Game, dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	entries = slices.DeleteFunc(entries, func(e os.DirEntry) bool {
		return !strings.HasPrefix(e.Name(), g.Name()+".v") || !strings.HasSuffix(e.Name(), recordingSuffix)
	})
	if len(entries) == 0 {
		return fmt.Errorf("%s has no recording of %s", dir, g.Name())
	}
	var failures []error
	for _, e := range entries {
		file := filepath.Join(dir, e.Name())
		r, err := readRecording(file)
		if err == nil {
			err = r.replay(g)
		}
		if err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", file, err))
		}
	}
	return errors.Join(failures...)
}

func readRecording(file string) (r recording, err error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return r, err
	}
	in, err := gzip.NewReader(bytes.NewReader(data))
	if err == nil {
		data, err = io.ReadAll(in)
	}
	if err == nil {
		err = json.Unmarshal(data, &r)
	}
	switch {
	case err != nil:
		return r, fmt.Errorf("not a recording: %w", err)
	case r.Format != recordingFormat:
		return r, fmt.Errorf("a recording of format %d, want %d", r.Format, recordingFormat)
	case len(r.Hands) == 0 || slices.ContainsFunc(r.Hands, func(h recordedHand) bool { return len(h.Steps) == 0 }):
		return r, errors.New("the recording is incomplete")
	}
	return r, nil
}

func (r recording) replay(g game.Game) error {
	switch scoring := game.TraitsOf(g).Scoring; {
	case r.Version > g.Version():
		return fmt.Errorf("the game has version %d, so it cannot play the hands of version %d", g.Version(), r.Version)
	case scoring != r.Scoring:
		return fmt.Errorf("the scoring has changed from %s to %s", r.Scoring, scoring)
	}
	advice := fmt.Sprintf("keep the old behaviour for tables of version %d", r.Version)
	if r.Version == g.Version() {
		advice = "raise the game's version, or delete this file if the version was never deployed"
	}
	for n, hand := range r.Hands {
		if err := guarded(func() error { return replayer{g, r.Version, hand}.replay() }); err != nil {
			if errors.Is(err, errFieldLost) {
				advice = "renaming, removing or retyping breaks running tables under any version: add a field instead, or delete this file if its version was never deployed"
			}
			return fmt.Errorf("hand %d (%d seats, rules %s): %w\n%s", n, hand.Seats, hand.Rules, err, advice)
		}
	}
	return nil
}

// replayer plays one recorded hand.
type replayer struct {
	g       game.Game
	version uint32
	recordedHand
}

func (r replayer) replay() error {
	rules, err := r.g.Rules([]byte(r.Rules))
	if err != nil {
		return err
	}
	setup := r.setup()
	setup.Rules, setup.Version = rules, r.version
	h, err := r.g.Deal(setup)
	if err == nil {
		err = r.compare(h, r.Steps[0], game.Step{Events: h.Opening()}, nil)
	}
	if err != nil {
		return fmt.Errorf("the deal: %w", err)
	}
	if err := r.playAfter(h, 0, len(r.Steps)); err != nil {
		return err
	}
	for at, step := range r.Steps {
		if step.Snapshot == nil {
			continue
		}
		err := guarded(func() error {
			h, err := r.g.Restore(step.Snapshot)
			if err != nil {
				return err
			}
			if at == 0 { // play to the end, because a field that the old snapshot lacks may be used only late
				return r.playAfter(h, at, len(r.Steps))
			}
			return r.playAfter(h, at, resumedSteps)
		})
		if err != nil {
			return fmt.Errorf("continuing from the state that version %d saved at step %d: %w", r.version, at, err)
		}
	}
	return nil
}

// playAfter plays at most n steps after the given one.
func (r replayer) playAfter(h game.Hand, after, n int) error {
	for at := after + 1; at < len(r.Steps) && at <= after+n; at++ {
		step := r.Steps[at]
		a := act{step.Kind, step.Seat, step.Move, step.Elapsed, step.Seats}
		done, rejected := a.do(h)
		if err := r.compare(h, step, done, rejected); err != nil {
			return fmt.Errorf("step %d, %.200v: %w", at, a, errors.Join(err, rejected))
		}
	}
	return nil
}

func (r replayer) compare(h game.Hand, want recordedStep, done game.Step, rejected error) error {
	if got := flow(r.g, h, r.setup(), done, rejected); got != want.Flow {
		return fmt.Errorf("the outcome has changed\nrecorded: %s\nnow:      %s", want.Flow, got)
	}
	if want.Snapshot == nil {
		return nil
	}
	for i, viewer := range viewers(want.Seat) {
		if err := extends("view", leadingJSON(want.Views[i]), leadingJSON(h.View(viewer))); err != nil {
			return fmt.Errorf("for %s, %w", who(viewer), err)
		}
	}
	_, over := h.Result()
	o, _ := outcome(r.g, h, r.setup())            // the call of flow above has already covered any error
	if over && !bytes.Equal(o.Carried, r.Carry) { // the table stores it, and its replicas compare it
		return fmt.Errorf("the carried value was %.200s and is now %.200s", text(r.Carry), text(o.Carried))
	}
	snapshot := h.Snapshot()
	if err := extends("snapshot", leadingJSON(want.Snapshot), leadingJSON(snapshot)); err != nil {
		return err
	}
	if r.version == r.g.Version() && !bytes.Equal(snapshot, want.Snapshot) { // replicas of one version compare these bytes
		return errors.New("the state or the options are encoded differently")
	}
	return nil
}

// leadingJSON returns the JSON object with which data begins, or nil.
func leadingJSON(data []byte) any {
	var object map[string]any
	in := json.NewDecoder(bytes.NewReader(data))
	in.UseNumber()
	if in.Decode(&object) != nil {
		return nil
	}
	return object
}

// extends checks that two JSON values are equal, except that the objects in now may have more fields.
func extends(path string, old, now any) error {
	switch old := old.(type) {
	case map[string]any:
		if now, ok := now.(map[string]any); ok {
			for _, key := range slices.Sorted(maps.Keys(old)) {
				value, has := now[key]
				retyped := value != nil && reflect.TypeOf(value) != reflect.TypeOf(old[key])
				if lost := !has || retyped; lost && old[key] != nil {
					return fmt.Errorf("%s.%s: %w", path, key, errFieldLost)
				}
				if err := extends(path+"."+key, old[key], value); err != nil {
					return err
				}
			}
			return nil
		}
	case []any:
		if now, ok := now.([]any); ok && len(now) == len(old) {
			for i := range old {
				if err := extends(fmt.Sprintf("%s[%d]", path, i), old[i], now[i]); err != nil {
					return err
				}
			}
			return nil
		}
	default:
		if old == now {
			return nil
		}
	}
	return fmt.Errorf("%s was %.200s and is now %.200s", path, encode(old), encode(now))
}
