package versus

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"teahouse/bench/load/echo"
	"teahouse/bench/report/number"
	"teahouse/pkg/base/durable"
)

// Load is the traffic that each compared setup has to carry.
type Load struct {
	Connections int     `json:"connections"`
	Rate        float64 `json:"rate"` // messages a second in an open loop; 0 = a closed loop
}

// ParseLoad reads 1000 (connections, in a closed loop) or 1000@10000 (messages a second, in an open loop).
func ParseLoad(text string) (l Load, err error) {
	connections, rate, open := strings.Cut(text, "@")
	if err := number.Unambiguous(rate); err != nil {
		return l, fmt.Errorf("load %q: %w", text, err)
	}
	l.Connections, err = strconv.Atoi(connections)
	if err == nil && open {
		l.Rate, err = strconv.ParseFloat(rate, 64)
	}
	if err != nil || l.Connections < 1 || open && !(l.Rate > 0) {
		return l, fmt.Errorf("load %q: want a number of connections such as 1000, or 1000@10000 to add a rate in messages per second", text)
	}
	return l, nil
}

func (l Load) String() string {
	if l.Rate > 0 {
		return fmt.Sprintf("%d connections, open loop, %g/s", l.Connections, l.Rate)
	}
	return fmt.Sprintf("%d connections, closed loop", l.Connections)
}

// Config says what is compared, and how.
type Config struct {
	// Executable is the path of this program. It must provide the commands `echo-server` and `relay`, and cluster.RunRole.
	Executable string
	Loads      []Load
	Pairs      int // number of rounds
	Payload    int // bytes of a message
	Duration   time.Duration
	Warmup     time.Duration // before each measurement
	// GatewayFlags has one command line for each gateway variant to compare; "" is the default gateway.
	GatewayFlags []string
	Only         []string          // substrings that select setups by name; empty = all
	Began        func(what string) // called before each long step; may be nil
}

func (c Config) check() error {
	switch {
	case c.Executable == "":
		return errors.New("versus: Executable is missing")
	case len(c.Loads) == 0:
		return errors.New("versus: --load is empty")
	case c.Pairs < 1:
		return fmt.Errorf("versus: %d rounds: want at least one", c.Pairs)
	case c.Payload < 0 || c.Payload > echo.MaxPayload:
		return fmt.Errorf("versus: a payload of %d bytes: want 0 to %d", c.Payload, echo.MaxPayload)
	case c.Duration <= 0 || c.Warmup < 0:
		return errors.New("versus: --duration must be positive and --warmup must not be negative")
	}
	return nil
}

// Run is one measurement.
type Run struct {
	Who   string `json:"who"`
	Load  Load   `json:"load"`
	Round int    `json:"round"` // from 1
	// The CPU time of each part, in µs per round trip.
	WholeUS     float64     `json:"whole_us"`
	GeneratorUS float64     `json:"generator_us"`
	ProxyUS     float64     `json:"proxy_us"`
	BackendUS   float64     `json:"backend_us"`
	Echo        echo.Result `json:"echo"`
}

// Result is what was measured.
type Result struct {
	CPUs     int      `json:"cpus"` // CPU cores of the machine
	Payload  int      `json:"payload"`
	Missing  []string `json:"missing"`    // the setups that could not run, with the reason
	Tables   []Table  `json:"tables"`     // one for each load
	Runs     []Run    `json:"runs"`       // in the order in which they were made
	Duration float64  `json:"duration_s"` // seconds per measurement
}

// Runner runs a comparison. Create it with New, and call Run once.
type Runner struct {
	cfg    Config
	setups []setup
}

// New validates cfg and returns a Runner.
func New(cfg Config) (*Runner, error) {
	if err := cfg.check(); err != nil {
		return nil, err
	}
	if cfg.Began == nil {
		cfg.Began = func(string) {}
	}
	if len(cfg.GatewayFlags) == 0 {
		cfg.GatewayFlags = []string{"", "--engine=std"}
	}
	r := &Runner{cfg: cfg}
	for _, s := range setups(cfg) {
		s.ways = slices.DeleteFunc(s.ways, func(w way) bool { return !cfg.wants(s.name + w.name) })
		if len(s.ways) > 0 {
			r.setups = append(r.setups, s)
		}
	}
	if len(r.setups) == 0 {
		return nil, fmt.Errorf("versus: no setup matches %s", strings.Join(cfg.Only, " or "))
	}
	return r, nil
}

func (c Config) wants(name string) bool {
	return len(c.Only) == 0 || slices.ContainsFunc(c.Only, func(part string) bool { return strings.Contains(name, part) })
}

// Run makes all measurements. An error names the setup that failed, and the result then holds the earlier measurements. All
// processes that Run started have stopped when it returns.
func (r *Runner) Run(ctx context.Context) (result Result, err error) {
	result = Result{CPUs: runtime.NumCPU(), Payload: r.cfg.Payload, Duration: r.cfg.Duration.Seconds()}
	tmp, removeDir, err := durable.TempDir("edge")
	if err != nil {
		return result, err
	}
	defer func() { err = errors.Join(err, removeDir()) }()
	defer func() { result.Tables = compare(result.Runs) }()
	setups := slices.Clone(r.setups)
	for round := 1; round <= r.cfg.Pairs; round++ {
		for i := 0; i < len(setups); i++ {
			s := setups[i]
			r.cfg.Began(fmt.Sprintf("round %d of %d: %s", round, r.cfg.Pairs, s.name))
			dir := filepath.Join(tmp, "run")
			runs, err := r.measure(ctx, s, dir)
			for _, run := range runs {
				run.Round = round
				result.Runs = append(result.Runs, run)
			}
			if missing, ok := errors.AsType[missingError](err); ok {
				if !slices.Contains(result.Missing, missing.Error()) {
					result.Missing = append(result.Missing, missing.Error())
				}
				setups = slices.Delete(setups, i, i+1)
				i--
			} else if err != nil {
				return result, fmt.Errorf("%s, round %d: %w", s.name, round, err)
			}
			if err := os.RemoveAll(dir); err != nil {
				return result, err
			}
		}
		slices.Reverse(setups) // alternate the order, so that drift affects all setups equally
	}
	if len(result.Runs) == 0 {
		return result, fmt.Errorf("nothing was measured: %s; install a proxy, or choose other setups with --only", strings.Join(result.Missing, "; "))
	}
	return result, nil
}

// measure starts a setup, sends each load through it over each of its transports, and stops it.
func (r *Runner) measure(ctx context.Context, s setup, dir string) (runs []Run, err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	running, err := s.start(ctx, dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, running.stop()) }()
	for _, load := range r.cfg.Loads {
		for _, w := range s.ways {
			run, err := r.through(ctx, running, w, load)
			if err != nil {
				return runs, fmt.Errorf("%s%s, %v: %w", s.name, w.name, load, err)
			}
			run.Who = s.name + w.name
			runs = append(runs, run)
		}
	}
	return runs, nil
}

// through sends one load through a running setup over one transport, and measures the CPU time per round trip.
func (r *Runner) through(ctx context.Context, s *runningSetup, w way, load Load) (run Run, err error) {
	crowd, err := echo.Open(ctx, echo.Config{Addr: s.addr(w.transport), Plain: w.transport == "", Connections: load.Connections, Payload: r.cfg.Payload})
	if err != nil {
		return run, err
	}
	defer crowd.Close()
	var proxy, backend time.Duration
	var failed error
	sign := time.Duration(-1) // the first CPU reading is subtracted from the second
	look := func() {
		p, b, err := s.used()
		proxy, backend, failed = proxy+sign*p, backend+sign*b, errors.Join(failed, err)
		sign = 1
	}
	run.Load = load
	run.Echo, err = crowd.Run(ctx, echo.Load{Rate: load.Rate, Duration: r.cfg.Duration, Warmup: r.cfg.Warmup, Measured: look})
	switch trips := float64(run.Echo.RoundTrips); {
	case err != nil || failed != nil:
		return run, errors.Join(err, failed)
	case trips == 0:
		return run, errors.New("no message was echoed")
	case run.Echo.Unanswered > 0:
		return run, fmt.Errorf("%d messages were not echoed", run.Echo.Unanswered)
	default:
		run.GeneratorUS, run.ProxyUS, run.BackendUS = run.Echo.CPUUS, micros(proxy)/trips, micros(backend)/trips
		run.WholeUS = run.GeneratorUS + run.ProxyUS + run.BackendUS
	}
	return run, nil
}

func micros(d time.Duration) float64 { return float64(d) / float64(time.Microsecond) }
