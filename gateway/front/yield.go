package front

// Yield calls wait without holding the handshake's CPU slot. A callback of Config.TLS that waits for the network reaches it through
// tls.ClientHelloInfo.Conn. After an error the handshake must fail.
func (b *below) Yield(wait func()) error {
	_, err := b.waiting(func([]byte) (int, error) {
		wait()
		return 0, nil
	}, nil)
	return err
}
