package session

const (
	// askReader is the number of replies after which the client must prove that it reads them.
	askReader = 32
	// maxUnread is the number of unconfirmed replies at which the client's calls are refused. It is far above
	// Limits.MaxCalls, the most replies that can be in transit to a client that reads.
	maxUnread = 128
)

// reading detects a client that does not read the replies to its calls. TCP acknowledgements prove nothing, because the
// buffers in between hold megabytes. So some replies are followed by a Ping with a nonce, which the client can only echo
// after reading them. It does no I/O, and the zero value is ready to use.
type reading struct {
	unread int    // replies that may not have been read
	before int    // how many of the unread replies preceded the outstanding Ping
	nonce  uint64 // nonce of the outstanding Ping; 0 = there is none
}

// answered counts a reply, and reports whether to send a Ping after it.
func (r *reading) answered() (ask bool) {
	r.unread++
	return r.nonce == 0 && r.unread >= askReader
}

func (r *reading) ask(nonce uint64) { r.nonce, r.before = nonce, r.unread }

// pong handles any Pong, and ignores those with another nonce.
func (r *reading) pong(nonce uint64) {
	if r.nonce != 0 && nonce == r.nonce {
		r.unread -= r.before
		r.nonce = 0
	}
}

// behind reports whether too many replies are unread.
func (r *reading) behind() bool { return r.unread >= maxUnread }
