using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using Teahouse.Engine;
using static Teahouse.Tests.Check;

namespace Teahouse.Tests
{
    /// <summary>Plays the conformance scripts of pkg/wire/vectors/client against the engine. None is skipped.</summary>
    internal sealed class ScriptTests
    {
        private readonly Session session;
        private readonly JsonValue start;
        private readonly List<FakeSocket> sockets = new List<FakeSocket>(); // that have opened, the newest first
        private readonly List<Seat> reading = new List<Seat>();
        private readonly Dictionary<ulong, Seat> seats = new Dictionary<ulong, Seat>();
        private readonly Dictionary<string, Request> actions = new Dictionary<string, Request>();
        private readonly Dictionary<string, JsonValue> calls = new Dictionary<string, JsonValue>();
        private readonly List<JsonValue> told = new List<JsonValue>(), events = new List<JsonValue>();
        private FakeSocket requested;
        private double requestedAt, lostAt;
        private string token;
        private JsonValue lastPing = 0;
        private (ulong Attempt, ulong Epoch) resumed;
        private ulong lastRead;
        private bool idle, online, ended;

        private ScriptTests(JsonValue start, int seed)
        {
            (this.start, token) = (start, start["token"].AsString());
            session = new Session(new Settings
            {
                Open = listener =>
                {
                    requestedAt = session?.Timers.Now ?? 0;
                    return requested = new FakeSocket(listener);
                },
                Random = new Random(seed).NextDouble,
                Failed = _ => lostAt = session.Timers.Now,
                Token = token,
                FirstLogin = ("auth.guest", JsonValue.Map(("name", start["name"].AsString()))),
                Device = 5,
                MaxEvents = start["keeps"].IsNull ? 1024 : start["keeps"].AsInt32(),
            }, 0);
        }

        private Protocol Protocol => session.Protocol;

        public static void AllScripts()
        {
            var scripts = Directory.GetFiles("../../wire/vectors/client").SelectMany(file => Vector("client/" + Path.GetFileName(file))["scripts"].Items).ToList();
            var failures = new List<string>();
            foreach (var script in scripts)
            {
                int step = 0;
                try
                {
                    for (int seed = 0; seed < 5; seed++)
                    {
                        var player = new ScriptTests(script["start"], seed);
                        for (step = 0; step < script["steps"].Items.Count; step++) player.Expand(script["steps"][step]);
                    }
                }
                catch (InvalidOperationException failure)
                {
                    failures.Add($"{script["name"]}, step {step + 1}: {failure.Message}");
                }
            }
            That(failures.Count == 0 && scripts.Count > 80, $"{failures.Count} of {scripts.Count} scripts failed:\n{string.Join("\n", failures)}");
            Console.WriteLine($"{scripts.Count} scripts");
        }

        /// <summary>Writes a message so that equal ones have the same text: sorted, without defaults, and with numbers like strings.</summary>
        private static string Plain(JsonValue value) => value.Kind switch
        {
            JsonKind.Map => "{" + string.Join(",", value.Members.Where(m => Plain(m.Value) is not ("0" or "" or "false" or "null" or "{}"))
                .Select(m => $"{m.Key}:{Plain(m.Value)}").OrderBy(m => m, StringComparer.Ordinal)) + "}",
            JsonKind.Text => value.AsString(),
            _ => value.ToString(),
        };

        private static JsonValue Without(JsonValue value, params string[] names) => names.Aggregate(value, (rest, name) => rest.With(name, JsonValue.Null));

        private static void Known(JsonValue value, string names) => Items("", value.Members.Keys.Except(names.Split(' ')), "unknown members");

        private static string Sorted(IEnumerable<JsonValue> values) => string.Join(" ", values.Select(Plain).OrderBy(text => text, StringComparer.Ordinal));

        private void Expand(JsonValue step)
        {
            Known(step, "connect receive lose user wait online seated old pass_ms about sends pings tells events then");
            var reply = step["online"];
            if (!reply.IsNull)
            {
                var (method, payload) = token == "" ? ("auth.guest", JsonValue.Map(("name", start["name"]))) : ("auth.resume", JsonValue.Map(("token", token)));
                Play(Json("{'connect':{},'sends':[{'hello':{}}]}"));
                Play(Json($"{{'receive':[{FakeSocket.Welcome}],'sends':[{{'call':{{'as':'it','method':'{method}','payload':{payload}}}}}]}}"));
            }
            if (step["seated"] is { IsNull: false } seated)
            {
                Play(Json($"{{'user':{{'table':{seated["table"]},'sit':{{}}}},'sends':[{{'call':{{'as':'it','method':'table.attach','table':{seated["table"]}}}}}]}}"));
                reply = seated["reply"];
            }
            Play(reply.IsNull ? step : step.With("receive", Json($"[{{'reply':{{'to':'it','payload':{reply}}}}}]")));
        }

        private void Play(JsonValue step)
        {
            var socket = sockets.ElementAtOrDefault(step["old"].AsBool() ? 1 : 0);
            if (!step["connect"].IsNull) Connect(step["connect"]["not_before_ms"].AsInt32());
            if (!step["lose"].IsNull) socket.Listener.OnClose(null);
            if (!step["user"].IsNull) Act(step["user"]);
            Settle();
            foreach (var message in step["receive"].Items.SelectMany(Envelopes))
            {
                socket.Listener.OnMessage(message.ToString());
                Settle();
            }
            Pass(step["pass_ms"].AsInt32());
            CompareSent(step);
            var wanted = step["tells"].Items;
            JsonValue Compared(JsonValue got) => Without(got, new[] { "number", "ticket" }.Where(name => !wanted.Any(w => Plain(w["answer"]) == Plain(got["answer"]) && !w[name].IsNull)).ToArray());
            Equal(Sorted(wanted), Sorted(told.Select(Compared)), "it tells");
            Equal(JsonValue.List(step["events"].Items.ToArray()).ToString(), JsonValue.List(events.ToArray()).ToString(), "events");
            told.Clear();
            events.Clear();
            var (lobby, seat) = (Protocol.Lobby, Protocol.Seats.Current);
            var state = JsonValue.Map(("online", Protocol.Online), ("table", lobby.Table), ("ticket", lobby.Ticket), ("unqueued", lobby.Unqueued != null),
                ("seat", seat?.Index ?? 0), ("watching", seat?.Index == Table.Watching), ("attached", seat?.Attached ?? false), ("clock_ms", (long)Math.Round(session.Timers.Now + session.Line?.Clock.Offset ?? 0)));
            foreach (var member in step["then"].Members) Equal(Plain(member.Value), Plain(state[member.Key]), member.Key);
        }

        private void Connect(int notBefore)
        {
            for (int waited = 0; waited < 10_000 && requested?.Closed != false; waited += 10) Pass(10);
            That(requested?.Closed == false && requestedAt - lostAt >= notBefore, $"no connection was requested, or after {requestedAt - lostAt} ms");
            sockets.Insert(0, requested);
            requested = null;
            sockets[0].Listener.OnOpen();
        }

        private void Pass(int ms)
        {
            double end = session.Timers.Now + ms;
            while (session.Timers.Now < end)
            {
                session.Timers.Now = Math.Min(session.Timers.Next, end);
                Settle();
            }
        }

        private void Act(JsonValue user)
        {
            Known(user, "as table join cancel sit move signal leave detach call give_up read");
            var (name, table) = (user["as"].AsString(), user["table"].AsUInt64());
            void Answer(TeahouseException error, string key = "", ulong value = 0) => Tell(JsonValue.Map(("answer", name), (key, value)), error);
            if (!user["join"].IsNull) actions[name] = Protocol.Lobby.Join(user["join"], (error, ticket) => Answer(error, "ticket", ticket));
            if (!user["cancel"].IsNull) actions[name] = Protocol.Lobby.Cancel(user["cancel"]["ticket"].AsUInt64(), error => Answer(error));
            if (!user["sit"].IsNull && !reading.Contains(seats[table] = Protocol.Seats.Use(table))) reading.Add(seats[table]);
            if (!user["move"].IsNull) actions[name] = seats[table].Move(user["move"], (error, number) => Answer(error, "number", number));
            if (user["signal"] is { IsNull: false } signal && seats[table].MaySignal)
            {
                session.Line.Signal(signal["clear"].AsBool() ? null : Inline(signal)["value"], signal["keep"].AsBool(), lastRead);
            }
            if (!user["leave"].IsNull) actions[name] = seats[table].Leave(error => Answer(error));
            if (!user["detach"].IsNull) Protocol.Seats.Detach(seats[table]);
            if (user["call"] is { IsNull: false } call) actions[name] = Protocol.Call(call["method"].AsString(), 0, call["payload"], call["repeat"].AsBool(), _ => 0, (error, _) => Answer(error));
            if (!user["give_up"].IsNull) actions[user["give_up"].AsString()].Cancel();
            if (!user["read"].IsNull) idle = !user["read"].AsBool();
        }

        private void Tell(JsonValue what, TeahouseException error) =>
            told.Add(what.With("code", error == null ? "" : System.Text.RegularExpressions.Regex.Replace(error.Code.ToString(), "(?<=.)[A-Z]", "_$0").ToUpperInvariant()));

        private void Settle()
        {
            session.Settle();
            foreach (var seat in idle ? Array.Empty<Seat>() : reading.ToArray())
            {
                while (Read(seat) is { } next) events.Add(next);
                if (seat.Error != null && reading.Remove(seat) && !seat.Quit) Tell(JsonValue.Map(("over", seat.Id)), seat.Error);
            }
            session.Settle();
            if (Protocol.Error != null && !ended) Tell(JsonValue.Map(("ended", true)), Protocol.Error);
            else if (online && !Protocol.Online) Tell(JsonValue.Map(("offline", true)), null);
            (online, ended) = (Protocol.Online, Protocol.Error != null);
        }

        private JsonValue Read(Seat seat)
        {
            if (seat.ReceiveSignal() is { } signal)
            {
                return JsonValue.Map(("signal", signal.Clears ? $"{signal.Seat} clear" : $"{signal.Seat} {(signal.IsKept ? "kept" : "live")} {signal.Value}"));
            }
            if (seat.Receive() is not { } next) return null;
            lastRead = next.Number;
            return next.IsSnapshot ? JsonValue.Map(("snapshot", next.Number)) : next.Number;
        }

        /// <summary>Replaces a signal's base64 with its JSON value, as in the JSON subprotocol.</summary>
        private static JsonValue Inline(JsonValue signal) => signal.With("value", signal["value"].Payload(json: true));

        private IEnumerable<JsonValue> Envelopes(JsonValue written)
        {
            var (kind, body) = (written.Members.Keys.Single(), written.Members.Values.Single());
            var bodies = new[] { body }.AsEnumerable();
            if (kind == "pong" && !body["timeMs"].IsNull) bodies = new[] { body.With("nonce", lastPing) };
            if (kind == "push" && !body["numbers"].IsNull) bodies = body["numbers"].Items.Select(number => body.With("number", number));
            if (kind == "signal") bodies = new[] { Inline(body) };
            if (kind == "reply")
            {
                bodies = new[] { body.With("id", calls[body["to"].AsString()]["id"]) };
                if (!body["payload"]["token"].IsNull) token = body["payload"]["token"].AsString();
                if (!body["payload"]["epoch"].IsNull) resumed.Epoch = body["payload"]["epoch"].AsUInt64();
            }
            return bodies.Select(one => JsonValue.Map((kind, one)));
        }

        private void CompareSent(JsonValue step)
        {
            var sent = sockets.SelectMany(socket => socket.Sent).ToList();
            sockets.ForEach(socket => socket.Sent.Clear());
            lastPing = sent.LastOrDefault(message => !message["ping"].IsNull)?["ping"]["nonce"] ?? lastPing;
            That(sent.RemoveAll(message => !message["ping"].IsNull) > 0 || !step["pings"].AsBool(), "it sends no Ping");
            foreach (var payload in sent.Select(message => message["call"]).Where(call => call["method"].AsString() is "auth.resume" or "auth.return").Select(call => call["payload"]))
            {
                That(payload["device"].AsUInt64() == 5 && payload["attempt"].AsUInt64() > resumed.Attempt && payload["epoch"].AsUInt64() == resumed.Epoch, $"it resumes with {payload}");
                resumed.Attempt = payload["attempt"].AsUInt64();
            }
            string Compared(JsonValue message) => message["call"] is { IsNull: false } call
                ? Plain(Without(call, "id", "as").With("payload", Without(call["payload"], "device", "attempt", "epoch")))
                : !message["hello"].IsNull ? $"hello {Math.Max(message["hello"]["version"].AsInt32(), 2)}" : Plain(message);
            foreach (var want in step["sends"].Items.Select(message => message["signal"].IsNull ? message : message.With("signal", Inline(message["signal"]))))
            {
                var got = sent.Find(message => Compared(message) == Compared(want));
                That(sent.Remove(got), $"it does not send {want}, but [{Sorted(sent)}]");
                calls[want["call"]["as"].AsString()] = got["call"];
            }
            Equal("", Sorted(sent), "it sends too much");
        }
    }
}
