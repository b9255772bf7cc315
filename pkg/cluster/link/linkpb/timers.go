package linkpb

// Admits reports whether a table with these overrides admits spectators, given what its game declares.
func (t *Timers) Admits(declared bool) bool {
	if t == nil || t.Spectators == nil {
		return declared
	}
	return *t.Spectators
}
