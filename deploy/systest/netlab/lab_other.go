//go:build !linux

package netlab

import (
	"net"
	"net/netip"
	"os/exec"
)

// Here is the host name of this process.
const Here = "here"

// Lab is a network of hosts. It works only on Linux.
type Lab struct{}

// Host is a host of a Lab.
type Host struct{}

func Enter() (status int, again bool, err error) { return 0, false, ErrForbidden }
func New(uint64) (*Lab, error)                   { return nil, ErrForbidden }

func (*Lab) Host(string) (*Host, error)                { return nil, ErrForbidden }
func (*Lab) Move(netip.Addr, string) error             { return ErrForbidden }
func (*Lab) Set(string, string, Line)                  {}
func (*Lab) Between(string, string, Line)              {}
func (*Lab) Mend()                                     {}
func (*Lab) Counts(string, string) Counts              { return Counts{} }
func (*Lab) Close()                                    {}
func (*Host) Addr() netip.Addr                         { return netip.Addr{} }
func (*Host) Start(*exec.Cmd) error                    { return ErrForbidden }
func (*Host) Listen(_, _ string) (net.Listener, error) { return nil, ErrForbidden }
