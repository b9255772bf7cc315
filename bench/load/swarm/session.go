package swarm

import (
	"context"
	"sync"
	"time"

	"teahouse/bench/harness/outage"
	"teahouse/pkg/client"
)

// login logs the player in: as a new guest, or with its account if it has played before.
func (p *player) login(ctx context.Context) error {
	p.account.mu.Lock()
	defer p.account.mu.Unlock()
	p.account.returnLoanLocked()
	if err := p.connect(ctx, p.account.token); err != nil {
		p.watch.do((*outage.Keeper).Left)
		return err
	}
	p.account.token = ""
	if p.id == 0 {
		p.id = p.client.Player()
		p.absent.Store(false)
		p.s.ours.add(p)
	}
	p.s.meter.players.Add(1)
	return nil
}

// logOut ends the session of a player who is at no table. A wait that the player gives up counts with its length so far.
func (p *player) logOut() {
	if waited, waiting := p.seating.waited(time.Now()); waiting {
		p.s.meter.matched(p.lane, waited)
		p.seating.end()
	}
	p.endWait()
	p.account.mu.Lock()
	defer p.account.mu.Unlock()
	p.account.token = p.hangUp()
	p.s.meter.players.Add(-1)
}

// hangUp closes the player's client on purpose, and returns the token with which it can come back.
func (p *player) hangUp() (token string) {
	p.earlier = p.clientStats()
	p.closing.Store(true)
	p.client.Close()
	p.closing.Store(false)
	p.phone.release()
	p.comeback.end(&p.s.meter, time.Now())
	p.watch.do((*outage.Keeper).Left)
	token = p.client.Token()
	p.client = nil
	return token
}

// account lets the audit download the records of a player who is logged out.
type account struct {
	mu    sync.Mutex
	token string         // "" unless the player has logged out
	loan  *client.Client // the audit's session; nil = none
}

// downloader returns a client that is logged in as the player.
func (p *player) downloader(ctx context.Context) (*client.Client, error) {
	a := &p.account
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.token == "" {
		return p.newest.Load(), nil
	}
	if a.loan == nil {
		c, err := client.Dial(ctx, client.Config{Addr: p.s.addr, Token: a.token, Program: program, Logger: p.s.cfg.Logger, Dial: p.s.dialer()})
		if err != nil {
			return nil, err
		}
		a.loan = c
	}
	return a.loan, nil
}

func (a *account) returnLoanLocked() {
	if a.loan != nil {
		a.loan.Close()
		a.token, a.loan = a.loan.Token(), nil
	}
}

// close ends the player's connections at the end of the run.
func (p *player) close() {
	p.account.mu.Lock()
	defer p.account.mu.Unlock()
	p.account.returnLoanLocked()
	if p.client != nil {
		p.client.Close()
	}
	p.phone.release()
}
