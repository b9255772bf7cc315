package keyfile

import "teahouse/pkg/base/textfile"

// ReadPrivatePEM is ReadPrivate for a PEM file. It decodes the content with textfile.PEM.
func ReadPrivatePEM(path string, max int64) ([]byte, error) {
	raw, err := ReadPrivate(path, max)
	if err != nil {
		return nil, err
	}
	return textfile.PEM(path, raw)
}

// ReadPublicPEM is ReadPublic for a PEM file.
func ReadPublicPEM(path string, max int64) ([]byte, error) {
	raw, err := ReadPublic(path, max)
	if err != nil {
		return nil, err
	}
	return textfile.PEM(path, raw)
}

// ReadSecret returns the password, token or DSN in a private file, as textfile.Secret decodes it.
func ReadSecret(path string, max int64) (string, error) {
	raw, err := ReadPrivate(path, max)
	if err != nil {
		return "", err
	}
	return textfile.Secret(path, raw)
}
