package account

import (
	"encoding/binary"
	"strconv"

	//lint:ignore SA1019 an id has 64 bits, so it takes a cipher with blocks of that size; each player has a key of his own
	"golang.org/x/crypto/xtea"
)

// cursors encrypts the ids of one player's hands for the client. The database numbers all players' hands in one sequence, so two
// plain ids would reveal how much is played on the cluster.
type cursors struct{ cipher *xtea.Cipher }

func (s *Service) cursors(player uint64) (cursors, error) {
	key := s.cfg.Derive("hands of " + strconv.FormatUint(player, 10))
	cipher, err := xtea.NewCipher(key[:16])
	return cursors{cipher}, err
}

func (c cursors) seal(id uint64) uint64 { return permute(c.cipher.Encrypt, id) }

// open decrypts a cursor. It returns false for nearly all values that seal has not made with this key. Zero stays zero.
func (c cursors) open(cursor uint64) (id uint64, ok bool) {
	if cursor == 0 {
		return 0, true
	}
	id = permute(c.cipher.Decrypt, cursor)
	return id, id < 1<<48
}

func permute(block func(dst, src []byte), v uint64) uint64 {
	b := binary.BigEndian.AppendUint64(nil, v)
	block(b, b)
	return binary.BigEndian.Uint64(b)
}
