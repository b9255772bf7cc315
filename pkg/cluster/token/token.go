// Package token makes and checks session tokens: the proof that a player has logged in, which a
// client shows to any gateway that it comes back through.
//
// The node that executes a login signs; gateways hold only the public key:
//
//	signer, err := token.LoadSigner(filepath.Join(dir, token.SecretFile))
//	text, err := signer.For(cluster).Sign(token.Claims{Player: 7, Guest: true, Family: 9}, time.Now())
//
//	verifier, err := token.LoadVerifier(filepath.Join(dir, token.PublicFile))
//	claims, err := verifier.For(cluster).Verify(text, time.Now())
//
// A token is a PASETO of version 4, purpose public: readable by everybody, made only by holders of
// the Ed25519 secret key. It is a bearer secret all the same: never log one.
//
// # Families
//
// A login begins a family; every token that follows from it, by a resume or a renewal, belongs to it. A token
// lasts for Lifetime and resumes without anybody's word. Once it has expired it is still good for a new login
// (VerifyLate) until its family ends: a guest's after GuestAbsence without a visit, an account's AccountLifetime
// after its login. A family can be ended before that (Revocations).
//
// Access tokens (SignAccess, VerifyAccess) are for HTTP, where other programs show them: they last for AccessLifetime and
// neither resume nor log in.
//
// # Keys
//
// A public file may hold several keys, and all of them count; both kinds of files are read again when they
// change (Follow). So a key is replaced by adding the new one for those who check, then giving it to those who sign. These go on with the
// one before until all who check have said that they know the new one, by its id (Signer.Once, Verifier.IDs).
//
// The package keeps no sessions: a session's epoch decides which login counts. Anybody may import it.
package token

import (
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"strconv"
	"strings"
	"time"

	"aidanwoods.dev/go-paseto"
)

const (
	// Lifetime is how long a token is valid unless its claims say otherwise.
	Lifetime = 24 * time.Hour
	// GuestAbsence is the time without a visit after which a guest's family ends, AccountLifetime the time after
	// its login after which an account's does.
	GuestAbsence    = 30 * 24 * time.Hour
	AccountLifetime = 90 * 24 * time.Hour
	// AccessLifetime is how long an access token is valid.
	AccessLifetime = 15 * time.Minute
	// MaxLen bounds the length of a token in bytes. A longer one is refused unread.
	MaxLen = 768
)

var (
	// ErrInvalid refuses a token that this key has not signed for this purpose: forged, garbage, of
	// another key or version, or too long.
	ErrInvalid = errors.New("token: invalid")
	// ErrExpired refuses a token that is no longer valid.
	ErrExpired = errors.New("token: expired")
	// ErrForeign refuses a genuine token that was made for something else. The error says for which cluster or
	// audience.
	ErrForeign = errors.New("token: made for another purpose")
	// ErrClaims refuses to sign claims that no verifier would accept.
	ErrClaims = errors.New("token: claims cannot be signed")
)

// purpose is signed along with each token but not carried in it, so that nothing else that this key
// may ever sign can pass for a session token.
var purpose = []byte("teahouse session")

// Whom a token is for. None of one kind passes for the other.
const (
	forSessions = "session"
	forAccess   = "http"
)

// Claims is what a token says about its bearer. Times have a precision of one second.
type Claims struct {
	// Player is the player's id, never 0.
	Player uint64
	// Guest means that the player has no account.
	Guest bool
	// Family is the epoch of the login that the token goes back to; 0 = it is of a build before families,
	// and lasts until it expires.
	Family uint64
	// Name is the player's at the time of signing. Guests' tokens of release 0.4.0 and earlier have none.
	Name string
	// Turn is how often an account's token was renewed, from 1, and ID tells tokens of one turn apart: so whoever renews them notices
	// that two use one login. 0 = nobody has counted.
	Turn uint32
	ID   uint64
	// Ends is the first moment at which the family has ended.
	Ends time.Time
	// IssuedAt is the time of signing.
	IssuedAt time.Time
	// Expires is the first moment at which the token is no longer valid.
	Expires time.Time
	// Checked means that no revocation with a lower number covers the family; 0 = not known.
	Checked uint64
}

// Signer makes tokens. It holds the secret key and prints itself without it.
type Signer struct {
	key     *keys[paseto.V4AsymmetricSecretKey]
	cluster string
	choice  *choice
}

// NewSigner returns a Signer with the given key, or an error if it is not a well-formed Ed25519
// private key.
func NewSigner(secret ed25519.PrivateKey) (*Signer, error) {
	key, err := secretKey(secret)
	if err != nil {
		return nil, err
	}
	return &Signer{key: fixed(key), choice: newChoice(key)}, nil
}

func secretKey(secret ed25519.PrivateKey) (paseto.V4AsymmetricSecretKey, error) {
	// The length is checked here because the library slices the key before it checks.
	if len(secret) != ed25519.PrivateKeySize {
		return paseto.V4AsymmetricSecretKey{}, fmt.Errorf("token: secret key of %d bytes, want %d", len(secret), ed25519.PrivateKeySize)
	}
	key, err := paseto.NewV4AsymmetricSecretKeyFromEd25519(secret)
	if err != nil {
		return key, errors.New("token: malformed secret key")
	}
	return key, nil
}

// For returns the Signer of a cluster's tokens. It follows the same file.
func (s *Signer) For(cluster string) *Signer { return &Signer{s.key, cluster, s.choice} }

// Sign returns a token for the claims, issued now; IssuedAt is ignored. A zero Expires means Lifetime from now,
// a zero Ends GuestAbsence, or for accounts AccountLifetime. No token outlives its family. The error wraps
// ErrClaims: no player, or already expired.
func (s *Signer) Sign(c Claims, now time.Time) (string, error) { return s.sign(c, forSessions, now) }

// Derive returns a secret for another purpose, which all who have the key agree on. It changes with the key, and tells nothing of it.
func (s *Signer) Derive(purpose string) [32]byte {
	mac := hmac.New(sha256.New, s.key.get()[0].ExportBytes())
	mac.Write([]byte(purpose))
	return [32]byte(mac.Sum(nil))
}

// SignAccess is Sign for an access token; Expires is ignored too.
func (s *Signer) SignAccess(c Claims, now time.Time) (string, error) {
	c.Expires = now.Add(AccessLifetime)
	return s.sign(c, forAccess, now)
}

func (s *Signer) sign(c Claims, audience string, now time.Time) (string, error) {
	if c.Ends.IsZero() {
		c.Ends = now.Add(AccountLifetime)
		if c.Guest {
			c.Ends = now.Add(GuestAbsence)
		}
	}
	if c.Expires.IsZero() {
		c.Expires = now.Add(Lifetime)
	}
	if c.Expires.After(c.Ends) {
		c.Expires = c.Ends
	}
	if c.Player == 0 {
		return "", fmt.Errorf("%w: no player", ErrClaims)
	}
	if !c.Expires.After(now) {
		return "", fmt.Errorf("%w: expired already", ErrClaims)
	}
	t := paseto.NewToken()
	t.SetSubject(strconv.FormatUint(c.Player, 10))
	t.SetAudience(audience)
	t.SetString("cluster", s.cluster)
	t.SetString("family", strconv.FormatUint(c.Family, 10))
	t.SetTime("ends", c.Ends.UTC())
	if c.Name != "" {
		t.SetString("name", c.Name)
	}
	if c.Turn != 0 {
		t.SetString("turn", strconv.FormatUint(uint64(c.Turn), 10))
		t.SetString("id", strconv.FormatUint(c.ID, 10))
	}
	if c.Checked != 0 {
		t.SetString("checked", strconv.FormatUint(c.Checked, 10))
	}
	if err := t.Set("guest", c.Guest); err != nil {
		return "", fmt.Errorf("%w: %w", ErrClaims, err)
	}
	t.SetIssuedAt(now.UTC())
	t.SetExpiration(c.Expires.UTC())
	text := t.V4Sign(s.choice.key(s.key.get()[0]), purpose)
	switch tooLong := len(text) > MaxLen; { // a token works without these two claims
	case tooLong && c.Guest && c.Name != "":
		c.Name = ""
	case tooLong && c.Checked != 0:
		c.Checked = 0
	default:
		return text, nil
	}
	return s.sign(c, audience, now)
}

// Verifier returns the Verifier of the tokens that s signs now.
func (s *Signer) Verifier() *Verifier {
	return &Verifier{key: fixed(s.choice.key(s.key.get()[0]).Public()), cluster: s.cluster}
}

// Format keeps the key out of printed text, with every verb.
func (Signer) Format(f fmt.State, _ rune) { fmt.Fprint(f, redacted) }

// String keeps the key out of printed text.
func (Signer) String() string { return redacted }

// LogValue keeps the key out of logs.
func (Signer) LogValue() slog.Value { return slog.StringValue(redacted) }

const redacted = "token.Signer(redacted)"

// Verifier checks tokens. Its methods may be called from any goroutine.
type Verifier struct {
	key     *keys[paseto.V4AsymmetricPublicKey] // any of them
	cluster string
}

// NewVerifier returns a Verifier with the given key, or an error if it has the wrong length.
func NewVerifier(public ed25519.PublicKey) (*Verifier, error) {
	key, err := publicKey(public)
	if err != nil {
		return nil, err
	}
	return &Verifier{key: fixed(key)}, nil
}

func publicKey(public ed25519.PublicKey) (paseto.V4AsymmetricPublicKey, error) {
	key, err := paseto.NewV4AsymmetricPublicKeyFromEd25519(public)
	if err != nil {
		return key, fmt.Errorf("token: public key of %d bytes, want %d", len(public), ed25519.PublicKeySize)
	}
	return key, nil
}

// For returns the Verifier of a cluster's tokens. It follows the same file.
func (v *Verifier) For(cluster string) *Verifier { return &Verifier{v.key, cluster} }

// Verify returns the token's claims if it is genuine, for this cluster and not expired. The errors are ErrInvalid and
// ErrExpired, without detail, so that forgers learn nothing from them, and for genuine tokens ErrForeign.
func (v *Verifier) Verify(text string, now time.Time) (Claims, error) {
	return v.fresh(text, forSessions, now)
}

// VerifyAccess is Verify for an access token.
func (v *Verifier) VerifyAccess(text string, now time.Time) (Claims, error) {
	return v.fresh(text, forAccess, now)
}

func (v *Verifier) fresh(text, audience string, now time.Time) (Claims, error) {
	c, err := v.read(text, audience)
	if err != nil {
		return Claims{}, err
	}
	if !now.Before(c.Expires) {
		return Claims{}, ErrExpired
	}
	return c, nil
}

// VerifyLate is Verify for a new login, which an expired token is good for as well until its family ends.
func (v *Verifier) VerifyLate(text string, now time.Time) (Claims, error) {
	c, err := v.read(text, forSessions)
	if err != nil {
		return Claims{}, err
	}
	if !now.Before(c.Ends) {
		return Claims{}, ErrExpired
	}
	return c, nil
}

// read returns the claims of a genuine token of this cluster, for this audience.
func (v *Verifier) read(text, audience string) (Claims, error) {
	// Session tokens have no footer, the fourth part of a PASETO; an empty one would give
	// each token a second spelling.
	if len(text) > MaxLen || strings.Count(text, ".") != 2 {
		return Claims{}, ErrInvalid
	}
	// Expiry is checked against the caller's clock; the library would use its own.
	parser := paseto.MakeParser(nil)
	for _, key := range v.key.get() {
		t, err := parser.ParseV4Public(key, text, purpose)
		if err != nil {
			continue
		}
		if err := v.meant(t, audience); err != nil {
			return Claims{}, err
		}
		c, err := claimsOf(t)
		if err != nil {
			return Claims{}, ErrInvalid
		}
		return c, nil
	}
	return Claims{}, ErrInvalid
}

// legacy reports whether a token is of a build that knew neither audiences nor clusters and families.
func legacy(t *paseto.Token) bool {
	_, err := t.GetAudience()
	return err != nil
}

// meant checks for whom a genuine token is.
func (v *Verifier) meant(t *paseto.Token, audience string) error {
	if legacy(t) && audience == forSessions {
		return nil
	}
	if whose, _ := t.GetAudience(); whose != audience {
		return fmt.Errorf("%w: it is for %.32q, not %q", ErrForeign, whose, audience)
	}
	if whose, err := t.GetString("cluster"); err != nil || whose != v.cluster {
		return fmt.Errorf("%w: issued for cluster %.64q, but this is cluster %q", ErrForeign, whose, v.cluster)
	}
	return nil
}

// claimsOf reads the claims of a genuine token.
func claimsOf(t *paseto.Token) (c Claims, err error) {
	if c.Player, err = number(t.GetSubject()); err != nil {
		return Claims{}, err
	}
	if c.Player == 0 {
		return Claims{}, ErrClaims
	}
	if err = t.Get("guest", &c.Guest); err != nil {
		return Claims{}, err
	}
	if c.IssuedAt, err = t.GetIssuedAt(); err != nil {
		return Claims{}, err
	}
	if c.Expires, err = t.GetExpiration(); err != nil {
		return Claims{}, err
	}
	if legacy(t) {
		c.Ends = c.Expires
		return c, nil
	}
	if c.Family, err = number(t.GetString("family")); err != nil {
		return Claims{}, err
	}
	if c.Ends, err = t.GetTime("ends"); err != nil {
		return Claims{}, err
	}
	c.Name, _ = t.GetString("name")               // optional
	c.Checked, _ = number(t.GetString("checked")) // optional
	if turn, err := t.GetString("turn"); err == nil {
		n, err := strconv.ParseUint(turn, 10, 32)
		if err != nil {
			return Claims{}, err
		}
		c.Turn = uint32(n)
		if c.ID, err = number(t.GetString("id")); err != nil {
			return Claims{}, err
		}
	}
	return c, nil
}

func number(text string, err error) (uint64, error) {
	if err != nil {
		return 0, err
	}
	return strconv.ParseUint(text, 10, 64)
}
