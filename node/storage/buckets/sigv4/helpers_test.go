package sigv4

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"hash"
	"hash/crc32"

	md5simd "github.com/minio/md5-simd"
)

// hasher adapts a hash.Hash to the interface that minio-go's signer requires.
type hasher struct{ hash.Hash }

func (hasher) Close() {}

func newHash() md5simd.Hasher { return hasher{sha256.New()} }

func sha(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:])
}

func crcOf(text string) string {
	h := crc32.New(crc32.MakeTable(crc32.Castagnoli))
	h.Write([]byte(text))
	return base64.StdEncoding.EncodeToString(h.Sum(nil))
}
