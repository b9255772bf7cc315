package idp

import (
	"regexp"
	"slices"
	"strings"

	"teahouse/pkg/store"
)

// Traits is what a valid token says about its user besides the subject.
type Traits struct {
	// ObjectID is Entra's oid. Unlike the subject, it is the same in all of the provider's clients. "" = there is none.
	ObjectID string
	// Ambiguous means that the token lacks the oid, and that its user may have an account under another client's subject.
	Ambiguous bool
	// Anonymous means that the provider has created the user without any credentials.
	Anonymous bool
}

// entraIssuer matches the issuers of Microsoft Entra ID in all its clouds, and of Entra External ID.
var entraIssuer = regexp.MustCompile(`^https://(login\.microsoftonline\.(com|us)|login\.partner\.microsoftonline\.cn|sts\.windows\.net|sts\.chinacloudapi\.cn|[\w-]+\.ciamlogin\.com)/`)

// Traits describes a token that Verify has accepted.
func (p *Provider) Traits(jwt string) Traits {
	c := claimsOf(jwt)
	t := Traits{Anonymous: c.anonymous()}
	if p.fromEntra(c) {
		t.ObjectID = c.text("oid")
		t.Ambiguous = t.ObjectID == "" && p.severalClients()
	}
	return t
}

// fromEntra reports whether Entra has issued a token. It must not rely on the claims alone: at other providers, oid may name an
// organization, whose members would share one account.
func (p *Provider) fromEntra(c claims) bool {
	pairwiseTenant := p.metadata.Load().pairwise() && c.text("tid") != ""
	return pairwiseTenant || entraIssuer.MatchString(p.cfg.Issuer)
}

// needsProfile reports whether the provider may be Entra, which states the oid only in the scope profile.
func (p *Provider) needsProfile(m *metadata) bool {
	resembles := m.pairwise() && offers(m.Claims, "tid", "oid")
	mayBeEntra := resembles || entraIssuer.MatchString(p.cfg.Issuer)
	return mayBeEntra && offers(m.Scopes, "profile")
}

func (p *Provider) severalClients() bool {
	return slices.ContainsFunc(p.cfg.Audiences, func(a string) bool { return a != p.cfg.Audiences[0] })
}

// anonymous recognizes the anonymous users of Supabase and Firebase. The latter lists an identity once the user has linked one.
func (c claims) anonymous() bool {
	firebase, _ := c["firebase"].(map[string]any)
	identities, _ := firebase["identities"].(map[string]any)
	atFirebase := firebase["sign_in_provider"] == "anonymous" && len(identities) == 0
	return atFirebase || c["is_anonymous"] == true
}

// Times is like the package-level Times, but does not fall back on iat for tokens of the code flow's client: a provider with a session
// issues that client new tokens without asking for credentials. The exception is a reauthentication at a provider that cannot state
// auth_time.
func (p *Provider) Times(jwt string) store.TokenTimes {
	c := claimsOf(jwt)
	if p.cfg.ClientID == "" || !c.addresses(p.cfg.ClientID) {
		return Times(jwt)
	}
	if c.confirms() && p.neverDatesLogins() {
		return Times(jwt)
	}
	return c.times()
}

// confirmation is the suffix of a reauthentication's nonce.
const confirmation = ".confirm"

func (c claims) confirms() bool { return strings.HasSuffix(c.text("nonce"), confirmation) }

// datesLogins reports whether the provider may answer max_age with auth_time, as the standard requires. Google does not.
func (m *metadata) datesLogins() bool { return offers(m.Claims, "auth_time") }

// neverDatesLogins reports whether the provider cannot state auth_time. Without a list of its claims, its tokens decide. A user can
// remove max_age from the request, so one token with auth_time outweighs any number without.
func (p *Provider) neverDatesLogins() bool {
	m := p.metadata.Load()
	switch {
	case m == nil:
		return false
	case len(m.Claims) > 0:
		return !m.datesLogins()
	}
	return p.undated.Load() && !p.dated.Load()
}

// noteDating records whether a valid token of the code flow's client has the time of its login.
func (p *Provider) noteDating(c claims) {
	m := p.metadata.Load()
	switch {
	case m == nil || p.cfg.ClientID == "" || !c.addresses(p.cfg.ClientID):
	case c.times().Authenticated.Unix() != 0:
		p.dated.Store(true)
	case c.confirms() && m.datesLogins() && !p.undated.Swap(true):
		p.cfg.Logger.Warn("the identity provider has confirmed a login without auth_time", "issuer", p.cfg.Issuer, "accepted", p.neverDatesLogins())
	}
}

// warnOfMismatches logs, once each, the settings that do not suit the provider's tokens.
func (p *Provider) warnOfMismatches(c claims) {
	if p.metadata.Load().pairwise() && p.severalClients() && !p.fromEntra(c) {
		p.pairwiseWarning.Do(func() {
			p.cfg.Logger.Warn("the identity provider has pairwise subjects, so one user may get a player for each client id", "issuer", p.cfg.Issuer)
		})
	}
	lacksName := p.cfg.NameClaim != "" && c.text(p.cfg.NameClaim) == "" && !c.anonymous()
	if lacksName && !c.addresses(p.cfg.ClientID) { // no warning for the code flow's client, because Exchange falls back on UserInfo
		p.nameWarning.Do(func() { p.warnOfName("the ID token lacks it, and UserInfo is read only in the code flow") })
	}
}

func (p *Provider) warnOfName(why string) {
	p.cfg.Logger.Warn("cannot read the claim of --oidc-name-claim", "issuer", p.cfg.Issuer, "claim", p.cfg.NameClaim, "error", why)
}
