package enroll

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/peer"
)

// checkEvery is how often a running gateway checks whether its certificate is due. A machine that was suspended wakes up with an
// expired one, so this is short.
const checkEvery = 10 * time.Second

// The files in which a gateway keeps its Settings.
const settingsFile, registryTokenFile = "settings.json", "registry.token"

// Settings are those of a gateway's settings that it got from the cluster when it joined.
type Settings struct {
	Registry          string
	RegistryTokenFile string `json:"-"`
	TimeoutMultiplier peer.Multiplier
}

// GatewaySettings returns the stored Settings. They are empty for a gateway that has not joined.
func (k Keys) GatewaySettings() (s Settings, err error) {
	text, err := keyfile.ReadPrivate(k.path(settingsFile), maxFile)
	if errors.Is(err, fs.ErrNotExist) {
		return s, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &s)
	}
	if err != nil {
		return s, fmt.Errorf("%s: %w", k.path(settingsFile), err)
	}
	if exists(k.path(registryTokenFile)) {
		s.RegistryTokenFile = k.path(registryTokenFile)
	}
	return s, nil
}

// HasCertificate reports whether the directory has a process's certificate, as that of a gateway that has joined does.
func (k Keys) HasCertificate() bool { return exists(k.path(peer.CertFile)) }

// JoinAsGateway makes sure that Keys has a valid certificate and the public session keys. It renews a certificate that has expired,
// and joins with the token if there is none or the cluster refuses to renew it. ownRegistry is as in Grant.CheckRegistry.
func (p Process) JoinAsGateway(ctx context.Context, ownRegistry string) error {
	if !p.Keys.HasCertificate() {
		t, err := p.token(Token{})
		if err != nil {
			return err
		}
		return p.joinGateway(ctx, t, ownRegistry)
	}
	held, err := p.renewal()
	if err != nil {
		return err
	}
	leaf := held.own.Leaf
	t, err := p.token(Token{Cluster: held.cluster, Pin: held.pin})
	if err := cmp.Or(err, p.checkName(peer.Claimed(leaf).Name)); err != nil {
		return err
	}
	if now := time.Now(); now.After(leaf.NotBefore) && now.Before(leaf.NotAfter) {
		return nil
	}
	err = p.renew(ctx, held, p.Client.insist)
	if _, refused := errors.AsType[refusal](err); refused && t.Pin == held.pin {
		return p.joinGateway(ctx, t, ownRegistry)
	}
	return err
}

func (p Process) joinGateway(ctx context.Context, t Token, ownRegistry string) error {
	key, grant, err := p.join(ctx, t, p.newName)
	if err != nil {
		return err
	}
	if err := grant.CheckRegistry(ownRegistry); err != nil {
		return err
	}
	settings, err := json.Marshal(Settings{Registry: grant.Registry, TimeoutMultiplier: grant.TimeoutMultiplier})
	if err != nil {
		return err
	}
	// An old certificate goes first, so that an interruption does not leave it beside the new key.
	if err := os.RemoveAll(p.Keys.path(peer.CertFile)); err != nil {
		return err
	}
	files := []file{{p.Keys.path(settingsFile), settings}, {p.Keys.SessionPublic(), grant.SessionPublic}, {p.Keys.path(peer.RootsFile), grant.Roots}}
	if grant.RegistryToken != "" {
		files = append(files, file{p.Keys.path(registryTokenFile), []byte(grant.RegistryToken + "\n")})
	}
	return p.finishJoin(append(files, file{p.Keys.path(peer.KeyFile), peer.EncodeKey(key)}, file{p.Keys.path(peer.CertFile), grant.Certificate})...)
}

// KeepRenewed renews a gateway's certificate whenever half its life has passed, until ctx ends. peer.Credentials reloads the file.
func (p Process) KeepRenewed(ctx context.Context) {
	for failing := false; retry.Sleep(ctx, checkEvery); {
		held, err := p.renewal()
		if err == nil && peer.RenewalDue(held.own.Leaf, time.Now()) {
			err = p.renew(ctx, held, p.Client.askAny)
		}
		if err != nil && !failing && ctx.Err() == nil {
			p.Client.Logger.Warn("the cluster certificate is not renewed yet; retrying", "error", err)
		}
		failing = err != nil
	}
}

// renewal reads the gateway's certificate and key.
func (p Process) renewal() (a application, err error) {
	key, err := keyfile.ReadPrivatePEM(p.Keys.path(peer.KeyFile), maxFile)
	if err != nil {
		return a, err
	}
	chain, err := keyfile.ReadPublicPEM(p.Keys.path(peer.CertFile), maxFile)
	if err != nil {
		return a, err
	}
	own, err := tls.X509KeyPair(chain, key)
	if err != nil {
		return a, fmt.Errorf("%s: %w", p.Keys, err)
	}
	issuer, err := x509.ParseCertificate(own.Certificate[len(own.Certificate)-1])
	if err != nil {
		return a, fmt.Errorf("%s: %w", p.Keys, err)
	}
	return application{own: own, cluster: peer.Claimed(own.Leaf).Cluster, pin: peer.PinOf(issuer)}, nil
}

func (p Process) renew(ctx context.Context, held application, ask func(context.Context, application) (Grant, error)) error {
	grant, err := ask(ctx, held)
	if err != nil {
		return fmt.Errorf("cannot renew the certificate in %s: %w", p.Keys, err)
	}
	return p.Keys.write(file{p.Keys.path(peer.CertFile), grant.Certificate})
}
