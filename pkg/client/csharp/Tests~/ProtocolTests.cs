using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;
using System.Threading.Tasks;
using static Teahouse.Tests.Check;

namespace Teahouse.Tests
{
    internal static class ProtocolTests
    {
        private const string InRoom = "{'room':{'code':42,'revision':'1','play':{'game':'quiz'}}}";

        public static void EveryMethodIsCalledOrOmittedOnPurpose()
        {
            var settings = new RoomSettings { Game = "quiz" };
            var uses = new Func<TeahouseClient, Task>[]
            {
                c => c.ResumeAsync(), c => c.LoginAsync("Ann", "p"), c => c.RegisterAsync("Ann", "p"), c => c.LoginWithOidcAsync("t"), c => c.LogoutAsync(),
                c => c.ListQueuesAsync(), c => c.JoinQueueAsync("quiz"), c => c.LeaveQueueAsync(), c => c.AppAsync("echo"),
                c => c.JoinRoomAsync("1"), c => c.ListRoomsAsync(), c => c.PublishRoomAsync(), c => c.RematchAsync(1), c => c.ChangeRoomAsync(settings),
                c => c.ChooseSeatAsync(0), c => c.ReadyAsync(), c => c.StartRoomAsync(), c => c.TakeSeatAsync(), c => c.KickAsync(1), c => c.LeaveRoomAsync(),
                c => c.GetInventoryAsync("duel"), c => c.ChangeInventoryAsync("duel", "x"),
                c => c.ListFriendsAsync(), c => c.AddFriendAsync(1), c => c.RemoveFriendAsync(1), c => c.InviteFriendAsync(1),
                c => c.ListMatchesAsync(), c => c.JoinMatchAsync("quiz"), c => c.CancelMatchTicketAsync(1), c => c.GetMatchResultAsync(1),
                c => c.GetMatchChatAsync(1), c => c.MarkMatchSeenAsync(1), c => c.SendChallengeAsync(new ChallengeRequest(settings)), c => c.ChallengeRematchAsync(1),
                c => c.ShowChallengeAsync(1), c => c.AcceptChallengeAsync(1), c => c.DeclineChallengeAsync(1), c => c.WithdrawChallengeAsync(1), c => c.DismissChallengeAsync(1),
            };
            var sent = new HashSet<string>();
            void Collect(Rig rig) => sent.UnionWith(rig.Sockets.SelectMany(socket => socket.Sent).Select(message => message["call"]["method"].AsString().Replace("app.echo", "app.*")));
            foreach (var use in uses)
            {
                using var rig = Rig.Online(",'ticket':'5'");
                rig.Client.CreateRoomAsync(settings);
                rig.Reply("room.create", InRoom);
                use(rig.Client);
                if (rig.Sockets.Count > 1) rig.Greet();
                Collect(rig);
            }
            using (var rig = Rig.Seated())
            {
                rig.Client.ResignAsync();
                rig.Reply("table.move");
                rig.Events("{'roundEnded':{}}", "{'released':{}}");
                rig.Reply("table.leave");
                Collect(rig);
            }
            using (var rig = Rig.Online())
            {
                rig.Client.OpenMatchAsync(20);
                rig.Reply("match.list", "{'matches':[{'id':'20','table':'20','state':'OPEN'}]}");
                rig.Reply("table.attach", "{'nextNumber':'1','match':'20'}");
                rig.Client.CloseMatch();
                rig.Pass(0);
                Collect(rig);
            }
            sent.Remove("");

            var omitted = File.ReadLines("../testdata/omitted.txt").Select(line => line.Split('#')[0].Split(':'))
                .Where(entry => entry[0].Split(' ').Contains("csharp")).SelectMany(entry => entry[1].Trim().Split(' '));
            var protocol = Regex.Matches(File.ReadAllText("../../wire/protocol/calls.md"), @"^\| \[([a-z]+\.[a-z*]+)\]", RegexOptions.Multiline).Cast<Match>().Select(row => row.Groups[1].Value).ToList();
            Items("", protocol.Except(sent).Except(omitted), "neither called nor omitted");
            Items("", omitted.Except(protocol.Except(sent)), "omitted, but called or not in the protocol");
        }

        public static void EachInventoryRequestHasItsOwnKey()
        {
            using var rig = Rig.Online();
            var buying = rig.Client.ChangeInventoryAsync("duel", JsonValue.Map(("buy", 4)));
            var first = rig.Call("inventory.change")["payload"];
            rig.Reply("inventory.change", "{'json':{'coins':6}}");
            Equal(("duel", 4, 6), (first["game"].AsString(), first["json"]["buy"].AsInt32(), Rig.Result(buying)["coins"].AsInt32()));
            rig.Client.ChangeInventoryAsync("duel", JsonValue.Map(("buy", 4)), default);
            Equal(false, first["idempotencyKey"].AsString() == rig.Call("inventory.change")["payload"]["idempotencyKey"].AsString());
            rig.Reply("inventory.change", "{'json':{'coins':2}}");
            rig.Client.ChangeInventoryAsync("duel", JsonValue.Map(("buy", 4)), "order-17");
            Equal("order-17", rig.Call("inventory.change")["payload"]["idempotencyKey"].AsString());
        }

        public static void FriendsAndInvitations()
        {
            using var rig = Rig.Online();
            static string Show(FriendInfo friend) => $"{friend.Player}/{friend.Name}/{friend.State}/{friend.Presence}/{friend.Table}";
            rig.Client.FriendChanged += (_, friend) => rig.Log.Add(Show(friend));
            rig.Client.Invited += (_, invitation) => rig.Log.Add($"{invitation.Player}/{invitation.Name}/{invitation.RoomCode}");
            rig.Notice("{'friend':{'player':'8','name':'Bo','state':'ASKS'}}");
            rig.Notice("{'friend':{'player':'8','state':'FRIENDS','presence':'WAITING'}}");
            rig.Notice("{'friend':{'player':'8','state':9,'presence':9}}");
            rig.Notice("{'invited':{'by':{'player':'8','name':'Bo'},'room':42}}");
            rig.Expect("8/Bo/Incoming/Offline/0 8//Friend/Queued/0 8//Unspecified/Offline/0 8/Bo/000042");

            var listing = rig.Client.ListFriendsAsync();
            rig.Reply("friend.list", "{'friends':[{'player':'8','name':'Bo','state':'FRIENDS','presence':'PLAYING','table':'9'}]}");
            Items("8/Bo/Friend/Playing/9", Rig.Result(listing).Select(Show));
            rig.Client.AddFriendByNameAsync("Cy");
            Equal("Cy", rig.Call("friend.ask")["payload"]["name"].AsString());

            Rig.Failed<RefusedException>(Code.NoRoom, rig.Client.InviteFriendAsync(8));
            rig.Client.CreateRoomAsync(new RoomSettings { Game = "quiz" });
            rig.Reply("room.create", InRoom);
            var inviting = rig.Client.InviteFriendAsync(8);
            rig.Reply("friend.invite", "{'there':true}");
            var request = rig.Call("friend.invite")["payload"];
            Equal((true, 8UL, 42), (Rig.Result(inviting), request["player"].AsUInt64(), request["room"].AsInt32()));
        }
    }
}
