package logs

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/audit"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/textfile"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

// Move is a move that a client knows to be accepted. The player identifies the seat.
type Move struct {
	Table  game.TableID  `json:"table"`
	Player game.PlayerID `json:"player"`
	Number uint64        `json:"number"`
	Prompt uint64        `json:"prompt"`
	Hash   uint64        `json:"hash"` // audit.HashMove of the payload
}

func (m Move) String() string {
	return fmt.Sprintf("table %v player %d: move %d, on prompt %d", m.Table, m.Player, m.Number, m.Prompt)
}

func (m Move) compare(o Move) int {
	return cmp.Or(cmp.Compare(m.Table, o.Table), cmp.Compare(m.Player, o.Player), cmp.Compare(m.Number, o.Number))
}

// Ledger records acknowledged moves, one line of JSON each. Its methods may be called from any
// goroutine.
type Ledger struct {
	mu  sync.Mutex
	buf *bufio.Writer
	err error
}

// NewLedger writes to w.
func NewLedger(w io.Writer) *Ledger { return &Ledger{buf: bufio.NewWriter(w)} }

// Acknowledged records one move.
func (l *Ledger) Acknowledged(table game.TableID, player game.PlayerID, m audit.Move) {
	line, err := json.Marshal(Move{Table: table, Player: player, Number: m.Number, Prompt: m.Prompt, Hash: m.Hash})
	l.mu.Lock()
	defer l.mu.Unlock()
	if err == nil {
		_, err = l.buf.Write(append(line, '\n'))
	}
	l.err = errors.Join(l.err, err)
}

// Flush writes buffered moves; the error is that of any earlier write.
func (l *Ledger) Flush() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return errors.Join(l.err, l.buf.Flush())
}

// ReadMoves reads what a Ledger has written.
func ReadMoves(r io.Reader) (moves []Move, err error) {
	lines := textfile.NewScanner("", r, 1<<20)
	options := textfile.JSONOptions{Required: []string{"table", "player", "number", "prompt", "hash"}, AllowUnknown: true}
	for lines.Scan() {
		if strings.TrimSpace(lines.Text()) == "" {
			continue
		}
		var m Move
		if err := lines.JSON(&m, options); err != nil {
			return nil, err
		}
		moves = append(moves, m)
	}
	return moves, lines.Err()
}

// book finds acknowledged moves in entries.
type book struct {
	total  int
	wanted map[Move]bool // not found yet; true = in an entry that a minority holds
}

func newBook(moves []Move) *book {
	b := &book{wanted: make(map[Move]bool, len(moves))}
	for _, m := range moves {
		b.wanted[m] = false
	}
	b.total = len(b.wanted)
	return b
}

// entry searches a shard's log entry for acknowledged moves. majority says whether a majority of the replicas holds the entry.
func (b *book) entry(data []byte, majority bool) error {
	var batch tablepb.Batch
	if err := proto.Unmarshal(data, &batch); err != nil {
		return errors.New("not a batch of commands")
	}
	for _, raw := range batch.GetCommands() {
		var c tablepb.Command
		if proto.Unmarshal(raw, &c) != nil {
			return errors.New("a command is malformed")
		}
		m := c.GetMove()
		if m == nil {
			continue
		}
		move := Move{
			Table: game.TableID(c.GetTable()), Player: game.PlayerID(m.GetPlayer()),
			Number: m.GetNumber(), Prompt: m.GetPrompt(), Hash: audit.HashMove(m.GetMove()),
		}
		switch _, wanted := b.wanted[move]; {
		case !wanted:
		case majority:
			delete(b.wanted, move)
		default:
			b.wanted[move] = true
		}
	}
	return nil
}

// verdict classifies the moves that were not found. whole says for each group whether some replica has its log from
// the beginning.
func (b *book) verdict(whole map[raftgroup.GroupID]bool, note func(string, ...any)) Moves {
	v := Moves{Acknowledged: b.total, Found: b.total - len(b.wanted)}
	for _, m := range slices.SortedFunc(maps.Keys(b.wanted), Move.compare) { // equal logs give equal reports
		_, known := whole[raftgroup.GroupID(m.Table.Shard())]
		switch {
		case b.wanted[m]:
			v.Missing++
			note("%v: only a minority of the replicas has it", m)
		case known && !whole[raftgroup.GroupID(m.Table.Shard())]:
			v.Unseen++
		default:
			v.Missing++
			note("%v: missing from every log", m)
		}
	}
	return v
}
