package main

import (
	"crypto/sha256"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/gomoku/gomokupb"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/vectors"
	"teahouse/pkg/wire/wirepb"
)

// Values that all examples share.
const (
	examplePlayer    = 42
	exampleFriend    = 43
	exampleTicket    = 815
	exampleToken     = "v4.public.eyJzdWIiOiI0MiJ9.c2lnbmF0dXJl"
	exampleTime      = 1_795_824_000_000 // Unix milliseconds
	exampleRules     = `{"mode":"xuezhan"}`
	exampleRoom      = 48213
	exampleLink      = "Q7ZK2MVX4TFLW3RBH5NC6DJYSA"
	exampleChallenge = 5120
	exampleDay       = exampleTime / 86_400_000
)

var exampleTable = uint64(game.MakeTableID(1, 7))

// exchange is a realistic call and its reply.
type exchange struct {
	request, reply proto.Message
	refused        wirepb.Code   // code of a refusal that has a payload
	refusal        proto.Message // the payload of that refusal
	move           proto.Message // the game message encoded in MoveRequest.move
	hint           proto.Message // the game message encoded in HintsReply.hint
}

// exchanges has an example of every method.
func exchanges() map[string]exchange {
	move := &mahjongpb.Move{Answer: &mahjongpb.Move_Discard{Discard: 13}}
	hint := &mahjongpb.Hint{Move: move, Why: mahjongpb.Hint_READY, Waits: []uint32{11, 14}, Tiles: 5}
	login := &wirepb.LoginReply{Player: examplePlayer, Name: "Li", Token: exampleToken, Epoch: 9001}
	resumed := proto.CloneOf(login)
	resumed.Epoch, resumed.Table = 9002, exampleTable
	const password = "correct horse battery"
	registered := proto.CloneOf(login)
	registered.EndsUnix = exampleTime/1000 + 90*86_400
	view, seen := viewExample()
	turn := &mahjongpb.Prompt{Kind: mahjongpb.Prompt_TURN, Discard: []uint32{9, 10, 11, 13}}
	discard := &mahjongpb.Event{Body: &mahjongpb.Event_Discard{Discard: &mahjongpb.Discard{Seat: 2, Tile: proto.Uint32(13)}}}
	talk := exchange{request: &wirepb.TalkRequest{Text: "Anybody for tea?", Key: 9}, reply: &wirepb.TalkReply{Line: exampleLine()}}
	rung := &wirepb.Rung{Player: 77, Name: "bot-sixty", Deals: 1200, Mean: -35, Sure: -61}
	host, guest := &wirepb.RoomMember{Player: exampleFriend, Name: "Zhou"}, &wirepb.RoomMember{Player: examplePlayer, Name: "Li"}
	ready := &wirepb.RoomMember{Player: examplePlayer, Name: "Li", Ready: true}
	play := &wirepb.RoomPlay{Game: "mahjong", Hands: 4, Bots: true}
	changed, started := roomExample(4, host, guest), roomExample(4, host, ready)
	changed.Room.Play.Hands, changed.Room.PlayRevision = 8, 4
	started.Room.Ticket = exampleTicket
	seated := roomExample(5, host, guest)
	seated.Room.Play.OpenSeats, seated.Room.Table, seated.Room.Ticket = new(true), exampleTable, exampleTicket
	listed := roomExample(2, host)
	listed.Room.Listed = true
	byID := &wirepb.ChallengeRequest{Id: exampleChallenge}
	rematch := challengeExample(wirepb.Challenge_WAITING)
	rematch.Challenge.Rematch = exampleTable
	return map[string]exchange{
		"challenge.send": {
			request: &wirepb.ChallengeSendRequest{Key: 7_340_981_266, Players: []uint64{exampleFriend}, Play: &wirepb.RoomPlay{Game: "gomoku"}},
			reply:   challengeExample(wirepb.Challenge_WAITING),
		},
		"challenge.show":     {request: byID, reply: challengeExample(wirepb.Challenge_WAITING)},
		"challenge.accept":   {request: byID, reply: challengeExample(wirepb.Challenge_STARTED)},
		"challenge.decline":  {request: byID, reply: challengeExample(wirepb.Challenge_ENDED)},
		"challenge.withdraw": {request: byID, reply: challengeExample(wirepb.Challenge_ENDED)},
		"challenge.dismiss":  {request: byID, reply: &wirepb.ChallengeReply{}},
		"match.rematch":      {request: &wirepb.MatchRematchRequest{Key: 7_340_981_267, Id: exampleTable}, reply: rematch},
		"match.talk": {
			request: &wirepb.MatchTalkRequest{Id: exampleTable, Talk: &wirepb.TalkRequest{After: 4710}},
			reply:   &wirepb.TalkReply{Lines: []*wirepb.ChatLine{exampleLine()}},
		},
		"room.sit":      {request: &wirepb.RoomSitRequest{Number: 3}, reply: seated},
		"auth.register": {request: &wirepb.RegisterRequest{Name: "Li", Password: password, Device: "Li's phone", Token: exampleToken}, reply: registered},
		"auth.login":    {request: &wirepb.LoginRequest{Name: "Li", Password: password, Device: "Li's laptop"}, reply: registered},
		"auth.recover":  {request: &wirepb.RecoverRequest{Name: "Li", Code: "7K2M-QX9D-4TWB", Password: password}, reply: registered},
		"auth.oidc":     {request: &wirepb.OidcRequest{IdToken: "eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJsaSJ9.c2lnbmF0dXJl", Device: "Li's phone"}, reply: registered},
		"auth.authorize": {
			request: &wirepb.AuthorizeRequest{Issuer: "https://id.example", RedirectUri: "https://play.example/"},
			reply:   &wirepb.AuthorizeReply{Url: "https://id.example/authorize?response_type=code", Verifier: "dmVyaWZpZXI"},
		},
		"auth.exchange": {
			request: &wirepb.ExchangeRequest{Issuer: "https://id.example", RedirectUri: "https://play.example/", Verifier: "dmVyaWZpZXI", Response: "code=Y29kZQ&state=c3RhdGU"},
			reply:   &wirepb.ExchangeReply{IdToken: "eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJsaSJ9.c2lnbmF0dXJl"},
		},
		"auth.options": {request: &wirepb.AuthOptionsRequest{}, reply: &wirepb.AuthOptionsReply{Guest: true, Oidc: true, OidcLabel: "Example ID"}},
		"app.*":        {request: &wirepb.AppRequest{Json: `{"page":1}`}, reply: &wirepb.AppReply{Json: `{"items":["teapot"]}`}},
		"account.settings": {request: &wirepb.SettingsRequest{}, reply: &wirepb.SettingsReply{
			Name: "Li", CreatedUnix: exampleTime / 1000, Codes: 8,
			Devices: []*wirepb.Device{{Id: 9001, Name: "Li's phone", SinceUnix: exampleTime / 1000, Here: true}},
		}},
		"account.rename":   {request: &wirepb.RenameRequest{Name: "Li Wei", Password: password}, reply: &wirepb.RenameReply{Name: "Li Wei"}},
		"account.password": {request: &wirepb.PasswordRequest{Password: password, Next: "jasmine tea at noon"}, reply: &wirepb.PasswordReply{}},
		"account.codes":    {request: &wirepb.CodesRequest{Password: password}, reply: &wirepb.CodesReply{Codes: []string{"7K2M-QX9D-4TWB", "H3VN-8RCA-5YPE"}}},
		"account.signout":  {request: &wirepb.SignOutRequest{Device: 8120}, reply: &wirepb.SignOutReply{}},
		"account.delete":   {request: &wirepb.DeleteRequest{Password: password}, reply: &wirepb.DeleteReply{}},
		"bot.list": {request: &wirepb.BotsRequest{}, reply: &wirepb.BotsReply{Bots: []*wirepb.Bot{{
			Player: 77, Name: "bot-sixty", CreatedUnix: exampleTime / 1000, Programs: 1,
		}}}},
		"bot.make":   {request: &wirepb.MakeBotRequest{Name: "sixty"}, reply: &wirepb.MakeBotReply{Name: "bot-sixty", Key: "EXAMPLEKEY4TWBH3VN7RCA5YPE"}},
		"bot.drop":   {request: &wirepb.DropBotRequest{Player: 77}, reply: &wirepb.DropBotReply{}},
		"table.talk": talk, "table.cheer": talk, "room.talk": talk,
		"table.watch": {request: &wirepb.WatchRequest{}, reply: &wirepb.WatchReply{DelayMs: 180_000, Watched: &wirepb.Watched{
			Table: exampleTable, Hand: 1,
			Items: []*wirepb.WatchedItem{{Body: &wirepb.WatchedItem_View{View: &wirepb.TableView{Opened: exampleOpened(), Hand: 1, Dealer: 1}}}},
		}}},
		"table.unwatch": {request: &wirepb.UnwatchRequest{}, reply: &wirepb.UnwatchReply{}},
		"room.create":   {request: &wirepb.RoomCreateRequest{Number: 1, Play: play}, reply: roomExample(1, host)},
		"room.enter":    {request: &wirepb.RoomEnterRequest{Number: 1, Code: exampleRoom}, reply: roomExample(2, host, guest)},
		"room.ready":    {request: &wirepb.RoomReadyRequest{Number: 2, PlayRevision: 1}, reply: roomExample(3, host, ready)},
		"room.change":   {request: &wirepb.RoomChangeRequest{Number: 2, Play: &wirepb.RoomPlay{Game: "mahjong", Hands: 8, Bots: true}}, reply: changed},
		"room.start":    {request: &wirepb.RoomStartRequest{Number: 2}, reply: started},
		"room.seat":     {request: &wirepb.RoomSeatRequest{Number: 2, Seat: new(uint32(2))}, reply: roomExample(3, host)},
		"room.kick":     {request: &wirepb.RoomKickRequest{Number: 2, Player: examplePlayer}, reply: roomExample(3, host)},
		"room.leave":    {request: &wirepb.RoomLeaveRequest{Number: 3}, reply: &wirepb.RoomReply{Room: &wirepb.Room{Revision: 5}}},
		"room.rematch":  {request: &wirepb.RoomRematchRequest{Number: 2, Table: exampleTable}, reply: roomExample(1, host)},
		"room.show":     {request: &wirepb.RoomShowRequest{}, reply: roomExample(2, host, guest)},
		"room.publish":  {request: &wirepb.RoomPublishRequest{Number: 2, Listed: true}, reply: listed},
		"room.list": {request: &wirepb.RoomListRequest{Game: "mahjong"}, reply: &wirepb.RoomListReply{Total: 1, Rooms: []*wirepb.ListedRoom{{
			Code: exampleRoom, Host: &wirepb.Person{Player: exampleFriend, Name: "Zhou"}, Taken: 1,
			Play: &wirepb.RoomPlay{Game: "mahjong", Hands: 4, Bots: true, Seats: 4},
		}}}},
		"room.invitation": {request: &wirepb.RoomInvitationRequest{Code: exampleRoom}, reply: &wirepb.RoomInvitationReply{Host: "Zhou", Game: "mahjong"}},
		"room.decline":    {request: &wirepb.RoomDeclineRequest{Table: exampleTable}, reply: &wirepb.RoomDeclineReply{}},
		"room.screen": {
			request: &wirepb.ScreenRequest{Screen: &wirepb.Screen{Link: exampleLink, Step: 48, Speed: 100}}, reply: &wirepb.ScreenReply{Screen: screenExample()},
		},
		"archive.analyse": {request: &wirepb.AnalyseRequest{Table: exampleTable, Hand: 1}, reply: &wirepb.AnalyseReply{
			Accuracy: 870, Choices: 14, Judgements: []*wirepb.Judgement{{Step: 48, Worst: 1, Game: must(&mahjongpb.Review{Hint: hint})}},
		}},
		"archive.again": {
			request: &wirepb.AgainRequest{Table: exampleTable, Hand: 1, Step: 48, Moves: [][]byte{must(move)}},
			reply:   &wirepb.AgainReply{Events: [][]byte{must(discard)}, Prompt: must(turn), Hint: must(hint)},
		},
		"archive.share": {request: &wirepb.ShareRequest{Table: exampleTable, Hand: 1}, reply: &wirepb.ShareReply{Link: exampleLink}},
		"archive.links": {request: &wirepb.LinksRequest{}, reply: &wirepb.LinksReply{Links: []*wirepb.Link{{
			Link: exampleLink, Table: exampleTable, Hand: 1, TimeMs: exampleTime,
		}}}},
		"archive.unshare": {request: &wirepb.UnshareRequest{Link: exampleLink}, reply: &wirepb.UnshareReply{}},
		"archive.shared": {request: &wirepb.SharedRequest{Link: exampleLink, From: 37}, reply: &wirepb.EventsReply{
			Total: 91, Events: []*wirepb.HandEvent{{AtMs: 63_900, Step: 49, Told: []*wirepb.SeatsTold{{Game: must(discard)}}}},
		}},
		"archive.upload": {
			request: &wirepb.UploadRequest{File: []byte(`{"record":"…"}`)}, reply: &wirepb.UploadReply{Table: uint64(game.LastUploaded), Hand: 1},
		},
		"archive.hide": {request: &wirepb.HideRequest{Hidden: true}, reply: &wirepb.HideReply{}},
		"daily.get": {request: &wirepb.DailyRequest{}, reply: &wirepb.DailyReply{
			Day: exampleDay, Today: exampleDay, EndsMs: exampleTime + 86_400_000, OpensMs: exampleTime + 88_200_000, Game: "mahjong", Rules: view.Opened.Rules,
			Commitment: digest("today"), NextCommitment: digest("tomorrow"),
			Mine: &wirepb.DailyResult{Day: exampleDay, Done: true, Points: 12, Streak: 3}, Field: &wirepb.DailyField{Players: 240, Below: 198, Same: 6, MeanCents: 150, Best: 48},
		}},
		"daily.play": {
			request: &wirepb.DailyPlayRequest{Day: exampleDay, Last: 18, Number: 5, Prompt: 18, Move: must(move)},
			reply: &wirepb.DailyPlayReply{NextNumber: 6, Events: []*wirepb.DailyEvent{
				{Number: 19, Event: must(&wirepb.TableEvent{Body: &wirepb.TableEvent_Game{Game: must(discard)}})},
			}},
		},
		"ladder.show": {request: &wirepb.LadderRequest{}, reply: &wirepb.LadderReply{Rungs: []*wirepb.Rung{rung}}},
		"ladder.play": {
			request: &wirepb.LadderPlayRequest{Turn: 310, Move: must(move)}, move: move,
			reply: &wirepb.LadderPlayReply{Turn: 311, Game: "mahjong", Rules: view.Opened.Rules, View: must(seen), Prompt: must(turn)},
		},
		"bench.echo": {request: &wirepb.EchoRequest{Data: []byte("hello")}, reply: &wirepb.EchoReply{Data: []byte("hello")}},
		"auth.guest": {request: &wirepb.GuestRequest{Name: "Li"}, reply: login},
		"auth.resume": {
			request: &wirepb.ResumeRequest{Token: exampleToken, Device: 0x0123456789abcdef, Attempt: 2}, reply: resumed,
		},
		"auth.return": {
			request: &wirepb.ResumeRequest{Token: exampleToken, Device: 0x0123456789abcdef, Attempt: 3}, reply: login,
		},
		"auth.logout": {request: &wirepb.LogoutRequest{}, reply: &wirepb.LogoutReply{}},
		"queue.join": {
			request: &wirepb.JoinRequest{Number: 1, Queue: "standard", Mode: "xuezhan", Stake: 1, Hands: 4},
			reply:   &wirepb.JoinReply{Ticket: exampleTicket},
			refused: wirepb.Code_ALREADY_QUEUED, refusal: &wirepb.JoinReply{Ticket: exampleTicket},
		},
		"queue.cancel": {
			request: &wirepb.CancelRequest{Number: 2, Ticket: exampleTicket}, reply: &wirepb.CancelReply{},
			refused: wirepb.Code_AT_TABLE, refusal: &wirepb.CancelReply{Table: exampleTable},
		},
		"queue.withdraw": {request: &wirepb.WithdrawRequest{}, reply: &wirepb.WithdrawReply{}},
		"queue.binding":  {request: &wirepb.BindingRequest{}, reply: &wirepb.BindingReply{Ticket: exampleTicket}},
		"queue.list": {request: &wirepb.ListRequest{}, reply: &wirepb.ListReply{Queues: []*wirepb.QueueInfo{{
			Name: "standard", BotsAfterMs: 10_000, Stakes: []uint32{1, 2, 5}, Hands: []uint32{4, 1, 8},
			Modes: []*wirepb.ModeInfo{{
				Name: "xuezhan", Game: "mahjong", Seats: 4, Rules: []byte(exampleRules), Waiting: 3, Playing: 28,
				Forming: []*wirepb.Forming{{Stake: 1, Hands: 4, Waiting: 3, People: 3, WaitMs: 2300}, {Stake: 5, Hands: 8, WaitMs: 7100}},
			}},
		}}}},
		"table.attach": {
			request: &wirepb.AttachRequest{LastEvent: 16}, reply: &wirepb.AttachReply{Seat: 2, NextNumber: 5, LastEvent: 18},
			refused: wirepb.Code_RESUME_INVALID, refusal: &wirepb.AttachReply{Seat: 2, NextNumber: 5, LastEvent: 12},
		},
		"table.move": {
			request: &wirepb.MoveRequest{Number: 5, Prompt: 18, Move: must(move)}, move: move,
			reply: &wirepb.MoveReply{NextNumber: 6},
		},
		"table.hints": {
			request: &wirepb.HintsRequest{Prompt: 18}, hint: hint, reply: &wirepb.HintsReply{Hint: must(hint)},
		},
		"table.report": {request: &wirepb.ReportRequest{Seat: 1, Hand: 2, Text: "plays slowly on purpose"}, reply: &wirepb.ReportReply{}},
		"table.leave":  {request: &wirepb.LeaveRequest{}, reply: &wirepb.LeaveReply{}},
		"table.detach": {request: &wirepb.DetachRequest{}, reply: &wirepb.DetachReply{}},
		"match.list": {request: &wirepb.MatchListRequest{}, reply: &wirepb.MatchListReply{Matches: []*wirepb.Match{{
			Id: exampleTable, Table: exampleTable, State: wirepb.Match_OPEN, Game: "gomoku", Queue: "correspondence",
			Seats: []*wirepb.SeatInfo{{Player: examplePlayer, Name: "Li"}, {Player: exampleFriend, Name: "Zhou"}},
			Hand:  1, Hands: 1, Totals: []int64{0, 0}, YourTurn: true, Turn: []uint32{0}, DeadlineUnixMs: exampleTime,
		}}}},
		"match.join":   {request: &wirepb.MatchJoinRequest{Key: 7_340_981_266, Queue: "correspondence"}, reply: &wirepb.MatchJoinReply{Ticket: exampleTicket}},
		"match.cancel": {request: &wirepb.MatchCancelRequest{Ticket: exampleTicket}, reply: &wirepb.MatchCancelReply{}},
		"match.result": {request: &wirepb.MatchResultRequest{Id: exampleTable}, reply: &wirepb.MatchResultReply{View: &wirepb.TableView{
			Hand: 1, Totals: []int64{1, -1}, RoundEnded: true, Ending: wirepb.Ending_ENDING_PLAYED,
		}}},
		"match.seen":    {request: &wirepb.MatchSeenRequest{Id: exampleTable}, reply: &wirepb.MatchSeenReply{}},
		"inventory.get": {request: &wirepb.InventoryRequest{Game: "duel"}, reply: &wirepb.InventoryReply{Json: `{"cards":[1,2,3],"coins":10}`}},
		"inventory.change": {
			request: &wirepb.InventoryChangeRequest{Game: "duel", Json: `{"buy":4}`, IdempotencyKey: "7340981266"},
			reply:   &wirepb.InventoryReply{Json: `{"cards":[1,2,3,4],"coins":6}`},
		},
		"account.profile": {request: &wirepb.ProfileRequest{}, reply: &wirepb.ProfileReply{
			Player: examplePlayer, Name: "Li", Rating: 984, Score: -12, Hands: 3,
		}},
		"account.hands": {request: &wirepb.HandsRequest{Limit: 1}, reply: &wirepb.HandsReply{Hands: []*wirepb.HandLine{{
			Id: 77, Table: exampleTable, Hand: 1, Seat: 2, Score: -12, FinishedUnixMs: exampleTime,
		}}}},
		"account.records": {request: &wirepb.RecordsRequest{}, reply: &wirepb.RecordsReply{
			Inventories: []*wirepb.GameInventory{{Game: "duel", Json: `{"coins":5}`}},
			Ratings:     []*wirepb.ModeRating{{Rating: 1040}, {Mode: "xuezhan", Rating: 1025}},
		}},
		"board.show": {
			request: &wirepb.BoardRequest{Board: "week", Mode: "xuezhan", Limit: 1},
			reply: &wirepb.BoardReply{
				Lines: []*wirepb.BoardLine{{Place: 1, Player: examplePlayer, Name: "Li", Value: 212}}, Players: 1830,
				Own: &wirepb.BoardLine{Place: 1, Player: examplePlayer, Name: "Li", Value: 212}, Modes: []string{"gomoku", "xuezhan"}, UntilUnixMs: exampleTime,
			},
		},
		"chat.enter": {
			request: &wirepb.EnterChatRequest{Limit: 1}, reply: &wirepb.EnterChatReply{Lines: []*wirepb.ChatLine{exampleLine()}, Last: 4711},
		},
		"chat.leave": {request: &wirepb.LeaveChatRequest{}, reply: &wirepb.LeaveChatReply{}},
		"chat.say":   {request: &wirepb.SayRequest{Text: "Anybody for tea?", Key: 9}, reply: &wirepb.SayReply{Line: exampleLine()}},
		"chat.lines": {
			request: &wirepb.LinesRequest{After: 4710, Limit: 1}, reply: &wirepb.LinesReply{Lines: []*wirepb.ChatLine{exampleLine()}, Until: 4711, Last: 4712},
		},
		"chat.said": {request: &wirepb.SaidRequest{}, reply: &wirepb.SaidReply{Lines: []*wirepb.ChatLine{exampleLine()}}},
		"chat.talks": {request: &wirepb.TalksRequest{}, reply: &wirepb.TalksReply{Talks: []*wirepb.Talk{{
			With: exampleFriend, Name: "Zhou", Last: 3, Unread: 1, TimeMs: exampleTime,
		}}}},
		"chat.read":  {request: &wirepb.ReadTalkRequest{With: exampleFriend}, reply: &wirepb.ReadTalkReply{}},
		"chat.block": {request: &wirepb.BlockRequest{Player: exampleFriend}, reply: &wirepb.BlockReply{}},
		"chat.blocked": {
			request: &wirepb.BlockedRequest{}, reply: &wirepb.BlockedReply{Players: []*wirepb.Person{{Player: exampleFriend, Name: "Zhou"}}},
		},
		"chat.report": {request: &wirepb.ReportLineRequest{Number: 4711, Text: "sells something"}, reply: &wirepb.ReportLineReply{}},
		"friend.list": {request: &wirepb.FriendsRequest{}, reply: &wirepb.FriendsReply{Friends: []*wirepb.Friend{{
			Player: exampleFriend, Name: "Zhou", State: wirepb.Friend_FRIENDS, Presence: wirepb.Friend_PLAYING,
		}}}},
		"friend.ask":    {request: &wirepb.AskFriendRequest{Name: "Zhou"}, reply: &wirepb.AskFriendReply{}},
		"friend.drop":   {request: &wirepb.DropFriendRequest{Player: exampleFriend}, reply: &wirepb.DropFriendReply{}},
		"friend.invite": {request: &wirepb.InviteRequest{Player: exampleFriend, Room: exampleRoom}, reply: &wirepb.InviteReply{There: true}},
		"player.profile": {request: &wirepb.PersonRequest{Player: exampleFriend}, reply: &wirepb.PersonReply{
			Player: exampleFriend, Name: "Zhou", Rating: 1112, Score: 96, Hands: 41, Modes: []*wirepb.ModeRecord{{Mode: "xuezhan", Rating: 1112, Score: 96}},
			Recent: []*wirepb.PublicHand{{Queue: "standard", Score: 12, FinishedUnixMs: exampleTime}}, Friend: &wirepb.Friend{Player: exampleFriend, Name: "Zhou"},
		}},
		"news.list": {request: &wirepb.NewsRequest{}, reply: &wirepb.NewsReply{News: []*wirepb.News{{
			Id: 3, En: "The tea house closes at midnight for an hour.", Zh: "茶馆午夜休息一小时。", TimeMs: exampleTime, AtLogin: true,
		}}}},
		"archive.hand": {
			request: &wirepb.HandRequest{Table: exampleTable, Hand: 1},
			reply: &wirepb.HandReply{Archive: must(&wirepb.HandArchive{
				Version: 1, Table: exampleTable, Hand: 1, Seed: make([]byte, 32),
			})},
		},
		"archive.events": {
			request: &wirepb.EventsRequest{Table: exampleTable, Hand: 1, From: 36},
			reply: &wirepb.EventsReply{Total: 91, Events: []*wirepb.HandEvent{
				{AtMs: 61_200, Step: 48, Told: []*wirepb.SeatsTold{
					{Seats: []uint32{0, 2, 3}, Game: must(&mahjongpb.Event{Body: &mahjongpb.Event_Draw{Draw: &mahjongpb.Draw{Seat: 1, Wall: 40}}})},
					{Seats: []uint32{1}, Game: must(&mahjongpb.Event{Body: &mahjongpb.Event_Draw{Draw: &mahjongpb.Draw{Seat: 1, Tile: proto.Uint32(13), Wall: 40}}})},
				}},
			}},
		},
	}
}

func roomExample(revision uint64, members ...*wirepb.RoomMember) *wirepb.RoomReply {
	return &wirepb.RoomReply{Room: &wirepb.Room{
		Code: exampleRoom, Revision: revision, Members: members, PlayRevision: 1,
		Play: &wirepb.RoomPlay{Game: "mahjong", Rules: []byte(exampleRules), Hands: 4, Bots: true, Seats: 4},
	}}
}

func challengeExample(state wirepb.Challenge_State) *wirepb.ChallengeReply {
	return &wirepb.ChallengeReply{Challenge: &wirepb.Challenge{
		Id: exampleChallenge, State: state, ExpiresUnixMs: exampleTime,
		Seats: []*wirepb.ChallengeSeat{
			{Player: examplePlayer, Name: "Li", Accepted: true}, {Player: exampleFriend, Name: "Zhou", Accepted: state == wirepb.Challenge_STARTED},
		},
		Play: &wirepb.RoomPlay{Game: "gomoku", Hands: 1, Seats: 2, Correspondence: true},
	}}
}

func screenExample() *wirepb.Screen {
	return &wirepb.Screen{Link: exampleLink, Step: 48, Speed: 100, Player: examplePlayer}
}

// digest returns a hash to use as an example commitment.
func digest(text string) []byte {
	sum := sha256.Sum256([]byte(text))
	return sum[:]
}

func exampleLine() *wirepb.ChatLine {
	return &wirepb.ChatLine{Number: 4711, Player: examplePlayer, Name: "Li", Text: "Anybody for tea?", TimeMs: exampleTime, Key: 9}
}

// connectionExamples are the bodies of an envelope that are neither calls nor pushes.
func connectionExamples() []*wirepb.Envelope {
	limits, err := wire.Limits{}.WithDefaults()
	if err != nil {
		panic(err) // the defaults are valid
	}
	return []*wirepb.Envelope{
		{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version, Client: "example 1.0"}}},
		{Body: &wirepb.Envelope_Welcome{Welcome: &wirepb.Welcome{
			Version: wire.Version, Gateway: "gateway-1", HeartbeatMs: uint32(limits.Heartbeat.Milliseconds()),
			IdleMs: uint32(limits.Idle.Milliseconds()), MaxFrame: uint32(limits.MaxFrame),
		}}},
		{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 7}}},
		{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: 7, TimeMs: exampleTime}}},
		{Body: &wirepb.Envelope_GoingAway{GoingAway: &wirepb.GoingAway{InMs: 5000}}},
		{Body: &wirepb.Envelope_Bye{Bye: &wirepb.Bye{
			Code: wirepb.Code_SHUTTING_DOWN, Detail: "this gateway is shutting down", Reconnect: true, AfterMs: 180,
		}}},
		{Body: &wirepb.Envelope_Signal{Signal: &wirepb.Signal{Value: []byte(`{"x":3,"y":4}`), Keep: true, After: 12}}},
		{Body: &wirepb.Envelope_SignalsDropped{SignalsDropped: &wirepb.SignalsDropped{Reason: wirepb.SignalsDropped_RATE, Count: 3}}},
	}
}

// told is a table event and the game message encoded in it.
type told struct {
	event *wirepb.TableEvent
	game  proto.Message // decoded payload of the event's body, if that is game, prompt or hand_ended
}

// eventExamples returns the events of a mahjong table in a plausible order, followed by those of other kinds of table.
func eventExamples() []told {
	deal := &mahjongpb.Event{Body: &mahjongpb.Event_Deal{Deal: &mahjongpb.Deal{
		Dealer: 1, Hand: []uint32{0, 0, 3, 5, 9, 10, 11, 13, 18, 20, 22, 26, 26},
	}}}
	discard := &mahjongpb.Event{Body: &mahjongpb.Event_Discard{Discard: &mahjongpb.Discard{Seat: 1, Tile: proto.Uint32(0)}}}
	claim := &mahjongpb.Prompt{Kind: mahjongpb.Prompt_CLAIM, Peng: true, Tile: proto.Uint32(0), From: proto.Uint32(1)}
	summary := &mahjongpb.Summary{End: &mahjongpb.End{
		Reason: mahjongpb.End_WALL_EMPTY, Scores: []int64{6, -2, -2, -2}, NextDealer: 1,
		Status: []mahjongpb.End_Status{mahjongpb.End_WON, mahjongpb.End_READY, mahjongpb.End_READY, mahjongpb.End_READY},
	}}
	return []told{
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_Opened{Opened: exampleOpened()}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_SeatChanged{SeatChanged: &wirepb.SeatChanged{Seat: 3, Here: true}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_Ready{Ready: &wirepb.Ready{Seat: 3, Hand: 1}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_Committed{Committed: &wirepb.Committed{
			Hand: 1, Commitment: make([]byte, 32), WaitMs: 2000,
		}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_HandStarted{HandStarted: &wirepb.HandStarted{Hand: 1, Dealer: 1}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_Game{Game: must(deal)}}, game: deal},
		{event: &wirepb.TableEvent{
			Body: &wirepb.TableEvent_Game{Game: must(discard)}, Turn: &wirepb.Turn{Seats: []uint32{0, 2, 3}, LimitMs: 8000},
		}, game: discard},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_Prompt{Prompt: &wirepb.Prompt{
			LimitMs: 8000, Game: must(claim), ReserveMs: 20_000,
		}}}, game: claim},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_Prolonged{Prolonged: &wirepb.Prolonged{
			Prompt: 9, LimitMs: 8000, ReserveMs: 20_000,
		}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_AutoPlay{AutoPlay: &wirepb.AutoPlayChanged{
			Seat: 3, On: true, Reason: wirepb.AutoPlayChanged_AWAY,
		}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_Closed{Closed: &wirepb.Closed{Prompt: 9}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_Paused{Paused: &wirepb.Paused{}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_Resigned{Resigned: &wirepb.Resigned{Seat: 3}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_HandEnded{HandEnded: &wirepb.HandEnded{
			Hand: 1, Scores: []int64{6, -2, -2, -2}, Totals: []int64{6, -2, -2, -2}, Game: must(summary),
		}}}, game: summary},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_HandSettled{HandSettled: &wirepb.HandSettled{Hand: 1}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_Delayed{Delayed: &wirepb.Delayed{Code: wirepb.Code_SETTLEMENT_DELAYED}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_EndDelayed{EndDelayed: &wirepb.EndDelayed{}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_RoundEnded{RoundEnded: &wirepb.RoundEnded{
			Totals: []int64{6, -2, -2, -2}, Revealed: []*wirepb.Revealed{{Hand: 1, Seed: make([]byte, 32), Nonces: [][]byte{{}, {1, 2}, {}, {}}, Dealer: 1}},
		}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_Released{Released: &wirepb.Released{}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_Seating{Seating: &wirepb.Seating{
			Seats:  []*wirepb.SeatInfo{{Player: 40, Name: "Wang", Chair: 1}, {Player: examplePlayer, Name: "Li", Chair: 4}},
			Totals: []int64{6, 0}, Seat: new(uint32(1)), Reseated: true,
			Bystanders: []*wirepb.Bystander{{Info: &wirepb.SeatInfo{Player: exampleFriend, Name: "Zhou", Chair: 2}, Total: -6, SitsOut: true}},
		}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_SeatStatus{SeatStatus: &wirepb.SeatStatus{Seat: 1, Finished: true}}}},
		{event: &wirepb.TableEvent{Body: &wirepb.TableEvent_DrawOffer{DrawOffer: &wirepb.DrawOffer{Seats: []uint32{1}}}}},
	}
}

func exampleOpened() *wirepb.Opened {
	return &wirepb.Opened{
		Game: "mahjong", Rules: []byte(exampleRules), Hands: 4, Stake: 1,
		Seats: []*wirepb.SeatInfo{{Player: 40, Name: "Wang"}, {Name: "bot-1", Strength: 2}, {Player: examplePlayer, Name: "Li"}, {Player: 43, Name: "Zhao"}},
	}
}

// viewExample returns a table snapshot and the game view that is encoded in it.
func viewExample() (*wirepb.TableView, proto.Message) {
	view := &mahjongpb.View{
		Seat: proto.Uint32(2), Dealer: 1, Phase: mahjongpb.View_CLAIM, Turn: proto.Uint32(1), Open: proto.Uint32(0), Wall: 54,
		Hand: []uint32{0, 0, 3, 5, 9, 10, 11, 13, 18, 20, 22, 26, 26}, Void: proto.Uint32(1),
		Seats: []*mahjongpb.SeatView{
			{Concealed: 13, Void: proto.Uint32(0)}, {Concealed: 13, River: []uint32{0}, ClaimedBy: []uint32{0}, Void: proto.Uint32(2)},
			{Concealed: 13, Void: proto.Uint32(1)}, {Concealed: 13, Void: proto.Uint32(1)},
		},
	}
	return &wirepb.TableView{
		Opened: exampleOpened(), Hand: 1, Dealer: 1, Totals: []int64{0, 0, 0, 0},
		AutoPlay: []bool{false, false, false, true}, Game: must(view), Seat: 2, NextNumber: 5,
	}, view
}

// noticeExamples has one notice of every kind.
func noticeExamples() []*wirepb.Notice {
	friend := &wirepb.Person{Player: exampleFriend, Name: "Zhou"}
	return []*wirepb.Notice{
		{Body: &wirepb.Notice_Matched{Matched: &wirepb.Matched{Ticket: exampleTicket, Table: exampleTable}}},
		{Body: &wirepb.Notice_Detached{Detached: &wirepb.Detached{Table: exampleTable, Code: wirepb.Code_TABLE_GONE}}},
		{Body: &wirepb.Notice_Unqueued{Unqueued: &wirepb.Unqueued{Ticket: exampleTicket}}},
		{Body: &wirepb.Notice_Waiting{Waiting: &wirepb.Waiting{Table: exampleTable}}},
		{Body: &wirepb.Notice_Moving{Moving: &wirepb.Moving{Table: exampleTable}}},
		{Body: &wirepb.Notice_Unplayable{Unplayable: &wirepb.Unplayable{Table: exampleTable}}},
		{Body: &wirepb.Notice_Progress{Progress: &wirepb.Progress{
			Ticket: exampleTicket, WaitedMs: 2500, People: 3, Seats: 4, BotsInMs: 7500, WaitMs: 4000,
		}}},
		{Body: &wirepb.Notice_Renewed{Renewed: &wirepb.Renewed{Token: exampleToken}}},
		{Body: &wirepb.Notice_Said{Said: &wirepb.Said{Line: exampleLine(), Place: &wirepb.Said_Lobby{Lobby: true}}}},
		{Body: &wirepb.Notice_Missed{Missed: &wirepb.Missed{}}},
		{Body: &wirepb.Notice_Room{Room: roomExample(1, &wirepb.RoomMember{Player: examplePlayer, Name: "Li"}).Room}},
		{Body: &wirepb.Notice_Friend{Friend: &wirepb.Friend{Player: exampleFriend, Name: "Zhou", State: wirepb.Friend_FRIENDS, Presence: wirepb.Friend_ONLINE}}},
		{Body: &wirepb.Notice_Invited{Invited: &wirepb.Invited{By: friend, Room: exampleRoom}}},
		{Body: &wirepb.Notice_News{News: &wirepb.News{Id: 4, En: "Xueliu tables are open.", Zh: "血流成河已开放。", TimeMs: exampleTime}}},
		{Body: &wirepb.Notice_Removed{Removed: &wirepb.Removed{News: 4}}},
		{Body: &wirepb.Notice_Moderated{Moderated: &wirepb.Moderated{Action: &wirepb.Moderated_MutedUntilMs{MutedUntilMs: exampleTime}}}},
		{Body: &wirepb.Notice_MatchChanged{MatchChanged: &wirepb.MatchChanged{
			Kind: wirepb.MatchChanged_YOUR_TURN, Id: exampleTable, Table: exampleTable, DeadlineUnixMs: exampleTime,
		}}},
		{Body: &wirepb.Notice_Maintenance{Maintenance: &wirepb.Maintenance{InMs: 600_000}}},
		{Body: &wirepb.Notice_Watched{Watched: &wirepb.Watched{Table: exampleTable, Hand: 1, From: 92, Items: []*wirepb.WatchedItem{
			{Body: &wirepb.WatchedItem_Event{Event: &wirepb.TableEvent{Body: &wirepb.TableEvent_HandEnded{HandEnded: &wirepb.HandEnded{
				Hand: 1, Scores: []int64{6, -2, -2, -2}, Totals: []int64{6, -2, -2, -2},
			}}}}},
		}}}},
		{Body: &wirepb.Notice_Screen{Screen: screenExample()}},
		{Body: &wirepb.Notice_RoundResult{RoundResult: &wirepb.RoundResult{
			Table: exampleTable, Game: "poker", Seats: exampleOpened().Seats, Seat: 2, Totals: []int64{300, -100, -100, -100}, Places: []uint32{1, 2, 4, 3},
		}}},
		{Body: &wirepb.Notice_RematchOffered{RematchOffered: &wirepb.RematchOffered{Table: exampleTable, By: friend}}},
		{Body: &wirepb.Notice_RematchDeclined{RematchDeclined: &wirepb.RematchDeclined{Table: exampleTable, Player: friend.Player}}},
		{Body: &wirepb.Notice_ChallengeChanged{ChallengeChanged: &wirepb.ChallengeChanged{
			Kind: wirepb.ChallengeChanged_ACCEPTED, Id: exampleChallenge, By: friend, Title: "Gomoku",
		}}},
		{Body: &wirepb.Notice_MatchNews{MatchNews: &wirepb.MatchNews{Id: exampleTable, Body: &wirepb.MatchNews_Said{Said: exampleLine()}}}},
	}
}

// gameExamples returns further example messages of each game, by the game's name.
func gameExamples() map[string][]proto.Message {
	return map[string][]proto.Message{
		"mahjong": {
			&mahjongpb.Move{Answer: &mahjongpb.Move_Swap{Swap: &mahjongpb.Swap{Tiles: []uint32{9, 10, 11}}}},
			&mahjongpb.Move{Answer: &mahjongpb.Move_Void{Void: 1}},
			&mahjongpb.Move{Answer: &mahjongpb.Move_Discard{Discard: 0}},
			&mahjongpb.Move{Answer: &mahjongpb.Move_AnGang{AnGang: 26}},
			&mahjongpb.Move{Answer: &mahjongpb.Move_Call{Call: mahjongpb.Call_PENG}},
			&mahjongpb.Prompt{Kind: mahjongpb.Prompt_TURN, Hu: true, AnGang: []uint32{26}, Discard: []uint32{0, 3, 26}},
		},
		"gomoku": {
			&gomokupb.Move{Answer: &gomokupb.Move_Place{Place: &gomokupb.Point{X: 7, Y: 7}}},
			&gomokupb.Move{Answer: &gomokupb.Move_Resign{Resign: &gomokupb.Resign{}}},
			&gomokupb.Event{Body: &gomokupb.Event_Begun{Begun: &gomokupb.Begun{Size: 15, Black: 1}}},
			&gomokupb.Event{Body: &gomokupb.Event_Placed{Placed: &gomokupb.Placed{Seat: 1, Point: &gomokupb.Point{X: 7, Y: 7}}}},
			&gomokupb.Prompt{},
			&gomokupb.View{Size: 15, Black: 1, Stones: []*gomokupb.Point{{X: 7, Y: 7}}, Turn: proto.Uint32(0)},
		},
	}
}

// must encodes an example.
func must(m proto.Message) []byte {
	raw, err := vectors.Encode(m)
	if err != nil {
		panic(err) // all examples can be encoded
	}
	return raw
}
