package chaos

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	"teahouse/bench/chaos/failover"
	"teahouse/deploy/systest/netlab"
	"teahouse/pkg/base/textfile"
	"teahouse/pkg/base/value"
)

// Plan is a list of faults and repairs in time order.
type Plan struct {
	Name  string
	About string // the file's leading comment
	Steps []Step
}

// Step is one line of a plan:
//
//	5s    between node-1 node-2,node-3 loss=0.35  # both directions; "line" is one direction, and * is every host
//	20s   mend                                    # heals all network links
//	21s   kill node-1                             # or stop, cont, term
//	22s   wipe node-2                             # kills it and deletes its data
//	23s   disk-stall:2s node-3                    # or disk-error, disk-full (fatal); all need go run -tags faults ./bench
//	25s   start node-1
//	30s   add                                     # adds a node to the cluster
//	30s   moving                                  # waits until a replica is being copied to a node
//	30s   overload                                # adds nine times as many players
//	31s   relief                                  # disconnects them
//	31s   address gateway-2                       # moves the virtual address there, see FrontAddress
type Step struct {
	At     time.Duration
	Text   string   // the plan's line, without its time and comment
	Action string   // line, between, mend, a signal, wipe, disk, start, add, moving, overload, relief, address
	From   []string // process names, Clients, or "" for all hosts
	To     []string // hosts at the other end of the network link, for the actions "line" and "between"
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

// maxPlan is the size limit of a plan or gate file, in bytes.
const maxPlan = 1 << 20

// listComma matches a list separator with any surrounding spaces.
var listComma = regexp.MustCompile(`\s*[,、]\s*`)

// Plans returns the names of the built-in plans.
func Plans() (names []string) {
	files, err := fs.ReadDir(plans, "plans")
	if err != nil {
		panic(err) // the directory is embedded
	}
	for _, f := range files {
		names = append(names, strings.TrimSuffix(f.Name(), planSuffix))
	}
	return names
}

// Open returns the built-in plan of that name, or else reads the plan from that file.
func Open(name string) (Plan, error) {
	text, err := plans.ReadFile("plans/" + name + planSuffix)
	if err != nil {
		if text, err = textfile.Read(name, maxPlan); errors.Is(err, fs.ErrNotExist) {
			return Plan{}, fmt.Errorf("%s is neither a file nor a built-in plan; the plans are %s", name, strings.Join(Plans(), ", "))
		}
	}
	if err != nil {
		return Plan{}, err
	}
	plan, err := Parse(string(text))
	plan.Name = name
	if err != nil {
		return plan, fmt.Errorf("%s: %w", name, err)
	}
	return plan, nil
}

// Gate returns the conditions that a file sets for the plan: each of its lines has a plan's name, or * for all, and thresholds.
// It is an error if there are none, since such a gate would let everything pass.
func (p Plan) Gate(file string) (conditions []string, err error) {
	text, err := textfile.Read(file, maxPlan)
	if err != nil {
		return nil, err
	}
	for i, line := range strings.Split(string(text), "\n") {
		line, _, _ = strings.Cut(value.Narrow(line), "#")
		words := strings.Fields(line)
		if len(words) == 0 {
			continue
		}
		if strings.ContainsAny(words[0], "<>=,;") || strings.HasSuffix(words[0], ":") {
			return nil, textfile.Errorf(file, i+1, "expected the name of one plan, or *, followed by conditions separated by spaces")
		}
		if words[0] == "*" || filepath.Clean(words[0]) == filepath.Clean(p.Name) || words[0] == filepath.Base(p.Name) {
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
	lines := textfile.NewScanner("", strings.NewReader(text), maxPlan)
	for number := 1; lines.Scan(); number++ {
		line, comment, _ := strings.Cut(lines.Text(), "#")
		if words := strings.Fields(listComma.ReplaceAllString(value.Narrow(line), ",")); len(words) > 0 {
			s, err := parseStep(words)
			if err != nil {
				return p, fmt.Errorf("line %d: %w", number, err)
			}
			if n := len(p.Steps); n > 0 && s.At < p.Steps[n-1].At {
				return p, fmt.Errorf("line %d: %v is earlier than the previous step; sort the steps by time", number, s.At)
			}
			p.Steps = append(p.Steps, s)
		} else if len(p.Steps) == 0 {
			p.About = strings.TrimSpace(p.About + " " + strings.TrimSpace(comment))
		}
	}
	if len(p.Steps) == 0 && lines.Err() == nil {
		return p, errors.New("the plan has no steps")
	}
	return p, lines.Err()
}

func parseStep(words []string) (s Step, err error) {
	if s.At, err = value.Duration(words[0]); err != nil || s.At < 0 {
		return s, fmt.Errorf("%q: expected the time since the start, such as 5s", words[0])
	}
	words = words[1:]
	s.Text = strings.Join(words, " ")
	if len(words) == 0 {
		return s, errors.New("the step has no action")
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
		return s, fmt.Errorf("%q: expected line, between, mend, start, kill, term, stop, cont, wipe, disk-…, add, moving, overload, relief or address", s.Action)
	}
	if len(words) < operands || operands < 2 && len(words) > operands {
		return s, fmt.Errorf("%s takes %d names", s.Action, operands)
	}
	for i, names := range []*[]string{&s.From, &s.To}[:operands] {
		for name := range strings.SplitSeq(words[i], ",") {
			if name == "" { // it would mean every process
				return s, fmt.Errorf("%q has an empty name; remove the extra comma", words[i])
			}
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

// parseLine sets one property of a network link from key=value or a keyword.
func parseLine(l *netlab.Line, word string) (err error) {
	key, text, _ := strings.Cut(word, "=")
	share := func(of *float64) {
		if *of, err = value.Float(text); err == nil && !(*of >= 0 && *of <= 1) {
			err = errors.New("expected a fraction from 0 to 1")
		}
	}
	span := func(of *time.Duration) {
		if *of, err = value.Duration(text); err == nil && *of < 0 {
			err = errors.New("the duration must not be negative")
		}
	}
	number := func(of *int) {
		var n int64
		n, err = value.Size(text)
		if *of = int(n); err == nil && n <= 0 {
			err = errors.New("the size must be above zero")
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
			return fmt.Errorf("%q: expected loss=, duplicate=, reorder=, delay=, jitter=, rate= (bytes per second), longest= (bytes), vanish, reset or reject", word)
		}
		l.Answer = netlab.Vanish + netlab.Answer(answer)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", word, err)
	}
	return nil
}
