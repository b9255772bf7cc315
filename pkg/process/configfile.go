package process

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"teahouse/pkg/base/textfile"
)

const (
	maxConfig      = 1 << 20 // bytes
	maxConfigNodes = 100_000 // after aliases are expanded
)

// entry is a key of a YAML mapping with its value. Values stay text, because YAML's own types would
// turn 030 into 24 and 1.10 into 1.1; the flag decides what the text means.
type entry struct {
	key   string
	line  int
	value *yaml.Node
}

// configFile reads one configuration file.
type configFile struct {
	name  string
	nodes int // YAML nodes that expand has visited
}

// sections returns the settings of each section. Several YAML documents are read as one.
func (c *configFile) sections(text []byte) (map[string][]entry, error) {
	all := make(map[string][]entry)
	for in := yaml.NewDecoder(bytes.NewReader(text)); ; {
		var document yaml.Node
		if err := in.Decode(&document); errors.Is(err, io.EOF) {
			return all, nil
		} else if err != nil {
			return nil, textfile.Errorf(c.name, 0, "invalid YAML: %s%s", strings.TrimPrefix(err.Error(), "yaml: "), syntaxHint(text))
		}
		if err := c.expand(&document, 0); err != nil {
			return nil, err
		}
		top, err := c.entries(document.Content[0], "the file")
		if err != nil {
			return nil, fmt.Errorf("%w%s", err, syntaxHint(text))
		}
		for _, section := range top {
			if !slices.Contains(append(sections(), forAll), section.key) {
				return nil, textfile.Errorf(c.name, section.line, "%q is not a section; indent settings under %s or %s", section.key, strings.Join(sections(), ", "), forAll)
			}
			settings, err := c.entries(section.value, section.key)
			if err != nil {
				return nil, fmt.Errorf("%w%s", err, syntaxHint(text))
			}
			all[section.key] = append(all[section.key], settings...)
			if err := c.unique(all[section.key]); err != nil {
				return nil, err
			}
		}
	}
}

// syntaxHint names a likely cause of a syntax error that is hard to see in an editor.
func syntaxHint(text []byte) string {
	for i, line := range strings.Split(string(text), "\n") {
		line, _, _ = strings.Cut(line, "#")
		switch {
		case strings.HasPrefix(strings.TrimLeft(line, " "), "\t"):
			return fmt.Sprintf("; line %d is indented with a tab, and YAML needs spaces", i+1)
		case strings.HasPrefix(line, "```"):
			return fmt.Sprintf("; remove the Markdown fence on line %d", i+1)
		case strings.ContainsAny(line, "\u00a0\u3000："):
			return fmt.Sprintf("; line %d has a non-ASCII space or colon", i+1)
		}
	}
	return ""
}

// expand replaces aliases with their targets, within the limits on nesting and size.
func (c *configFile) expand(n *yaml.Node, depth int) error {
	if depth > textfile.MaxDepth {
		return textfile.Errorf(c.name, n.Line, "values are nested deeper than the limit of %d levels", textfile.MaxDepth)
	}
	if c.nodes++; c.nodes > maxConfigNodes {
		return textfile.Errorf(c.name, n.Line, "the file expands to more than the limit of %d values", maxConfigNodes)
	}
	if n.Style&yaml.TaggedStyle != 0 && (!strings.HasPrefix(n.Tag, "!!") || n.Tag == "!!binary") {
		return textfile.Errorf(c.name, n.Line, "YAML tags are not supported; quote a value that starts with !")
	}
	for i, child := range n.Content {
		if child.Kind == yaml.AliasNode {
			n.Content[i] = child.Alias
		}
		if err := c.expand(n.Content[i], depth+1); err != nil {
			return err
		}
	}
	return nil
}

// entries returns the entries of a mapping, followed by those that a merge key (<<) adds.
func (c *configFile) entries(n *yaml.Node, what string) ([]entry, error) {
	if n.ShortTag() == "!!null" {
		return nil, nil
	}
	if n.Kind != yaml.MappingNode {
		return nil, textfile.Errorf(c.name, n.Line, "%s must contain lines of the form \"name: value\"", what)
	}
	var all []entry
	var merged []*yaml.Node
	for pair := range slices.Chunk(n.Content, 2) {
		switch key, value := pair[0], pair[1]; {
		case key.ShortTag() != "!!merge":
			all = append(all, entry{key.Value, key.Line, value})
		case value.Kind == yaml.SequenceNode:
			merged = append(merged, value.Content...)
		default:
			merged = append(merged, value)
		}
	}
	if err := c.unique(all); err != nil {
		return nil, err
	}
	seen := make(map[string]bool)
	for _, e := range all {
		seen[e.key] = true
	}
	for _, from := range merged {
		more, err := c.entries(from, "a merged value")
		if err != nil {
			return nil, err
		}
		for _, e := range more {
			if !seen[e.key] {
				all, seen[e.key] = append(all, e), true
			}
		}
	}
	return all, nil
}

func (c *configFile) unique(entries []entry) error {
	lines := make(map[string]int)
	for _, e := range entries {
		if first, twice := lines[e.key]; twice {
			return textfile.Errorf(c.name, e.line, "%q is already defined on line %d; remove one", e.key, first)
		}
		lines[e.key] = e.line
	}
	return nil
}

// texts returns a value as the command line would have it, once for each time that the flag would
// be given. Only a flag of NAME=VALUE pairs takes a mapping.
func (c *configFile) texts(n *yaml.Node, pairs bool) ([]string, error) {
	var all []string
	switch {
	case n.ShortTag() == "!!null":
		return nil, errors.New(`the value is missing; write "" for an empty one`)
	case n.Kind == yaml.SequenceNode:
		for _, item := range n.Content {
			texts, err := c.texts(item, pairs)
			if err != nil {
				return nil, err
			}
			all = append(all, texts...)
		}
	case n.Kind == yaml.MappingNode && !pairs:
		return nil, errors.New("expected a value, found a mapping; check the indentation, or quote the value")
	case n.Kind == yaml.MappingNode:
		entries, err := c.entries(n, "the value")
		if err != nil {
			return nil, errors.Unwrap(err) // the caller names the file
		}
		for _, e := range entries {
			all = append(all, e.key+"="+e.value.Value)
		}
	case n.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0:
		all = []string{strings.TrimRight(n.Value, "\n")}
	default:
		all = []string{n.Value}
	}
	if pairs {
		return []string{strings.Join(all, ",")}, nil
	}
	return all, nil
}
