package typed

// Load returns the hand's budget.Load. It runs no code of the game.
func (h *hand) Load() int { return h.Frame.Load(len(h.text(h.State))) }
