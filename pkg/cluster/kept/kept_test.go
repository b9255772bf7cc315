package kept

import (
	"reflect"
	"strings"
	"testing"
)

func TestLog(t *testing.T) {
	long := []byte(strings.Repeat("1", 100))
	first, second := Signal{Mark: Mark{1, 9}, Value: long, Audience: 1}, Signal{Mark: Mark{2, 1}, Value: []byte("2"), Audience: 2}
	third := Signal{Mark: Mark{2, 3}, Value: []byte("3"), Audience: 8}
	var l Log
	check := func(bytes int, want ...Signal) {
		t.Helper()
		if got := l.After(Mark{}); !reflect.DeepEqual(got, want) || l.Bytes() != bytes || l.Latest() != want[len(want)-1].Mark {
			t.Fatalf("the log has %v of %d bytes up to %v, want %v of %d", got, l.Bytes(), l.Latest(), want, bytes)
		}
	}
	for i, s := range []Signal{second, third, first, second} {
		if _, added := l.Add(s); added != (i < 3) {
			t.Fatalf("signal %d: added is %v", i, added)
		}
	}
	check(164, first, second, third)
	if len(l.After(first.Mark)) != 2 || len(l.After(Mark{2, 2})) != 1 || l.Last(1) != first.Mark || l.Last(3) != second.Mark || l.Last(4) != (Mark{}) {
		t.Error("After or Last is wrong")
	}

	clear, _ := l.Add(Signal{Mark: Mark{2, 2}, Audience: 4})
	if _, added := l.Add(first); added || l.Has(first.Mark) || !l.Has(third.Mark) || clear.Audience != 7 {
		t.Errorf("a clear with the audience %b has not replaced the earlier signals", clear.Audience)
	}
	l.Remove(first.Mark)
	check(64, clear, third)
	l.Remove(third.Mark)
	check(32, clear)
}
