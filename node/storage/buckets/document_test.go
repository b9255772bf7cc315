package buckets

import (
	"encoding/xml"
	"testing"
)

// FuzzElements checks that a document that passes the allow list loses no element when it is unmarshalled.
func FuzzElements(f *testing.F) {
	for _, seed := range []string{"<a><b><c/></b><b/></a>", "<a><b><c/><c/></b></a>", "<a><x/></a>", "<a/><a/>", "</a>", "<x/>"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		var doc struct {
			XMLName xml.Name
			B       []struct {
				C     []struct{} `xml:"c"`
				Other []struct{} `xml:",any"`
			} `xml:"b"`
			Other []struct{} `xml:",any"`
		}
		if checkElements(text, "a", []string{"b*", "b/c"}) != nil || xml.Unmarshal(text, &doc) != nil {
			return
		}
		wrong := doc.XMLName.Local != "a" || len(doc.Other) > 0
		for _, b := range doc.B {
			wrong = wrong || len(b.C) > 1 || len(b.Other) > 0
		}
		if wrong {
			t.Errorf("%q passed", text)
		}
	})
}
