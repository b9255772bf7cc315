package value

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

func check[T comparable](t *testing.T, parse func(string) (T, error), good map[string]T, bad ...string) {
	t.Helper()
	for text, want := range good {
		if got, err := parse(text); err != nil || got != want {
			t.Errorf("%q is %v, %v; want %v", text, got, err, want)
		}
	}
	for _, text := range bad {
		if got, err := parse(text); err == nil || !strings.Contains(err.Error(), strconv.Quote(text)) {
			t.Errorf("%q is %v, %v; want an error that quotes it", text, got, err)
		}
	}
}

func TestSize(t *testing.T) {
	check(t, Size, map[string]int64{
		"0": 0, "030": 30, "1e9": 1e9, "64MiB": 64 << 20, "64mi": 64 << 20, "1GB": 1e9, "1g": 1e9, " 1.5 GB ": 1.5e9, ".5KiB": 512,
		"１０ＭＢ": 1e7, "1,000,000": 1e6, "1,000,000 bytes": 1e6, "7EiB": 7 << 60, "12B": 12,
	}, "", "1,5GB", "1，5GB", "1,500MB", "1,000,0000", "1.000", "1.5", "-1", "-1GB", "8EiB", "0.0001kB", "GB", "1XB", "1 000")
}

func TestDuration(t *testing.T) {
	const day = 24 * time.Hour
	check(t, Duration, map[string]time.Duration{
		"0": 0, "1h30m": 90 * time.Minute, "7d": 7 * day, "1.5d": 36 * time.Hour, "1d 12h": 36 * time.Hour, "2w": 14 * day, "-1d": -day,
		"30 min": 30 * time.Minute, "2 Days": 2 * day, "10S": 10 * time.Second, "５ｓ": 5 * time.Second, "1d500ms": day + 500*time.Millisecond,
	}, "", "30", "1,5h", "1M", "1y", "1d12", "d", "1d-1h", "106752d", "100000d100000d")
}

func TestNumbers(t *testing.T) {
	check(t, Int, map[string]int64{"030": 30, "09": 9, "-3": -3, "1_000": 1000, "1e+06": 1e6, "3.0": 3, "0x1F": 31, "0o17": 15}, "", "1,000", "1.000", "1.5", "1e99", "ten")
	check(t, Uint, map[string]uint64{"18446744073709551615": math.MaxUint64}, "-1", "18446744073709551616")
	check(t, Float, map[string]float64{"0.5": 0.5, "０．２５": 0.25}, "0,5", "NaN", "Inf")
	check(t, Bool, map[string]bool{"yes": true, "ON": true, "True": true, "1": true, "No": false, "off": false}, "", "2", "maybe")
}

func TestList(t *testing.T) {
	if got := List(" a, b c，d、e,\r\nf,"); !slices.Equal(got, []string{"a", "b c", "d", "e", "f"}) {
		t.Errorf("got %q", got)
	}
}

// Whatever the standard library accepts keeps its meaning, and nothing panics.
func FuzzValues(f *testing.F) {
	for _, seed := range []string{"1.5GiB", "1w2d3h", "-0x10", "1,000,000", "1.e3", "1_0.0e1"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		got, err := Duration(text)
		if want, wrong := time.ParseDuration(text); wrong == nil && (err != nil || got != want) {
			t.Errorf("the duration %q is %v, %v", text, got, err)
		}
		n, err := Int(text)
		if want, wrong := strconv.ParseInt(text, 10, 64); wrong == nil && len(text) < 30 && (err != nil || n != want) {
			t.Errorf("the number %q is %v, %v", text, n, err)
		}
		if size, err := Size(text); err == nil && size < 0 {
			t.Errorf("the size %q is %d", text, size)
		}
	})
}
