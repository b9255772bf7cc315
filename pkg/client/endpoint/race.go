package endpoint

import (
	"context"
	"net"
	"time"
)

const (
	// headStart is the delay before a name's next IP address is tried in parallel, as in RFC 8305. A dead machine sends no refusal.
	headStart = 300 * time.Millisecond
	// maxAddresses limits how many IP addresses are tried.
	maxAddresses = 8
)

type dialed struct {
	net.Conn
	ip  string
	err error
}

// reach connects to whichever IP address of a name answers first. The least recently used has a head start.
func (d *Dialer) reach(ctx context.Context, a address) (net.Conn, error) {
	host, port, err := net.SplitHostPort(a.Host)
	if err != nil || net.ParseIP(host) != nil {
		return d.tcp(ctx, a.Host)
	}
	all, err := d.lookup(ctx, host)
	if err != nil || len(all) < 2 {
		return d.tcp(ctx, a.Host) // dial by name, which also gives a better error for a failed lookup
	}
	a.ips.order(all)
	a.ips.use(all[0]) // count it as used even if it does not answer
	won, err := d.race(ctx, all[:min(len(all), maxAddresses)], port)
	if err != nil {
		return nil, err
	}
	a.ips.use(won.ip)
	return won.Conn, nil
}

// race connects to the first of these IP addresses that answers.
func (d *Dialer) race(ctx context.Context, all []string, port string) (_ dialed, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	results := make(chan dialed, len(all))
	timer := time.NewTimer(0)
	defer timer.Stop()
	begun, ended := 0, 0
	for ended < len(all) {
		select {
		case <-timer.C:
			if begun < len(all) {
				ip := all[begun]
				begun++
				go func() { // ends with ctx at the latest
					conn, err := d.tcp(ctx, net.JoinHostPort(ip, port))
					results <- dialed{conn, ip, err}
				}()
				timer.Reset(headStart)
			}
		case r := <-results:
			ended++
			if r.err == nil {
				go closeOthers(results, begun-ended)
				return r, nil
			}
			err = r.err
			timer.Reset(0) // start the next address at once
		}
	}
	return dialed{}, err
}

// closeOthers closes the connections that lost the race. Their dials return at once, because their context is canceled.
func closeOthers(late <-chan dialed, count int) {
	for range count {
		if r := <-late; r.err == nil {
			r.Close()
		}
	}
}
