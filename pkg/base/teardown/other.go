//go:build !linux || !(amd64 || arm64)

package teardown

import "errors"

func async() (stop func(), err error) { return nil, errors.ErrUnsupported }
