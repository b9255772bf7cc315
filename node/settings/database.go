package settings

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/cluster/link/linkpb"
)

// The leader brings the database's copy up to date within copyEvery. After recheckAfter it reads the copy again, in case the database
// has lost a write or a former leader has written late.
const copyEvery, recheckAfter = time.Second, time.Minute

// withheld are the settings of which the copy has only the names. It omits the object store too, because a trial restore that used the
// running cluster's would delete its objects.
const withheld = setting.Secret | setting.Store

// Database keeps the copy of the settings that backups include. It has no secrets. gormstore.CarryoverStore implements it.
type Database interface {
	Settings(context.Context) ([]byte, error)
	SaveSettings(context.Context, []byte) error
}

// keepCopy has the coordinator's leader write the copy. It returns when ctx ends.
func (s *Service) keepCopy(ctx context.Context) {
	var saved map[string]uint64
	var savedAt time.Time
	duty.Poll{
		Job: duty.SettingsCopy, Every: copyEvery, Leads: s.cfg.Leads,
		Step: func(ctx context.Context) error {
			own := s.current()
			stamps := own.stamps()
			if len(stamps) == 0 || maps.Equal(stamps, saved) && time.Since(savedAt) < recheckAfter {
				return nil
			}
			if err := s.saveCopy(ctx, own.stored); err != nil {
				return err
			}
			saved, savedAt = stamps, time.Now()
			return nil
		},
		Failed: func(err error) {
			s.cfg.Logger.Warn("cannot save the cluster's settings to the database; retrying", "error", err)
		},
	}.Run(ctx)
}

func (s *Service) saveCopy(ctx context.Context, own stored) error {
	data, err := s.cfg.Database().Settings(ctx)
	if err != nil {
		return err
	}
	saved, _ := decode(data) // a damaged copy is replaced
	var public []*linkpb.Setting
	for f := range clusterFlags(s.flags) { // a later release's settings may be secret, so only a leader of that release saves them
		switch one := own.settings[f.Name]; {
		case one == nil:
		case f.Has(withheld) && len(one.Values) > 0:
			public = append(public, &linkpb.Setting{Name: one.Name, Stamp: one.Stamp, Withheld: true})
		default:
			public = append(public, one)
		}
	}
	next, changed := saved.with(public)
	if !changed {
		return nil
	}
	if data, err = proto.Marshal(next.message()); err != nil {
		return err
	}
	return s.cfg.Database().SaveSettings(ctx, data)
}

// Behind reports whether the database's copy shows a change that this node lacks.
func (s *Service) Behind(copy []byte) bool {
	saved, _ := decode(copy) // a damaged copy shows nothing
	return len(saved.newerThan(s.current().stamps())) > 0
}

// Restore adopts the database's copy, on a node that bootstraps a restored cluster. The copy lacks the secrets, so each of those comes
// from the node's flag, or else from the settings that it has stored. The error names the secrets that neither has.
func (s *Service) Restore(copy []byte) error {
	saved, err := decode(copy)
	if err != nil {
		s.cfg.Logger.Warn("the database's copy of the cluster's settings is damaged; the restored cluster goes without it")
		return nil
	}
	own := s.current()
	all, _ := own.with(saved.message().Settings)
	stamp := all.nextStamp()
	var restored []*linkpb.Setting
	var missing []string
	for _, one := range saved.newerThan(own.stamps()) {
		if one.Withheld {
			secret, err := s.secret(own, one.Name)
			if err != nil {
				return fmt.Errorf("settings: %w", err)
			}
			if secret == nil {
				missing = append(missing, one.Name)
				continue
			}
			one, secret.Stamp = secret, stamp
		}
		restored = append(restored, one)
	}
	if err := s.adopt(restored); err != nil {
		return err
	}
	if len(missing) > 0 {
		return fmt.Errorf("settings: %s", describeMissing(missing))
	}
	return nil
}

func describeMissing(names []string) string {
	return fmt.Sprintf("a backup has no secrets and no archive address, so give the restored cluster's first node these flags again: --%s; "+
		"for the default, write one as --%s=", strings.Join(names, ", --"), names[0])
}

// ImportCopy stores what the copy in a restored database has, so that the node's flags for the rest are valid at its first start. It
// returns the advice on those flags, or "" if the data directory lacks none.
func ImportCopy(dataDir string, copy []byte) (advice string, err error) {
	saved, _ := decode(copy) // the node warns of a damaged copy
	if len(saved.settings) == 0 {
		return "", nil
	}
	var absent []string
	for _, one := range saved.message().Settings {
		if one.Withheld {
			absent = append(absent, one.Name)
			delete(saved.settings, one.Name)
		}
	}
	now, err := saved.mergeInto(dataDir)
	absent = slices.DeleteFunc(absent, func(name string) bool { return now.settings[name] != nil })
	if err != nil || len(absent) == 0 {
		return "", err
	}
	return describeMissing(absent), nil
}

// secret returns a copy of the node's value of a setting, or nil if it is neither given nor stored.
func (s *Service) secret(own sources, name string) (*linkpb.Setting, error) {
	for f := range clusterFlags(s.flags) {
		if c := own.choose(f); f.Name == name && (c.own || c.copied != nil) {
			value, err := c.carried(f)
			return proto.CloneOf(value), err
		}
	}
	return nil, nil
}

// Seed makes the node's flags the cluster's settings, if Config.Seeds says so. Call it only before the cluster's bootstrap. A restored
// setting stays, unless it is one that the database's copy withholds: those name the servers of the cluster that was lost.
func (s *Service) Seed() error {
	if !s.cfg.Seeds {
		return nil
	}
	own := s.current()
	stamp := own.nextStamp()
	var seeds []*linkpb.Setting
	for f := range clusterFlags(s.flags) {
		c, cluster := own.choose(f), own.settings[f.Name]
		if !c.own || cluster.GetStamp() != 0 && !f.Has(withheld) {
			continue
		}
		value, err := c.carried(f)
		if err != nil {
			return fmt.Errorf("settings: %w", err)
		}
		value.Stamp = stamp
		seeds = append(seeds, value)
	}
	return s.adopt(seeds)
}
