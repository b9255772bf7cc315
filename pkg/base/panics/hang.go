package panics

// Hang is the panic value with which a caller abandons a call that does not return. Unlike other panics it depends on
// the local clock, so a replicated state machine must not act on it.
type Hang struct {
	What string // the call, the limit and the stack, without arguments
}
