package main

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/vectors"
	"teahouse/pkg/wire/wirepb"
)

const root = "../.."

// The checked-in vectors must equal those generated from the descriptors that are linked into this program.
func TestVectorsAreFresh(t *testing.T) {
	p := newProtocol(protoregistry.GlobalFiles)
	frames, err := p.frames()
	if err != nil {
		t.Fatal(err)
	}
	messages, err := p.samples()
	if err != nil {
		t.Fatal(err)
	}
	for name, v := range map[string]any{"frames.json": frames, "messages.json": messages, "fair.json": fairHands()} {
		path := filepath.Join(t.TempDir(), name)
		if err := vectors.Write(path, v); err != nil {
			t.Fatal(err)
		}
		want, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		got, err := os.ReadFile(filepath.Join(root, "pkg/wire/vectors", name))
		if err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s is stale, %v: run deploy/tools/generate.sh", name, err)
		}
	}
}

// The checked-in reference must name everything in the protocol definition. Its prose comes from .proto comments, which linked
// descriptors lack, so only CI can check that it is up to date.
func TestReferenceIsComplete(t *testing.T) {
	pages, err := filepath.Glob(filepath.Join(root, "pkg/wire", referenceDir, "*.md"))
	if err != nil {
		t.Fatal(err)
	}
	var text string
	for _, page := range pages {
		raw, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		text += string(raw)
	}
	has := func(want string) {
		t.Helper()
		if !strings.Contains(text, want) {
			t.Errorf("the reference does not have %q: run deploy/tools/generate.sh", want)
		}
	}
	for _, m := range wire.NewMethods().All() {
		has("\n## " + m.Name + "\n")
		has("- limits: " + m.Limits + "\n")
	}
	for number, name := range wirepb.Code_name {
		has(fmt.Sprintf("\n| %d | `%s` | ", number, name))
	}
	p := newProtocol(protoregistry.GlobalFiles)
	roots, err := p.roots()
	if err != nil {
		t.Fatal(err)
	}
	seen := map[protoreflect.FullName]bool{}
	for _, r := range roots {
		for _, d := range reachable(r, seen) {
			if d.Name() != "Code" {
				has("# " + p.short(d) + "\n")
			}
			if m, ok := d.(protoreflect.MessageDescriptor); ok {
				for i := range m.Fields().Len() {
					has(fmt.Sprintf("\n| %d | `%s` | ", m.Fields().Get(i).Number(), m.Fields().Get(i).Name()))
				}
			}
		}
	}
}

// setOf returns a descriptor set of all .proto files compiled into this program. It has no comments.
func setOf(t *testing.T) *descriptorpb.FileDescriptorSet {
	t.Helper()
	set := &descriptorpb.FileDescriptorSet{}
	protoregistry.GlobalFiles.RangeFiles(func(f protoreflect.FileDescriptor) bool {
		set.File = append(set.File, protodesc.ToFileDescriptorProto(f))
		return true
	})
	return set
}

func TestASetWithoutComments(t *testing.T) {
	raw, err := proto.Marshal(setOf(t))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := readProtocol(raw); err == nil || !strings.Contains(err.Error(), "no source info") {
		t.Errorf("a set without comments: %v", err)
	}
	if _, err := readProtocol([]byte("no set")); err == nil {
		t.Error("bytes that are no set are read")
	}
	p := newProtocol(protoregistry.GlobalFiles) // without comments
	frames, err := p.frames()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := p.reference(root, frames, nil); err == nil || !strings.Contains(err.Error(), "lacks limits or a comment") {
		t.Errorf("a reference without comments: %v", err)
	}
}

func TestFinish(t *testing.T) {
	got, err := finish(map[string]string{
		"top.md":   "# Top\n\n[x](#cd) [y](#top)\n\n",
		"ref/a.md": "# A b\n\n## c.d\n\n[x](#cd) [y](#top) [z](#e) [z](#e)",
		"ref/e.md": "# E\n",
	})
	want := map[string]string{
		"top.md":   "# Top\n\n[x](ref/a.md#cd) [y](#top)\n",
		"ref/a.md": "# A b\n\n## c.d\n\n[x](#cd) [y](../top.md#top) [z](e.md#e) [z](e.md#e)\n",
		"ref/e.md": "# E\n",
	}
	if err != nil || !maps.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
	for want, pages := range map[string]map[string]string{
		`a.md links to "b", which is not a heading`: {"a.md": "# A\n\n[x](#b)\n"},
		`two headings are called "a"`:               {"a.md": "# A.\n", "b.md": "## a\n"},
	} {
		if _, err := finish(pages); err == nil || err.Error() != want {
			t.Errorf("%q: got error %v, want %q", pages, err, want)
		}
	}
}

// Fields with explicit presence get a sample with the value zero, and each member of a oneof gets its own sample.
func TestSamples(t *testing.T) {
	out := &vectors.Messages{}
	if err := sampleAll(out, (&wirepb.TableEvent{}).ProtoReflect().Descriptor()); err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, m := range out.Messages {
		names = append(names, m.Name)
	}
	for _, want := range []string{"every field", "the longest numbers", "every field, released", "every field, hand_ended"} {
		if !strings.Contains(strings.Join(names, ";")+";", want+";") {
			t.Errorf("no %q among %q", want, names)
		}
	}
}

// Each client rule must have a script or the "No script" marker, and each script must refer only to existing rules.
func TestRulesAndScripts(t *testing.T) {
	scripts, err := vectors.ReadScripts(filepath.Join(root, "pkg/wire/vectors/client"))
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		scripts []vectors.Script
		want    string
	}{
		"as they are":    {scripts, ""},
		"without any":    {nil, `the rule "hello" has a script and denies it, or has none`},
		"an unknown one": {append(scripts[:len(scripts):len(scripts)], vectors.Script{Name: "s", Rules: []string{"hallo"}}), `about the rule "hallo"`},
		"one too many":   {append(scripts[:len(scripts):len(scripts)], vectors.Script{Name: "s", Rules: []string{"waiting"}}), `the rule "waiting" has a script`},
	} {
		d := &document{out: new(bytes.Buffer)}
		if d.scripts(c.scripts); (d.err == nil) != (c.want == "") || d.err != nil && !strings.Contains(d.err.Error(), c.want) {
			t.Errorf("%s: %v, want %q", name, d.err, c.want)
		}
		if c.want == "" && !strings.Contains(d.out.String(), "- **again**: ") {
			t.Errorf("%s: %s", name, d.out)
		}
	}
}
