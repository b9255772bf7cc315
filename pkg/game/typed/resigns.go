package typed

// Resigns reports whether the game has a Resign function. Its hands are a game.Resigner either way.
func (g *adapter) Resigns() bool { return g.resigns }
