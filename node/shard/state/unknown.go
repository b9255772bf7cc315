package state

import (
	"bytes"
	"fmt"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/creation"
	"teahouse/node/table/movecodec"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// Games are the games that this binary can play, by name.
type Games map[string]game.Game

func (gs Games) find(name string) (game.Game, bool) {
	g, ok := gs[name]
	return g, ok
}

// Read decodes a whole entry before any part of it takes effect. If this binary does not know
// something in it, unknown says what, and the replica halts. Commands that are merely invalid pass: the state
// refuses them, in the same way on every replica.
func (gs Games) Read(data []byte) (b *tablepb.Batch, commands []tablepb.Command, unknown string) {
	b = new(tablepb.Batch)
	if err := proto.Unmarshal(data, b); err != nil {
		return nil, nil, "an entry that is not a batch"
	}
	if len(b.ProtoReflect().GetUnknown()) > 0 { // a Batch has no nested messages or enums, so this check is enough
		return nil, nil, versions.Unknown(b)
	}
	commands = make([]tablepb.Command, len(b.GetCommands()))
	for i, raw := range b.GetCommands() {
		c := &commands[i]
		if movecodec.Decode(raw, c) {
			continue
		}
		if err := proto.Unmarshal(raw, c); err != nil {
			return nil, nil, fmt.Sprintf("command %d is malformed", i)
		}
		if what := gs.unknown(c); what != "" {
			return nil, nil, fmt.Sprintf("command %d: %s", i, what)
		}
	}
	return b, commands, ""
}

// unknown says what in a command this binary does not know, or "". The most frequent commands have a fast
// path, which gives the same answer as versions.Unknown.
func (gs Games) unknown(c *tablepb.Command) string {
	var body proto.Message
	known := true
	switch b := c.GetBody().(type) {
	case *tablepb.Command_Move:
		_, knownSwitch := wirepb.AutoPlay_name[int32(b.Move.GetAutoPlay())]
		_, knownAction := wirepb.TableAction_name[int32(b.Move.GetAction())]
		body, known = b.Move, knownSwitch && knownAction
	case *tablepb.Command_Bot:
		body = b.Bot
	case *tablepb.Command_Step:
		body = b.Step
	case *tablepb.Command_Deadline:
		body = b.Deadline
	case *tablepb.Command_Attach:
		body = b.Attach
	case *tablepb.Command_Create:
		// A refused creation never uses its game, and a replica can follow a pinned table without it.
		spec := b.Create.GetSpec()
		if b.Create.GetRefuse() == "" && creation.KindOf(spec).NamesTable() && b.Create.GetTiming().GetPinned() == nil {
			if what := gs.forTable(spec.GetGame(), b.Create.GetScript()).UnknownPlay(spec); what != "" {
				return what
			}
		}
	case nil:
		return "a command without a known body"
	}
	if o := c.GetOutcome(); o != nil && len(o.ProtoReflect().GetUnknown()) > 0 {
		known = false
	}
	if body != nil && known && len(c.ProtoReflect().GetUnknown())+len(body.ProtoReflect().GetUnknown()) == 0 {
		return ""
	}
	return versions.Unknown(c)
}

// forTable returns the games that can play a table. A scripted table carries its game's description, so every replica can
// follow it. A script never stands in for a Go game of the same name.
func (gs Games) forTable(name string, description []byte) Games {
	own, scripted := gs[name].(*script.Game)
	if scripted && bytes.Equal(own.Encoded(), description) { // the usual case, which needs no decoding
		return gs
	}
	if len(description) > 0 {
		if g, err := script.Decode(description); err == nil {
			return Games{g.Name(): g}
		}
		return nil
	}
	if scripted {
		return nil
	}
	return gs
}

// unknownTable is like unknown, for a table in a snapshot.
func (gs Games) unknownTable(m *tablepb.Table) string {
	if what := gs.forTable(m.GetGame(), m.GetScript()).unknownGame(m.GetGame(), m.GetGameVersion()); what != "" && m.GetTiming().GetPinned() == nil {
		return what
	}
	return versions.Unknown(m)
}

// unknownGame names the game, or the version of it, that this binary does not know; "" if it knows both.
func (gs Games) unknownGame(name string, version uint32) string {
	switch g := gs[name]; {
	case g == nil:
		return fmt.Sprintf("the game %.64q", name)
	case version > g.Version():
		return fmt.Sprintf("version %d of the game %.64q (this binary knows up to %d)", version, name, g.Version())
	}
	return ""
}

// UnknownPlay says which game, version or rules of a new table this binary does not know, or "".
func (gs Games) UnknownPlay(spec *linkpb.CreateTable) (what string) {
	if what := gs.unknownGame(spec.GetGame(), spec.GetGameVersion()); what != "" {
		return what
	}
	defer func() {
		if recover() != nil {
			what = "" // applying the command then refuses the table, in the same way on every replica
		}
	}()
	if _, err := gs[spec.GetGame()].Rules(spec.GetRules()); err != nil {
		return fmt.Sprintf("rules of the game %.64q: %v", spec.GetGame(), err)
	}
	return ""
}
