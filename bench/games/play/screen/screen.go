// Package screen is the terminal client's user interface: its state, key handling and rendering.
//
//	m := screen.New(screen.Config{Language: game.English, Games: games})
//	m.Told(screen.Size{Width: 80, Height: 24})
//	wishes := m.Press(screen.Key{Name: "enter"}) // actions for the program to execute
//	text := m.View()
//
// Updates (news) go in through Told, and actions (wishes) come out of Press. The package is pure: it has no network, and no
// clock but the Now update. Keys are ignored for the first 250 ms of a prompt, and skipping a win always needs confirmation.
// Only bench play imports it.
package screen

import (
	"time"

	"teahouse/bench/games/play/seat"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Config holds the initial settings.
type Config struct {
	Language game.Language
	Name     string // suggested to a new guest
	// Games returns a game by its name, or nil for one that this program does not know.
	Games func(name string) game.Game
}

// Key is a key that was pressed: "enter", "ctrl+c", "a". Text is what it types, if anything.
type Key struct{ Name, Text string }

// The updates that Told accepts.
type (
	// Size is the terminal's size in cells.
	Size struct{ Width, Height int }
	// Now is the time, a few times a second.
	Now struct{ time.Time }
	// Door asks for a guest name because no player is logged in. Code is why the last login failed or ended, or OK.
	Door struct{ Code wirepb.Code }
	// In says that the player is logged in and sits at no table.
	In struct{}
	// Offers lists the available queues.
	Offers struct{ Queues []*wirepb.QueueInfo }
	// Standing is the player's profile, recent hands and ratings.
	Standing struct {
		Profile *wirepb.ProfileReply
		Hands   []*wirepb.HandLine
		Ratings []*wirepb.ModeRecord
	}
	// Waiting is the ticket's progress; nil = not known yet.
	Waiting struct{ *wirepb.Progress }
	// Seated says that the player has a seat.
	Seated struct {
		Table game.TableID
		Own   int
	}
	// Happened is a table event, with the game's view after it.
	Happened struct {
		client.Event
		View []byte
	}
	// Line says whether there is a connection.
	Line struct{ Up bool }
	// Leader says whether the table's shard has a leader.
	Leader struct{ Known bool }
	// Answered is the result of an action; a Code other than OK means that it failed.
	Answered struct{ Code wirepb.Code }
	// Checked is the result of verifying a finished round's deals.
	Checked struct{ Deals, Wrong int }
	// Over reports that the session has ended and will not reconnect by itself.
	Over struct{ Code wirepb.Code }
)

// The actions that Press returns for the program to execute. All but Speak and Quit are answered with an update.
type (
	// SitDown logs a new guest in.
	SitDown struct{ Name string }
	// Join asks for a table.
	Join struct{ *wirepb.JoinRequest }
	// Cancel leaves the queue.
	Cancel struct{}
	// Move answers a prompt.
	Move struct {
		Prompt  uint64
		Payload []byte
	}
	// AutoPlay turns auto-play on or off.
	AutoPlay struct{ On bool }
	// Ready signals that the player is ready for the next hand.
	Ready struct{ Hand uint32 }
	// Lobby returns to the lobby from a finished table.
	Lobby struct{}
	// TakeOver logs in again after the session has ended, for example because another window took it over.
	TakeOver struct{}
	// Speak saves the language.
	Speak struct{ game.Language }
	// Quit ends the program. The seat is kept.
	Quit struct{}
)

// place identifies the main screen that is shown, such as the lobby or a table.
type place int

const (
	arriving place = iota // logging in
	login
	lobby
	queue
	table
	over
)

// sheet is an overlay on the current screen, such as the player's statistics.
type sheet int

const (
	none sheet = iota
	help
	rules
	record // the player's statistics
	leave  // "leave the table?"
)

// Model is the whole state of the screen. It is not safe for concurrent use.
type Model struct {
	words
	games         func(string) game.Game
	width, height int
	now           time.Time
	place         place
	sheet         sheet
	scroll        int

	typed   string // the name typed on the login screen
	busy    bool   // an action awaits its result
	notice  string
	noticed time.Time
	down    time.Time   // when the connection was lost; zero = connected
	alone   bool        // the table's shard has no leader
	ending  wirepb.Code // why the session is over

	offers  []offer
	at      int // selected index into offers
	stake   int
	hands   int
	profile *wirepb.ProfileReply
	past    []*wirepb.HandLine
	ratings []*wirepb.ModeRecord
	waiting *wirepb.Progress

	t       *seat.Table
	play    hand
	entry   entry
	point   [2]int // the cursor on the gomoku board
	checked *Checked
}

// New returns a Model in the logging-in state.
func New(cfg Config) *Model {
	return &Model{words: words{cfg.Language}, games: cfg.Games, typed: cfg.Name, width: 80, height: 24}
}

// Told applies an update.
func (m *Model) Told(news any) {
	switch n := news.(type) {
	case Size:
		m.width, m.height = n.Width, n.Height
	case Now:
		m.now = n.Time
		if m.notice != "" && m.now.Sub(m.noticed) > noticeTime {
			m.notice = ""
		}
	case Door:
		m.place, m.busy, m.sheet = login, false, none
		m.refused(n.Code)
	case In:
		m.busy, m.down = false, time.Time{}
		m.place, m.sheet, m.t = lobby, none, nil
	case Offers:
		m.offered(n.Queues)
	case Standing:
		m.profile, m.past, m.ratings = n.Profile, n.Hands, n.Ratings
	case Waiting:
		m.place, m.busy, m.waiting = queue, false, n.Progress
	case Seated:
		m.place, m.busy, m.sheet, m.waiting, m.alone = table, false, none, nil, false
		m.t, m.play, m.entry, m.checked = seat.New(n.Table, n.Own), hand{}, entry{}, nil
	case Happened:
		m.happened(n)
	case Line:
		m.line(n.Up)
	case Leader:
		m.alone = !n.Known
	case Answered:
		m.busy = false
		if n.Code != wirepb.Code_OK {
			m.play.sent = 0
			m.refused(n.Code)
		}
	case Checked:
		m.checked = &n
	case Over:
		m.place, m.ending, m.busy, m.sheet = over, n.Code, false, none
	}
}

// noticeTime is how long a notice is shown.
const noticeTime = 6 * time.Second

func (m *Model) refused(c wirepb.Code) {
	if c != wirepb.Code_OK {
		m.notice, m.noticed = m.code(c), m.now
	}
}

func (m *Model) line(up bool) {
	if up {
		m.down = time.Time{}
	} else if m.down.IsZero() {
		m.down = m.now
	}
}

// happened applies a table event. An invalid one is shown as a notice and otherwise ignored.
func (m *Model) happened(h Happened) {
	if m.t == nil {
		return
	}
	m.alone = false
	before := m.t.Hand
	if err := m.t.Told(h.Event, h.View); err != nil {
		m.notice, m.noticed = err.Error(), m.now
		return
	}
	if m.t.Hand != before {
		m.scroll, m.entry = 0, entry{}
	}
	m.play.told(m.t, m.now)
	if m.t.Gomoku != nil && m.point == [2]int{} {
		m.point = [2]int{int(m.t.Gomoku.Size) / 2, int(m.t.Gomoku.Size) / 2}
	}
	if m.t.Gomoku != nil && h.Event.Event.GetPrompt() != nil {
		m.free()
	}
}

// action returns w as the result of a key press, and marks the model busy until it is answered.
func (m *Model) action(w any) []any {
	m.busy = true
	return []any{w}
}

// Press handles a key and returns the resulting actions.
func (m *Model) Press(k Key) []any {
	if k.Name == "ctrl+c" {
		return []any{Quit{}}
	}
	m.notice = ""
	switch {
	case m.sheet != none:
		return m.pressSheet(k)
	case m.place == login:
		return m.pressLogin(k)
	case m.place == table && m.entry.typing && !m.t.Between:
		return m.pressTyping(k)
	case k.Name == "?":
		m.sheet, m.scroll = help, 0
		return nil
	case k.Name == "L":
		return m.speak()
	}
	switch m.place {
	case lobby:
		return m.pressLobby(k)
	case queue:
		if (k.Name == "esc" || k.Name == "c") && !m.busy {
			return m.action(Cancel{})
		}
	case table:
		return m.pressTable(k)
	case over:
		if k.Name == "enter" && !m.busy {
			return m.action(TakeOver{})
		}
	}
	if k.Name == "q" {
		return []any{Quit{}}
	}
	return nil
}

func (m *Model) speak() []any {
	if m.Language == game.Chinese {
		m.Language = game.English
	} else {
		m.Language = game.Chinese
	}
	return []any{Speak{m.Language}}
}

func (m *Model) pressSheet(k Key) []any {
	if m.sheet == leave {
		m.sheet = none
		if k.Name == "y" {
			return []any{Quit{}}
		}
		return nil
	}
	if !m.scrolls(k) {
		m.sheet, m.scroll = none, 0
	}
	return nil
}

// scrolls handles a scrolling key, and reports whether k was one.
func (m *Model) scrolls(k Key) bool {
	page := max(1, m.height-4)
	switch k.Name {
	case "down", "j":
		m.scroll++
	case "up", "k":
		m.scroll--
	case "pgdown", "space":
		m.scroll += page
	case "pgup":
		m.scroll -= page
	default:
		return false
	}
	m.scroll = max(0, m.scroll)
	return true
}

// Title returns the terminal window's title. It has an asterisk while the player has an open prompt.
func (m *Model) Title() string {
	title := m.say("Teahouse", "茶馆")
	if m.place == table && m.question() != nil {
		return "* " + title
	}
	return title
}

const minWidth, minHeight = 80, 24

// View renders the screen, within the terminal's width and height.
func (m *Model) View() string {
	if m.width < minWidth || m.height < minHeight {
		return page(wrap(m.say("Enlarge the terminal to %d x %d. It is now %d x %d.", "需要 %d x %d 的终端，现在是 %d x %d。",
			minWidth, minHeight, m.width, m.height), max(1, m.width)), nil, nil, max(1, m.width), max(1, m.height))
	}
	switch m.sheet {
	case help:
		return m.long(m.say("Keys", "按键"), m.helpLines())
	case rules:
		return m.long(m.say("Rules", "规则"), m.ruleLines())
	case record:
		return m.long(m.say("Your stats", "我的战绩"), m.recordLines())
	}
	switch m.place {
	case login:
		return m.loginView()
	case lobby:
		return m.lobbyView()
	case queue:
		return m.queueView()
	case table:
		return m.tableView()
	case over:
		return m.centred([]string{bold(m.code(m.ending)), "", m.say("Enter  continue here", "回车  在此继续"), m.say("q      quit", "q     退出")})
	}
	return m.centred([]string{bold(m.say("Teahouse", "茶馆")), "", m.say("Loading..", "加载中..")})
}

// long renders a scrollable page.
func (m *Model) long(title string, lines []string) string {
	room := m.height - 4
	m.scroll = min(m.scroll, max(0, len(lines)-room))
	keys := m.say("any key: back", "按任意键返回")
	if len(lines) > room {
		keys = m.say("up, down: scroll   any other key: back", "上下键：滚动   其他键：返回")
	}
	return page([]string{" " + bold(title), ""}, lines[m.scroll:], []string{"", " " + faint(keys)}, m.width, m.height)
}

// centred shows a few lines in the middle.
func (m *Model) centred(lines []string) string {
	widest := 0
	for _, l := range lines {
		widest = max(widest, width(l))
	}
	var body []string
	for range (m.height - len(lines)) / 3 {
		body = append(body, "")
	}
	for _, l := range lines {
		body = append(body, fit("", max(1, (m.width-widest)/2))+l)
	}
	return page(nil, body, []string{" " + m.state()}, m.width, m.height)
}

// state returns the status line: connection problems, or the latest notice.
func (m *Model) state() string {
	switch {
	case !m.down.IsZero():
		return inverse(" " + m.say("Reconnecting.. (%v)", "正在重连.. (%v)", m.span(m.now.Sub(m.down))) + " ")
	case m.place == table && m.alone:
		return inverse(" " + m.say("Switching servers..", "正在切换服务器..") + " ")
	case m.notice != "":
		return bold(clean(m.notice))
	case m.place == table && m.t != nil && m.t.Turn != nil:
		for _, at := range m.t.Turn.Reconnecting {
			if int(at) != m.t.Own {
				return m.say("%s is reconnecting and gets extra time", "%s 正在重连，时限已顺延", m.name(int(at)))
			}
		}
	}
	return ""
}
