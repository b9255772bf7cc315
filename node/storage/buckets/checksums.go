package buckets

import (
	"encoding/base64"
	"fmt"
	"hash"
	"io"
	"net/http"
	"slices"
	"strings"

	"teahouse/node/storage/buckets/sigv4"
	"teahouse/pkg/store"
)

// takeChecksums removes the x-amz-checksum-ALGORITHM headers and returns their values by algorithm.
func takeChecksums(h http.Header) map[string]string {
	all := make(map[string]string)
	for name, values := range h {
		if algorithm, found := strings.CutPrefix(name, "X-Amz-Checksum-"); found && sigv4.NewChecksum(algorithm) != nil {
			all[strings.ToUpper(algorithm)] = values[0]
			delete(h, name)
		}
	}
	return all
}

// verifyParts checks the checksums in a CompleteMultipartUpload request, of the parts and of the whole object.
// Only MD5 is stored, so it reads the parts back; a request without checksums costs nothing.
func (s *Server) verifyParts(a *request, wanted []wantedPart, there map[int]store.Part, whole map[string]string) error {
	if len(whole) == 0 && !slices.ContainsFunc(wanted, func(w wantedPart) bool { return len(w.Checksums) > 0 }) {
		return nil
	}
	encode := func(h hash.Hash) string { return base64.StdEncoding.EncodeToString(h.Sum(nil)) }
	full, composite := make(map[string]hash.Hash), make(map[string]hash.Hash) // by algorithm: full hashes the bytes, composite the parts' checksums
	for algorithm := range whole {
		full[algorithm], composite[algorithm] = sigv4.NewChecksum(algorithm), sigv4.NewChecksum(algorithm)
	}
	for _, w := range wanted {
		sums, want := make(map[string]hash.Hash), make(map[string]string)
		var writers []io.Writer
		for algorithm, h := range full {
			sums[algorithm], writers = sigv4.NewChecksum(algorithm), append(writers, h)
		}
		for _, c := range w.Checksums {
			if algorithm := strings.TrimPrefix(c.XMLName.Local, "Checksum"); c.Value != "" {
				sums[algorithm], want[algorithm] = sigv4.NewChecksum(algorithm), c.Value
			}
		}
		for _, h := range sums {
			writers = append(writers, h)
		}
		if len(writers) == 0 {
			continue
		}
		if err := s.readPart(a, there[w.PartNumber], io.MultiWriter(writers...)); err != nil {
			return err
		}
		for algorithm, value := range want {
			if encode(sums[algorithm]) != value {
				return errPart
			}
		}
		for algorithm, h := range composite {
			h.Write(sums[algorithm].Sum(nil))
		}
	}
	for algorithm, value := range whole {
		if value != encode(full[algorithm]) && strings.TrimSuffix(value, fmt.Sprintf("-%d", len(wanted))) != encode(composite[algorithm]) {
			return fault{http.StatusBadRequest, "BadDigest", "the parts do not match the " + algorithm + " checksum of the object"}
		}
	}
	return nil
}

func (s *Server) readPart(a *request, p store.Part, to io.Writer) error {
	pieces, err := s.cfg.Names.PartPieces(a.r.Context(), p.ID)
	if err != nil {
		return err
	}
	c, err := s.openPieces(a.r.Context(), store.Object{ID: p.Object, Size: p.Size}, pieces)
	if err != nil {
		return err
	}
	defer c.Close()
	_, err = io.Copy(to, c)
	return err
}
