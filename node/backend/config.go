// Package backend connects a cluster to the operator's own systems: an OIDC provider, a backend that creates tables and
// receives results, and custom RPCs. deploy/docs/en/guides/backend.md is the guide.
//
//	service, err := backend.New(cfg, backend.Node{Store: store, Leads: leads, OpenTable: coord.OpenTable, Logger: log})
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
	"slices"
	"time"

	"github.com/spf13/pflag"

	"teahouse/node/internal/idp"
)

const (
	defaultBacklog    = 1_000_000
	defaultAppRate    = 10
	defaultAppTimeout = 5 * time.Second
	// maxAppTimeout is below the 10 s after which a gateway gives a call up.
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

	SecretFile     string
	WebhookURL     string
	WebhookBacklog int

	AppURL     string
	AppTimeout time.Duration
	AppRate    int
}

// AddFlags adds the command line; parsing it fills c.
func (c *Config) AddFlags(f *pflag.FlagSet) {
	f.BoolVar(&c.NoGuests, "no-guest-login", false, "refuse new guests; existing guests can still resume and link to an account")
	f.BoolVar(&c.NoPasswords, "no-password-login", false, "refuse registration, login and recovery with a password; bots still log in with their keys")
	f.StringVar(&c.Issuer, "oidc-issuer", "", "issuer `URL` of the OIDC provider whose ID tokens log players in, exactly as in the iss claim (default: no external login)")
	f.StringSliceVar(&c.Audiences, "oidc-audience", nil, "client `IDS`, of which an ID token's aud claim must name one (required with --oidc-issuer)")
	f.StringVar(&c.JWKS, "oidc-jwks", "", "`URL` of the provider's signing keys (default: found by OIDC discovery)")
	f.StringVar(&c.NameClaim, "oidc-name-claim", "", "`CLAIM` with the name of a new account (default: preferred_username, nickname or name)")
	f.StringVar(&c.Label, "oidc-label", "", "the provider's `NAME` on the web client's login button (default: the host of --oidc-login-url)")
	f.StringVar(&c.LoginURL, "oidc-login-url", "", "`URL` to which the web client sends a player for an ID token (default: the web client offers no external login)")
	f.StringVar(&c.SecretFile, "backend-secret-file", "", "`FILE` with the whsec_ secrets that sign requests to --webhook-url and --app-url, mode 0600; reloaded when it changes")
	f.StringVar(&c.WebhookURL, "webhook-url", "", "`URL` that receives the results of hands and rounds (default: no webhooks)")
	f.IntVar(&c.WebhookBacklog, "webhook-backlog", 0, "`NUMBER` of undelivered webhook events beyond which the oldest are dropped (default 1000000)")
	f.StringVar(&c.AppURL, "app-url", "", "`URL` that answers the app.* calls for which this program has no Go handler")
	f.DurationVar(&c.AppTimeout, "app-timeout", 0, "`TIME` limit of an app.* call, at most 9s (default 5s)")
	f.IntVar(&c.AppRate, "app-rate", 0, "`NUMBER` of app.* calls per second and player, with a burst of twice as many (default 10)")
}

// Validate checks the settings without reading a file or contacting a server.
func (c Config) Validate() error {
	for _, u := range []struct {
		flag, value string
		secure      bool
	}{
		{"oidc-issuer", c.Issuer, c.JWKS == ""}, {"oidc-jwks", c.JWKS, true}, {"oidc-login-url", c.LoginURL, true},
		{"webhook-url", c.WebhookURL, false}, {"app-url", c.AppURL, false},
	} {
		// The errors do not quote the URL, which may contain a secret.
		switch parsed, err := url.Parse(u.value); {
		case u.value == "" || u.flag == "oidc-issuer" && !u.secure: // without discovery, an issuer is only a name
		case err != nil || parsed.Hostname() == "" || parsed.Scheme != "http" && parsed.Scheme != "https":
			return fmt.Errorf("--%s must be an http or https URL", u.flag)
		case parsed.User != nil:
			return fmt.Errorf("--%s must not contain a user name or password", u.flag)
		case u.secure && !idp.Secure(u.value):
			return fmt.Errorf("--%s must use https unless its host is loopback", u.flag)
		}
	}
	switch {
	case c.Issuer == "" && (len(c.Audiences) > 0 || c.JWKS+c.NameClaim+c.Label+c.LoginURL != ""):
		return errors.New("the other --oidc flags need --oidc-issuer")
	case c.Issuer != "" && (len(c.Audiences) == 0 || slices.Contains(c.Audiences, "")):
		return errors.New("--oidc-issuer needs --oidc-audience: the client id that the provider's ID tokens name")
	case len(c.Issuer) > idp.MaxName:
		return fmt.Errorf("--oidc-issuer is limited to %d bytes", idp.MaxName)
	case c.NoGuests && c.NoPasswords && c.Issuer == "":
		return errors.New("--no-guest-login and --no-password-login leave no way to log in; set --oidc-issuer")
	case c.SecretFile == "" && c.WebhookURL+c.AppURL != "":
		return errors.New(`--webhook-url and --app-url need --backend-secret-file; create its content with: echo "whsec_$(openssl rand -base64 32)"`)
	case c.WebhookBacklog < 0 || c.WebhookBacklog > 100*defaultBacklog:
		return fmt.Errorf("--webhook-backlog %d: must be between 1 and %d", c.WebhookBacklog, 100*defaultBacklog)
	case c.AppTimeout < 0 || c.AppTimeout > maxAppTimeout:
		return fmt.Errorf("--app-timeout %v: must be positive and at most %v", c.AppTimeout, maxAppTimeout)
	case c.AppRate < 0 || c.AppRate > 10_000:
		return fmt.Errorf("--app-rate %d: must be between 1 and 10000", c.AppRate)
	}
	return nil
}

func (c Config) withDefaults() Config {
	if u, err := url.Parse(c.LoginURL); err == nil {
		c.Label = cmp.Or(c.Label, u.Hostname())
	}
	c.WebhookBacklog, c.AppTimeout, c.AppRate = cmp.Or(c.WebhookBacklog, defaultBacklog), cmp.Or(c.AppTimeout, defaultAppTimeout), cmp.Or(c.AppRate, defaultAppRate)
	return c
}
