package gormstore_test

import (
	"testing"

	"teahouse/pkg/store/storetest"
)

func TestMatchesInMemory(t *testing.T) {
	testCheckpoints(t, storetest.NewMatches())
	testMatchResults(t, storetest.NewMatches())
}
