// Package live shows the progress of a load test in the terminal:
//
//	view := live.New("200 players") // nil without a terminal: print lines instead
//	cfg.Progress = view.Progress
//	err := view.Run(s.Stop, func() error { sum, err = s.Run(ctx); return err })
//
// It uses the alternate screen and restores the terminal afterwards. As without the view, the first Ctrl-C stops the run
// gracefully and the second exits at once. Only bench imports it.
package live

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
	"sync/atomic"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/term"
	"golang.org/x/sys/unix"

	"teahouse/bench/load/swarm"
	"teahouse/pkg/process"
)

// View is the live display of one run. A nil View shows nothing.
type View struct {
	program *tea.Program
	model   *model

	mu    sync.Mutex
	shows bool   // Run has started; before that, program.Send would block
	said  []line // output to write after the run
	more  int    // lines dropped beyond maxLines
}

// line is deferred output and its destination.
type line struct {
	to   io.Writer
	text []byte
}

// maxLines limits the deferred output; further lines are only counted.
const maxLines = 10_000

// New returns nil unless stdin and stdout are a capable terminal and the process is in the foreground.
func New(title string) *View {
	in, out := os.Stdin.Fd(), os.Stdout.Fd()
	if !term.IsTerminal(in) || !term.IsTerminal(out) || os.Getenv("TERM") == "dumb" {
		return nil
	}
	if group, err := unix.IoctlGetInt(int(out), unix.TIOCGPGRP); err != nil || group != unix.Getpgrp() {
		return nil
	}
	m := &model{title: title, width: 80, height: 24}
	return &View{model: m, program: tea.NewProgram(m, tea.WithoutSignalHandler())}
}

// Words are the labels of the figures.
type Words struct {
	Rate string // label of the rate chart, such as "moves/s"; at most nine characters
	Done string // label after the count of completed items, such as "hands played"
	Over string // shown while the run winds down
}

var ofPlay = Words{"moves/s", "hands played", "finishing open hands"}

// Call replaces the default labels, which are those of a swarm.
func (v *View) Call(w Words) {
	if v != nil {
		v.model.words = w
	}
}

func (m *model) called() Words { return cmp.Or(m.words, ofPlay) }

// Progress updates the display.
func (v *View) Progress(p swarm.Progress) { v.program.Send(p) }

// Lines returns a writer that shows each line on the screen, and copies it to the given writer once the view has closed.
func (v *View) Lines(to io.Writer) io.Writer {
	if v == nil {
		return to
	}
	return lines{v, to}
}

type lines struct {
	v  *View
	to io.Writer
}

func (l lines) Write(text []byte) (int, error) {
	v := l.v
	v.mu.Lock()
	if len(v.said) < maxLines {
		v.said = append(v.said, line{l.to, bytes.Clone(text)})
	} else {
		v.more++
	}
	shows := v.shows
	v.mu.Unlock()
	if shows {
		v.program.Send(said(bytes.TrimSpace(text)))
	}
	return len(text), nil
}

// said is a line for the screen.
type said string

// over ends the view.
type over struct{}

// interrupted belongs to the process, as its terminal does.
var interrupted atomic.Bool

// Interrupted reports whether the user has pressed Ctrl-C in a view that has closed. The terminal sends no signal while a view is shown.
func Interrupted() bool { return interrupted.Load() }

// Run calls play and shows the view until it returns. The first Ctrl-C calls stop.
func (v *View) Run(stop func(), play func() error) error {
	if v == nil {
		return play()
	}
	v.model.stop = sync.OnceFunc(stop)
	v.mu.Lock()
	v.shows = true
	v.mu.Unlock()
	shown, played := make(chan error, 1), make(chan error, 1)
	go func() {
		_, err := v.program.Run()
		shown <- err
	}()
	go func() {
		err := play()
		v.program.Send(over{})
		played <- err
	}()
	failed := <-shown // the terminal is free again
	if v.model.abandoned {
		os.Exit(process.Interrupted)
	}
	interrupted.Store(v.model.stopping)
	if failed != nil { // the terminal has failed, so stop the run
		v.model.stop()
		failed = fmt.Errorf("terminal: %w", failed)
	}
	err := errors.Join(<-played, failed)
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, l := range v.said {
		l.to.Write(l.text)
	}
	if v.more > 0 {
		fmt.Fprintf(os.Stderr, "and %d more lines\n", v.more)
	}
	return err
}

// model is the screen's bubbletea model.
type model struct {
	title         string
	words         Words // labels of the figures; zero = a swarm's labels (ofPlay)
	width, height int
	stop          func()
	stopping      bool
	abandoned     bool

	now    swarm.Progress
	points []point // the newest last, at most maxPoints
	events []event // the newest last, at most maxEvents
}

const (
	maxPoints = 1024
	maxEvents = 64
)

func (m *model) Init() tea.Cmd { return nil }

func (m *model) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		m.width, m.height = msg.Width, msg.Height
	case swarm.Progress:
		m.progress(msg)
	case said:
		m.add(event{text: string(msg)})
	case over:
		return m, tea.Quit
	case tea.KeyPressMsg:
		switch msg.String() {
		case "ctrl+c":
			if m.stopping {
				m.abandoned = true
				return m, tea.Quit
			}
			m.stopping = true
			return m, func() tea.Msg { m.stop(); return nil }
		case "ctrl+z":
			return m, tea.Suspend
		}
	}
	return m, nil
}

func (m *model) View() tea.View {
	v := tea.NewView(m.render())
	v.AltScreen = true
	v.WindowTitle = "bench: " + m.title
	return v
}

// progress records an update, and adds its chart point and events.
func (m *model) progress(p swarm.Progress) {
	m.now = p
	if !p.Playing || p.Over {
		return
	}
	next := point{moves: p.MovesPerS, median: p.Last.P50, slow: p.Last.P99, outage: p.Last.OutageMS}
	for _, mark := range p.Marks {
		next.kind = worse(next.kind, mark.Kind)
		m.add(event{at: time.Duration(mark.At * float64(time.Second)), kind: mark.Kind, text: mark.Text})
	}
	m.points = append(m.points, next)
	m.points = m.points[max(0, len(m.points)-maxPoints):]
}

func (m *model) add(e event) {
	m.events = append(m.events, e)
	m.events = m.events[max(0, len(m.events)-maxEvents):]
}
