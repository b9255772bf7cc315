package main

import (
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/vectors"
	"teahouse/pkg/wire/wirepb"
)

// shortName returns the name that the reference uses for the type with this full protobuf name.
func (p *protocol) shortName(full string) string {
	d, err := p.files.FindDescriptorByName(protoreflect.FullName(full))
	if err != nil {
		return full
	}
	return p.short(d)
}

// messages describes the named messages and the types that they contain, unless already described. Types
// with their own section are skipped.
func (d *document) messages(names ...string) {
	for _, name := range names {
		m, err := d.p.message(name)
		if err != nil {
			d.fail("%w", err)
			return
		}
		for _, t := range d.parts(m) {
			d.describe(t)
		}
	}
}

// parts lists m and the types that it contains, except those already described. The envelope's parts and
// Code have their own sections.
func (d *document) parts(m protoreflect.Descriptor) []protoreflect.Descriptor {
	seen := map[protoreflect.FullName]bool{}
	for name := range d.described {
		seen[name] = true
	}
	all := reachable(m, seen)
	if m.Name() == "Envelope" {
		return all[:1]
	}
	return slices.DeleteFunc(all, func(t protoreflect.Descriptor) bool { return t.Name() == "Code" })
}

func (d *document) describe(t protoreflect.Descriptor) {
	d.described[t.FullName()] = true
	d.printf("%s %s\n\n", d.level, d.p.short(t))
	if text := commentOf(t); text != "" {
		d.printf("%s\n\n", text)
	}
	switch t := t.(type) {
	case protoreflect.MessageDescriptor:
		d.fields(t)
	case protoreflect.EnumDescriptor:
		d.values(t)
	}
}

func (d *document) fields(m protoreflect.MessageDescriptor) {
	if m.Fields().Len() == 0 {
		d.printf("No fields.\n\n")
		return
	}
	d.printf("| # | Field | Type | Description |\n|--:|---|---|---|\n")
	for i := range m.Fields().Len() {
		f := m.Fields().Get(i)
		d.printf("| %d | `%s` | %s | %s |\n", f.Number(), f.Name(), d.kind(f), cell(commentOf(f)))
	}
	d.printf("\n")
	for i := range m.Oneofs().Len() {
		o := m.Oneofs().Get(i)
		if o.IsSynthetic() {
			continue
		}
		var names []string
		for j := range o.Fields().Len() {
			names = append(names, "`"+string(o.Fields().Get(j).Name())+"`")
		}
		d.printf("At most one of %s is set.\n\n", strings.Join(names, ", "))
	}
}

// kind formats a field's type, with its label and tile annotation.
func (d *document) kind(f protoreflect.FieldDescriptor) string {
	text := f.Kind().String()
	switch f.Kind() {
	case protoreflect.MessageKind:
		text = d.typeLink(f.Message())
	case protoreflect.EnumKind:
		text = d.typeLink(f.Enum())
	}
	switch proto.GetExtension(f.Options(), wirepb.E_Tile).(wirepb.TileField) {
	case wirepb.TileField_TILE_KIND:
		text += " (tile kind)"
	case wirepb.TileField_TILE_ID:
		text += " (tile id)"
	}
	switch {
	case f.IsList():
		text = "repeated " + text
	case f.HasOptionalKeyword():
		text = "optional " + text
	}
	return text
}

func (d *document) typeLink(t protoreflect.Descriptor) string {
	name := d.p.short(t)
	if name == "Code" {
		return "[Code](#codes)"
	}
	return fmt.Sprintf("[%s](#%s)", name, anchor(name))
}

func (d *document) values(e protoreflect.EnumDescriptor) {
	d.printf("| # | Value | Description |\n|--:|---|---|\n")
	for i := range e.Values().Len() {
		v := e.Values().Get(i)
		d.printf("| %d | `%s` | %s |\n", v.Number(), v.Name(), cell(commentOf(v)))
	}
	d.printf("\n")
}

// cell escapes text for a Markdown table cell.
func cell(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, "|", `\|`), "\n\n", "<br>")
}

// events describes table events and snapshots.
func (d *document) events() {
	d.printf("## Table events\n\n")
	d.messages("Push", "TableEvent")
	for _, f := range d.ordered("event ") {
		d.example(f)
	}
	d.printf("## Snapshots\n\n")
	d.messages("TableView")
	d.example("snapshot")
}

// notices describes the unnumbered pushes.
func (d *document) notices() {
	d.printf("## Notices\n\n")
	d.messages("Notice")
	for _, f := range d.ordered("notice ") {
		d.example(f)
	}
}

// games describes each game's messages.
func (d *document) games() {
	d.level = "##"
	defer func() { d.level = "###" }()
	for _, g := range d.p.games {
		d.page(strings.ToUpper(g.name[:1]) + g.name[1:])
		d.text("games.md")
		first, err := d.p.files.FindDescriptorByName(g.pkg + ".Move")
		if err != nil {
			d.fail("%w", err)
			return
		}
		d.printf("%s\n\n", fileComment(first.ParentFile()))
		if text := "text/" + g.name + ".md"; hasText(text) {
			d.text(g.name + ".md")
		}
		for _, m := range gameMessages {
			name := string(g.pkg) + "." + m.name
			if !d.p.has(protoreflect.FullName(name)) {
				continue
			}
			d.messages(name)
		}
		d.gameExamples(g)
	}
}

func (d *document) gameExamples(g gameProtocol) {
	examples := gameExamples()[g.name]
	if len(examples) == 0 {
		return
	}
	d.printf("## Examples of %s\n\n```\n", g.name)
	for _, m := range examples {
		raw, err := vectors.Encode(m)
		if err != nil {
			d.fail("%w", err)
			return
		}
		text, err := jsonOf(m)
		if err != nil {
			d.fail("%w", err)
			return
		}
		d.printf("%-14s %s\n", d.p.short(m.ProtoReflect().Descriptor()), text)
		d.printf("%-14s %s\n", "", orNothing(raw))
	}
	d.printf("```\n\n")
}

func orNothing(raw []byte) string {
	if len(raw) == 0 {
		return "(no bytes)"
	}
	return fmt.Sprintf("%x", raw)
}

// fileComment returns the comment at the top of a .proto file.
func fileComment(f protoreflect.FileDescriptor) string {
	// The syntax line, by its path in the file's descriptor.
	loc := f.SourceLocations().ByPath(protoreflect.SourcePath{12})
	return paragraphs(loc.LeadingComments)
}

// codes lists every code and where it can occur.
func (d *document) codes() {
	e, err := d.p.files.FindDescriptorByName(d.p.wire + ".Code")
	if err != nil {
		d.fail("%w", err)
		return
	}
	d.described[e.FullName()] = true
	d.printf("%s\n\n| # | Code | Description | Outcome | Where |\n|--:|---|---|---|---|\n", commentOf(e))
	values := e.(protoreflect.EnumDescriptor).Values()
	for i := range values.Len() {
		v := values.Get(i)
		if commentOf(v) == "" {
			d.fail("%s has no comment", v.FullName())
		}
		code := wirepb.Code(v.Number())
		d.printf("| %d | `%s` | %s | %s | %s |\n", v.Number(), v.Name(), cell(commentOf(v)), d.outcome(code), cell(d.where(code)))
	}
	d.printf("\n")
}

// outcome says what a reply with the code means for the call; "" if no reply has the code.
func (d *document) outcome(code wirepb.Code) string {
	switch {
	case !slices.ContainsFunc(d.methodList(), func(m method) bool { return m.MayAnswer(code) }):
		return ""
	case code == wirepb.Code_OK, code == wirepb.Code_RESUME_INVALID:
		return "success"
	case wire.SendAgain(code):
		return "unknown"
	case wire.NoEffect(code):
		return "no effect"
	}
	return "rejected"
}

// where lists where a client can receive a code.
func (d *document) where(code wirepb.Code) string {
	var all []string
	for _, w := range wire.Wheres(code) {
		all = append(all, map[wirepb.Where]string{
			wirepb.Where_IN_BYE: "Bye", wirepb.Where_IN_REPLY: "any call", wirepb.Where_IN_LOGIN: "any login",
			wirepb.Where_IN_SESSION: "any call except logins", wirepb.Where_IN_PUSH: "pushes", wirepb.Where_BETWEEN_NODES: "no client",
		}[w])
	}
	if code == wirepb.Code_OK {
		all = append(all, "any call")
	}
	for _, m := range d.methodList() {
		if slices.Contains(m.Errors, code) {
			all = append(all, fmt.Sprintf("[%s](#%s)", m.Name, anchor(m.Name)))
		}
	}
	return strings.Join(all, ", ")
}

// retryNote returns a sentence on whether the method is safe to retry, or "".
func retryNote(d protoreflect.MethodDescriptor) string {
	switch d.Options().(*descriptorpb.MethodOptions).GetIdempotencyLevel() {
	case descriptorpb.MethodOptions_NO_SIDE_EFFECTS:
		return "It has no side effects and is safe to retry."
	case descriptorpb.MethodOptions_IDEMPOTENT:
		return "It is idempotent."
	}
	return ""
}
