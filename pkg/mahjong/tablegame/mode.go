package tablegame

// Mode implements game.Varied.
func (g *sichuan) Mode(rules []byte) string {
	r, err := g.read.of(rules)
	if err != nil {
		return g.Name()
	}
	return r.Mode
}
