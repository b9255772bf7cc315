package admission

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

func TestOneApprovalCoversTheTokenAndTheJoin(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var a Applicants
		members := &linkpb.Members{Members: []*linkpb.Member{{Name: "new", Server: "new-disk"}}} // even a member's name needs it
		for range 3 {
			time.Sleep(asksWithin / 2)
			if a.AskWithToken("new", "own") || a.AskWithToken("new", "another") || len(a.All(members)) != 1 {
				t.Fatalf("before the approval: %v", a.All(members))
			}
		}
		if a.approve("new") != nil || a.approve("unknown") != nil || a.Has("unknown") || len(a.All(nil)) != 0 {
			t.Errorf("after the approval: %v", a.All(nil))
		}
		time.Sleep(time.Minute)
		join := &linkpb.Join{Name: "new"}
		if a.AskWithToken("new", "another") || !a.AskWithToken("new", "own") || !a.askToJoin(join) {
			t.Error("the approval is not for the machine that has asked first")
		}
		time.Sleep(approvedFor)
		if a.askToJoin(join) || a.approve("new") != join || len(a.All(nil)) != 1 || len(a.All(members)) != 0 {
			t.Error("the approval has not ended")
		}
		for i := range 2 * maxApplicants {
			time.Sleep(time.Millisecond)
			a.AskWithToken(fmt.Sprint(i), "key")
		}
		if n := len(a.All(nil)); n != maxApplicants || a.Has("0") {
			t.Errorf("%d applicants", n)
		}
	})
}
