package settings

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/pflag"
	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/admin/settingfile"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/process"
	"teahouse/pkg/wire/wirepb"
)

var errOldRelease = errors.New("its release has no cluster settings")

// other is what the leader knows of another node during one call of an operator.
type other struct {
	name  string
	reply *linkpb.SyncSettingsReply // its latest; nil before the first
	err   error                     // once it is set, the node is left out
}

// handleChange answers admin settings. One goroutine calls it, so a leader makes one change at a time.
func (s *Service) handleChange(ctx context.Context, m *linkpb.Settings) *linkpb.Response {
	if !s.cfg.Leads() {
		return service.Refuse(wirepb.Code_NOT_LEADER, "this node does not lead the coordinator")
	}
	change, err := s.parse(m.Change)
	if err != nil {
		return service.Refuse(wirepb.Code_BAD_REQUEST, "%v", err)
	}
	var others []*other
	for _, name := range s.cfg.Others() {
		others = append(others, &other{name: name})
	}
	s.round(ctx, others, nil)
	if len(change) > 0 {
		if refusal := s.change(ctx, others, change, m.DryRun); refusal != nil {
			return refusal
		}
	}
	reply := &linkpb.SettingsReply{Settings: s.show(), Nodes: []*linkpb.NodeSettings{s.report.Load().node}}
	for _, o := range others {
		node := o.reply.GetNode()
		if o.err != nil {
			node = &linkpb.NodeSettings{Name: o.name, Failure: strings.ToValidUTF8(o.err.Error(), "")}
		}
		reply.Nodes = append(reply.Nodes, node)
	}
	slices.SortFunc(reply.Nodes, func(a, b *linkpb.NodeSettings) int { return cmp.Compare(a.GetName(), b.GetName()) })
	return service.OK(reply)
}

// change validates and stores a change, after a round that has collected the others' settings. It returns nil, or the refusal.
func (s *Service) change(ctx context.Context, others []*other, change []*linkpb.Setting, dryRun bool) *linkpb.Response {
	if err := lacksMajority(others); err != nil {
		return service.Refuse(wirepb.Code_UNAVAILABLE, "nothing was changed: %v", err)
	}
	stamp := s.current().nextStamp()
	for _, one := range change {
		one.Stamp = stamp
	}
	if err := s.checkEverywhere(ctx, answering(others), change); err != nil {
		return service.Refuse(wirepb.Code_BAD_REQUEST, "nothing was changed: %v", err)
	}
	if dryRun {
		return nil
	}
	if err := s.store(ctx, others, change); err != nil {
		return service.Refuse(wirepb.Code_OUTCOME_UNKNOWN, "the change may spread or be lost, so repeat it: %v", err)
	}
	return nil
}

// store gives a change to a majority. It also writes the database's copy, from which a node that starts next learns that it is behind.
func (s *Service) store(ctx context.Context, others []*other, change []*linkpb.Setting) error {
	if err := s.adopt(change); err != nil {
		return err
	}
	var saving sync.WaitGroup
	defer saving.Wait()
	saving.Go(func() {
		ctx, cancel := context.WithTimeout(ctx, syncWithin)
		defer cancel()
		_ = s.saveCopy(ctx, s.current().stored) // keepCopy repeats it, and reports a failure
	})
	s.round(ctx, answering(others), nil)
	return lacksMajority(others)
}

// round syncs with all these nodes at once.
func (s *Service) round(ctx context.Context, others []*other, check []*linkpb.Setting) {
	var calls sync.WaitGroup
	for _, o := range others {
		calls.Go(func() { o.reply, o.err = s.sync(ctx, s.cfg.Ask, o.name, o.reply, check) })
	}
	calls.Wait()
}

func answering(others []*other) []*other {
	return slices.DeleteFunc(slices.Clone(others), func(o *other) bool { return o.err != nil })
}

// firstFailure names a node that has failed, or returns nil.
func firstFailure(others []*other) error {
	for _, o := range others {
		if o.err != nil {
			return fmt.Errorf("%s: %w", o.name, o.err)
		}
	}
	return nil
}

// lacksMajority returns an error unless this node and those that answer are a majority. Any two majorities share a node, so a leader
// sees every change that an earlier one has confirmed.
func lacksMajority(others []*other) error {
	reached, all := len(answering(others))+1, len(others)+1
	if reached > all/2 {
		return nil
	}
	return fmt.Errorf("only %d of %d nodes take part (%w)", reached, all, firstFailure(others))
}

// checkEverywhere validates a change on this node and the others.
func (s *Service) checkEverywhere(ctx context.Context, others []*other, change []*linkpb.Setting) error {
	own := s.current()
	if next, _ := own.with(change); proto.Size(next.message()) > settingfile.MaxBytes {
		return fmt.Errorf("with their files, the cluster's settings would exceed %d bytes", settingfile.MaxBytes)
	}
	var calls sync.WaitGroup
	calls.Go(func() { s.round(ctx, others, change) })
	// Each node's own flags may hide the new values, so this one also tries those in their place.
	follower := own
	follower.given = maps.Clone(own.given)
	for _, one := range change {
		delete(follower.given, one.Name)
	}
	err := s.check(ctx, follower, change)
	if err == nil && len(follower.given) < len(own.given) {
		err = s.check(ctx, own, change)
	}
	calls.Wait()
	return cmp.Or(err, firstFailure(others))
}

// check reports why a node with these sources could not start after a change. The error has no secret.
func (s *Service) check(ctx context.Context, node sources, change []*linkpb.Setting) error {
	ctx, cancel := context.WithTimeout(ctx, checkWithin)
	defer cancel()
	if err := keyfile.Folder(node.dir); err != nil {
		return err
	}
	trial, err := os.MkdirTemp(node.dir, trialPrefix)
	if err != nil {
		return err
	}
	defer os.RemoveAll(trial) // or else the next Open does
	node.dir = trial
	node.stored, _ = node.with(change)
	var changed []string
	hide := []string{trial + string(os.PathSeparator), ""}
	for f := range clusterFlags(s.flags) {
		c := node.choose(f)
		if !c.own && slices.Contains(change, c.copied) {
			changed = append(changed, f.Name)
		}
		if f.Has(setting.Secret) && !f.Has(setting.File) {
			for _, value := range c.copied.GetValues() {
				hide = append(hide, value, hidden)
			}
		}
	}
	fill := func(flags *pflag.FlagSet) error {
		_, err := node.fill(flags)
		return err
	}
	if err := s.cfg.Check(ctx, fill, changed); err != nil {
		return errors.New(strings.ToValidUTF8(strings.NewReplacer(hide...).Replace(err.Error()), ""))
	}
	return nil
}

// parse reads an operator's values as a node's command line does, and returns them as the flags print them.
func (s *Service) parse(typed []*linkpb.Setting) (change []*linkpb.Setting, err error) {
	flags := s.cfg.Declare()
	process.TranslateSettings(flags)
	for _, one := range typed {
		declared := flags.Lookup(one.Name)
		if declared == nil {
			return nil, fmt.Errorf("there is no cluster setting %.64q; admin settings lists them", one.Name)
		}
		traits, ofCluster := setting.OfCluster(declared)
		if !ofCluster {
			return nil, fmt.Errorf("--%s belongs to each machine: give it to the nodes themselves", one.Name)
		}
		if slices.ContainsFunc(change, func(earlier *linkpb.Setting) bool { return earlier.Name == one.Name }) {
			return nil, fmt.Errorf("--%s is named twice", one.Name)
		}
		parsed, err := flag{declared, traits}.parse(one)
		if err != nil {
			return nil, fmt.Errorf("--%s: %w", one.Name, err)
		}
		change = append(change, parsed)
	}
	return change, process.CheckNumbers(flags)
}

func (f flag) parse(typed *linkpb.Setting) (*linkpb.Setting, error) {
	parsed := &linkpb.Setting{Name: f.Name, Form: f.form()}
	switch {
	case len(typed.Values) == 0:
		return parsed, nil
	case len(typed.Values) > 1 && !f.isList() && !f.isMap():
		return nil, fmt.Errorf("expected one value, found %d", len(typed.Values))
	case f.Has(setting.File) && len(typed.Files) != len(typed.Values):
		return nil, errors.New("expected the content of one file for each value")
	case f.Has(setting.File | setting.DSN):
		parsed.Values, parsed.Files = typed.Values, typed.Files
		return parsed, nil
	}
	for _, value := range typed.Values {
		if err := f.Value.Set(value); err != nil {
			return nil, err
		}
	}
	parsed.Values = f.get()
	return parsed, nil
}
