package coordinator

import (
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/process/tracing"
	"teahouse/pkg/wire/wirepb"
)

// request is a command and the function that answers it.
type request struct {
	command   *coordpb.Command
	family    *linkpb.Family // the session's token family, as the gateway knows it
	young     *linkpb.Family // linkpb.Request.YoungToken
	checkedTo uint64         // token.Claims.Checked for the token that answers a login
	encode    encoder        // nil = the reply has only a code
	checked   bool           // the points that the command's stake needs were looked up, with or without success
	reply     func(*linkpb.Response)
	trace     string        // trace context; "" = the request is not traced
	span      *tracing.Span // tracing span of the step that the request is waiting for
}

func (r request) refuse(code wirepb.Code) { r.answer(&linkpb.Response{Code: code}) }

func (r request) answer(m *linkpb.Response) {
	r.span.End(m.Code.String())
	r.reply(m)
}

// put queues a request for the next entry, or refuses it.
func (c *Coordinator) put(r request) {
	if code := c.runtime.Put(r); code != wirepb.Code_OK {
		r.refuse(code)
	}
}

// command puts a command into the log.
func (c *Coordinator) command(command *coordpb.Command, done func(*linkpb.Response)) {
	c.put(request{reply: done, command: command})
}

// leads reports whether this replica is the leader.
func (c *Coordinator) leads() bool { return c.runtime.Term() != 0 }

// serves reports whether this replica leads and has caught up, so that its state is authoritative.
func (c *Coordinator) serves() bool {
	term := c.runtime.Term()
	return term != 0 && term == c.served.Load()
}

// outcome holds the answers to the requests of one entry.
type outcome struct {
	requests []request
	results  []state.Result // in request order; may have extra elements
	code     wirepb.Code    // the code for all requests if results is nil
}

// answer answers the requests of an entry.
func (c *Coordinator) answer(o outcome) {
	for i, r := range o.requests {
		switch {
		case o.results == nil:
			r.refuse(o.code)
		case r.encode == nil:
			r.answer(c.result(o.results[i].Code, nil))
		default:
			r.answer(r.encode(c, r, o.results[i]))
		}
	}
}
