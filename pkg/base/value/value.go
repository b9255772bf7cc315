// Package value parses sizes, durations, numbers, booleans and lists as people type them:
//
//	quota, err := value.Size("64MiB")
//	keep, err := value.Duration("7d")
//
// Surrounding spaces and full-width characters are accepted. Ambiguous text, such as "1,5GB", is an
// error that says what to write instead; the caller adds the name of the flag or field. The package
// imports nothing local, and any package may import it.
package value

import (
	"fmt"
	"math"
	"math/big"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// Narrow replaces the full-width characters that Chinese input methods produce with their ASCII
// forms, and every kind of space with an ASCII space. It trims the result.
func Narrow(text string) string {
	return strings.TrimSpace(strings.Map(func(c rune) rune {
		switch {
		case c >= '！' && c <= '～':
			return c - '！' + '!'
		case unicode.Is(unicode.Zs, c):
			return ' '
		}
		return c
	}, text))
}

var (
	// grouped matches a number with two or more thousands separators, which therefore cannot be decimal commas.
	grouped  = regexp.MustCompile(`^(\d{1,3}(?:,\d{3}){2,})(?:\D|$)`)
	sizeText = regexp.MustCompile(`^(\d{1,30}(?:\.\d{0,30})?|\.\d{1,30}) *(?:([kmgtpe])(i?))?(?:b|bytes?)?$`)
	decimal  = regexp.MustCompile(`^[+-]?\d{1,30}(\.\d{1,30})?([eE]\+?\d{1,2})?$`)
	timePart = regexp.MustCompile(`^(\d+\.?\d*|\.\d+) *(\pL+) *`)
)

// number applies Narrow, removes unambiguous thousands separators from a leading number, and refuses any other comma.
func number(text string) (string, error) {
	s := Narrow(text)
	if m := grouped.FindStringSubmatch(s); m != nil {
		s = strings.ReplaceAll(m[1], ",", "") + s[len(m[1]):]
	}
	if strings.Contains(s, ",") {
		return "", fmt.Errorf("the comma in %q is ambiguous; use a point for decimals and no thousands separator", text)
	}
	return s, nil
}

// Size parses a number of bytes: 4096, 64MiB, 1.5 GB. Units ignore case. kB, MB, GB, TB, PB and EB
// are powers of 1000; KiB, MiB and so on are powers of 1024. The B is optional.
func Size(text string) (int64, error) {
	s, err := number(text)
	if err != nil {
		return 0, err
	}
	if n, err := Int(s); err == nil && n >= 0 {
		return n, nil
	}
	m := sizeText.FindStringSubmatch(strings.ToLower(s))
	if m == nil {
		return 0, fmt.Errorf("%q is not a size; write it as 4096, 64MiB or 1.5GB", text)
	}
	n, _ := new(big.Rat).SetString(m[1])
	if m[2] == "" && strings.Contains(m[1], ".") {
		return 0, fmt.Errorf("%q is not a whole number of bytes; add a unit, as in 1.5GB", text)
	}
	base := big.NewRat(1000, 1)
	if m[3] != "" {
		base.SetInt64(1024)
	}
	for i := 0; m[2] != "" && i <= strings.Index("kmgtpe", m[2]); i++ {
		n.Mul(n, base)
	}
	bytes := new(big.Int).Quo(n.Num(), n.Denom())
	if !bytes.IsInt64() || bytes.Sign() == 0 && n.Sign() != 0 { // do not round down to 0, which often means unlimited
		return 0, fmt.Errorf("the size %q is out of range", text)
	}
	return bytes.Int64(), nil
}

// timeUnits are keyed by the singular in lower case.
var timeUnits = map[string]string{
	"ns": "ns", "us": "us", "µs": "us", "μs": "us", "ms": "ms", "msec": "ms", "millisecond": "ms",
	"s": "s", "sec": "s", "second": "s", "m": "m", "min": "m", "minute": "m", "h": "h", "hr": "h", "hour": "h",
	"d": "d", "day": "d", "w": "w", "week": "w",
}

// Duration parses everything that time.ParseDuration does, and also days of 24 hours, weeks, spaces
// and spelled-out units: 7d, 1d12h, 2w, "30 min". A number other than 0 needs a unit.
func Duration(text string) (time.Duration, error) {
	s, err := number(text)
	if err != nil {
		return 0, err
	}
	if d, err := time.ParseDuration(s); err == nil {
		return d, nil
	}
	s, negative := strings.CutPrefix(s, "-")
	var sum time.Duration
	for first := true; first || s != ""; first = false {
		m := timePart.FindStringSubmatch(s)
		if m == nil {
			return 0, fmt.Errorf("%q is not a duration; write a number with a unit, as in 500ms, 30s, 5m, 12h or 7d", text)
		}
		s = s[len(m[0]):]
		name := strings.ToLower(m[2])
		unit := timeUnits[name]
		if unit == "" && len(name) > 2 {
			unit = timeUnits[strings.TrimSuffix(name, "s")]
		}
		if unit == "" || m[2] == "M" { // M could be minutes or months
			return 0, fmt.Errorf("%q has the unknown unit %q; use ms, s, m (minutes), h, d or w", text, m[2])
		}
		times := time.Duration(1)
		switch unit {
		case "d":
			unit, times = "h", 24
		case "w":
			unit, times = "h", 7*24
		}
		d, err := time.ParseDuration(m[1] + unit)
		if err != nil || d > (math.MaxInt64-sum)/times {
			return 0, fmt.Errorf("the duration %q is too long; the limit is 292 years", text)
		}
		sum += d * times
	}
	if negative {
		sum = -sum
	}
	return sum, nil
}

// Int parses a whole number. A leading zero does not mean octal: 030 is 30. It also accepts 1_000,
// 1e6 and the prefixes 0x, 0o and 0b.
func Int(text string) (int64, error) {
	n, err := whole(text)
	if err != nil {
		return 0, err
	}
	if !n.IsInt64() {
		return 0, fmt.Errorf("the number %q is out of range", text)
	}
	return n.Int64(), nil
}

// Uint is Int for a number that cannot be negative.
func Uint(text string) (uint64, error) {
	n, err := whole(text)
	if err != nil {
		return 0, err
	}
	if !n.IsUint64() {
		return 0, fmt.Errorf("the number %q is negative or too large", text)
	}
	return n.Uint64(), nil
}

func whole(text string) (*big.Int, error) {
	s, err := number(text)
	if err != nil {
		return nil, err
	}
	if digits := strings.ReplaceAll(s, "_", ""); decimal.MatchString(digits) {
		_, fraction, _ := strings.Cut(digits, ".")
		if n, _ := new(big.Rat).SetString(digits); n.IsInt() && fraction != "000" { // 1.000 is a thousand in much of Europe
			return n.Num(), nil
		}
	} else if len(s) < 100 && strings.ContainsAny(s, "xXoObB") {
		if n, ok := new(big.Int).SetString(s, 0); ok {
			return n, nil
		}
	}
	return nil, fmt.Errorf("%q is not a whole number", text)
}

// Float parses a finite floating-point number. It refuses a decimal comma.
func Float(text string) (float64, error) {
	s, err := number(text)
	if err != nil {
		return 0, err
	}
	n, err := strconv.ParseFloat(s, 64)
	if err != nil || math.IsNaN(n) || math.IsInf(n, 0) {
		return 0, fmt.Errorf("%q is not a number", text)
	}
	return n, nil
}

// Bool parses true, yes, on and 1, or false, no, off and 0, in any case, and t, y, f and n.
func Bool(text string) (bool, error) {
	switch strings.ToLower(Narrow(text)) {
	case "true", "t", "yes", "y", "on", "1":
		return true, nil
	case "false", "f", "no", "n", "off", "0":
		return false, nil
	}
	return false, fmt.Errorf("%q is not a boolean; write true or false (or yes or no)", text)
}

// List splits text at commas (also the Chinese ， and 、) and line breaks. It trims each item and
// drops empty ones.
func List(text string) []string {
	var items []string
	for item := range strings.FieldsFuncSeq(text, func(c rune) bool { return strings.ContainsRune(",，、\r\n", c) }) {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}
