package duty

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestPoll(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		second := func() int { return int(time.Since(began).Seconds()) }
		var log []string
		note := func(what string) { log = append(log, fmt.Sprint(second(), what)) }
		wake := make(chan struct{})
		time.AfterFunc(13*time.Second, func() { wake <- struct{}{} })
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		err := Poll{
			Every: 10 * time.Second, Wake: wake,
			Pause: func(failures int) time.Duration { return time.Duration(failures) * time.Second },
			Leads: func() bool { return second() >= 20 && second() != 41 },
			Step: func(context.Context) error {
				note("step")
				if second() == 70 {
					cancel()
				}
				if map[int]bool{20: true, 21: true, 40: true, 50: true, 70: true}[second()] {
					return errors.New("down")
				}
				return nil
			},
			Idle:      func() { note("idle") },
			Failed:    func(err error) { note(err.Error()) },
			Recovered: func(failures int) { note(fmt.Sprint("up", failures)) },
		}.Run(ctx)
		const want = "10idle 13step 20step 20down 21step 23step 23up2 30step 40step 40down 41idle 50step 50down 51step 51up1 60step 70step"
		if got := strings.Join(log, " "); got != want || err != nil {
			t.Errorf("got %s, %v\nwant %s", got, err, want)
		}
	})
}
