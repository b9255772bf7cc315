// Package vectors reads the protocol's test vectors. They are JSON files in this directory, so that this
// repository's tests and clients in other languages use the same files. README.md in this directory describes
// each member.
//
//	frames, err := vectors.ReadFrames("vectors/frames.json")
//	scripts, err := vectors.ReadScripts("../../wire/vectors/client")
//	for _, s := range scripts { s.Play(t, client) }
//
// An unknown member is an error, so that misspellings are caught. The package depends on no particular
// client. Only tests and deploy/protocol, which generates all vectors except the scripts, may import it.
package vectors

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
)

// Frames is frames.json.
type Frames struct {
	MaxFrame   int          `json:"max_frame"` // maximum bytes of a frame's body
	Frames     []Frame      `json:"frames"`
	Reads      []Read       `json:"reads"`
	Refused    []Refused    `json:"refused"`
	Unfinished []Unfinished `json:"unfinished"`
}

// Frame is one complete frame and its decoded content.
type Frame struct {
	Name       string          `json:"name"`
	Hex        Hex             `json:"hex"`
	Envelope   json.RawMessage `json:"envelope"`              // ProtoJSON
	Holds      []Held          `json:"holds,omitempty"`       // the decoded content of its bytes fields
	DecodeOnly bool            `json:"decode_only,omitempty"` // valid, but no encoder would produce these bytes
}

// Held is a message that is encoded in a bytes field.
type Held struct {
	Field   string          `json:"field"`   // path of names, such as "call.payload"
	Message string          `json:"message"` // full name of its type
	JSON    json.RawMessage `json:"json"`    // ProtoJSON
	Holds   []Held          `json:"holds,omitempty"`
}

// Read is a byte stream, split into the reads in which it arrives.
type Read struct {
	Name      string            `json:"name"`
	Reads     []Hex             `json:"reads"`
	Envelopes []json.RawMessage `json:"envelopes"` // ProtoJSON, in order
}

// Refused is input that must close the connection.
type Refused struct {
	Name string `json:"name"`
	Hex  Hex    `json:"hex"`
	Code string `json:"code"` // the code of the Bye that the gateway must send
}

// Unfinished is the beginning of a frame, which is neither a message nor an error until more input arrives.
type Unfinished struct {
	Name string `json:"name"`
	Hex  Hex    `json:"hex"`
}

// Messages is messages.json: every message of the protocol, filled with generated sample values.
type Messages struct {
	Messages []Message `json:"messages"`
}

// Message is one message alone, without envelope and frame.
type Message struct {
	Message string          `json:"message"` // full name of its type
	Name    string          `json:"name"`
	Hex     Hex             `json:"hex"`
	JSON    json.RawMessage `json:"json"` // ProtoJSON
}

// Fair is fair.json.
type Fair struct {
	Hands []FairHand `json:"hands"`
}

// FairHand is a mahjong deal with all the inputs that determine it.
type FairHand struct {
	Table      uint64 `json:"table,string"`
	Hand       uint32 `json:"hand"`
	Seed       Hex    `json:"seed"`
	Commitment Hex    `json:"commitment"`
	Nonces     []Hex  `json:"nonces"` // by seat
	Mixed      Hex    `json:"mixed"`
	Wall       []int  `json:"wall"` // tiles 0..107 in drawing order
	Direction  int    `json:"direction"`
}

// Hex is a byte slice that is written in hexadecimal.
type Hex []byte

func (h Hex) MarshalText() ([]byte, error) { return hex.AppendEncode(nil, h), nil }

func (h *Hex) UnmarshalText(text []byte) (err error) {
	*h, err = hex.DecodeString(string(text))
	return err
}

// ReadFrames reads frames.json.
func ReadFrames(path string) (*Frames, error) { return readFile[Frames](path) }

// ReadMessages reads messages.json.
func ReadMessages(path string) (*Messages, error) { return readFile[Messages](path) }

// ReadFair reads fair.json.
func ReadFair(path string) (*Fair, error) { return readFile[Fair](path) }

func readFile[T any](path string) (*T, error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	into := new(T)
	if err := strict(raw, into); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return into, nil
}

// strict decodes exactly one JSON value, and refuses unknown and duplicate members.
func strict(raw []byte, into any) error {
	d := json.NewDecoder(bytes.NewReader(raw))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return err
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return errors.New("more than one value")
	}
	return unique(json.NewDecoder(bytes.NewReader(raw)))
}

// unique refuses an object with a duplicate member name, where the decoder would silently drop one value.
func unique(d *json.Decoder) error {
	token, err := d.Token()
	if err != nil {
		return err
	}
	switch token {
	case json.Delim('{'):
		seen := map[string]bool{}
		for d.More() {
			key, err := d.Token()
			if err != nil {
				return err
			}
			name, _ := key.(string)
			if seen[name] {
				return fmt.Errorf("%q comes twice in one object", name)
			}
			seen[name] = true
			if err := unique(d); err != nil {
				return err
			}
		}
		_, err = d.Token()
	case json.Delim('['):
		for d.More() {
			if err := unique(d); err != nil {
				return err
			}
		}
		_, err = d.Token()
	}
	return err
}

// Parse reads a message of the type with this full name from ProtoJSON. The program must link the type.
func Parse(name string, text json.RawMessage) (proto.Message, error) {
	m, err := newMessage(name)
	if err != nil {
		return nil, err
	}
	if err := protojson.Unmarshal(text, m); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return m, nil
}

// Decode reads a message of the type with this full name from its bytes.
func Decode(name string, raw []byte) (proto.Message, error) {
	m, err := newMessage(name)
	if err != nil {
		return nil, err
	}
	if err := proto.Unmarshal(raw, m); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return m, nil
}

func newMessage(name string) (proto.Message, error) {
	t, err := protoregistry.GlobalTypes.FindMessageByName(protoreflect.FullName(name))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return t.New().Interface(), nil
}
