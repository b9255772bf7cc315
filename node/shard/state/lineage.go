package state

import (
	"slices"
	"strings"

	"github.com/cespare/xxhash/v2"

	"teahouse/node/table"
)

// From cluster level 13 on, a leader with third-party Go games names its executable in each entry. The order in which executables
// have first led the shard tells a deploy from a rollback, even if the author has not raised the game's version.

// maxExecutables bounds the executables that a shard remembers.
const maxExecutables = 16

// Executable returns this executable's id in the log. It is never 0. All executables that cannot be identified share one id.
func (st *State) Executable() uint64 {
	if st.executable == 0 {
		st.executable = executableOf(st.identity())
	}
	return st.executable
}

// executableOf returns the Executable of a snapshot's writer.
func executableOf(identity string) uint64 {
	build, _, _ := strings.Cut(identity, " ")
	return xxhash.Sum64String(build) | 1
}

// noteLeader records the executable that proposed the current entry; 0 = the entry does not say.
func (st *State) noteLeader(executable uint64) {
	st.leader = executable
	if executable != 0 && !slices.Contains(st.executables, executable) {
		st.executables = append(slices.Clone(st.executables[max(len(st.executables)+1-maxExecutables, 0):]), executable)
	}
}

// lineage classifies an executable relative to the running one: the same, a later one, another one, or unknown.
func (st *State) lineage(executable uint64) table.Lineage {
	switch executable {
	case 0:
		return table.UnknownBuild
	case st.Executable():
		return table.SameBuild
	}
	own, other := slices.Index(st.executables, st.Executable()), slices.Index(st.executables, executable)
	if before := other < 0 || own < other; own >= 0 && before {
		return table.LaterBuild
	}
	return table.OtherBuild
}

// anyLineage returns the lineage to assume for a table whose writer is not recorded: LaterBuild if the shard's newest executable is
// later than this one, otherwise OtherBuild.
func (st *State) anyLineage() table.Lineage {
	if n := len(st.executables); n > 0 && st.lineage(st.executables[n-1]) == table.LaterBuild {
		return table.LaterBuild
	}
	return table.OtherBuild
}

// snapshotLineage returns the lineage of a snapshot's tables.
func (st *State) snapshotLineage(writer string) table.Lineage {
	switch own := st.identity(); {
	case own == "":
		return table.UnknownBuild
	case writer == own:
		return table.SameBuild
	case writer != "" && st.lineage(executableOf(writer)) == table.LaterBuild:
		return table.LaterBuild
	}
	return st.anyLineage()
}
