package admin

import (
	"cmp"
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/textfile"
)

const (
	minToken     = 16
	maxTokenFile = 64 << 10
)

// TokenFile is the name of the default token file, which lies beside the operator's certificate.
const TokenFile = "admin.token"

// holder is the owner of a token.
type holder struct {
	name    string
	scope   string // "" = full rights
	backend string // owner of the tables that the request creates; admit sets it for scopeTables

	tokenName string // admit sets it, because it adds the address to name
}

// tokenHolders maps the hash of each token to its holder.
type tokenHolders map[[sha256.Size]byte]holder

// tokens reads a file whose lines are "[NAME] TOKEN [scope=SCOPE] [# comment]". It is read for each request, so
// removing a line takes effect at once.
func tokens(file string) (tokenHolders, error) {
	all, _, err := readTokens(file)
	return all, err
}

// FirstToken returns the first unscoped token of an admin token file, for a client on the same machine.
func FirstToken(file string) (string, error) {
	_, first, err := readTokens(file)
	if err == nil && first == "" {
		return "", fmt.Errorf("admin: every token in %s has a scope; to use one, put it alone into a file", file)
	}
	return first, err
}

func readTokens(file string) (all tokenHolders, first string, err error) {
	text, err := keyfile.ReadPrivate(file, maxTokenFile)
	if err == nil {
		text, err = textfile.Decode(file, text)
	}
	if err != nil {
		return nil, "", fmt.Errorf("admin: tokens: %w", err)
	}
	all = make(tokenHolders)
	for i, line := range strings.Split(string(text), "\n") {
		line, scope, badScope := cutScope(line)
		name, token, err := tokenLine(line)
		err = cmp.Or(badScope, err)
		sum := sha256.Sum256([]byte(token))
		if other, twice := all[sum]; twice && other != (holder{name: name, scope: scope}) {
			err = errors.New("an earlier line gives the same token to another name; give each operator a separate token")
		}
		if err != nil {
			return nil, "", fmt.Errorf("admin: %s, line %d: %w", file, i+1, err)
		}
		if token != "" {
			all[sum] = holder{name: name, scope: scope}
		}
		if scope == "" {
			first = cmp.Or(first, token)
		}
	}
	if len(all) == 0 {
		return nil, "", fmt.Errorf("admin: there is no token in %s", file)
	}
	return all, first, nil
}

var (
	email = regexp.MustCompile(`^[\w.+-]+@(?:[\w-]+\.)+[A-Za-z]{2,}[,;.]?$`)
	// prose matches a name or a remark, such as night-shift-operator-2, and no random token.
	prose = regexp.MustCompile(`^(?:[A-Z]?[a-z]+){1,4}(?:[._-](?:(?:[A-Z]?[a-z]+){1,4}|\d{1,4}))*\d{0,2}:?$|[^ -~]`)
	// remark matches text in brackets or quotes, a URL, a // or ; comment, bare punctuation, or text that is not ASCII.
	remark    = regexp.MustCompile(`^(?:\(.*\)|<.*>|\[.*\]|".*"|'.*'|(?://|;|\w+://).*|[^A-Za-z0-9]*)$|[^ -~]`)
	nameStart = regexp.MustCompile(`^[@_]?[\pL\pN]`)
)

// cutScope removes the scope from a line. A misspelled one must not become a token, or leave one with full rights.
func cutScope(line string) (rest, scope string, err error) {
	words := strings.Fields(line)
	end := slices.IndexFunc(append(words, "#"), func(w string) bool { return w[0] == '#' })
	at := slices.IndexFunc(words[:end], func(w string) bool { return strings.HasPrefix(strings.ToLower(w), "scope=") })
	switch {
	case at < 0:
		return line, "", nil
	case at == 0 || at != end-1 || !slices.Contains(scopes, words[at]):
		return "", "", errors.New("expected [NAME] TOKEN SCOPE [# comment], with " + strings.Join(scopes, " or "))
	}
	return strings.Join(words[:at], " "), words[at], nil
}

// tokenLine returns no token for a blank line or a comment. It refuses a line in which anything other
// than the secret could be taken for the token. Errors never quote the line.
func tokenLine(line string) (name, token string, err error) {
	words := strings.Fields(line)
	if at := slices.IndexFunc(words, func(w string) bool { return w[0] == '#' }); at >= 0 {
		if at == 1 && len(words) == 2 && len(words[1]) >= minToken {
			return "", "", errors.New(`the word after # could be a comment or a token; write a space after #, or use a token that does not start with #`)
		}
		words = words[:at]
	}
	if len(words) == 0 {
		return "", "", nil
	}
	if token = words[len(words)-1]; len(words) == 2 {
		name = words[0]
	}
	switch {
	case len(words) > 2 || len(token) < minToken:
		err = fmt.Errorf("expected [NAME] TOKEN [# comment], with a token of at least %d characters", minToken)
	case email.MatchString(token) || remark.MatchString(token):
		err = errors.New("the last word looks like an email address or a remark, not a token; write [NAME] TOKEN [# comment]")
	case name != "" && (!nameStart.MatchString(name) || name == "REM"):
		err = errors.New("the first word is not a name; to disable a token, start its line with #")
	case len(name) >= minToken && !email.MatchString(name) && (!prose.MatchString(name) || prose.MatchString(token)):
		err = fmt.Errorf("either word could be the token; write NAME TOKEN with a name of fewer than %d characters", minToken)
	}
	return name, token, err
}

// owner finds the holder of the token in an Authorization header. It compares against every hash, so that timing reveals
// neither a token's content nor its length.
func (h tokenHolders) owner(authorization string) (who holder, ok bool) {
	scheme, token, _ := strings.Cut(authorization, " ")
	sum := sha256.Sum256([]byte(token))
	for known, owner := range h {
		if subtle.ConstantTimeCompare(sum[:], known[:]) == 1 {
			who, ok = owner, strings.EqualFold(scheme, "Bearer")
		}
	}
	return who, ok
}
