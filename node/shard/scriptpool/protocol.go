package scriptpool

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
)

// The messages of deploy/docs/en/reference/worker-protocol.md.

// maxLine has room for the largest position, even if the worker escapes every character.
const maxLine = utf8json.MaxGrowth * budget.Command

// violation is output that the protocol does not allow.
type violation struct{ error }

func (v violation) Unwrap() error { return v.error }

// exception is a worker's error reply. The worker stays usable.
type exception string

func (e exception) Error() string { return string(e) }

// readLine returns a line that is valid until the next read.
func readLine(in *bufio.Reader) ([]byte, error) {
	line, err := in.ReadSlice('\n')
	if err == bufio.ErrBufferFull {
		line = slices.Clone(line)
	}
	for err == bufio.ErrBufferFull {
		var more []byte
		more, err = in.ReadSlice('\n')
		if line = append(line, more...); len(line) > maxLine {
			return nil, violation{fmt.Errorf("a line is longer than allowed: %w", budget.Check("the start of the worker's reply", len(line), maxLine))}
		}
	}
	return line, err
}

func parseDescription(line []byte) (*script.Description, error) {
	d := new(script.Description)
	err := json.Unmarshal(jsonint.Normalize(line), d)
	if wrong, is := errors.AsType[*json.UnmarshalTypeError](err); is && wrong.Field != "" {
		return nil, violation{fmt.Errorf("the setting %s cannot hold this %s, want %s", strings.TrimPrefix(wrong.Field, "Declaration."), wrong.Value, kindOf(wrong.Type))}
	} else if err != nil {
		return nil, violation{fmt.Errorf("the first line is not a description: %w", err)}
	}
	d.Build = ""
	if err := cmp.Or(d.Validate(), ignoredFunction(d.Warnings)); err != nil {
		return nil, violation{err}
	}
	return d, nil
}

// kindOf describes the JSON values of a type to a script's author.
func kindOf(t reflect.Type) string {
	kinds := map[reflect.Kind]string{reflect.Bool: "true or false", reflect.String: "a string", reflect.Slice: "an array", reflect.Struct: "an object"}
	return cmp.Or(kinds[t.Kind()], "a whole number within its range")
}

// appendRequest appends a request's line. Unlike json.Marshal, it does not scan the state.
func appendRequest(b []byte, id uint64, r *script.Request) []byte {
	b = strconv.AppendUint(append(b, `{"id":`...), id, 10)
	b = append(append(b, `,"op":"`...), r.Op...)
	b = append(append(b, `","seed":"`...), r.Seed...)
	b = strconv.AppendInt(append(b, `","seats":`...), int64(r.Seats), 10)
	b = strconv.AppendInt(append(b, `,"dealer":`...), int64(r.Dealer), 10)
	b = strconv.AppendInt(append(b, `,"version":`...), int64(r.Version), 10)
	b = strconv.AppendInt(append(b, `,"seat":`...), int64(r.Seat), 10)
	b = strconv.AppendInt(append(b, `,"elapsed_ms":`...), r.ElapsedMS, 10)
	b = strconv.AppendBool(append(b, `,"untimed":`...), r.Untimed)
	if r.Hand > 0 {
		b = strconv.AppendInt(append(b, `,"hand":`...), int64(r.Hand), 10)
	}
	if r.OpenSeats {
		b = append(b, `,"open_seats":true`...)
	}
	if r.Origin != "" {
		b = strconv.AppendQuote(append(b, `,"origin":`...), string(r.Origin))
	}
	if r.CutShort {
		b = append(b, `,"cut_short":true`...)
	}
	for _, member := range [...]struct {
		key   string
		value []byte
	}{
		{`,"options":`, r.Options}, {`,"players":`, r.Players}, {`,"data":`, r.Data}, {`,"late":`, r.Late},
		{`,"totals":`, r.Totals}, {`,"carried":`, r.Carried}, {`,"ending":`, r.Ending},
		{`,"move":`, r.Move}, {`,"moves":`, r.Moves}, {`,"view":`, r.View}, {`,"state":`, r.State},
		{`,"inventory":`, r.Inventory}, {`,"request":`, r.Change},
	} {
		if len(member.value) > 0 {
			b = append(append(b, member.key...), member.value...)
		}
	}
	return append(b, "}\n"...)
}

// parseReply returns the checked reply to request id, or an exception, a *budget.Exceeded or a violation. It keeps no part of line.
func parseReply(line []byte, id uint64, d *script.Description, r *script.Request) (*script.Reply, error) {
	var reply struct {
		script.Reply
		ID    uint64  `json:"id"`
		Error *string `json:"error"`
	}
	switch err := jsonint.Unmarshal(line, &reply); {
	case err != nil:
		return nil, violation{fmt.Errorf("malformed reply: %w", err)}
	case reply.ID != id:
		return nil, violation{errors.New("the reply does not have the request's id")}
	case reply.Error != nil:
		return nil, exception(fmt.Sprintf("%.4000s", *reply.Error))
	case slices.ContainsFunc(reply.Warnings, ignoredReturn.MatchString):
		return nil, exception(`move must change the state in place and return nothing; to refuse a move, throw new Reject("reason")`)
	}
	unescape(&reply.Reply)
	err := d.Check(r, &reply.Reply)
	if _, large := errors.AsType[*budget.Exceeded](err); large { // a player's input can cause this, and the worker is sound
		return nil, err
	}
	if err != nil {
		return nil, violation{err}
	}
	return &reply.Reply, nil
}

// unescape makes the sizes of a reply's values independent of the worker's JSON encoder.
func unescape(r *script.Reply) {
	r.State, r.Public, r.Move = utf8json.Unescape(r.State), utf8json.Unescape(r.Public), utf8json.Unescape(r.Move)
	r.Carry = utf8json.Unescape(r.Carry)
	for _, values := range [][]json.RawMessage{r.Views, r.Moves} {
		for i, v := range values {
			values[i] = utf8json.Unescape(v)
		}
	}
}
