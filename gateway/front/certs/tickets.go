package certs

import (
	"bytes"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/textfile"
)

// keptTickets is the number of keys that AddTicketKey leaves in a file, and maxTickets the most that a file may have.
const (
	keptTickets = 3
	maxTickets  = 16
)

// AddTicketKey adds a new session ticket key to a file, which it creates if needed, and keeps only the last three keys.
//
// Each line is a key: 32 random bytes in base64, as written by openssl rand -base64 32. New tickets use the last key, and all
// keys are accepted. A leaked key decrypts TLS 1.2 connections that used its tickets, so rotate the keys every few days.
func AddTicketKey(file string) error {
	keys, err := readTickets(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("certs: %w", err)
	}
	var key [32]byte
	rand.Read(key[:]) // never fails
	keys = append([][32]byte{key}, keys[:min(len(keys), keptTickets-1)]...)
	var text []byte
	for _, key := range slices.Backward(keys) {
		text = append(base64.StdEncoding.AppendEncode(text, key[:]), '\n')
	}
	return durable.Replace(file, text, 0o600)
}

// readTickets reads the session ticket keys from a file, and returns them newest first.
func readTickets(file string) (keys [][32]byte, err error) {
	text, err := read(file, keyfile.ReadPrivate)
	if err == nil {
		text, err = textfile.Decode(file, text)
	}
	if err != nil {
		return nil, err
	}
	number := 0
	for line := range bytes.Lines(text) {
		number++
		line := strings.TrimSpace(string(line))
		if line == "" || line[0] == '#' {
			continue
		}
		key, err := base64.StdEncoding.DecodeString(line)
		if err != nil || len(key) != 32 {
			return nil, fmt.Errorf("%s: line %d is not 32 bytes in base64", file, number)
		}
		keys = append(keys, [32]byte(key))
	}
	if len(keys) == 0 || len(keys) > maxTickets {
		return nil, fmt.Errorf("%s has %d keys; it must have 1 to %d", file, len(keys), maxTickets)
	}
	slices.Reverse(keys)
	return keys, nil
}
