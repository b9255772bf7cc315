package buckets

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strings"
)

// document reads an XML request body into v. elements is the allow list of paths below root; a final * lets an element repeat.
func (a *request) document(v any, root string, elements ...string) error {
	text, err := a.text()
	if err != nil {
		return err
	}
	if err := checkElements(text, root, elements); err != nil {
		return err
	}
	if xml.Unmarshal(text, v) != nil {
		return errXML
	}
	return nil
}

// checkElements refuses what xml.Unmarshal would drop silently: unknown elements, repeated ones and a second document.
func checkElements(text []byte, root string, elements []string) error {
	type level struct {
		path string
		seen []string
	}
	open := []level{{}}
	for d := xml.NewDecoder(bytes.NewReader(text)); ; {
		token, err := d.Token()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return errXML
		}
		switch t := token.(type) {
		case xml.EndElement:
			open = open[:len(open)-1]
		case xml.StartElement:
			parent, name, path := &open[len(open)-1], t.Name.Local, ""
			if len(open) > 1 {
				path = strings.TrimPrefix(parent.path+"/"+name, "/")
			}
			switch {
			case len(open) == 1 && name != root, slices.Contains(parent.seen, name):
				return errXML
			case len(open) == 1, slices.Contains(elements, path):
				parent.seen = append(parent.seen, name)
			case !slices.Contains(elements, path+"*"):
				return unsupported(fmt.Sprintf("the XML element %.60q", path))
			}
			open = append(open, level{path: path})
		}
	}
}
