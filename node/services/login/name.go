package login

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"go.mau.fi/util/confusable"
	"golang.org/x/text/secure/precis"
	"golang.org/x/text/unicode/norm"
	"golang.org/x/text/width"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Limits of names and passwords, in code points.
const (
	maxName                  = 32
	maxMarks                 = 2 // combining marks in a row
	maxKey                   = 255
	minPassword, maxPassword = 8, 128
	maxDevice                = 64
)

// Names that only the cluster and its operators use. All are compared by appearance.
var (
	reservedStarts     = []string{"guest-", store.LoadTestPrefix, store.BotName, "teahouse"} // reserved at the start of the name
	reservedWordStarts = []string{"admin", "管理员", "管理員"}                                     // reserved at the start of any word
	reservedFirstWords = []string{"staff", "system", "moderator", deleted, "系统", "系統", "客服"}
)

func invalid(why string) (shown, key string, err error) {
	return "", "", game.Errorf(wirepb.Code_NAME_INVALID, "%s", why)
}

// personName applies the whole policy to a name that a guest or an account is about to take.
func (s *Service) personName(name string) (shown, key string, err error) {
	return s.unblocked(cleanName(name))
}

// unblocked passes on a valid name unless it contains a word from the blocklist.
func (s *Service) unblocked(shown, key string, err error) (string, string, error) {
	if err == nil && (s.cfg.Blocked(shown) || s.cfg.Blocked(strings.Join(wordsOf(shown), " "))) {
		return invalid("the name contains a word that this server does not allow; choose another name")
	}
	return shown, key, err
}

// cleanName returns a person's name as others will see it, and the key that it shares with all look-alike names.
func cleanName(name string) (shown, key string, err error) {
	if shown, key, err = readName(name); err != nil {
		return "", "", err
	}
	if isReserved(shown) {
		return invalid("the name is reserved for the server and its staff; choose another name")
	}
	return shown, key, nil
}

func isReserved(name string) bool {
	words := wordsOf(name)
	joined := strings.Join(words, "")
	is := func(text string, list []string, match func(text, word string) bool) bool {
		key, look := keyOf(text), lookOf(text)
		return slices.ContainsFunc(list, func(word string) bool { return match(key, keyOf(word)) || match(look, keyOf(word)) })
	}
	equal := func(a, b string) bool { return a == b }
	return is(name, reservedStarts, strings.HasPrefix) || is(name, reservedWordStarts, strings.HasPrefix) ||
		is(joined, reservedWordStarts, func(text, word string) bool { return strings.TrimRight(text, "0123456789") == word }) ||
		slices.ContainsFunc(words, func(word string) bool { return is(word, reservedWordStarts, strings.HasPrefix) }) ||
		is(joined, reservedFirstWords, equal) || len(words) > 0 && is(words[0], reservedFirstWords, equal)
}

// wordsOf splits a name where a reader would: at spaces and punctuation, and before a capital that follows a
// small letter. It drops the digits at the end of a word.
func wordsOf(name string) (words []string) {
	var spaced strings.Builder
	var last rune
	for _, r := range plain(name) {
		if unicode.IsLower(last) && unicode.IsUpper(r) {
			spaced.WriteByte(' ')
		}
		spaced.WriteRune(r)
		last = r
	}
	for word := range strings.FieldsFuncSeq(spaced.String(), func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) }) {
		if word = strings.TrimRightFunc(word, unicode.IsDigit); word != "" {
			words = append(words, word)
		}
	}
	return words
}

// normalize unifies the forms in which different keyboards write the same name.
func normalize(name string) string {
	return strings.Join(strings.Fields(norm.NFC.String(width.Fold.String(name))), " ")
}

// readName is cleanName without the check for reserved names. The key is a skeleton as in UTS 39.
func readName(name string) (shown, key string, err error) {
	if !utf8.ValidString(name) || strings.ContainsFunc(strings.TrimSpace(name), unicode.IsControl) {
		return invalid("a name must not contain control or invisible characters")
	}
	shown = normalize(name)
	if n := utf8.RuneCountInString(shown); n == 0 || n > maxName {
		return invalid("a name must have 1 to 32 characters")
	}
	for word := range strings.FieldsSeq(shown) {
		if _, err := precis.UsernameCasePreserved.String(word); err != nil && strings.ContainsFunc(word, invisible) { // some scripts need joiners
			return invalid("a name must not contain control or invisible characters")
		}
		marks := maxMarks // starting at the limit rejects a mark at the start of a word
		for _, r := range word {
			if !unicode.Is(unicode.M, r) {
				marks = 0
			} else if marks++; marks > maxMarks {
				return invalid("a combining mark must follow a letter, and a letter takes at most two")
			}
		}
	}
	if key = keyOf(shown); max(utf8.RuneCountInString(key), utf8.RuneCountInString(lookOf(shown))) > maxKey {
		return invalid("the name is too long; choose a shorter one")
	}
	return shown, key, nil
}

func invisible(r rune) bool {
	const brailleBlank = '\u2800'
	return !unicode.IsPrint(r) || unicode.Is(unicode.Other_Default_Ignorable_Code_Point, r) || r == brailleBlank
}

// withoutSelectors drops variation selectors, which some keyboards add to an emoji and others do not.
func withoutSelectors(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Variation_Selector, r) {
			return -1
		}
		return r
	}, text)
}

// plain replaces decorated letters, such as circled ones. It changes no name that RFC 8265 allows, so stored keys stay valid.
func plain(name string) string { return norm.NFKC.String(withoutSelectors(name)) }

// keyOf returns a name's case-insensitive key. One key cannot also cover the look-alikes of both cases: the Greek Ν looks like N, but
// ν like v. So an account also holds a second key, lookOf.
func keyOf(name string) string { return skeleton(strings.ToLower(strings.ToUpper(plain(name)))) } // through upper case, because ς and σ are one letter

func lookOf(name string) string { return skeleton(plain(name)) }

// skeleton applies the confusable mapping twice, because a letter's look-alikes depend on its case. A capital i looks like a small L,
// so the two are merged.
func skeleton(name string) string {
	for range 2 {
		name = strings.ToLower(confusable.Skeleton(name))
	}
	return strings.ReplaceAll(name, "i", "l")
}

// cleanPassword unifies the forms in which different keyboards write the same characters, and rejects weak passwords.
// For a password that RFC 8265 allows, the result is that of its OpaqueString profile, so stored hashes hold.
func cleanPassword(password, name string) (string, error) {
	if !utf8.ValidString(password) || strings.ContainsFunc(password, unicode.IsControl) {
		return "", game.Errorf(wirepb.Code_PASSWORD_WEAK, "a password must not contain control characters, such as a tab or a line break")
	}
	clean := norm.NFC.String(strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Zs, r) {
			return ' '
		}
		return r
	}, withoutSelectors(password)))
	switch n := utf8.RuneCountInString(clean); {
	case n < minPassword || n > maxPassword:
		return "", game.Errorf(wirepb.Code_PASSWORD_WEAK, "a password must have %d to %d characters", minPassword, maxPassword)
	case keyOf(clean) == keyOf(name):
		return "", game.Errorf(wirepb.Code_PASSWORD_WEAK, "the password must differ from the name")
	}
	return clean, nil
}

// cleanDevice sanitizes and truncates a client's device name, which only the account's owner sees.
func cleanDevice(name string) string {
	name = strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return -1
		}
		return r
	}, name)
	if runes := []rune(name); len(runes) > maxDevice {
		name = string(runes[:maxDevice])
	}
	return strings.TrimSpace(name)
}
