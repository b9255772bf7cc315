package settings

import (
	"context"
	"errors"
	"maps"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	// syncEvery is the interval at which a node rereads its files, and compares its settings with those of one other node.
	syncEvery = 2 * time.Second
	// syncWithin limits a call of another node, and checkWithin a validation. A change takes two of the first and one of the second, which
	// is less than an operator waits.
	syncWithin, checkWithin = time.Second, 2 * time.Second
	// syncWorkers answer other nodes. One may be busy with a validation.
	syncWorkers, maxQueued = 2, 64
)

// Methods returns the handlers of the operators' and the other nodes' calls.
func (s *Service) Methods() service.Methods {
	return service.Methods{link.MethodSettings: service.Typed(enqueue(s.changes)), link.MethodSyncSettings: service.Typed(enqueue(s.syncs))}
}

func enqueue[M any](queue chan<- service.Call[M]) func(service.Call[M]) {
	return func(c service.Call[M]) {
		select {
		case queue <- c:
		default:
			c.Reply(service.Refuse(wirepb.Code_BUSY, "too many calls about settings are in progress"))
		}
	}
}

func work[M any](ctx context.Context, queue <-chan service.Call[M], handle func(context.Context, *M) *linkpb.Response) {
	for {
		select {
		case <-ctx.Done():
			return
		case c := <-queue:
			c.Reply(handle(ctx, c.Body))
		}
	}
}

// Run answers calls and keeps the settings current, until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	var running sync.WaitGroup
	defer running.Wait()
	for range syncWorkers {
		running.Go(func() { work(ctx, s.syncs, s.handleSync) })
	}
	running.Go(func() { work(ctx, s.changes, s.handleChange) })
	running.Go(func() { s.keepCopy(ctx) })
	var turn int
	var checked map[string]uint64 // the stamps of the settings that were last validated
	return duty.Poll{
		Every: syncEvery,
		Step: func(ctx context.Context) error {
			if others := s.cfg.Others(); len(others) > 0 && s.Stored() {
				turn++
				s.exchange(ctx, others[turn%len(others)])
			}
			if stamps := s.current().stamps(); !maps.Equal(stamps, checked) {
				checked = stamps
				s.validate(ctx)
			}
			s.mu.Lock()
			defer s.mu.Unlock()
			return s.refreshLocked()
		},
		Failed: func(err error) {
			s.cfg.Logger.Error("cannot write the cluster's settings to the data directory; retrying", "error", err)
		},
	}.Run(ctx)
}

// validate notes whether the next start would fail. That can happen only if this node did not validate a change, or if an interrupted
// change has met a later one.
func (s *Service) validate(ctx context.Context) {
	var invalid string
	if len(s.report.Load().node.Restart) > 0 {
		if err := s.check(ctx, s.current(), nil); err != nil {
			invalid = strings.ToValidUTF8(err.Error(), "")
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.invalid = invalid
}

// exchange leaves this node and another with the newer of each setting. If that fails, a later turn does it.
func (s *Service) exchange(ctx context.Context, node string) {
	reply, err := s.sync(ctx, s.cfg.Ask, node, nil, nil)
	if err == nil && len(s.current().newerThan(reply.Stamps)) > 0 {
		_, _ = s.sync(ctx, s.cfg.Ask, node, reply, nil)
	}
}

// Fetch adopts the newer settings of another node. It needs no Run, so that a node can call it while it starts.
func (s *Service) Fetch(ctx context.Context, ask Ask, node string) error {
	_, err := s.sync(ctx, ask, node, nil, nil)
	return err
}

// sync calls another node and adopts its newer settings. Given that node's last reply, it also sends those that the node lacks.
func (s *Service) sync(ctx context.Context, ask Ask, node string, last *linkpb.SyncSettingsReply, check []*linkpb.Setting) (*linkpb.SyncSettingsReply, error) {
	own := s.current()
	m := &linkpb.SyncSettings{Stamps: own.stamps(), Check: check}
	if last != nil {
		m.Settings = own.newerThan(last.Stamps)
	}
	payload, err := proto.Marshal(m)
	if err != nil {
		return nil, err
	}
	within := syncWithin
	if len(check) > 0 {
		within = checkWithin + syncWithin/2
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	r, err := ask(ctx, node, &linkpb.Request{Method: link.MethodSyncSettings, Payload: payload})
	switch {
	case err != nil:
		return nil, err
	case r.Code == wirepb.Code_UNKNOWN_METHOD:
		return nil, errOldRelease
	case r.Code != wirepb.Code_OK:
		return nil, errors.New(r.Detail)
	}
	reply := new(linkpb.SyncSettingsReply)
	if err := proto.Unmarshal(r.Payload, reply); err != nil {
		return nil, err
	}
	return reply, s.adopt(reply.Settings)
}

func (s *Service) handleSync(ctx context.Context, m *linkpb.SyncSettings) *linkpb.Response {
	if err := s.adopt(m.Settings); err != nil {
		return service.Refuse(wirepb.Code_INTERNAL, "%v", err)
	}
	own := s.current()
	if len(m.Check) > 0 {
		if err := s.check(ctx, own, m.Check); err != nil {
			return service.Refuse(wirepb.Code_BAD_REQUEST, "%v", err)
		}
	}
	return service.OK(&linkpb.SyncSettingsReply{Stamps: own.stamps(), Settings: own.newerThan(m.Stamps), Node: s.report.Load().node})
}
