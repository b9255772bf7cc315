// Package panics converts panics to errors that are safe to log.
//
//	err := panics.Try(func() error { return settle(hand) })
//	if p, is := errors.AsType[*panics.Panic](err); is {
//		// the same input would panic again
//	}
//
// A panic's value may contain hidden tiles or a seed, and a full stack trace shows each call's
// arguments, so both are dropped. The caller of Try decides what to do about a panic. Any package
// may import this one.
package panics

import (
	"fmt"
	"runtime"
	"strings"
)

// Panic is a panic that Try has caught.
type Panic struct{ what string }

// Error returns a multi-line description of the panic's origin, without its value.
func (p *Panic) Error() string { return "panicked with " + p.what }

// Try runs f. The error is f's, or a *Panic.
func Try(f func() error) (err error) {
	defer func() {
		if value := recover(); value != nil {
			err = &Panic{Describe(value)}
		}
	}()
	return f()
}

// Describe returns the type of a panic's value, followed by the call stack with one function
// per line. Call it from the deferred function that recovered the value, directly or not.
func Describe(value any) string {
	switch v := value.(type) {
	case *Panic: // caught on another goroutine and raised again
		return v.what
	case *Hang:
		return "a timeout: " + v.What
	}
	return kind(value) + stack()
}

// kind returns the safe part of a value: its type, or the text of a runtime error, which
// mentions only types, indexes and lengths.
func kind(value any) string {
	if err, is := value.(runtime.Error); is {
		return err.Error()
	}
	return fmt.Sprintf("a %T", value)
}

// stack lists the calls that led to the most recent panic.
func stack() string {
	var pcs [64]uintptr
	frames := runtime.CallersFrames(pcs[:runtime.Callers(3, pcs[:])])
	var b strings.Builder
	for panicking, more := false, true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		switch internal := strings.HasPrefix(f.Function, "runtime."); {
		case f.Function == "runtime.gopanic":
			panicking = true
		case panicking && !internal:
			fmt.Fprintf(&b, "\n%s %s:%d", f.Function, f.File, f.Line)
		}
	}
	return b.String()
}
