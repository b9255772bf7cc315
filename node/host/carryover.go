package host

import (
	"context"
	"maps"
	"reflect"
	"slices"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/internal/duty"
	"teahouse/pkg/gormstore"
	"teahouse/pkg/link/linkpb"
)

// saveCarryover has the coordinator's leader copy to the database what a restore must keep. It returns when ctx ends.
func (n *node) saveCarryover(ctx context.Context) error {
	saver := carryoverSaver{write: n.store.SaveCarryover}
	return duty.Poll{
		Job: duty.Carryover, Every: storeEvery, Leads: n.member.ServesCoordinator,
		Idle: func() { saver.saved = gormstore.Carryover{} }, // another leader may overwrite the saved record
		Step: func(ctx context.Context) error {
			return saver.save(ctx, carryoverOf(n.coord.View()), n.watermark.Behind())
		},
		Failed: func(err error) {
			n.log.Warn("cannot save revoked certificates and settings to the database; retrying", "error", err)
		},
	}.Run(ctx)
}

// carryoverSaver writes a carryover only if the database may lack it.
type carryoverSaver struct {
	write  func(context.Context, gormstore.Carryover) error
	saved  gormstore.Carryover
	behind string // Watermark.Behind at the last save; a change means that the database has lost writes or was replaced
}

func (s *carryoverSaver) save(ctx context.Context, current gormstore.Carryover, behind string) error {
	if behind == s.behind && reflect.DeepEqual(current, s.saved) {
		return nil
	}
	if err := s.write(ctx, current); err != nil {
		return err
	}
	s.saved, s.behind = current, behind
	return nil
}

func carryoverOf(v coordinator.View) gormstore.Carryover {
	c := gormstore.Carryover{Level: state.Level(v.Members), ManualAdmission: v.Manual, Revoked: make(map[string]int64)}
	for _, cert := range v.Members.GetRevoked() {
		c.Revoked[cert.Serial] = cert.UntilS
	}
	return c
}

// loadCarryover prepares the bootstrap of a restored cluster.
func (n *node) loadCarryover(ctx context.Context) error {
	saved, err := awaitDatabase(ctx, n.log, func() (gormstore.Carryover, error) { return n.store.Carryover(ctx) })
	n.carryover = carryoverCommands(saved, time.Now())
	return err
}

// carryoverCommands returns the commands that restore the revoked certificates and the admission mode. The cluster level is in the
// bootstrap record.
func carryoverCommands(c gormstore.Carryover, now time.Time) (commands []*coordpb.Command) {
	if c.ManualAdmission {
		commands = append(commands, &coordpb.Command{Body: &coordpb.Command_Tend{Tend: &coordpb.Tend{Manual: new(true)}}})
	}
	for _, serial := range slices.Sorted(maps.Keys(c.Revoked)) {
		cert := &linkpb.Certificate{Serial: serial, UntilS: c.Revoked[serial], NowS: now.Unix()} // the state machine ignores an expired certificate
		commands = append(commands, &coordpb.Command{Body: &coordpb.Command_Distrust{Distrust: cert}})
	}
	return commands
}

// bootstrap returns a new cluster's first members, and the commands carried over from a restore. It is coordinator.Config.Birth.
func (n *node) bootstrap() coordinator.Birth {
	b := n.member.FirstMembers()
	b.Commands = n.carryover
	return b
}
