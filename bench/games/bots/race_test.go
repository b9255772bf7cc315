//go:build race

package bots_test

// raceFactor divides the number of hands that tests play, because the race detector is slow.
const raceFactor = 15
