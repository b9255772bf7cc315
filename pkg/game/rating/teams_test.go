package rating

import "testing"

func TestTeamRound(t *testing.T) {
	n, strong, teams := Newcomer(), Rating{35, 2}, []int{1, 2, 1, 2}
	alone := Round([]Rating{n, n}, []int64{1, 0})
	if got := TeamRound([]Rating{n, n, n, n}, []int64{1, 0, 1, 0}, teams); got[0] != alone[0] || got[2] != alone[0] || got[1] != alone[1] || got[3] != alone[1] {
		t.Errorf("equal teams: %v, want as in a duel: %v", got, alone)
	}
	if got := TeamRound([]Rating{n, n, strong, n}, []int64{1, 0, 1, 0}, teams); got[0].Mu <= n.Mu || got[0].Mu >= alone[0].Mu || got[2].Mu <= strong.Mu {
		t.Errorf("a win with a strong partner must count, but less than %v: %v", alone[0], got)
	}
	if got := TeamRound([]Rating{n, n, n, n}, []int64{1, 0, -1, 0}, teams); got[0].Mu <= n.Mu || got[2].Mu >= n.Mu {
		t.Errorf("a member who has resigned shares the win: %v", got)
	}
}
