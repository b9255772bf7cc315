package vectors

import (
	"fmt"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// requestOf decodes the payload of a call. It returns nil if the method is unknown or the payload is invalid.
func requestOf(method string, payload []byte) proto.Message {
	m, known := wire.NewMethods().Lookup(method)
	if !known {
		return nil
	}
	request, err := Decode(string(m.Request.FullName()), payload)
	if err != nil {
		return nil
	}
	return request
}

// sameContents compares two requests of a method, however they are encoded.
func sameContents(method string, a, b []byte) bool {
	x, y := requestOf(method, a), requestOf(method, b)
	return x != nil && y != nil && proto.Equal(x, y)
}

// show formats a message for a failure report, with a call's payload decoded.
func show(e *wirepb.Envelope) string {
	c := e.GetCall()
	if c == nil {
		return fmt.Sprint(e)
	}
	return fmt.Sprintf("%s of table %d {%v}", c.Method, c.Table, requestOf(c.Method, c.Payload))
}
