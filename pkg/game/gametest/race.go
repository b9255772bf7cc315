//go:build race

package gametest

// raceFactor divides the number of hands: the race detector is ten times slower, and state shared between hands shows up early.
const raceFactor = 6
