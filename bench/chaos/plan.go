package chaos

import (
	"bufio"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"teahouse/bench/failover"
	"teahouse/deploy/systest/netlab"
)

// Plan is what is to go wrong, in order of time.
type Plan struct {
	Name  string
	About string // the comment that it begins with
	Steps []Step
}

// Step is one line of a plan:
//
//	5s    between node-1 node-2,node-3 loss=0.35     # both ways; "line" is one way, and * is everybody
//	20s   mend                                       # all lines
//	21s   kill node-1                                # or stop, cont, term
//	22s   wipe node-2                                # kills it, and its data are gone
//	23s   disk-stall:2s node-3                       # or disk-error, disk-full, which end it; they take go run -tags faults ./bench
//	25s   start node-1
//	30s   add                                        # one more node, which joins
//	30s   moving                                     # waits until a node is given a replica that others have
//	30s   overload                                   # nine times as many players come
//	31s   relief                                     # and vanish
//	31s   address gateway-2                          # the virtual address moves there, see FrontAddress
type Step struct {
	At     time.Duration
	Text   string   // without the time
	Action string   // line, between, mend, a signal, wipe, disk, start, add, moving, overload, relief, address
	From   []string // names of processes, clients, or "" for everybody
	To     []string // of lines
	Line   netlab.Line
	Disk   failover.Fault
}

// Clients is the host of all players in a plan.
const Clients = "clients"

var signals = map[string]syscall.Signal{
	"kill": syscall.SIGKILL, "term": syscall.SIGTERM, "stop": syscall.SIGSTOP, "cont": syscall.SIGCONT,
}

//go:embed plans/*.plan
var plans embed.FS

const planSuffix = ".plan"

// Plans are the names of the plans that come with the program.
func Plans() (names []string) {
	files, err := fs.ReadDir(plans, "plans")
	if err != nil {
		panic(err) // they are in the program
	}
	for _, f := range files {
		names = append(names, strings.TrimSuffix(f.Name(), planSuffix))
	}
	return names
}

// Open reads a plan from a file, or one that comes with the program by its name.
func Open(name string) (Plan, error) {
	text, err := plans.ReadFile("plans/" + name + planSuffix)
	if errors.Is(err, fs.ErrNotExist) {
		if text, err = os.ReadFile(name); errors.Is(err, fs.ErrNotExist) {
			return Plan{}, fmt.Errorf("no file %s, and no plan of this name; there are %s", name, strings.Join(Plans(), ", "))
		}
	}
	if err != nil {
		return Plan{}, err
	}
	plan, err := Parse(string(text))
	plan.Name = name
	return plan, err
}

// Gate returns the conditions that a file sets for the plan: each of its lines has a plan's name, or * for all, and thresholds.
// It is an error if there are none, since such a gate would let everything pass.
func (p Plan) Gate(file string) (conditions []string, err error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	for line := range strings.Lines(string(text)) {
		line, _, _ = strings.Cut(line, "#")
		if words := strings.Fields(line); len(words) > 0 && (words[0] == p.Name || words[0] == "*") {
			conditions = append(conditions, words[1:]...)
		}
	}
	if len(conditions) == 0 {
		return nil, fmt.Errorf("%s has no conditions for %s, and none for *", file, p.Name)
	}
	return conditions, nil
}

// Parse reads a plan's text.
func Parse(text string) (Plan, error) {
	var p Plan
	lines := bufio.NewScanner(strings.NewReader(text))
	for number := 1; lines.Scan(); number++ {
		line, comment, _ := strings.Cut(lines.Text(), "#")
		if words := strings.Fields(line); len(words) > 0 {
			s, err := parseStep(words)
			if err != nil {
				return p, fmt.Errorf("line %d: %w", number, err)
			}
			if n := len(p.Steps); n > 0 && s.At < p.Steps[n-1].At {
				return p, fmt.Errorf("line %d: %v comes before the line above it", number, s.At)
			}
			p.Steps = append(p.Steps, s)
		} else if len(p.Steps) == 0 {
			p.About = strings.TrimSpace(p.About + " " + strings.TrimSpace(comment))
		}
	}
	if len(p.Steps) == 0 {
		return p, errors.New("the plan has no steps")
	}
	return p, lines.Err()
}

func parseStep(words []string) (s Step, err error) {
	if s.At, err = time.ParseDuration(words[0]); err != nil || s.At < 0 {
		return s, fmt.Errorf("%q: want a time since the begin, such as 5s", words[0])
	}
	words = words[1:]
	s.Text = strings.Join(words, " ")
	if len(words) == 0 {
		return s, errors.New("nothing is to happen")
	}
	s.Action, words = words[0], words[1:]
	if strings.HasPrefix(s.Action, "disk-") {
		if s.Disk, err = failover.ParseFault(s.Action); err != nil {
			return s, err
		}
		s.Action = "disk"
	}
	operands := 0
	switch _, signal := signals[s.Action]; {
	case s.Action == "line", s.Action == "between":
		operands = 2
	case signal, s.Disk.Disk != "", s.Action == "wipe", s.Action == "start", s.Action == "address":
		operands = 1
	case !slices.Contains([]string{"mend", "add", "moving", "overload", "relief"}, s.Action):
		return s, fmt.Errorf("%q: want line, between, mend, start, kill, term, stop, cont, wipe, disk-…, add, moving, overload, relief or address", s.Action)
	}
	if len(words) < operands || operands < 2 && len(words) > operands {
		return s, fmt.Errorf("%s takes %d names", s.Action, operands)
	}
	for i, names := range []*[]string{&s.From, &s.To}[:operands] {
		for name := range strings.SplitSeq(words[i], ",") {
			*names = append(*names, strings.TrimPrefix(name, "*"))
		}
	}
	for _, word := range words[operands:] {
		if err := parseLine(&s.Line, word); err != nil {
			return s, err
		}
	}
	return s, nil
}

// parseLine sets one property of a line: key=value, or a word.
func parseLine(l *netlab.Line, word string) (err error) {
	key, value, _ := strings.Cut(word, "=")
	share := func(of *float64) {
		if *of, err = strconv.ParseFloat(value, 64); err == nil && !(*of >= 0 && *of <= 1) {
			err = errors.New("want a share from 0 to 1")
		}
	}
	span := func(of *time.Duration) {
		if *of, err = time.ParseDuration(value); err == nil && *of < 0 {
			err = errors.New("want no time below zero")
		}
	}
	number := func(of *int) {
		if *of, err = strconv.Atoi(value); err == nil && *of <= 0 {
			err = errors.New("want a number above zero")
		}
	}
	switch key {
	case "loss":
		share(&l.Loss)
	case "duplicate":
		share(&l.Duplicate)
	case "reorder":
		share(&l.Reorder)
	case "delay":
		span(&l.Delay)
	case "jitter":
		span(&l.Jitter)
	case "rate":
		number(&l.Rate)
	case "longest":
		number(&l.MaxLen)
	default:
		answer := slices.Index([]string{"vanish", "reset", "reject"}, word)
		if answer < 0 {
			return fmt.Errorf("%q: want loss=, duplicate=, reorder=, delay=, jitter=, rate= (bytes a second), longest= (bytes), vanish, reset or reject", word)
		}
		l.Answer = netlab.Vanish + netlab.Answer(answer)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", word, err)
	}
	return nil
}
