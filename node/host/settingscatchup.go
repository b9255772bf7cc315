package host

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/store"
	"teahouse/registry"
)

const (
	// fetchSettingsWithin limits one attempt of a starting node to reach the others.
	fetchSettingsWithin = 3 * time.Second
	// awaitSettingsFor limits the attempts of a node that knows that it has missed a change.
	awaitSettingsFor = 15 * time.Second
)

// errSettingsChanged ends a start that has begun with outdated settings. Run then starts the node again.
var errSettingsChanged = errors.New("host: the cluster's settings have changed")

func (s *startup) restartForSettings() error {
	if s.node.settings.Changed() {
		return errSettingsChanged
	}
	return nil
}

// fetchSettings gets the changes that the node has missed. It precedes the database, whose address may be one of them.
func (s *startup) fetchSettings(ctx context.Context) error {
	founds := s.cfg.SeedsSettings && !s.disk.Used() // there is no other node yet
	if founds || !s.node.settings.Stored() {
		return nil
	}
	if err := s.askForSettings(ctx); err != nil {
		return err
	}
	return s.restartForSettings()
}

// askForSettings asks all nodes that it reaches. It has no Raft server id, so the others do not take it for a running member.
func (s *startup) askForSettings(ctx context.Context) error {
	s.page.waits("asking other nodes for the cluster's settings")
	ctx, cancel := context.WithTimeout(ctx, s.cfg.TimeoutMultiplier.Times(fetchSettingsWithin))
	defer cancel()
	transport, err := peer.New(peer.Config{
		Credentials: s.creds, Insecure: s.cfg.InsecurePeers, TimeoutMultiplier: s.cfg.TimeoutMultiplier, Connect: s.cfg.Machine.Connect,
	})
	if err != nil {
		return err
	}
	snapshots, err := s.registry.Watch(ctx, registry.RoleNode)
	if err != nil {
		return err
	}
	known := <-snapshots // the channel is closed when ctx ends
	var asking sync.WaitGroup
	for _, other := range slices.Concat(known.Instances, known.Unlisted) {
		if other.Name == s.name {
			continue
		}
		asking.Go(func() {
			conn, err := link.Dial(ctx, link.Config{Transport: transport}, other.LinkAddr, peer.Target{Role: peer.RoleNode, Name: other.Name}, link.Handler{})
			if err != nil {
				return // the node must start without the others too
			}
			defer conn.Close()
			call := func(ctx context.Context, _ string, req *linkpb.Request) (*linkpb.Response, error) {
				return conn.Call(ctx, req)
			}
			if err := s.node.settings.Fetch(ctx, call, other.Name); err != nil {
				s.log.Debug("cannot get the cluster's settings", "peer", other.Name, "error", err)
			}
		})
	}
	asking.Wait()
	return nil
}

// readSettingsCopy compares the node's settings with the database's copy. A restored cluster takes them from there. In a running
// cluster they come only from other nodes, so that write access to the database cannot reconfigure the nodes.
func (s *startup) readSettingsCopy(ctx context.Context) error {
	settings := s.node.settings
	saved, err := awaitDatabase(ctx, s.log, func() ([]byte, error) { return s.store.Carryover.Settings(ctx) })
	if err != nil || !settings.Behind(saved) {
		return err
	}
	bootstraps, err := s.bootstraps(ctx)
	switch {
	case err != nil:
	case bootstraps:
		err = settings.Restore(saved)
	default:
		err = s.awaitSettings(ctx, saved)
	}
	if err != nil {
		return err
	}
	return s.restartForSettings()
}

// awaitSettings waits for a node that has the settings of the database's copy, as every quorum includes one.
func (s *startup) awaitSettings(ctx context.Context, saved []byte) error {
	for until := time.Now().Add(awaitSettingsFor); time.Now().Before(until); {
		if err := s.askForSettings(ctx); err != nil || !s.node.settings.Behind(saved) {
			return err
		}
		if !retry.Sleep(ctx, storeEvery) {
			return ctx.Err()
		}
	}
	s.log.Warn("no node with the cluster's latest settings answers; starting with the earlier ones")
	return nil
}

// bootstraps reports whether the cluster is new or restored, and has no members yet.
func (s *startup) bootstraps(ctx context.Context) (bool, error) {
	_, err := s.births().Born(ctx)
	if errors.Is(err, store.ErrNotFound) {
		return true, nil
	}
	return false, err
}

// seedSettings makes the first node's flags the cluster's settings. It follows every step that a wrong flag can fail.
func (s *startup) seedSettings(ctx context.Context) error {
	if !s.cfg.SeedsSettings {
		return nil
	}
	if bootstraps, err := s.bootstraps(ctx); !bootstraps {
		return err
	}
	return s.node.settings.Seed()
}
