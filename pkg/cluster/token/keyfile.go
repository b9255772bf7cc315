package token

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"aidanwoods.dev/go-paseto"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
)

// The names of the files that GenerateKeyFiles writes: PEM, readable by other tools.
const (
	SecretFile = "session.key"
	PublicFile = "session.pub"
)

const (
	secretBlock = "PRIVATE KEY"
	publicBlock = "PUBLIC KEY"
	// maxKeyFile is far above the 120 bytes of an Ed25519 key in PEM.
	maxKeyFile = 4096
)

// GenerateKeyFiles writes a new key pair to the folder: SecretFile with mode 0600 and PublicFile
// with mode 0644. Each file appears complete or not at all. An existing secret key stays, and the
// error wraps fs.ErrExist; its public key is written if an interrupted run left it out.
func GenerateKeyFiles(dir string) error {
	secretPath, publicPath := filepath.Join(dir, SecretFile), filepath.Join(dir, PublicFile)
	public, secret, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return fmt.Errorf("token: generate key: %w", err)
	}
	der, err := x509.MarshalPKCS8PrivateKey(secret)
	if err != nil {
		return fmt.Errorf("token: encode secret key: %w", err)
	}

	existed := createFile(secretPath, secretBlock, der, 0o600)
	if existed != nil {
		if !errors.Is(existed, fs.ErrExist) {
			return existed
		}
		signer, err := LoadSigner(secretPath)
		if err != nil {
			return err
		}
		public = signer.key.get()[0].Public().ExportBytes()
	}

	if der, err = x509.MarshalPKIXPublicKey(public); err != nil {
		return fmt.Errorf("token: encode public key: %w", err)
	}
	err = createFile(publicPath, publicBlock, der, 0o644)
	if existed != nil && (err == nil || errors.Is(err, fs.ErrExist)) {
		return existed
	}
	return err
}

// createFile writes a PEM file that must not exist yet, so that two processes cannot both believe
// that they made the key.
func createFile(path, block string, der []byte, mode fs.FileMode) error {
	if err := durable.Create(path, pem.EncodeToMemory(&pem.Block{Type: block, Bytes: der}), mode); err != nil {
		return fmt.Errorf("token: %w", err)
	}
	return nil
}

// LoadSigner reads the secret key. The error wraps keyfile.ErrUnsafe if anyone but its owner may read
// or change it, and never shows the file's contents.
func LoadSigner(path string) (*Signer, error) {
	k, err := load(path, func() ([]paseto.V4AsymmetricSecretKey, error) {
		blocks, err := readKeyFile(path, secretBlock, keyfile.ReadPrivatePEM)
		if err != nil {
			return nil, err
		}
		if len(blocks) > 1 {
			return nil, fmt.Errorf("token: %s: %d secret keys, want one", path, len(blocks))
		}
		key, err := x509.ParsePKCS8PrivateKey(blocks[0])
		if err != nil {
			return nil, fmt.Errorf("token: %s: not a secret key", path)
		}
		secret, ok := key.(ed25519.PrivateKey)
		if !ok {
			return nil, fmt.Errorf("token: %s: not an Ed25519 key", path)
		}
		one, err := secretKey(secret)
		return []paseto.V4AsymmetricSecretKey{one}, err
	})
	if err != nil {
		return nil, err
	}
	return &Signer{key: k, choice: newChoice(k.get()[0])}, nil
}

// LoadVerifier reads the public keys: one, or while a key is being replaced several. The error wraps
// keyfile.ErrUnsafe if anyone but its owner may change them.
func LoadVerifier(path string) (*Verifier, error) {
	k, err := load(path, func() (all []paseto.V4AsymmetricPublicKey, err error) {
		blocks, err := readKeyFile(path, publicBlock, keyfile.ReadPublicPEM)
		if err != nil {
			return nil, err
		}
		for _, der := range blocks {
			key, err := x509.ParsePKIXPublicKey(der)
			if err != nil {
				return nil, fmt.Errorf("token: %s: not a public key", path)
			}
			public, ok := key.(ed25519.PublicKey)
			if !ok {
				return nil, fmt.Errorf("token: %s: not an Ed25519 key", path)
			}
			one, err := publicKey(public)
			if err != nil {
				return nil, err
			}
			all = append(all, one)
		}
		return all, nil
	})
	if err != nil {
		return nil, err
	}
	return &Verifier{key: k}, nil
}

// maxKeys bounds the keys of a file: each costs a token that is not genuine one more check.
const maxKeys = 4

// readKeyFile returns the bytes of each block in the PEM file, at least one.
func readKeyFile(path, block string, read func(path string, max int64) ([]byte, error)) (blocks [][]byte, err error) {
	text, err := read(path, maxKeyFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("token: %w; copy the cluster's key file, or create a key pair with: teahouse-local keygen", err)
	}
	if err != nil {
		return nil, fmt.Errorf("token: %w", err)
	}
	for len(bytes.TrimSpace(text)) > 0 {
		var decoded *pem.Block
		if decoded, text = pem.Decode(text); decoded == nil || decoded.Type != block {
			return nil, fmt.Errorf("token: %s: expected only PEM blocks of type %q; nodes use %s and gateways use %s", path, block, SecretFile, PublicFile)
		}
		blocks = append(blocks, decoded.Bytes)
	}
	if len(blocks) == 0 || len(blocks) > maxKeys {
		return nil, fmt.Errorf("token: %s: %d PEM blocks, want 1 to %d", path, len(blocks), maxKeys)
	}
	return blocks, nil
}
