package edge

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"path/filepath"

	"github.com/spf13/pflag"

	"teahouse/pkg/base/setting"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/peer"
)

// knownFile is the default name of --known-nodes.
const knownFile = "known-nodes.json"

// addJoin adds the flags with which a gateway joins a cluster.
func (f *Flags) addJoin(fs *pflag.FlagSet) {
	f.flags = fs
	fs.StringVar(&f.joining.TokenFile, "join-token-file", "", "`FILE` with the token with which this gateway joins a cluster, mode 0600; not needed once it has joined")
	fs.StringVar(&f.joining.Name, "name", "", "`NAME` of this gateway, which cannot change later")
	setting.DescribeDefault(fs, "name", "the host name with a unique suffix")
	fs.StringVar(&f.joining.Data, "data", "", "`DIR` for the keys of a gateway that joins with a token, used by this gateway only")
	setting.DescribeDefaultPath(fs, "data", ".teahouse/gateway in the home directory")
}

// Join gets the certificate of a gateway that has no --certs, and completes the flags from what the cluster has sent. Call it before
// Config. While the gateway runs, the caller must run keepRenewed, which ends with its context.
func (f *Flags) Join(ctx context.Context, logger *slog.Logger) (keepRenewed func(context.Context), err error) {
	p := f.joining
	if f.certs != "" {
		if p.TokenFile != "" || p.Name != "" {
			return nil, errors.New("edge: --certs gives the gateway its certificate and its name, so it does not go with --join-token-file or --name")
		}
		return func(context.Context) {}, nil
	}
	if p.Data == "" {
		if p.Data, err = enroll.DefaultData(peer.RoleGateway); err != nil {
			return nil, err
		}
	}
	p.Role, p.Keys = peer.RoleGateway, enroll.Keys(filepath.Join(p.Data, enroll.KeysDir))
	switch hasJoined := p.Keys.HasCertificate(); {
	case !hasJoined && p.TokenFile == "":
		return nil, errors.New("edge: the gateway has no certificate: join a cluster with --join and --join-token-file, or give --certs")
	case !hasJoined && len(f.registry.Seeds) == 0 && !f.registry.IsConsul():
		return nil, errors.New("edge: --join-token-file needs --join with the address of any node, or --registry with that of a Consul agent")
	}
	f.certs, f.publicFile = string(p.Keys), cmp.Or(f.publicFile, p.Keys.SessionPublic())
	f.registry.Known = cmp.Or(f.registry.Known, filepath.Join(f.certs, knownFile))
	if len(f.tls.ACME.Domains) > 0 && !f.flags.Changed("listen") {
		f.cfg.Listen = ":443" // a domain is public, and its CA validates it at this port
	}
	own := f.registry
	adopt := func() error {
		given, err := p.Keys.GatewaySettings()
		if given.Registry != "" && !f.flags.Changed("registry") {
			f.registry.Addr = given.Registry
		}
		if given.Registry == f.registry.Addr {
			f.registry.TokenFile = cmp.Or(own.TokenFile, given.RegistryTokenFile)
		}
		if !f.flags.Changed("timeout-multiplier") {
			f.multiplier = given.TimeoutMultiplier
		}
		p.Client = enroll.Client{Nodes: f.registry.Candidates, Logger: logger}
		return err
	}
	if err := cmp.Or(own.CheckSeeds(), adopt()); err != nil { // a renewal may have to find the nodes through the cluster's registry
		return nil, err
	}
	if err := p.JoinAsGateway(ctx, own.Chosen()); err != nil {
		return nil, err
	}
	err = adopt()
	return p.KeepRenewed, err
}
