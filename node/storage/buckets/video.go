package buckets

import (
	"bytes"
	"encoding/binary"
	"slices"
)

const (
	mp4, webm = "video/mp4", "video/webm"
	// sniffed is how many of a file's first bytes say what it is.
	sniffed = 128
)

// videoType says by its first bytes whether a file is MP4 or WebM; "" = neither. http.DetectContentType would take any Matroska file, and refuse MP4 of
// the brand isom.
func videoType(head []byte) string {
	const ebml, docType = "\x1a\x45\xdf\xa3", "\x42\x82\x84webm"
	if bytes.HasPrefix(head, []byte(ebml)) && bytes.Contains(head, []byte(docType)) {
		return webm
	}
	if len(head) < 16 || string(head[4:8]) != "ftyp" || binary.BigEndian.Uint32(head) < 16 {
		return ""
	}
	// Pictures, music and QuickTime files also begin with an ftyp box, but name other brands in it.
	brand := string(head[8:12])
	if brand[:3] == "iso" || brand[:3] == "mp4" || slices.Contains([]string{"avc1", "dash", "M4V ", "MSNV", "XAVC"}, brand) {
		return mp4
	}
	return ""
}
