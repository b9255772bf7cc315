using System;
using System.Collections.Generic;
using System.Linq;
using Teahouse.Engine;
using static Teahouse.Tests.Check;

namespace Teahouse.Tests
{
    /// <summary>Checks the JSON forms in frames.json and messages.json. Their binary forms do not apply to this client.</summary>
    internal static class VectorTests
    {
        private static readonly IReadOnlyList<JsonValue> Frames = Vector("frames.json")["frames"].Items, Messages = Vector("messages.json")["messages"].Items;

        public static void AcceptsEveryPushAndControlMessage()
        {
            var accepted = Pushes().Concat(Frames.Select(frame => frame["envelope"]).Where(envelope => envelope.Members.Keys.Single() is "ping" or "pong" or "goingAway" or "bye")).ToList();
            foreach (var message in accepted)
            {
                using var rig = AtVectorTable();
                rig.Socket.Listener.OnMessage(message.ToString());
                rig.Pass(0);
                That(!rig.Log.Contains("ProtocolException"), message.ToString());
            }
            That(accepted.Count > 40, "there are frames");
        }

        // Whatever replaces a value in a valid push, the client accepts it or reconnects.
        public static void FuzzPushes()
        {
            var (random, pushes, rejected) = (new Random(3), Pushes().ToList(), 0);
            JsonValue Damage(JsonValue value) =>
                value.Kind == JsonKind.Map && value.Members.Count > 0 && random.Next(8) > 0 && value.Members.Keys.ElementAt(random.Next(value.Members.Count)) is var key ? value.With(key, Damage(value[key]))
                : value.Kind == JsonKind.List && random.Next(4) > 0 ? JsonValue.List(value.Items.Select(Damage).ToArray())
                : JsonTests.Value(random, 1);
            for (int i = 0; i < 3000; i++)
            {
                using var rig = AtVectorTable();
                var push = pushes[random.Next(pushes.Count)]["push"];
                rig.Socket.Listener.OnMessage(JsonValue.Map(("push", i % 4 == 0 ? Damage(push) : push.With("payload", Damage(push["payload"])))).ToString());
                rig.Pass(0);
                Equal(rig.Socket.Closed, rig.Log.Contains("ProtocolException"));
                if (rig.Socket.Closed) rejected++;
            }
            That(rejected is > 300 and < 2700, $"{rejected} were rejected");
        }

        public static void ReadsEveryVariantOfItsMessages()
        {
            var table = new Table(1, () => 0);
            var readers = new Dictionary<string, Func<JsonValue, object>>
            {
                ["LoginReply"] = json => new LoginReply(json.With("player", 1)),
                ["Room"] = json => new Room(json),
                ["QueueInfo"] = json => new QueueInfo(json, false),
                ["MatchListReply"] = json => new MatchList(json),
                ["MatchChanged"] = json => new MatchChange(json),
                ["MatchNews"] = json => new MatchNews(json),
                ["ChallengeChanged"] = json => new ChallengeChange(json),
                ["RoomListReply"] = json => new RoomList(json),
                ["RoomLeft"] = json => new RoomLeft(json),
                ["RoundResult"] = json => new RoundResult(json),
                ["RematchOffered"] = json => new RematchOffer(json),
                // The samples' statuses name seats that their table lacks.
                ["TableView"] = json => table.FromSnapshot(json.With("opened", json["opened"].With("json", false)).With("statuses", JsonValue.List()), 0),
                ["Turn"] = json => table.After(JsonValue.Map(("turn", json)), 0, 1, 0),
            };
            int read = 0;
            foreach (var message in Messages)
            {
                Equal(message["json"].ToString(), JsonValue.Parse(message["json"].ToString()).ToString());
                if (!readers.TryGetValue(message["message"].AsString().Replace("teahouse.v1.", ""), out var reader)) continue;
                try
                {
                    reader(Positive(message["json"]));
                    read++;
                }
                catch (FormatException) when (message["name"].AsString() == "the longest numbers")
                {
                    // No table has 2^32 seats.
                }
            }
            That(read >= readers.Count, $"{read} messages were read");
            var match = new MatchInfo(Positive(EveryField("Match")));
            Items("10 20 Open game-0 80 True 140 name-0 40 50 161", new object[] { match.Id, match.Table, match.State, match.Game, match.Seat, match.IsYourTurn,
                match.Deadline.Value.ToUnixTimeMilliseconds(), match.Seats[0].Name, match.Seats[0].Rating, match.Seats[0].Team, match.Places[1] });
        }

        // The gateway ignores unknown fields, so a misspelled one would go unnoticed.
        public static void SendsOnlyKnownFields()
        {
            using var rig = Rig.Seated();
            rig.Events("{'committed':{'hand':1}}", "{'prompt':{}}");
            var (client, day) = (rig.Client, TimeSpan.FromDays(1));
            var settings = new RoomSettings { Rules = Wire.Empty, Data = 1, Untimed = true, TurnLimit = day, Reserve = day, Increment = day };
            var tasks = new[]
            {
                client.MoveAsync(client.Table.Prompt, 1), client.ResignAsync(), client.SetAutoPlayAsync(true), client.SkipPauseAsync(), client.JoinQueueAsync("q"), client.LeaveQueueAsync(),
                client.CreateRoomAsync(settings), client.ChangeRoomAsync(new RoomSettings { Queue = "q" }), client.JoinRoomAsync("1"), client.RematchAsync(1), client.ChooseSeatAsync(0), client.KickAsync(1),
                client.LeaveRoomAsync(), client.JoinMatchAsync("q"), client.CancelMatchTicketAsync(1), client.GetMatchResultAsync(1), client.MarkMatchSeenAsync(1), client.AppAsync("*", 1),
                client.PublishRoomAsync(), client.ListRoomsAsync("g", 1), client.ReadyAsync(), client.StartRoomAsync(),
            };
            for (int i = 2; i < rig.Calls.Count(); i++) rig.Say($"{{'reply':{{'id':{rig.Calls.ElementAt(i)["id"]},'code':'NOT_FOUND'}}}}");
            That(tasks.All(task => task.IsFaulted), "every call was sent");
            foreach (var login in new Action[] { () => client.ResumeAsync(), () => client.LoginAsync("a", "b"), () => client.RegisterAsync("a", "b", true), () => client.LoginWithOidcAsync("a", true) })
            {
                login();
                rig.Greet();
            }
            static void Known(JsonValue sent, JsonValue all, string path)
            {
                foreach (var member in sent.Members)
                {
                    That(!all[member.Key].IsNull, $"{path} has no field {member.Key}");
                    if (all[member.Key].Kind == JsonKind.Map) Known(member.Value, all[member.Key], member.Key);
                }
            }
            foreach (var call in rig.Sockets.SelectMany(socket => socket.Sent).Select(message => message["call"]).Where(call => call["payload"].Members.Count > 0))
            {
                string method = call["method"].AsString();
                Known(call["payload"], EveryField(Frames.First(frame => frame["name"].AsString() == $"call {method}")["holds"][0]["message"].AsString().Split('.').Last()), method);
            }
        }

        private static JsonValue EveryField(string name) => Messages.First(m => m["message"].AsString() == $"teahouse.v1.{name}" && m["name"].AsString() == "every field")["json"];

        // The vectors' signed fields are negative, which no time is.
        private static JsonValue Positive(JsonValue json) => JsonValue.Parse(json.ToString().Replace("\"-", "\""));

        /// <summary>The pushes with their payloads inlined, as the second event of table 9.</summary>
        private static IEnumerable<JsonValue> Pushes() => Frames.Where(frame => !frame["envelope"]["push"].IsNull && frame["holds"].Items.Count > 0)
            .Select(frame => JsonValue.Map(("push", frame["envelope"]["push"].With("payload", frame["holds"][0]["json"]).With("table", 9).With("number", 2))));

        private static Rig AtVectorTable()
        {
            var rig = Rig.Online(",'table':'9'");
            rig.Reply("table.attach");
            rig.Events("{'opened':{'seats':[{},{},{},{}]}}");
            return rig;
        }
    }
}
