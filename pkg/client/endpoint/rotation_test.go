package endpoint

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// named returns a dialer whose name has the addresses that answer returns, and the list of those that have accepted a connection.
// Nothing reads from the connections. An address that starts with "silent" does not answer at all.
func named(t *testing.T, url string, answer func() []string) (*Dialer, *[]string) {
	var reached []string
	d, err := New(url, Config{TCP: func(ctx context.Context, addr string) (net.Conn, error) {
		host, _, _ := net.SplitHostPort(addr)
		if strings.HasPrefix(host, "silent") {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		reached = append(reached, host)
		ours, _ := net.Pipe()
		return ours, nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	d.lookup = func(context.Context, string) ([]string, error) { return answer(), nil }
	return d, &reached
}

func TestAddressesTakeTurns(t *testing.T) {
	for name, c := range map[string]struct{ answers, want string }{
		"a fixed order":          {"a b c", "a b c a b c"},
		"a changing order":       {"a b c,a c b,c a b", "a c b a c b"},
		"a silent address":       {"silent a b", "a b a b a b"},
		"new and removed ones":   {"a b,a c,a c", "a c a b c a"},
		"more than a race tries": {"a b c d e f g h i j", "a b c d e f g h i j a"},
		"only the ninth answers": {"silent1 silent2 silent3 silent4 silent5 silent6 silent7 silent8 a", "a"},
	} {
		synctest.Test(t, func(t *testing.T) {
			answers, want, dials := strings.Split(c.answers, ","), strings.Fields(c.want), 0
			d, reached := named(t, "play.test:7700", func() []string { return strings.Fields(answers[dials%len(answers)]) })
			for ; len(*reached) < len(want) && dials <= len(want); dials++ {
				d.Dial(t.Context())
			}
			if !slices.Equal(*reached, want) {
				t.Errorf("%s: reached %v, want %v", name, *reached, want)
			}
		})
	}
}

func TestHandshakeTimeoutEndsWithTheDial(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, _ := named(t, "play.test:7700", func() []string { return nil })
		conn, err := d.Dial(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		time.AfterFunc(time.Minute, func() { conn.Close() })
		if _, err := conn.Read(make([]byte, 1)); errors.Is(err, os.ErrDeadlineExceeded) {
			t.Error(err)
		}
	})
}

func TestRotationForgetsTheOldestAddress(t *testing.T) {
	var r rotation
	for i := range maxRemembered + 1 {
		r.use(fmt.Sprint(i))
	}
	if len(r.used) != maxRemembered || r.used[0] != "1" {
		t.Errorf("it remembers %v", r.used)
	}
}
