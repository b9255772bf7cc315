#nullable enable
using System;
using System.Collections.Generic;

namespace Teahouse.Engine
{
    /// <summary>The state of a session that outlives its connections: the login, open calls, the lobby and the tables.</summary>
    internal sealed class Protocol
    {
        public const int MaxCalls = 32; // in flight
        public const int MaxOpen = 1024; // including those that wait

        private readonly Queue<(ulong Id, JsonValue Call)> outbox = new Queue<(ulong, JsonValue)>();
        private readonly Dictionary<int, ulong> series = new Dictionary<int, ulong>(); // by sender: the latest Signal.series on this connection
        private ulong lastId, attempts, epoch;
        private bool expired; // the token is good for auth.return only
        private bool changed;

        public Protocol(Settings settings, Timers timers)
        {
            (Settings, Timers, Token) = (settings, timers, settings.Token);
            Lobby = new Lobby(this);
            Seats = new Seats(this);
        }

        public Settings Settings { get; }
        public Timers Timers { get; }
        public Lobby Lobby { get; }
        public Seats Seats { get; }

        /// <summary>The requests without a result, oldest first.</summary>
        public List<Request> Open { get; } = new List<Request>();

        /// <summary>Those in flight, by call id.</summary>
        public Dictionary<ulong, Request> Calls { get; } = new Dictionary<ulong, Request>();

        public ulong Player { get; private set; }
        public string Name { get; private set; } = "";
        public string Token { get; private set; }
        public bool Online { get; private set; }

        /// <summary>Counts the logins, and so identifies the connection.</summary>
        public int Generation { get; private set; }

        /// <summary>The epoch of the first login.</summary>
        public ulong FirstEpoch { get; private set; }

        /// <summary>The table of the latest successful attach on this connection.</summary>
        public Seat? Listener { get; set; }

        public int Disconnects { get; private set; }

        /// <summary>Why the session has ended.</summary>
        public TeahouseException? Error { get; private set; }

        /// <summary>No new request is sent, so that the connection can be changed between two of them.</summary>
        public bool Held { get; private set; }

        public bool Quiet => !Open.Exists(request => request.Sent);

        public JsonValue LoginCall()
        {
            attempts++;
            var (method, payload) = Token == "" ? Settings.FirstLogin : (expired ? "auth.return" : "auth.resume", JsonValue.Map(
                ("token", Token), ("device", Wire.Id(Settings.Device)), ("attempt", Wire.Id(attempts)), ("epoch", Wire.Id(epoch))));
            return Envelope(method, 0, payload);
        }

        /// <summary>Whether a failed login ends the session.</summary>
        public bool IsFinal(TeahouseException why)
        {
            if (!(why is RefusedException)) return false;
            if (why.Code == Code.TokenExpired && Token != "" && !expired)
            {
                expired = true;
                return false;
            }
            return why.Code is Code.TokenExpired or Code.TokenInvalid or Code.BadRequest or Code.Superseded or Code.LoggedOut or Code.LoginWrong or Code.Banned
                or Code.HasAccount or Code.NameTaken or Code.NameInvalid or Code.PasswordWeak or Code.VersionUnsupported or Code.UnknownMethod;
        }

        /// <summary>Adopts a new connection, which replaces any other.</summary>
        public void Up(LoginReply login)
        {
            if (Online) Lose(new ConnectionException("another connection has replaced it"));
            if (Generation == 0) FirstEpoch = login.Epoch;
            Generation++;
            (Online, expired) = (true, false);
            (Player, Name, epoch) = (login.Player, login.Name, login.Epoch);
            if (login.Token != "") Token = login.Token;
            Lobby.LoggedIn(login);
            Seats.Current?.Attach();
            Changed();
        }

        public void Down(TeahouseException why)
        {
            bool wasOnline = Online;
            Lose(why);
            if (!wasOnline) return;
            Disconnects++;
            if (why is ProtocolException) Seats.Current?.Fault(why);
        }

        public void End(TeahouseException why)
        {
            Error = why;
            Lose(why);
            foreach (var request in Open.ToArray()) request.Fail(why);
        }

        public void Hold(bool held)
        {
            Held = held && Online;
            if (Seats.Current is { Attached: false } seat) seat.Attach();
            Changed();
        }

        /// <summary>Makes a call. One that is idempotent may be repeated until its outcome is definite.</summary>
        public Request Call<T>(string method, ulong table, JsonValue payload, bool repeat, Func<JsonValue, T> read, Action<TeahouseException?, T> done) =>
            new Request<T>(this, method, table, read) { Payload = () => payload, Once = !repeat, Done = done }.Start();

        public ulong Send(Request request, string method, ulong table, JsonValue payload)
        {
            var call = Envelope(method, table, payload);
            Calls[lastId] = request;
            outbox.Enqueue((lastId, call));
            return lastId;
        }

        /// <summary>Notes that a waiting request may be able to proceed.</summary>
        public void Changed() => changed = true;

        /// <summary>Advances the waiting requests and sends the resulting calls. Returns false if there was nothing to do.</summary>
        public bool Flush(Line? line)
        {
            bool worked = changed || outbox.Count > 0;
            while (changed || outbox.Count > 0)
            {
                if (changed)
                {
                    changed = false;
                    foreach (var request in Open.ToArray()) request.Advance();
                    continue;
                }
                var (id, call) = outbox.Dequeue();
                if (!line!.Send("call", call)) Answered(new Reply(JsonValue.Map(("id", id), ("code", "FRAME_TOO_LONG"), ("detail", "the call is longer than the gateway accepts"))));
            }
            return worked;
        }

        public void Answered(Reply reply)
        {
            if (Calls.TryGetValue(reply.Id, out var request)) request.Answered(reply);
            Changed();
        }

        public void Pushed(JsonValue push, double at, int size)
        {
            var payload = push["payload"];
            string kind = push["kind"].Kind == JsonKind.Number ? "" : push["kind"].AsString(); // a number is a kind of a later version
            if (kind == "NOTICE") Notice(payload, size);
            if (kind is "EVENT" or "SNAPSHOT") Seats.Find(push["table"].AsUInt64())?.Push(push["number"].AsUInt64(), kind == "SNAPSHOT", payload, at, size);
        }

        public void Signaled(JsonValue body, int size)
        {
            var (signal, given, number) = (new Signal(body), body["series"].AsUInt64(), body["number"].AsUInt64());
            if (given != 0) series[signal.Seat] = given;
            series.TryGetValue(signal.Seat, out ulong current);
            Listener?.Hear(signal, (current, number), size);
        }

        private void Notice(JsonValue notice, int size)
        {
            if (notice["renewed"] is { IsNull: false } renewed)
            {
                if (renewed["token"].AsString() is { Length: > 0 } token) Token = token;
                return; // the token goes to the store only
            }
            var change = notice["matchChanged"].IfSet(body => new MatchChange(body));
            if (change != null) Seats.MatchChanged(change);
            if (notice["detached"] is { IsNull: false } detached) Seats.Find(detached["table"].AsUInt64())?.StreamLost(detached["code"].Code());
            if (notice["moderated"]["renamed"] is { IsNull: false } renamed && renamed["player"].AsUInt64() == Player) Name = renamed["name"].AsString();
            Lobby.Notice(notice);
            Settings.Noticed(notice, change, size);
        }

        private void Lose(TeahouseException why)
        {
            Online = Held = false;
            Listener = null;
            series.Clear();
            outbox.Clear();
            foreach (var request in Open.ToArray()) request.Lost(why);
            Changed();
        }

        private JsonValue Envelope(string method, ulong table, JsonValue payload) =>
            JsonValue.Map(("id", Wire.Id(++lastId)), ("method", method), ("table", table == 0 ? null : Wire.Id(table)), ("payload", payload));
    }
}
