package netlab

import "errors"

// ErrForbidden means that this machine does not allow creating network namespaces or devices.
var ErrForbidden = errors.New("netlab: this machine allows no networks of its own")
