package redisstore

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"strings"

	"github.com/redis/go-redis/v9"
	"github.com/spf13/pflag"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/setting"
)

// Size limits of the files, in bytes.
const (
	maxPassword = 4096
	maxPEM      = 4 << 20
)

// Access holds the TLS and ACL settings. All are optional. The files are reloaded when they change, see Store.Monitor.
type Access struct {
	User                 string // ACL user on the data servers
	SentinelUser         string // ACL user on the Sentinels
	SentinelPasswordFile string // mode 0600
	CAFile               string // replaces the system's CAs
	CertFile, KeyFile    string // client certificate
	ServerName           string // expected in every server's certificate; "" = the host that is dialed
}

// AddFlags adds the flags that fill a.
func (a *Access) AddFlags(f *pflag.FlagSet) {
	f.StringVar(&a.User, "redis-user", "", "`NAME` of the Redis ACL user")
	setting.DescribeDefault(f, "redis-user", "the user in the URL, or Redis's default user")
	f.StringVar(&a.SentinelUser, "redis-sentinel-user", "", "`NAME` of the ACL user on the Sentinels")
	f.StringVar(&a.SentinelPasswordFile, "redis-sentinel-password-file", "", "`FILE` with the password for the Sentinels, mode 0600")
	f.StringVar(&a.CAFile, "redis-ca-file", "", "PEM `FILE` with the CAs that sign the Redis certificates")
	setting.DescribeDefault(f, "redis-ca-file", "the system's CAs")
	f.StringVar(&a.CertFile, "redis-cert-file", "", "PEM `FILE` with a client certificate, for a Redis that requires mutual TLS")
	f.StringVar(&a.KeyFile, "redis-key-file", "", "PEM `FILE` with the key of --redis-cert-file, mode 0600")
	f.StringVar(&a.ServerName, "redis-server-name", "", "`NAME` to verify in the Redis certificates")
	setting.DescribeDefault(f, "redis-server-name", "the host that is dialed")
	setting.Cluster(f, setting.Uncompared, "redis-user", "redis-sentinel-user", "redis-server-name")
	setting.Cluster(f, setting.Uncompared|setting.File, "redis-ca-file")
	setting.Cluster(f, setting.Credential|setting.File, "redis-sentinel-password-file", "redis-cert-file", "redis-key-file")
}

// applyAccess adds the settings to the options and the dialer that the URL has given.
func applyAccess(a Access, o *redis.UniversalOptions, d dialer, passwordFile string) (err error) {
	namesOthers := o.MasterName != "" || o.IsClusterMode
	mayEncrypt := d.encrypts(o.Addrs[0]) || namesOthers && d.tls != nil
	switch {
	case a.User != "" && o.Username != "" && a.User != o.Username:
		return errors.New("--redis-user and the URL name different users; set only one")
	case o.MasterName == "" && a.SentinelUser+a.SentinelPasswordFile != "":
		return errors.New("--redis-sentinel-user and --redis-sentinel-password-file need a redis-sentinel:// or rediss-sentinel:// URL")
	case a.SentinelUser != "" && a.SentinelPasswordFile == "":
		return errors.New("--redis-sentinel-user needs --redis-sentinel-password-file")
	case a.User != "" && passwordFile == "":
		return errors.New("--redis-user needs --redis-password-file")
	case !mayEncrypt && a.CAFile+a.CertFile+a.KeyFile+a.ServerName != "":
		return errors.New("TLS settings are given, but the URL does not use TLS; use rediss://, rediss-sentinel:// or rediss-cluster://, without ?tls=false")
	case (a.CertFile == "") != (a.KeyFile == ""):
		return errors.New("--redis-cert-file and --redis-key-file must be set together")
	}
	if a.User != "" {
		o.Username = a.User
	}
	o.SentinelUsername = a.SentinelUser
	if o.Password, err = readPassword(passwordFile); err != nil {
		return fmt.Errorf("--redis-password-file: %w", err)
	}
	if o.SentinelPassword, err = readPassword(a.SentinelPasswordFile); err != nil {
		return fmt.Errorf("--redis-sentinel-password-file: %w", err)
	}
	if d.tls == nil {
		return nil
	}
	d.tls.ServerName = a.ServerName
	if a.CAFile != "" {
		text, err := keyfile.ReadPublicPEM(a.CAFile, maxPEM)
		if err != nil {
			return fmt.Errorf("--redis-ca-file: %w", err)
		}
		if d.tls.RootCAs = x509.NewCertPool(); !d.tls.RootCAs.AppendCertsFromPEM(text) {
			return fmt.Errorf("--redis-ca-file: %s contains no PEM certificate", a.CAFile)
		}
	}
	if a.CertFile != "" {
		own, err := readKeyPair(a.CertFile, a.KeyFile)
		if err != nil {
			return fmt.Errorf("--redis-cert-file and --redis-key-file: %w", err)
		}
		d.tls.Certificates = []tls.Certificate{own}
	}
	return nil
}

func readKeyPair(certFile, keyFile string) (tls.Certificate, error) {
	cert, certErr := keyfile.ReadPublicPEM(certFile, maxPEM)
	key, keyErr := keyfile.ReadPrivatePEM(keyFile, maxPEM)
	if err := errors.Join(certErr, keyErr); err != nil {
		return tls.Certificate{}, err
	}
	return tls.X509KeyPair(cert, key)
}

func readPassword(file string) (string, error) {
	if file == "" {
		return "", nil
	}
	password, err := keyfile.ReadSecret(file, maxPassword)
	if err != nil {
		return "", err
	}
	if password == "" || strings.ContainsAny(password, "\r\n") {
		return "", fmt.Errorf("%s must contain one line with the password", file)
	}
	return password, nil
}
