// Package play is the interactive terminal client:
//
//	err := play.Run(ctx, play.Config{Addr: "wss://play.example"}) // until the player leaves
//
// Package seat holds the player's knowledge of the table, and package screen renders it and interprets keys; both are
// pure. This package handles the terminal, the network and the login file. The bench tool imports it.
package play

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/spf13/pflag"

	"teahouse/bench/games/play/screen"
	"teahouse/bench/games/rules"
	"teahouse/bench/harness/greet"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/game"
)

// Config says where to play. Addr must be set.
type Config struct {
	Addr string // gateway addresses, as in client.Config
	// Login is the file that stores the player's identity; "" = one per cluster in the user's configuration directory.
	Login string
	// Account is an account to log in to first; "" = the identity in the file, or a new guest. Register creates the account,
	// upgrading the file's guest if there is one. The password is read from the terminal.
	Account  string
	Register bool
	// Language defaults to the last one used, or else the system's.
	Language game.Language
	Logger   *slog.Logger // default: none, because the game occupies the terminal
}

// AddFlags adds the player's flags, except for the address.
func (c *Config) AddFlags(f *pflag.FlagSet) {
	f.StringVar(&c.Login, "login", "", "`FILE` that stores your login (default: one per cluster, in your user directory); use another file to play as another player")
	f.StringVar(&c.Account, "account", "", "`NAME` of your account; prompts once for its password")
	f.BoolVar(&c.Register, "register", false, "create the account; your current guest becomes that account and keeps its results")
	f.Var((*language)(&c.Language), "lang", "language: en or zh (default: the last one used, or the system's)")
}

// language is the flag for Config.Language.
type language game.Language

func (l *language) String() string { return string(*l) }

func (l *language) Set(text string) error {
	known, err := game.ParseLanguage(text)
	if err == nil {
		*l = language(known)
	}
	return err
}

func (*language) Type() string { return "string" }

// Run shows the game until the player quits or ctx is done, and then restores the terminal.
func Run(ctx context.Context, cfg Config) error {
	if info, err := os.Stdout.Stat(); err != nil || info.Mode()&os.ModeCharDevice == 0 {
		return errors.New("play: an interactive terminal is required")
	}
	addr, err := cfg.Addr, error(nil)
	if cfg.Login == "" {
		if cfg.Login, err = loginFile(addr); err != nil {
			return err
		}
		if err := keyfile.Folder(filepath.Dir(cfg.Login)); err != nil {
			return err
		}
	}
	who, err := readLogin(cfg.Login)
	if err != nil {
		return err
	}
	who.Addr = addr
	if who.Seed == "" {
		who.Seed = rand.Text()
	}
	if cfg.Language != "" {
		who.Language = cfg.Language
	} else if who.Language == "" {
		who.Language = systemLanguage()
	}
	cfg.Logger = cmp.Or(cfg.Logger, slog.New(slog.DiscardHandler))
	known, err := rules.Games()
	if err != nil {
		return err
	}
	games := func(name string) game.Game {
		for _, g := range known {
			if g.Name() == name {
				return g
			}
		}
		return nil
	}
	if err := greet.Await(ctx, addr); err != nil {
		return err
	}

	if cfg.Account != "" {
		password, err := askPassword(cfg)
		if err == nil {
			who, err = who.enter(ctx, cfg, password)
		}
		if err == nil {
			err = who.write(cfg.Login)
		}
		if err != nil {
			return err
		}
	}

	ctx, cancel := context.WithCancel(ctx)
	s := &session{addr: addr, games: games, log: cfg.Logger, file: cfg.Login, login: who, actions: make(chan any)}
	var work sync.WaitGroup
	m := &model{
		screen: screen.New(screen.Config{Language: who.Language, Name: who.Name, Games: games}),
		do:     func(wish any) { work.Go(func() { s.do(ctx, wish) }) },
	}
	p := tea.NewProgram(m, tea.WithContext(ctx), tea.WithoutSignalHandler())
	s.notify = func(news any) { p.Send(news) }
	work.Go(func() { s.run(ctx) })
	_, err = p.Run()
	cancel()
	work.Wait()
	if errors.Is(err, tea.ErrProgramKilled) && context.Cause(ctx) != nil && !errors.Is(err, io.ErrUnexpectedEOF) {
		return nil // ctx was cancelled
	}
	return err
}

// systemLanguage derives the language from the locale environment variables.
func systemLanguage() game.Language {
	for _, name := range []string{"LC_ALL", "LC_MESSAGES", "LANG"} {
		if v := os.Getenv(name); v != "" {
			if strings.HasPrefix(v, "zh") {
				return game.Chinese
			}
			return game.English
		}
	}
	return game.English
}

// model adapts the screen to bubbletea.
type model struct {
	screen *screen.Model
	do     func(wish any)
}

// tick sends the screen the current time after 200 ms, so that its countdowns advance.
func tick() tea.Cmd {
	return tea.Tick(200*time.Millisecond, func(now time.Time) tea.Msg { return screen.Now{Time: now} })
}

func (m *model) Init() tea.Cmd {
	m.screen.Told(screen.Now{Time: time.Now()})
	return tick()
}

func (m *model) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		m.screen.Told(screen.Size{Width: msg.Width, Height: msg.Height})
	case tea.PasteMsg:
		m.press(screen.Key{Text: msg.Content})
	case tea.KeyPressMsg:
		m.screen.Told(screen.Now{Time: time.Now()}) // keys are ignored just after a new prompt, so the screen needs the exact time
		if m.press(screen.Key{Name: msg.String(), Text: msg.Text}) {
			return m, tea.Quit
		}
	case screen.Now:
		m.screen.Told(msg)
		return m, tick()
	default:
		m.screen.Told(msg)
	}
	return m, nil
}

func (m *model) press(k screen.Key) (quit bool) {
	for _, wish := range m.screen.Press(k) {
		if _, quit := wish.(screen.Quit); quit {
			return true
		}
		m.do(wish)
	}
	return false
}

func (m *model) View() tea.View {
	v := tea.NewView(m.screen.View())
	v.AltScreen = true
	v.WindowTitle = m.screen.Title()
	return v
}
