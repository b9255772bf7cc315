package script

// Resigns reports whether the script has a resign function. Its hands are a game.Resigner either way.
func (g *Game) Resigns() bool { return g.description.Resign }
