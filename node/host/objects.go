package host

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/node/storage/objects"
	"teahouse/node/storage/packs"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/value"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/folder"
	"teahouse/pkg/store/blobstore/s3"
	"teahouse/pkg/wire/wirepb"
)

const (
	// Values of Config.Archive: inDatabase leaves archives in the database, and inRing moves them to the nodes' disks.
	inDatabase = "database"
	inRing     = "ring:"
	// listWithin limits how long the start waits for the object store.
	listWithin = 5 * time.Second
)

// checkArchive validates Config.Archive without reaching the store.
func checkArchive(address string) (err error) {
	switch kind, rest, _ := strings.Cut(address, ":"); {
	case address == inDatabase, kind == "folder" && rest != "":
	case kind == "ring":
		_, err = parseRing(address)
	case kind == "s3":
		_, err = s3.Open(address, "")
	default:
		err = fmt.Errorf("host: --archive %q: use ring:, folder:DIR, s3://BUCKET or %s", address, inDatabase)
	}
	return err
}

// prepareFolder creates the directory of a folder: archive. loopback is set if the node advertises a loopback address.
func prepareFolder(archive string, loopback bool) error {
	dir, isFolder := strings.CutPrefix(archive, "folder:")
	if !isFolder {
		return nil
	}
	if !loopback {
		return errors.New("host: ARCHIVE_NOT_SHARED: a folder: archive works on one machine only, but this node advertises a non-loopback address; use --archive ring: or s3://…")
	}
	if err := keyfile.Folder(dir); err != nil {
		return fmt.Errorf("host: --archive: %w", err)
	}
	return nil
}

// openObjects opens the cluster's part of the store that Config.Archive names. It returns nil if archives stay in the database.
func (n *node) openObjects(ctx context.Context, cluster string) (blobstore.Store, error) {
	c := n.cfg
	earlier := objects.Earlier{Data: c.Data, Cluster: cluster, Logger: n.log, Places: func(ctx context.Context) ([]string, error) {
		return awaitDatabase(ctx, n.log, func() ([]string, error) { return n.store.Packs.ArchivePlaces(ctx) })
	}}
	kind, rest, _ := strings.Cut(c.Archive, ":")
	switch {
	case c.Archive == inDatabase:
		return nil, nil
	case kind == "ring":
		quota, err := parseRing(c.Archive)
		if err != nil {
			return nil, err
		}
		return n.openRing(ctx, quota, earlier)
	case kind == "s3":
		return s3.Open(c.Archive, cluster)
	}
	return objects.OpenDisk(ctx, folder.Config{Dir: filepath.Join(rest, cluster), MinFree: uint64(c.MinFree)}, earlier)
}

// refuseForeignObjects keeps a node from bootstrapping a cluster on an empty database beside the objects of an earlier one.
func (n *node) refuseForeignObjects(ctx context.Context) error {
	if n.ownObjects == nil || n.disk.Used() { // a used disk is refused for its tables
		return nil
	}
	if empty, err := n.databaseIsEmpty(ctx); !empty {
		return err
	}
	listing, cancel := context.WithTimeout(ctx, listWithin)
	defer cancel()
	found, _ := n.ownObjects.List(listing, blobstore.ID{}, 1) // play does not depend on the store, and no sweep deletes what is older than the cluster
	if len(found) == 0 {
		return nil
	}
	if empty, err := n.databaseIsEmpty(ctx); !empty { // other nodes may just have bootstrapped the cluster, and stored the object
		return err
	}
	return fmt.Errorf("host: the object store (--archive %s, --data %s) has replays or files, and the database has no cluster; correct --db, or restore the database. "+
		"To bootstrap a new cluster instead, move the objects away", n.cfg.Archive, n.cfg.Data)
}

// parseRing reads ring:?quota=50GB.
func parseRing(address string) (quota int64, err error) {
	u, err := url.Parse(address)
	if err != nil || u.Opaque+u.Host+u.Path != "" {
		return 0, fmt.Errorf("host: --archive %q: use %s, optionally followed by ?quota=50GB", address, inRing)
	}
	query, err := url.ParseQuery(u.RawQuery)
	if err != nil {
		return 0, fmt.Errorf("host: --archive %q: %w", address, err)
	}
	for key, values := range query {
		if key != "quota" || len(values) > 1 {
			return 0, fmt.Errorf("host: --archive: unknown or repeated parameter %q: use quota=50GB, once", key)
		}
		if quota, err = value.Size(values[0]); err != nil {
			return 0, fmt.Errorf("host: --archive: quota: %w", err)
		}
		if quota == 0 {
			return 0, errors.New("host: --archive: quota must be above 0; omit it for no quota")
		}
	}
	return quota, nil
}

// openRing opens this node's part of the object store that spans all nodes. Tables have priority on the disk, so objects leave twice
// MinFree free.
func (n *node) openRing(ctx context.Context, quota int64, earlier objects.Earlier) (blobstore.Store, error) {
	disk, err := objects.OpenDisk(ctx, folder.Config{Dir: filepath.Join(n.cfg.Data, objects.RingDir), Quota: quota, MinFree: 2 * uint64(n.cfg.MinFree)}, earlier)
	if err != nil {
		return nil, err
	}
	n.ownObjects, n.objectQuota = disk, quota
	n.objects, err = objects.New(objects.Config{Self: n.name, Disk: disk, Ask: n.askObject, Vacated: n.vacated, Stopping: n.member.Going, Logger: n.log})
	return n.objects, err
}

func (n *node) askObject(ctx context.Context, node string, m *linkpb.Object) (*linkpb.ObjectReply, error) {
	payload, err := proto.Marshal(m)
	if err != nil {
		return nil, err
	}
	r, err := n.peers.Ask(ctx, node, &linkpb.Request{Method: link.MethodObject, Payload: payload})
	if err == nil {
		err = service.Refusal(link.MethodObject, r)
	}
	if err != nil {
		return nil, err
	}
	reply := new(linkpb.ObjectReply)
	return reply, proto.Unmarshal(r.Payload, reply)
}

// object answers cluster.object.
func (n *node) object(c service.Call[linkpb.Object]) {
	err := n.asked.Answer(c.Reply, func(reply func(*linkpb.Response)) {
		reply(service.OK(n.objects.Answer(context.Background(), c.Body)))
	})
	if err != nil {
		c.Reply(service.Refuse(wirepb.Code_BUSY, "too many object requests"))
	}
}

// keepsObjects reports whether a node is reachable and still has objects to hand over to other nodes.
func (n *node) keepsObjects(ctx context.Context, name string) bool {
	if n.objects == nil || name == "" {
		return false
	}
	keeps, err := n.objects.Keeps(ctx, name)
	return err == nil && keeps
}

// secureObjects implements membership.Parts.SecureObjects.
func (n *node) secureObjects(ctx context.Context, staying []string) error {
	if n.objects == nil {
		return nil
	}
	return n.objects.Secure(ctx, staying)
}

// copiesObjects reports whether this node may lack objects that it should hold under the member list with this number.
func (n *node) copiesObjects(members uint64) bool {
	return n.objects != nil && !n.objects.Settled(members)
}

// vacated reports whether no shard is assigned to a member.
func (n *node) vacated(name string) bool {
	for _, s := range n.member.View().Shards {
		if s.KeptBy(name, false) {
			return false
		}
	}
	return true
}

// makePacks creates the service that moves archives into the object store, if there is one.
func (n *node) makePacks(store blobstore.Store) (err error) {
	if store == nil {
		return nil
	}
	n.packs, err = packs.New(packs.Config{
		Packs: n.store.Packs, Objects: store, Place: n.cfg.Archive, After: n.cfg.ArchiveAfter, Leads: n.member.LeadsCoordinator, Others: n.store.Buckets.KnownPieces, Logger: n.log,
	})
	return err
}

// packed reads an archive that has moved from the database to the object store.
func (n *node) packed(ctx context.Context, p store.Pack, at store.InPack) ([]byte, error) {
	if n.packs == nil {
		return nil, fmt.Errorf("the record is in the archive store %s, but this node has no --archive", p.Place)
	}
	return n.packs.Read(ctx, p, at)
}
