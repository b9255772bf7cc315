// Package backend connects a cluster to the operator's own systems: OIDC providers, a backend that creates tables and
// receives results, and custom RPCs. deploy/docs/en/guides/backend.md is the guide.
//
//	service, err := backend.New(cfg, backend.Node{Users: db.Accounts, Outbox: db.Webhooks, History: db.History, Leads: leads, OpenTable: coord.OpenTable, Logger: log})
//	handlers := service.Handlers()
//	go service.Run(ctx)
//
// node/host wires it, and programs that start nodes use its Config.
package backend

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"time"

	"github.com/spf13/pflag"

	"teahouse/node/services/idp"
	"teahouse/node/storage/retention"
	"teahouse/pkg/base/setting"
)

const (
	defaultAppRate    = 10
	defaultAppTimeout = 5 * time.Second
	// maxAppTimeout limits --app-timeout. It is below the 10 s after which a gateway gives a call up.
	maxAppTimeout = 9 * time.Second
)

// Config has the same values on all nodes. The zero value offers guest and password logins and contacts nothing.
// AddFlags describes the fields.
type Config struct {
	NoGuests, NoPasswords bool

	Issuer    string
	Audiences []string
	JWKS      string
	NameClaim string
	Label     string
	LoginURL  string
	OIDC      OIDC `json:",omitzero"`

	SecretFile     string
	WebhookURL     string
	WebhookBacklog int

	AppURL     string
	AppTimeout time.Duration
	AppRate    int
}

// AddFlags registers the command-line flags that fill c.
func (c *Config) AddFlags(f *pflag.FlagSet) {
	f.BoolVar(&c.NoGuests, "no-guest-login", false, "refuse new guests; existing guests can still resume and link to an account")
	f.BoolVar(&c.NoPasswords, "no-password-login", false, "refuse registration, login and recovery with a password; bots still log in with their keys")
	c.addOIDCFlags(f)
	f.StringVar(&c.SecretFile, "backend-secret-file", "", "`FILE` with the whsec_ secrets that sign requests to --webhook-url and --app-url, mode 0600; reloaded when it changes")
	f.StringVar(&c.WebhookURL, "webhook-url", "", "`URL` that receives the results of hands and rounds")
	setting.DescribeDefault(f, "webhook-url", "no webhooks")
	f.IntVar(&c.WebhookBacklog, "webhook-backlog", 0, "`NUMBER` of undelivered webhook events beyond which the oldest are dropped; the highest value of any node applies (default 1000000)")
	f.StringVar(&c.AppURL, "app-url", "", "`URL` that answers the app.* calls for which this program has no Go handler")
	f.DurationVar(&c.AppTimeout, "app-timeout", 0, "`TIME` limit of an app.* call, at most 9s (default 5s)")
	f.IntVar(&c.AppRate, "app-rate", 0, "`NUMBER` of app.* calls per second and player, with a burst of twice as many (default 10)")
	setting.Cluster(f, setting.Plain, "no-guest-login", "no-password-login", "webhook-backlog", "app-timeout", "app-rate")
	setting.Cluster(f, setting.Secret, "webhook-url", "app-url")
	setting.Cluster(f, setting.Secret|setting.File, "backend-secret-file")
	setting.ZeroMeans(f, "webhook-backlog", "1000000")
	setting.ZeroMeans(f, "app-timeout", defaultAppTimeout.String())
	setting.ZeroMeans(f, "app-rate", fmt.Sprint(defaultAppRate))
}

// Validate checks the settings without reading a file or contacting a server.
func (c Config) Validate() error {
	issuers, err := c.issuers()
	if err = cmp.Or(err, checkURL("webhook-url", c.WebhookURL, false), checkURL("app-url", c.AppURL, false)); err != nil {
		return err
	}
	switch {
	case c.NoGuests && c.NoPasswords && len(issuers) == 0:
		return errors.New("--no-guest-login and --no-password-login leave no way to log in; set --oidc-issuer")
	case c.SecretFile == "" && c.WebhookURL+c.AppURL != "":
		return errors.New(`--webhook-url and --app-url need --backend-secret-file; create its content with: echo "whsec_$(openssl rand -base64 32)"`)
	case c.WebhookBacklog < 0 || c.WebhookBacklog > retention.MaxBacklog:
		return fmt.Errorf("--webhook-backlog %d: must be between 1 and %d", c.WebhookBacklog, retention.MaxBacklog)
	case c.AppTimeout < 0 || c.AppTimeout > maxAppTimeout:
		return fmt.Errorf("--app-timeout %v: must be positive and at most %v", c.AppTimeout, maxAppTimeout)
	case c.AppRate < 0 || c.AppRate > 10_000:
		return fmt.Errorf("--app-rate %d: must be between 1 and 10000", c.AppRate)
	}
	return nil
}

// checkURL validates the URL of a flag. Its errors do not quote the URL, because it may contain a secret.
func checkURL(flag, value string, secure bool) error {
	switch parsed, err := url.Parse(value); {
	case value == "":
	case err != nil || parsed.Hostname() == "" || parsed.Scheme != "http" && parsed.Scheme != "https":
		return fmt.Errorf("--%s must be an http or https URL", flag)
	case parsed.User != nil:
		return fmt.Errorf("--%s must not contain a user name or password", flag)
	case secure && !idp.Secure(value):
		return fmt.Errorf("--%s must use https unless its host is loopback", flag)
	}
	return nil
}

func (c Config) withDefaults() Config {
	c.AppTimeout, c.AppRate = cmp.Or(c.AppTimeout, defaultAppTimeout), cmp.Or(c.AppRate, defaultAppRate)
	return c
}
