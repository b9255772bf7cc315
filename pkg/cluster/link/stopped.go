package link

import "teahouse/pkg/cluster/link/linkpb"

// Spared returns the members that have stopped gracefully, and whose absence is no problem. It returns none if fewer than three others
// remain.
func Spared(list *linkpb.Members) (names []string) {
	for _, m := range list.GetMembers() {
		if m.Stopped {
			names = append(names, m.Name)
		}
	}
	if len(list.GetMembers())-len(names) < 3 {
		return nil
	}
	return names
}
