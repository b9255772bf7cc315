// Package planted keeps deliberate bugs, which show that the project's tests can fail. Each is a patch in testdata, and breaks a
// guarantee of DESIGN.md, a rule of deploy/docs/en/internals, or a property of the simulation. The package has only tests.
//
// TestPatchesApply runs with all tests. TestCaught builds each patched tree with go test -overlay, and demands that ordinary tests fail:
//
//	bash .ci/long planted [NAME…]
//
// To add a bug, or to renew a patch that no longer applies, first stage your other changes with git add. Then plant the bug in existing
// files, save `git diff -U1` as testdata/NAME.patch, and take the bug out again with git restore. Above the diff, write these lines and an
// empty one:
//
//	Bug: an attach with a lower epoch is accepted
//	Breaks: Sessions
//	Test: bench/chaos/simulate TestSeeds -seeds 3000
//	Finds: the epoch of player \d+ fell
//
// Test has a package, a test and the test's own flags. Finds is a regular expression for the first line of an error that the test
// reports with t.Error or t.Fatal, so a log line, a panic or a timeout does not count. Repeat both lines for each further test that
// must catch the bug.
package planted
