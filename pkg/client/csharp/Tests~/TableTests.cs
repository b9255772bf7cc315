using System.Linq;
using System.Threading;
using static Teahouse.Tests.Check;
using static Teahouse.Tests.Rig;

namespace Teahouse.Tests
{
    internal static class TableTests
    {
        private const string List = "{'matches':[{'id':'20','table':'21','state':'OPEN'}]}";
        private const string TwoMatches = "{'matches':[{'id':'20','table':'21','state':'OPEN'},{'id':'30','table':'31','state':'OPEN'}]}";

        public static void CatchingUpReportsOnlyThePresent()
        {
            using var rig = Online(",'table':'9'");
            string numbers = "";
            rig.Client.EventReceived += (_, e) => numbers += e.Number;
            rig.Reply("table.attach", "{'seat':1,'nextNumber':'2','lastEvent':'6'}");
            rig.Events(Opened, "{'game':{'n':1}}", "{'prompt':{}}", "{'closed':{'prompt':'3'}}", "{'game':'WzJd'}", "{'prompt':{'game':{'moves':[4,5]}}}");
            rig.Expect("view:[2] prompt:6");
            Equal(("123456", 1, 5), (numbers, rig.Client.Table.Seat, rig.Client.Table.Prompt.Moves[1].AsInt32()));
            rig.Push(9, 50, $"{{'opened':{Json(Opened)["opened"]},'game':{{'n':3}},'prompt':{{'number':'6','prompt':{{}}}},'here':[false,true]}}", "SNAPSHOT");
            rig.Expect("view:{'n':3}");
        }

        public static void AFinishedSeatLeavesAndGetsItsResultLater()
        {
            using var rig = Seated();
            RoundResult result = null;
            rig.Client.RoundResultReceived += (_, got) => result = got;
            rig.Events("{'seatStatus':{'seat':0,'finished':true}}");
            var left = rig.Client.LeaveTableAsync();
            rig.Client.JoinQueueAsync("quiz");
            rig.Events("{'released':{}}");
            rig.Reply("table.leave");
            rig.Reply("queue.join", "{'ticket':'4'}");
            That(left.Status == System.Threading.Tasks.TaskStatus.RanToCompletion && rig.Client.Table == null && rig.Client.Ticket == 4, "it has left and queued");
            rig.Expect("");
            rig.Notice("{'roundResult':{'table':'9','seat':0,'totals':['-3','3'],'places':[2,1]}}");
            Equal((9UL, 2, -3L), (result.Table, result.Places[result.Seat], result.Totals[0]));
        }

        public static void AReturnToAnOpenTableStartsAfresh()
        {
            const string Open = "'opened':{'game':'quiz','json':true,'chairs':3}", Seats = "'seats':[{'player':'7'},{'player':'8'}]";
            using var rig = Online(",'table':'9'");
            rig.Reply("table.attach", "{'nextNumber':'1','lastEvent':'5'}");
            rig.Push(9, 5, $"{{{Open},'game':{{'n':1}},'autoPlay':[true],'seating':{{{Seats},'seat':0}}}}", "SNAPSHOT");
            rig.Push(9, 6, $"{{'seating':{{{Seats},'seat':0,'tooFew':true}}}}");
            That(rig.Client.Table is { HasTooFew: true, Seat: 0 } && rig.Client.Table.Seats[0].IsAutoPlaying, "the seats stay");
            rig.Push(9, 7, $"{{'seating':{{{Seats},'seat':1,'reseated':true}}}}");
            That(rig.Client.Table is { Seat: 1, View: { IsNull: true } } && !rig.Client.Table.Seats[0].IsAutoPlaying, "the seats are new");
            rig.Notice("{'matched':{'ticket':'2','table':'9'}}");
            Equal(0, rig.Call("table.attach")["payload"]["lastEvent"].AsInt32());
            rig.Reply("table.attach", "{'watching':true,'nextNumber':'30','lastEvent':'40'}");
            rig.Push(9, 40, $"{{{Open},'game':{{'n':2}},'seating':{{{Seats}}}}}", "SNAPSHOT");
            Equal(Table.Watching, rig.Client.Table.Seat);
            rig.Expect("view:{'n':1} view:{'n':2}");
        }

        public static void AMatchShowsThePreviousHandUntilThePlayerMoves()
        {
            using var rig = Seated();
            rig.Push(9, 5, "{'opened':{'json':true,'match':'9'},'prompt':{'number':'5','prompt':{}},'previous':{'ended':{'hand':1,'scores':['2']},'view':'WzJd'}}", "SNAPSHOT");
            Equal((1, 2L, "[2]"), (rig.Client.Table.Previous.Hand, rig.Client.Table.Previous.Scores[0], rig.Client.Table.Previous.View.ToString()));
            rig.Push(9, 6, "{'closed':{'prompt':'5'}}");
            That(rig.Client.Table.Previous == null, "it has moved");
            rig.Push(9, 7, "{'game':{'n':3}}");
            rig.Push(9, 8, "{'handEnded':{'hand':2,'drawn':true}}");
            rig.Push(9, 9, "{'handStarted':{'hand':3}}");
            That(rig.Client.Table is { IsDrawn: false, Previous: { Hand: 2, IsDrawn: true } } && rig.Client.Table.Previous.View["n"].AsInt32() == 3, "the events yield it too");
        }

        public static void MoveResults()
        {
            using var rig = Seated();
            rig.Events("{'prompt':{}}");
            var prompt = rig.Client.Table.Prompt;
            var illegal = rig.Client.MoveAsync(prompt, 11);
            rig.Reply("table.move", "null", "NOT_OFFERED");
            Failed<RefusedException>(Code.NotOffered, illegal);
            var late = rig.Client.MoveAsync(prompt, JsonValue.Null);
            Equal("{'prompt':'2','move':null,'number':'1'}", rig.Call("table.move")["payload"].ToString().Replace('"', '\''));
            rig.Reply("table.move", "null", "PROMPT_GONE");
            That(!Result(late), "the prompt had closed");
            rig.Events("{'prompt':{}}");
            prompt = rig.Client.Table.Prompt;
            using var cancel = new CancellationTokenSource();
            var canceled = rig.Client.MoveAsync(prompt, 1, cancel.Token);
            cancel.Cancel();
            var next = rig.Client.MoveAsync(prompt, 2);
            rig.Reply("table.attach", "{'nextNumber':'2','lastEvent':'3'}");
            rig.Reply("table.move");
            That(canceled.IsCanceled && Result(next) && rig.Call("table.move")["payload"]["number"].AsInt32() == 2, "the canceled move had counted");
        }

        public static void ClocksFollowTheGateway()
        {
            const long Now = 1_800_000_000_000, Day = 86_400_000;
            using var rig = Seated();
            rig.Say($"{{'pong':{{'nonce':'1','timeMs':{Now}}}}}");
            rig.Push(9, 2, $"{{'prompt':{{'limitMs':{3 * Day},'reserveMs':9000}},'turn':{{'seats':[0],'phaseMs':{3 * Day},'clocks':[{{'limitMs':{2 * Day},'reserveMs':9000,'running':true}},{{'reserveMs':7000}}]}}}}", timeMs: Now - 2 * Day);
            rig.Pass(1000);
            var table = rig.Client.Table;
            Items($"{Day - 1000} 9000 0 8000 7000 {Day - 1000}", new[] { table.Prompt.Time.Limit, table.Prompt.Time.Reserve, table.Turn.Clocks[0].Limit, table.Turn.Clocks[0].Reserve, table.Turn.Clocks[1].Total, table.Turn.Phase.Total }.Select(time => time.TotalMilliseconds));
            That(table.Turn.Time == null && !table.Turn.Clocks[1].IsRunning, "a turn without a limit");
            rig.Push(9, 3, "{'prolonged':{'prompt':'2','limitMs':5000}}");
            rig.Push(9, 4, "{'paused':{}}");
            rig.Pass(1000);
            rig.Push(9, 5, "{'paused':{'over':true}}");
            rig.Pass(500);
            Items("4500 7500", new[] { rig.Client.Table.Prompt.Time, rig.Client.Table.Turn.Clocks[0] }.Select(clock => clock.Total.TotalMilliseconds));
            rig.Expect("prompt:2");
        }

        public static void TurnListsReconnectingSeatsUntilTheirCreditEnds()
        {
            using var rig = Seated();
            rig.Events("{'turn':{'seats':[0,1],'limitMs':36000,'reconnecting':[0,1]}}");
            Items("0 1", rig.Client.Table.Turn.Reconnecting);
            rig.Events("{'seatChanged':{'seat':1}}");
            Items("0", rig.Client.Table.Turn.Reconnecting);
            rig.Events("{'turn':{'seats':[0,1],'limitMs':6000}}");
            Equal(0, rig.Client.Table.Turn.Reconnecting.Count);
        }

        public static void LateEndShowsUntilTheRoundEnds()
        {
            using var rig = Seated();
            rig.Events("{'endDelayed':{}}");
            Equal((true, false, Code.Ok), (rig.Client.Table.IsEndDelayed, rig.Client.Table.IsOver, rig.Client.Table.Delay));
            rig.Events("{'roundEnded':{}}");
            Equal((false, true), (rig.Client.Table.IsEndDelayed, rig.Client.Table.IsOver));

            using var returning = Seated();
            returning.Push(9, 20, "{'opened':{'game':'quiz','json':true,'seats':[{'player':'7'},{}]},'hand':1,'endDelayed':true}", "SNAPSHOT");
            Equal(true, returning.Client.Table.IsEndDelayed);
        }

        public static void JoinWaitsForTheReleaseAndTheClientLeaves()
        {
            using var rig = Seated();
            rig.Events("{'committed':{'hand':1}}", "{'seatChanged':{'here':true}}");
            Equal(16, rig.Call("table.move")["payload"]["nonce"].AsBytes().Length);
            rig.Reply("table.move");
            rig.Events("{'roundEnded':{'totals':['-1','1'],'ending':'ENDING_PLAYED','view':'eyJhIjoxfQ==','lostOnTime':[0],'unrated':true,"
                + "'seatResults':[{'forfeited':true,'moves':3},{'resigned':true,'autoMoves':2,'rating':{'before':'1000','after':'927'}}]}}");
            Items("False,True,3,0, True,False,0,2,927", rig.Client.Table.SeatResults.Select(r => $"{r.HasResigned},{r.HasForfeited},{r.Moves},{r.AutoMoves},{r.Rating?.After}"));
            Equal((0, true), (rig.Client.Table.LostOnTime.Single(), rig.Client.Table.IsUnrated));
            rig.Client.JoinQueueAsync("quiz");
            Items("auth.guest table.attach table.move", rig.Calls.Select(call => call["method"].AsString()));
            rig.Events("{'released':{}}");
            rig.Reply("table.leave");
            rig.Reply("queue.join", "{'ticket':'3'}");
            rig.Expect("over:Played");
            Items("2 1", rig.Client.Table.Places);
            Equal((1, 3UL, 0UL), (rig.Client.Table.FinalView["a"].AsInt32(), rig.Client.Ticket, rig.Client.LiveTable));
            rig.Client.Unqueued += (_, code) => rig.Log.Add($"unqueued:{code}");
            rig.Notice("{'unqueued':{'ticket':'3','code':'QUEUE_CLOSED'}}");
            rig.Expect("unqueued:QueueClosed");
        }

        public static void MalformedEventIsFetchedAgain()
        {
            using var rig = Seated();
            rig.Push(9, 2, "{'game':{'n':1},'turn':{'seats':'x'}}");
            rig.Accept(",'table':'9'");
            Equal(1, rig.Call("table.attach")["payload"]["lastEvent"].AsInt32());
            rig.Reply("table.attach", "{'lastEvent':'2'}");
            rig.Push(9, 2, "{'game':{'n':2}}");
            rig.Notice("{'detached':{'table':'9','code':'TABLE_GONE'}}");
            rig.Expect("ProtocolException Reconnecting Online view:{'n':2} lost:TableGone");
            That(rig.Client.Table == null, "the table is gone");
        }

        public static void RepeatedMalformedEventIsSkippedOrEndsTheTable()
        {
            using var rig = Seated();
            ulong Fault(ulong number)
            {
                rig.Push(9, number, "{'game':'not base64'}");
                rig.Accept(",'table':'9'");
                return rig.Calls.LastOrDefault(call => call["method"].AsString() == "table.attach")?["payload"]["lastEvent"].AsUInt64() ?? 0;
            }
            const ulong Beyond = 1UL << 63;
            Equal((1UL, Beyond), (Fault(2), Fault(2)));
            rig.Reply("table.attach", "{'lastEvent':'2'}", "RESUME_INVALID");
            rig.Log.Clear();
            rig.Push(9, 2, "{'opened':{'json':true},'game':{'n':2}}", "SNAPSHOT");
            rig.Expect("view:{'n':2}");
            Equal((2UL, Beyond), (Fault(3), Fault(3)));
            for (int i = 0; i < 2; i++)
            {
                rig.Push(9, 3, "{'opened':7}", "SNAPSHOT");
                rig.Accept(",'table':'9'");
            }
            Equal(1, rig.Log.Count(line => line == "lost:BadFrame"));
            That(rig.Client.Table == null && rig.Calls.Count() == 1, "it does not attach again");
        }

        public static void EmptyFinalViewOfAnEarlierGatewayIsAbsent()
        {
            using var rig = Seated();
            rig.Events("{'roundEnded':{'voided':true,'view':''}}");
            rig.Expect("over:Voided");
            That(rig.Client.Table.FinalView.IsNull, "there is no view");
        }

        public static void StalledGameFetchesLargeEventsLater()
        {
            using var rig = Seated();
            for (int i = 2; i < 40; i++) rig.Socket.Say($"{{'push':{{'kind':'EVENT','table':9,'number':{i},'payload':{{'later':'{new string('x', 1 << 19)}'}}}}}}");
            rig.Pass(0);
            Equal(17, rig.Call("table.attach")["payload"]["lastEvent"].AsInt32(), "8 MiB were kept");
        }

        public static void SwitchesBetweenMatchAndLiveTable()
        {
            using var rig = Seated();
            var open = rig.Client.OpenMatchAsync(20);
            rig.Reply("match.list", List);
            rig.Reply("table.attach", "{'nextNumber':'1','lastEvent':'2','match':'20'}");
            rig.Push(21, 1, "{'opened':{'match':'20'}}");
            That(!open.IsCompleted, "it is catching up");
            rig.Push(21, 2, "{'prompt':{}}");
            Equal((20UL, 2UL, 9UL), (Result(open).Match, rig.Client.Table.Prompt.Number, rig.Client.LiveTable));
            rig.Socket.Listener.OnClose(null);
            rig.Accept(",'table':'9'");
            Items("21", rig.Calls.Skip(1).Select(call => call["table"].AsInt32()));
            rig.Client.CloseMatch();
            rig.Pass(0);
            Equal((21, 9), (rig.Call("table.detach")["table"].AsInt32(), rig.Call("table.attach")["table"].AsInt32()));
            rig.Expect("prompt:2 ConnectionException Reconnecting Online");
        }

        public static void GoingBackDuringASwitchShowsTheMatchAgain()
        {
            using var rig = Online();
            void Open(ulong match)
            {
                rig.Client.OpenMatchAsync(match);
                rig.Reply("match.list", TwoMatches);
            }
            void Attached(JsonValue call) => rig.Say($"{{'reply':{{'id':{call["id"]},'payload':{{'nextNumber':'1','lastEvent':'2'}}}}}}");
            void Snapshot(ulong table) => rig.Push(table, 2, $"{{'opened':{{'json':true}},'game':{{'n':{table}}},'prompt':{{'number':'2','prompt':{{}}}}}}", "SNAPSHOT");
            Open(20);
            Attached(rig.Call("table.attach"));
            Snapshot(21);
            rig.Expect("view:{'n':21} prompt:2");
            Open(30);
            var overtaken = rig.Call("table.attach");
            Open(20);
            Attached(overtaken);
            Snapshot(31);
            rig.Log.Clear();
            Attached(rig.Call("table.attach"));
            Equal(21UL, rig.Client.Table?.Id ?? 0);
            rig.Expect("view:{'n':21} prompt:2");
        }

        public static void ClosingStopsAMatchThatIsOpening()
        {
            using var rig = Seated();
            var open = rig.Client.OpenMatchAsync(20);
            rig.Client.CloseMatch();
            rig.Reply("match.list", List);
            Equal(9, rig.Call("table.attach")["table"].AsInt32());
            Failed<RefusedException>(Code.BadRequest, open);
        }

        public static void TheMatchThatWasOpenedLastWins()
        {
            using var rig = Online();
            var opens = new ulong[] { 20, 30, 30 }.Select(match => rig.Client.OpenMatchAsync(match)).ToArray();
            foreach (var call in rig.Calls.Skip(1).Reverse().ToArray()) rig.Say($"{{'reply':{{'id':{call["id"]},'payload':{TwoMatches}}}}}");
            Equal(31, rig.Call("table.attach")["table"].AsInt32());
            rig.Reply("table.attach", "{'lastEvent':'1'}");
            rig.Push(31, 1, Opened);
            Failed<RefusedException>(Code.BadRequest, opens[0]);
            Equal((31UL, 31UL), (Result(opens[1]).Id, Result(opens[2]).Id));
        }

        public static void NewLiveTableStopsAMatchThatIsOpening()
        {
            using var rig = Online();
            var open = rig.Client.OpenMatchAsync(20);
            rig.Notice("{'matched':{'table':'9'}}");
            rig.Reply("match.list", List);
            Equal(9, rig.Call("table.attach")["table"].AsInt32());
            Failed<RefusedException>(Code.BadRequest, open);
        }

        public static void OpeningAMatchNeverHangs()
        {
            using var rig = Online();
            var open = rig.Client.OpenMatchAsync(20);
            rig.Reply("match.list", List);
            rig.Reply("table.attach", "null", "NOT_SEATED");
            Failed<RefusedException>(Code.NotSeated, open);

            open = rig.Client.OpenMatchAsync(20);
            rig.Reply("match.list", List);
            rig.Reply("table.attach", "null", "TABLE_UNAVAILABLE");
            rig.Reply("match.list", List.Replace("21", "22"));
            Failed<RefusedException>(Code.TableGone, open);

            open = rig.Client.OpenMatchAsync(20);
            rig.Reply("match.list", List);
            for (int i = 0; i < 3; i++)
            {
                rig.Reply("table.attach", "{'lastEvent':'1'}");
                rig.Push(21, 1, "{'opened':7}");
                rig.Accept();
            }
            Failed<ProtocolException>(Code.BadFrame, open);

            open = rig.Client.OpenMatchAsync(20);
            rig.Reply("match.list", List);
            rig.Say("{'bye':{'code':'SUPERSEDED'}}");
            Failed<RefusedException>(Code.Superseded, open);
        }

        public static void RoomWaitsForCapacity()
        {
            using var rig = Online();
            rig.Client.CapacityWaitChanged += (_, wait) => rig.Log.Add($"place:{wait?.Place}");
            rig.Notice("{'room':{'code':42,'revision':'2','ticket':'5'}}");
            rig.Notice("{'progress':{'ticket':'5','full':true,'place':3}}");
            rig.Notice("{'progress':{'ticket':'5','full':true,'place':3}}");
            rig.Notice("{'progress':{'ticket':'4','full':true,'place':9}}");
            Equal(3, rig.Client.CapacityWait.Place);
            rig.Expect("place:3");
            rig.Notice("{'progress':{'ticket':'5'}}");
            rig.Expect("place:");
            rig.Notice("{'progress':{'ticket':'5','full':true,'place':1}}");
            rig.Expect("place:1");
            rig.Notice("{'unqueued':{'ticket':'5'}}");
            rig.Expect("place:");
        }

        public static void TicketWaitsForAnInventory()
        {
            using var rig = Online();
            rig.Client.InventoryWaitChanged += (_, waits) => rig.Log.Add($"waits:{waits}");
            rig.Notice("{'room':{'code':42,'revision':'2','ticket':'5'}}");
            rig.Notice("{'progress':{'ticket':'5','unsettled':true}}");
            rig.Notice("{'progress':{'ticket':'5','unsettled':true}}");
            Equal(true, rig.Client.InventoryWait);
            rig.Expect("waits:True");
            rig.Notice("{'progress':{'ticket':'5'}}");
            rig.Expect("waits:False");
            rig.Notice("{'progress':{'ticket':'5','unsettled':true}}");
            rig.Expect("waits:True");
            rig.Notice("{'unqueued':{'ticket':'5'}}");
            rig.Expect("waits:False");
        }

        public static void ChallengeOfAQueueAdmitsSpectators()
        {
            using var rig = Online();
            rig.Client.SendChallengeAsync(new ChallengeRequest(new RoomSettings { Queue = "days", WatchDelay = System.TimeSpan.FromMinutes(1) }));
            var play = rig.Call("challenge.send")["payload"]["play"];
            Equal(("days", "60"), (play["queue"].AsString(), play["watchS"].ToString()));
        }

        public static void EnteringARoomEndsTheTicket()
        {
            using var rig = Online();
            rig.Client.JoinQueueAsync("quiz");
            rig.Reply("queue.join", "{'ticket':'4'}");
            var refused = rig.Client.JoinRoomAsync("42");
            rig.Reply("room.enter", "{'room':{'revision':'1'}}", "ROOM_FULL");
            Failed<RefusedException>(Code.RoomFull, refused);
            Equal(4UL, rig.Client.Ticket);
            var entered = rig.Client.JoinRoomAsync("42");
            rig.Reply("room.enter", "{'room':{'code':42,'revision':'2'}}");
            Equal(("000042", 0UL), (Result(entered).Code, rig.Client.Ticket));
        }

        public static void RoomCommandsInDoubt()
        {
            using var rig = Online();
            const string Room = "{'room':{'code':42,'revision':'2','play':{'correspondence':true},'ticket':'5'}}";
            var created = rig.Client.CreateRoomAsync(new RoomSettings { Game = "quiz", Correspondence = true });
            rig.Socket.Listener.OnClose(null);
            rig.Accept(",'room':42");
            rig.Reply("room.create", Room, "IN_ROOM");
            rig.Notice("{'room':{'code':41,'revision':'1'}}");
            Equal(("000042", "000042", 0UL), (Result(created).Code, rig.Client.Room.Code, rig.Client.Ticket));
            var again = rig.Client.CreateRoomAsync(new RoomSettings());
            rig.Reply("room.create", Room, "IN_ROOM");
            Failed<RefusedException>(Code.InRoom, again);
            var started = rig.Client.StartRoomAsync();
            rig.Socket.Listener.OnClose(null);
            rig.Accept();
            rig.Reply("room.start", "null", "NO_ROOM");
            Failed<OutcomeUnknownException>(Code.OutcomeUnknown, started);
        }
    }
}
