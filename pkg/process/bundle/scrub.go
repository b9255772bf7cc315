package bundle

import (
	"bytes"
	"os"
	"regexp"
	"strings"

	"teahouse/pkg/base/textfile"
)

// Scrubber removes known secrets, and anything that looks like a secret, from text. It is a safety net: no process should
// write secrets to its log or status endpoint.
type Scrubber struct{ known [][]byte }

// minKnown is the length of the shortest secret in a key file, in bytes. Shorter fields are names or ordinary words.
const minKnown = 12

// NewScrubber returns a Scrubber for the secrets in keyFiles and more. It skips unreadable files, whose secrets cannot have leaked.
func NewScrubber(keyFiles []string, more ...string) *Scrubber {
	s := new(Scrubber)
	for _, file := range keyFiles {
		raw, err := os.ReadFile(file)
		if err != nil {
			continue
		}
		if text, err := textfile.Decode(file, raw); err == nil {
			raw = text
		}
		more = append(more, strings.Fields(string(raw))...)
	}
	for _, secret := range more {
		if len(secret) >= minKnown && !strings.HasPrefix(secret, "-----") {
			s.known = append(s.known, []byte(secret))
		}
	}
	return s
}

// gone is the placeholder that replaces a secret.
const gone = "(scrubbed)"

const names = `(?:token|secret|password|passwd|pwd|cookie|authorization|seed|nonce)`

// patterns match likely secrets, each with its replacement.
var patterns = []struct {
	looks *regexp.Regexp
	left  string
}{
	{regexp.MustCompile(`(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(-----END [A-Z ]*PRIVATE KEY-----|$)`), gone},
	{regexp.MustCompile(`v4\.(public|local)\.[\w.-]+`), gone}, // session tokens
	{regexp.MustCompile(`(?i)\b(bearer|basic) +[^\s"',;]+`), "$1 " + gone},
	// Values of fields with secret names, in a log line, JSON or a URL. In order: escaped quotes, quotes, a number, a bare word.
	{regexp.MustCompile(`(?i)(` + names + `(?:\\*")?\s*[:=]\s*)\\+"(?:[^"\\]|\\.)*`), "${1}" + gone},
	{regexp.MustCompile(`(?i)(` + names + `"?\s*[:=]\s*)"(?:[^"\\]|\\.)*"`), `${1}"` + gone + `"`},
	{regexp.MustCompile(`(?i)(` + names + `"\s*:\s*)[\d.eE+-]+`), `${1}"` + gone + `"`},
	{regexp.MustCompile(`(?i)(` + names + `\s*[:=]\s*)[^\s"\\\[\]{},;&]+`), "${1}" + gone},
	{regexp.MustCompile(`\[(?:\d{1,3}[ ,]+){15,}\d{1,3}\]`), gone},                                           // bytes as numbers
	{regexp.MustCompile(`(?:\\{1,2}(?:x[0-9a-fA-F]{2}|u00[0-9a-fA-F]{2}|[0-7]{3})[^"\\\s]{0,8}){6,}`), gone}, // bytes as a quoted text
}

// long matches a possible key in hexadecimal or base64. A match of hexa is always treated as a key.
var (
	long = regexp.MustCompile(`[A-Za-z0-9+/_-]{32,}={0,2}`)
	hexa = regexp.MustCompile(`^[0-9a-fA-F]+$`)
)

var (
	// login matches the start of a URL or DSN that may hold credentials: up to its last @, plus a network such as "tcp(".
	login = regexp.MustCompile(`[\w+.-]*:[^\s"]+@(?:\w*\()?`)
	// scheme is what may precede the user name. Any other word before a colon is a user name itself, as in root:password@tcp(db)/name.
	scheme     = regexp.MustCompile(`^(?i:(?:mysql:)?[a-z][\w+.-]*://|mysql:|mailto:|sqlite:/|file:/)`)
	dsnNetwork = regexp.MustCompile(`^@\w*\(`)
	// tokenScheme matches schemes in which a lone user name is commonly a password or a token.
	tokenScheme = regexp.MustCompile(`^(?i:rediss?|https?)://$`)
	uuid        = regexp.MustCompile(`[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}`)
)

// ScrubAddress returns a URL or a MySQL DSN without its password, which may contain any character.
func ScrubAddress(address string) string {
	at := strings.LastIndexByte(address, '@')
	if at < 0 {
		return address
	}
	prefix := scheme.FindString(address[:at])
	if dsnNetwork.MatchString(address[at:]) && !strings.HasPrefix(strings.ToLower(prefix), "mysql:") {
		prefix = ""
	}
	if user, _, ok := strings.Cut(address[len(prefix):at], ":"); ok {
		return prefix + user + ":" + gone + address[at:]
	}
	if tokenScheme.MatchString(prefix) && !strings.Contains(address[len(prefix):at], "/") {
		return prefix + gone + address[at:]
	}
	return address
}

// Scrub returns a text without secrets.
func (s *Scrubber) Scrub(text []byte) []byte {
	for _, secret := range s.known {
		text = bytes.ReplaceAll(text, secret, []byte(gone))
	}
	text = login.ReplaceAllFunc(text, func(address []byte) []byte { return []byte(ScrubAddress(string(address))) })
	for _, p := range patterns {
		text = p.looks.ReplaceAll(text, []byte(p.left))
	}
	return long.ReplaceAllFunc(text, func(word []byte) []byte {
		if isRandom(word) {
			return []byte(gone)
		}
		return word
	})
}

// isRandom distinguishes keys from paths and names: keys switch often between digits, lower case and upper case.
func isRandom(word []byte) bool {
	if hexa.Match(word) {
		return true
	}
	if bytes.HasPrefix(word, []byte("teahouse-")) { // a service name in the registry, which contains the cluster ID
		return false
	}
	// A UUID alone may be a Consul token. Within a path it names a volume or a pod.
	if bytes.Contains(word, []byte("/")) && !bytes.Contains(word, []byte("acl/token/")) {
		if word = uuid.ReplaceAll(word, nil); !long.Match(word) {
			return false
		}
	}
	const digit, small, large = 1, 2, 3
	changes, last := 0, 0
	for _, c := range word {
		kind := last
		switch {
		case '0' <= c && c <= '9':
			kind = digit
		case 'a' <= c && c <= 'z':
			kind = small
		case 'A' <= c && c <= 'Z':
			kind = large
		}
		if kind != last {
			changes++
		}
		last = kind
	}
	return changes*4 >= len(word)
}
