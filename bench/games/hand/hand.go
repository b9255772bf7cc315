// Package hand reads recorded hands of mahjong, runs them through the rules engine and writes the
// results, line by line, for comparison with other engines:
//
//	err := hand.Verify(ctx, os.Stdin, os.Stdout)
//
// It contains no rules of its own. The bench tool imports it.
package hand

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"teahouse/pkg/base/textfile"
)

// maxLine bounds a line of input, in bytes; a complete game takes about 15,000. A longer line gets
// an error.
const maxLine = 1 << 20

// Hands reads single hands (kinds in hand, melds, void suit, situation) and writes for each whether
// it wins, its waits and its score. An invalid line yields {"id", "error"}, the rest continues, and
// Hands returns an error at the end. Empty lines are skipped.
func Hands(ctx context.Context, r io.Reader, w io.Writer) error {
	return eachLine(ctx, r, w, answerHand)
}

// Verify does the same for complete games: it replays the recorded inputs and writes what was
// offered at each, and how the hand ended.
func Verify(ctx context.Context, r io.Reader, w io.Writer) error {
	return eachLine(ctx, r, w, answerGame)
}

// eachLine streams: it writes an answer before it waits for the next line.
func eachLine(ctx context.Context, r io.Reader, w io.Writer, answer func(*textfile.Scanner) (any, error)) error {
	in := textfile.NewScanner("", r, maxLine)
	bad, n := 0, 0
	for {
		if err := ctx.Err(); err != nil {
			return err
		}
		var reply any
		var err error
		if in.Scan() {
			if len(bytes.TrimSpace(in.Bytes())) == 0 {
				continue
			}
			reply, err = answer(in)
		} else if err = in.Err(); err == nil {
			break
		} else if !in.Skip() {
			return fmt.Errorf("standard input: %w", err)
		}
		if n++; err != nil {
			bad++
			reply = failure{ID: idOf(in.Bytes()), Error: err.Error()}
		}
		if err := writeLine(w, reply); err != nil {
			return err
		}
	}
	if n == 0 {
		return errors.New("standard input is empty; expected one JSON object on each line")
	}
	if bad > 0 {
		return fmt.Errorf(`%d of %d lines are invalid; see the "error" fields of the output`, bad, n)
	}
	return nil
}

func writeLine(out io.Writer, v any) error {
	data, err := json.Marshal(v)
	if err != nil {
		return err
	}
	_, err = out.Write(append(data, '\n'))
	return err
}

type failure struct {
	ID    json.RawMessage `json:"id"`
	Error string          `json:"error"`
}

// idOf finds the id of an otherwise invalid line; null if there is none.
func idOf(line []byte) json.RawMessage {
	var v struct {
		ID json.RawMessage `json:"id"`
	}
	if json.Unmarshal(line, &v) != nil || len(v.ID) == 0 {
		return json.RawMessage("null")
	}
	return v.ID
}
