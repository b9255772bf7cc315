package state

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/wire/wirepb"
)

func TestRoomShowsANewNameAtOnce(t *testing.T) {
	for _, how := range []string{"rename", "registration"} {
		p := newPeople(t, 2)
		p.ask(0, create(&coordpb.RoomPlay{Game: "gomoku", Seats: 2, Hands: 1}), wirepb.Code_OK)
		p.ask(1, enter(p.room(0).Code()), wirepb.Code_OK)
		before, renamed := p.room(0).Revision(), p.all[1].Player
		command := &coordpb.Command{Body: &coordpb.Command_Rename{Rename: &coordpb.Rename{Player: uint64(renamed), Name: "Ann"}}}
		if how == "registration" {
			command = resume(renamed)
			command.GetResume().Name = "Ann"
		}
		var shown *wirepb.Room
		for _, push := range p.Pushes(p.do(0, command)) {
			var n wirepb.Notice
			if push.Push.Epoch == p.all[0].Epoch && proto.Unmarshal(push.Push.Payload, &n) == nil && n.GetRoom() != nil {
				shown = n.GetRoom()
			}
		}
		if shown.GetRevision() <= before || shown.GetMembers()[1].GetName() != "Ann" {
			t.Errorf("after a %s, the host gets the room %v", how, shown)
		}
	}
}
