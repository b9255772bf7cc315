package backend

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"teahouse/node/services/idp"
	"teahouse/pkg/base/setting"
)

// OIDC holds the values of the repeatable --oidc flags. With several issuers, each list and Config.Audiences has either
// one value per issuer, in order, or values of the form ISSUER=VALUE.
type OIDC struct {
	// The second and later values of each flag. The first value is in Config.
	Issuers, JWKS, NameClaims, Labels, LoginURLs []string

	ClientIDs, SecretFiles, FormerIssuers []string
	NewIssuers                            []string // only issuer URLs; unlike the other lists, it does not pair values with issuers
}

func (c *Config) addOIDCFlags(f *pflag.FlagSet) {
	o := &c.OIDC
	f.Var(repeated{&c.Issuer, &o.Issuers, "stringArray"}, "oidc-issuer", "issuer `URL` of an OIDC provider whose ID tokens log players in, exactly as in the iss claim; repeatable, and the other --oidc flags then take ISSUER=VALUE")
	setting.DescribeDefault(f, "oidc-issuer", "no external login")
	f.StringSliceVar(&c.Audiences, "oidc-audience", nil, "client `IDS`, of which an ID token's aud claim must name one (required without --oidc-client-id)")
	f.Var(repeated{&c.JWKS, &o.JWKS, "stringLines"}, "oidc-jwks", "`URL` of the provider's signing keys")
	setting.DescribeDefault(f, "oidc-jwks", "found by OIDC discovery")
	f.Var(repeated{&c.NameClaim, &o.NameClaims, "stringArray"}, "oidc-name-claim", "`CLAIM` to publish as the name of a new account")
	setting.DescribeDefault(f, "oidc-name-claim", "none; the player chooses a name")
	f.Var(repeated{&c.Label, &o.Labels, "stringLines"}, "oidc-label", "the provider's `NAME` on the web client's login button")
	setting.DescribeDefault(f, "oidc-label", "its host")
	f.Var(repeated{&c.LoginURL, &o.LoginURLs, "stringLines"}, "oidc-login-url", "`URL` of your own page that gives the web client an ID token; with --oidc-client-id, the authorization endpoint with extra parameters")
	f.StringArrayVar(&o.ClientIDs, "oidc-client-id", nil, "client `ID` with which the web client logs in, by authorization code with PKCE; also counts as an audience")
	f.StringArrayVar(&o.SecretFiles, "oidc-client-secret-file", nil, "`FILE` with the secret of --oidc-client-id, mode 0600; read at each login")
	setting.DescribeDefault(f, "oidc-client-secret-file", "a public client")
	f.StringArrayVar(&o.FormerIssuers, "oidc-former-issuer", nil, "the provider's original issuer `URL`, whose accounts and bans it keeps after a move")
	f.StringArrayVar(&o.NewIssuers, "oidc-new-issuer", nil, "confirm that the issuer with this `URL` has other users than the one that it replaces")
	setting.Cluster(f, setting.Plain, "oidc-issuer", "oidc-audience", "oidc-jwks", "oidc-name-claim", "oidc-label", "oidc-login-url", "oidc-client-id", "oidc-former-issuer")
	setting.Cluster(f, setting.Secret|setting.File, "oidc-client-secret-file")
	setting.Cluster(f, setting.Uncompared, "oidc-new-issuer") // it matters only until the issuer has an account
}

// repeated is a list flag whose first value has a field of its own.
type repeated struct {
	first *string
	rest  *[]string
	kind  string // the flag's type name; pkg/process does not split values of the type stringLines at commas
}

func (r repeated) Type() string       { return r.kind }
func (r repeated) String() string     { return strings.Join(r.GetSlice(), "\n") }
func (r repeated) GetSlice() []string { return values(*r.first, *r.rest) }
func (r repeated) Set(value string) error {
	return r.Append(strings.TrimSpace(strings.TrimPrefix(value, "\ufeff")))
}
func (r repeated) Append(value string) error { return r.Replace(append(r.GetSlice(), value)) }

func (r repeated) Replace(all []string) error {
	if *r.first, *r.rest = "", nil; len(all) > 0 {
		*r.first, *r.rest = all[0], append(*r.rest, all[1:]...)
	}
	return nil
}

// values returns a flag's first and later values, without the empty ones.
func values(first string, rest []string) []string {
	return slices.DeleteFunc(append([]string{first}, rest...), func(v string) bool { return v == "" })
}

// issuer is the settings of one identity provider.
type issuer struct {
	idp.Config
	stored   string // the issuer under which the database has its users
	label    string
	loginURL string // URL of the operator's own login page
}

// addressed matches a value of the form URL=VALUE.
var addressed = regexp.MustCompile(`^(https?://[^?=@]+)=`)

// assign distributes a flag's values among the issuers. It refuses values whose issuer is unclear.
func assign(flag string, all, issuers []string) (map[string][]string, error) {
	of := make(map[string][]string)
	var plain []string
	for _, value := range all {
		if i := slices.IndexFunc(issuers, func(name string) bool { return strings.HasPrefix(value, name+"=") }); i >= 0 {
			of[issuers[i]] = append(of[issuers[i]], value[len(issuers[i])+1:])
		} else if m := addressed.FindStringSubmatch(value); m != nil {
			return nil, fmt.Errorf("--%s: %s is not an --oidc-issuer", flag, m[1])
		} else {
			plain = append(plain, value)
		}
	}
	switch {
	case len(plain) == 0:
	case len(issuers) == 0:
		return nil, errors.New("the other --oidc flags need --oidc-issuer")
	case len(issuers) == 1 || len(all) == 1 && flag == "oidc-audience":
		for _, name := range issuers {
			of[name] = append(of[name], plain...)
		}
	case len(plain) == len(issuers) && len(of) == 0:
		for i, name := range issuers {
			of[name] = []string{plain[i]}
		}
	default:
		return nil, fmt.Errorf("--%s: with %d issuers, give one value for each, in order, or write all values as ISSUER=VALUE", flag, len(issuers))
	}
	return of, nil
}

// issuers resolves and checks the OIDC settings.
func (c Config) issuers() (all []issuer, err error) {
	o, names := c.OIDC, values(c.Issuer, c.OIDC.Issuers)
	audiences, err := assign("oidc-audience", c.Audiences, names)
	single := func(flag, first string, rest []string) map[string]string {
		lists, failure := assign(flag, values(first, rest), names)
		of := make(map[string]string)
		for name, list := range lists {
			if of[name] = list[0]; len(slices.Compact(list)) > 1 {
				failure = fmt.Errorf("--%s has several values for one issuer", flag)
			}
		}
		err = cmp.Or(err, failure)
		return of
	}
	jwks, claim := single("oidc-jwks", c.JWKS, o.JWKS), single("oidc-name-claim", c.NameClaim, o.NameClaims)
	label, page := single("oidc-label", c.Label, o.Labels), single("oidc-login-url", c.LoginURL, o.LoginURLs)
	client, secret := single("oidc-client-id", "", o.ClientIDs), single("oidc-client-secret-file", "", o.SecretFiles)
	former := single("oidc-former-issuer", "", o.FormerIssuers)
	for n, name := range names {
		if slices.Contains(names[:n], name) {
			return nil, errors.New("--oidc-issuer names the same issuer twice; list its clients in --oidc-audience")
		}
		i := issuer{stored: cmp.Or(former[name], name), label: label[name], loginURL: page[name], Config: idp.Config{
			Issuer: name, Audiences: audiences[name], JWKS: jwks[name], NameClaim: claim[name], ClientID: client[name], SecretFile: secret[name],
		}}.withDefaults()
		all, err = append(all, i), cmp.Or(err, i.validate())
	}
	return all, err
}

func (i issuer) withDefaults() issuer {
	if u, err := url.Parse(cmp.Or(i.loginURL, i.Issuer)); err == nil && i.loginURL+i.ClientID != "" {
		if i.label = cmp.Or(i.label, u.Hostname()); u.Query().Get("response_type") == "code" {
			i.ClientID = cmp.Or(i.ClientID, u.Query().Get("client_id"))
		}
	}
	if i.ClientID != "" {
		i.Audiences, i.AuthURL, i.loginURL = append(i.Audiences, i.ClientID), i.loginURL, ""
	}
	return i
}

func (i issuer) validate() error {
	err := cmp.Or(checkURL("oidc-jwks", i.JWKS, true), checkURL("oidc-login-url", cmp.Or(i.loginURL, i.AuthURL), true))
	if i.JWKS == "" || i.ClientID != "" { // the issuer must be a URL only if it is used for OIDC discovery
		err = cmp.Or(checkURL("oidc-issuer", i.Issuer, true), err)
	}
	switch {
	case err != nil:
		return err
	case max(len(i.Issuer), len(i.stored)) > idp.MaxName:
		return fmt.Errorf("--oidc-issuer and --oidc-former-issuer are limited to %d bytes", idp.MaxName)
	case len(i.Audiences) == 0 || slices.Contains(i.Audiences, ""):
		return fmt.Errorf("--oidc-issuer %s needs --oidc-audience or --oidc-client-id: the client id that its ID tokens name", i.Issuer)
	case i.SecretFile != "" && i.ClientID == "":
		return fmt.Errorf("--oidc-client-secret-file needs --oidc-client-id for %s", i.Issuer)
	}
	return nil
}
