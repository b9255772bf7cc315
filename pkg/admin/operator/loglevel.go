package operator

import (
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// Verbosity is a request to change log levels. The zero value changes nothing.
type Verbosity struct {
	Level     string        // minimum level: debug, info, warn or error
	Lasts     time.Duration // how long until the configured level is restored; 0 = Level stays until the processes exit
	Processes []string      // names; empty = all nodes, and the gateway that serves the request
}

// LogLevel is one process's current log level.
type LogLevel struct {
	Process string `json:"process"`
	Level   string `json:"level"`             // minimum level
	LeftMS  int64  `json:"left_ms,omitempty"` // time until the configured level is restored; 0 = no override is due to expire
	Failed  string `json:"failed,omitempty"`  // why the level is unknown
}

const (
	// askedAtOnce limits the concurrent requests to nodes.
	askedAtOnce = 16
	// answersWithin is the timeout per node, so that an unreachable node does not hide the others' answers.
	answersWithin = Timeout / 2
)

// LogLevels applies w and returns each process's log level. A process that does not answer has Failed set.
func (l *Links) LogLevels(ctx context.Context, w Verbosity) ([]LogLevel, error) {
	if ms := w.Lasts.Milliseconds(); ms > math.MaxUint32 || ms <= 0 && w.Lasts != 0 {
		return nil, Refusal{wirepb.Code_BAD_REQUEST, fmt.Sprintf("for %v: want a duration from 1 ms to 49 days, or 0 to keep the level until the processes exit", w.Lasts)}
	}
	addresses := l.Addresses()
	names := slices.Collect(maps.Keys(addresses))
	if l.Log != nil {
		names = append(names, l.Name)
	}
	slices.Sort(names)
	for _, name := range w.Processes {
		if !slices.Contains(names, name) {
			return nil, Refusal{wirepb.Code_NOT_FOUND, fmt.Sprintf("unknown process %q: want one of %s", name, strings.Join(names, ", "))}
		}
	}
	if len(w.Processes) > 0 {
		names = slices.Compact(slices.Sorted(slices.Values(w.Processes)))
	}
	out := make([]LogLevel, len(names))
	var asked errgroup.Group
	asked.SetLimit(askedAtOnce)
	for i, name := range names {
		asked.Go(func() error {
			level, left, err := "", time.Duration(0), error(nil)
			if addr := addresses[name]; addr != "" {
				level, left, err = l.logLevel(ctx, addr, w)
			} else {
				level, left, err = l.ownLogLevel(ctx, w)
			}
			if out[i] = (LogLevel{Process: name, Level: level, LeftMS: left.Milliseconds()}); err != nil {
				out[i].Failed = err.Error()
			}
			return nil
		})
	}
	return out, asked.Wait()
}

func (l *Links) logLevel(ctx context.Context, addr string, w Verbosity) (level string, left time.Duration, err error) {
	ctx, cancel := context.WithTimeout(ctx, answersWithin)
	defer cancel()
	payload, err := proto.Marshal(&linkpb.Verbose{Level: w.Level, LastsMs: uint32(w.Lasts.Milliseconds())})
	if err != nil {
		return "", 0, err
	}
	r, sent, err := l.call(ctx, addr, &linkpb.Request{Method: link.MethodVerbose, Payload: payload, Asker: askerOf(ctx)})
	if sent && w.Level != "" {
		err = InDoubt(err)
	}
	if err != nil {
		return "", 0, err
	}
	if r.Code != wirepb.Code_OK {
		return "", 0, Refusal{r.Code, r.Detail}
	}
	reply := new(linkpb.VerboseReply)
	err = proto.Unmarshal(r.Payload, reply)
	return reply.Level, time.Duration(reply.LeftMs) * time.Millisecond, err
}

// ownLogLevel is logLevel for this process. It also sends the change to the coordinator's audit log, as nodes do for theirs.
func (l *Links) ownLogLevel(ctx context.Context, w Verbosity) (level string, left time.Duration, err error) {
	if level, left, err = l.Log(w.Level, w.Lasts); err == nil && w.Level != "" {
		ctx, cancel := context.WithTimeout(ctx, answersWithin)
		defer cancel()
		done := fmt.Sprintf("log-level %.8s --for %v %s", w.Level, w.Lasts, l.Name)
		_ = l.askOnce(ctx, link.MethodAudit, &linkpb.Audit{Done: done, Limit: 1}, new(linkpb.AuditReply)) // the level has changed either way
	}
	return level, left, err
}
