package storetest

import "testing"

func TestMatchesInMemory(t *testing.T) {
	testCheckpoints(t, NewMatches())
	testMatchResults(t, NewMatches())
}
