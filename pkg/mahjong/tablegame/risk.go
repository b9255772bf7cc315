package tablegame

// fanWithoutCap is the fan that Risk assumes for rules without a cap.
const fanWithoutCap = 5

// Risk implements game.Risky. It returns what a player pays for three self-drawn wins of other seats, each at the fan cap.
func (g *sichuan) Risk(rules []byte) uint32 {
	r, err := g.read.of(rules)
	if err != nil {
		return 1
	}
	fan := r.Cap
	if fan == 0 {
		fan = fanWithoutCap
	}
	return uint32(min(3*(1<<fan+1)*r.Base, 1_000_000))
}
