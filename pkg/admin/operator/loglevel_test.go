package operator

import (
	"errors"
	"testing"
	"time"

	"teahouse/pkg/wire/wirepb"
)

// A duration that overflows the request's uint32 of milliseconds is rejected, instead of wrapping around to a short one.
func TestLogLevelForTooLong(t *testing.T) {
	l := &Links{
		Name: "gateway-1", Addresses: func() map[string]string { return nil },
		Log: func(least string, lasts time.Duration) (string, time.Duration, error) { return least, lasts, nil },
	}
	for lasts, fine := range map[time.Duration]bool{0: true, time.Minute: true, 1194 * time.Hour: false, time.Microsecond: false, -time.Hour: false} {
		now, err := l.LogLevels(t.Context(), Verbosity{Level: "debug", Lasts: lasts})
		refused, is := errors.AsType[Refusal](err)
		if fine != (err == nil) || !fine && (!is || refused.Code != wirepb.Code_BAD_REQUEST) || fine && now[0].LeftMS != lasts.Milliseconds() {
			t.Errorf("for %v: %v, %v", lasts, now, err)
		}
	}
}
