#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;

namespace Teahouse
{
    /// <summary>A table as the player sees it at one moment. It never changes; each event produces a new one.</summary>
    public sealed class Table
    {
        /// <summary>The <see cref="Seat"/> of a player at an open table who is not in the current hand.</summary>
        public const int Watching = -1;

        private readonly Func<double> clock;
        private bool json;
        private JsonValue lastHand = JsonValue.Null; // its HandEnded

        internal Table(ulong id, Func<double> clock) => (Id, this.clock) = (id, clock);

        /// <summary>The table's id.</summary>
        public ulong Id { get; }

        /// <summary>The id of its correspondence match; 0 at a live table.</summary>
        public ulong Match { get; private set; }

        /// <summary>The game's name.</summary>
        public string Game { get; private set; } = "";

        /// <summary>The complete rule set.</summary>
        public JsonValue Rules { get; private set; } = JsonValue.Null;

        /// <summary>The player's own seat, from 0. At an open table it changes between hands, and may be <see cref="Watching"/>.</summary>
        public int Seat { get; private set; }

        /// <summary>All seats. At an open table they are those of the current or last hand.</summary>
        public IReadOnlyList<SeatInfo> Seats { get; private set; } = Array.Empty<SeatInfo>();

        /// <summary>Players come and go between hands.</summary>
        public bool IsOpen => Chairs > 0;

        /// <summary>The most players that an open table holds; 0 at another.</summary>
        public int Chairs { get; private set; }

        /// <summary>The players at an open table who have no seat in the current hand.</summary>
        public IReadOnlyList<Bystander> Bystanders { get; private set; } = Array.Empty<Bystander>();

        /// <summary>The next hand of an open table waits for more players.</summary>
        public bool HasTooFew { get; private set; }

        /// <summary>Another table of the queue could deal a hand; see <see cref="TeahouseClient.ChangeTableAsync"/>.</summary>
        public bool IsMoveOffered { get; private set; }

        /// <summary>Why the player has lost the chair at an open table: "left", "absent", "timeout", "removed", "finished", "moved" or "closed"; else empty.</summary>
        public string UnseatedReason { get; private set; } = "";

        /// <summary>The rules or the players end the round, and <see cref="Hands"/> is only its limit.</summary>
        public bool IsOpenEnded { get; private set; }

        /// <summary>The players can agree to a draw.</summary>
        public bool AllowsDraws { get; private set; }

        /// <summary>A player can abort the round until <see cref="SeatInfo.HasMoved"/>.</summary>
        public bool AllowsAborts { get; private set; }

        /// <summary>The seats that have agreed to a draw, starting with the one that has offered it; empty if no offer is open.</summary>
        public IReadOnlyList<int> DrawOffer { get; private set; } = Array.Empty<int>();

        /// <summary>In a correspondence match: how the last hand ended, until the player has moved in the current one; else null.</summary>
        public PreviousHand? Previous { get; private set; }

        /// <summary>The current hand, from 1; 0 before the first deal.</summary>
        public int Hand { get; private set; }

        /// <summary>The number of hands in the round.</summary>
        public int Hands { get; private set; }

        /// <summary>The scores of the finished hands, by seat.</summary>
        public IReadOnlyList<long> Totals { get; private set; } = Array.Empty<long>();

        /// <summary>The seat's view of a JSON game, or JSON null before the deal. For a protobuf game, use <see cref="TeahouseClient.EventReceived"/>.</summary>
        public JsonValue View { get; private set; } = JsonValue.Null;

        /// <summary>The player's open prompt, or null.</summary>
        public Prompt? Prompt { get; private set; }

        /// <summary>What the table waits for, or null.</summary>
        public Turn? Turn { get; private set; }

        /// <summary>A correspondence match waits for its game's script, and its clocks stand still.</summary>
        public bool IsPaused { get; private set; }

        /// <summary>Why the next hand is late: <see cref="Code.Unavailable"/> or <see cref="Code.SettlementDelayed"/>, which both wait for the database. Otherwise <see cref="Code.Ok"/>.</summary>
        public Code Delay { get; private set; }

        /// <summary>Play is over, but the results wait for the database. They are not lost, and <see cref="IsOver"/> follows once they are stored.</summary>
        public bool IsEndDelayed { get; private set; }

        /// <summary>The time to which the match was restored, losing any later moves; null if it was not, or the player had moved again before opening it.</summary>
        public DateTimeOffset? RestoredAt { get; private set; }

        /// <summary>The round has ended, or it continues without this player, who has resigned or was removed from an open table.</summary>
        public bool IsOver { get; private set; }

        /// <summary>Why the round ended.</summary>
        public Ending Ending { get; private set; }

        /// <summary>The hand that has just ended, or the last of the round, was drawn by agreement.</summary>
        public bool IsDrawn { get; private set; }

        /// <summary>The round was voided because a player aborted it or never moved.</summary>
        public bool IsAborted { get; private set; }

        /// <summary>The seats that have lost on time, whatever the ending.</summary>
        public IReadOnlyList<int> LostOnTime { get; private set; } = Array.Empty<int>();

        /// <summary>By seat, once the round has ended. It is empty at a table from below cluster level 15.</summary>
        public IReadOnlyList<SeatResult> SeatResults { get; private set; } = Array.Empty<SeatResult>();

        /// <summary>The round has ended and changes no rating. Rooms, open tables and untimed tables are unrated in any case.</summary>
        public bool IsUnrated { get; private set; }

        /// <summary>Why the round was voided, as plain text; may be empty.</summary>
        public string Reason { get; private set; } = "";

        /// <summary>The final places by seat, where 1 is best; empty unless the round has a result.</summary>
        public IReadOnlyList<int> Places { get; private set; } = Array.Empty<int>();

        /// <summary>The game's final public view, if it has one. A protobuf game's is a base64 string.</summary>
        public JsonValue FinalView { get; private set; } = JsonValue.Null;

        internal bool IsReleased { get; private set; }

        /// <summary>A Seating has arrived, so the stream alone decides the seat.</summary>
        internal bool HasSeating { get; private set; }

        /// <summary>The last hand to whose seed the table has committed.</summary>
        internal int Committed { get; private set; }

        internal Table FromSnapshot(JsonValue view, double at)
        {
            var table = new Table(Id, clock);
            table.Load(view, at);
            return table;
        }

        internal Table After(JsonValue tableEvent, int seat, ulong number, double at)
        {
            var table = (Table)MemberwiseClone();
            table.Seat = seat;
            foreach (var member in tableEvent.Members)
            {
                if (!member.Value.IsNull || member.Key == "game") table.Apply(member.Key, member.Value, number, at);
            }
            table.Turn = tableEvent["turn"].IfSet(turn => table.ReadTurn(turn, at)) ?? table.Turn;
            return table;
        }

        private void Load(JsonValue view, double at)
        {
            Open(view["opened"]);
            (Seat, Hand, Committed) = (view["seat"].AsInt32(), view["hand"].AsInt32(), view["committed"]["hand"].AsInt32());
            (Delay, IsEndDelayed) = (view["delayed"]["code"].Code(), view["endDelayed"].AsBool());
            (IsPaused, RestoredAt) = (view["paused"].AsBool(), view["restoredUnixMs"].Time());
            if (view["seating"] is { IsNull: false } seating) ReadSeating(seating);
            foreach (var status in view["statuses"].Items) ReadStatus(status);
            (DrawOffer, IsDrawn) = (view["drawOffer"]["seats"].Ints(), view["drawn"].AsBool());
            Previous = view["previous"].IfSet(previous => new PreviousHand(previous["ended"], previous["view"].Payload(json), json));
            for (int i = 0; i < Seats.Count; i++)
            {
                bool Flag(string name) => view[name].Items.ElementAtOrDefault(i)?.AsBool() ?? false;
                (Seats[i].IsConnected, Seats[i].IsAutoPlaying, Seats[i].HasResigned) = (Flag("here"), Flag("autoPlay"), Flag("resigned"));
            }
            ReadTotals(view);
            if (json) View = view["game"].Payload(json);
            Prompt = view["prompt"].IfSet(open => ReadPrompt(open["prompt"], open["number"].AsUInt64(), at));
            Turn = view["turn"].IfSet(turn => ReadTurn(turn, at));
            if (view["roundEnded"].AsBool()) End(view, view["finalView"]);
            if (view["released"].AsBool()) IsOver = IsReleased = true;
            UnseatedReason = view["release"]["reason"].AsString();
        }

        private void Apply(string kind, JsonValue body, ulong number, double at)
        {
            switch (kind)
            {
                case "opened":
                    Open(body);
                    break;
                case "committed":
                    Committed = body["hand"].AsInt32();
                    break;
                case "handStarted":
                    (Hand, Prompt, IsDrawn, Delay) = (body["hand"].AsInt32(), null, false, Code.Ok);
                    Previous = Match == 0 ? null : lastHand.IfSet(ended => new PreviousHand(ended, View, json));
                    break;
                case "seating":
                    ReadSeating(body);
                    break;
                case "seatStatus":
                    ReadStatus(body);
                    break;
                case "drawOffer":
                    DrawOffer = body["seats"].Ints();
                    break;
                case "game" when json: // its prompts stay open across views
                    View = body.Payload(json);
                    break;
                case "game":
                    if (Prompt != null) Previous = null;
                    (Prompt, Turn) = (null, null);
                    break;
                case "prompt":
                    Prompt = ReadPrompt(body, number, at);
                    break;
                case "closed" when body["prompt"].AsUInt64() == Prompt?.Number:
                    (Prompt, Previous) = (null, null);
                    break;
                case "prolonged" when body["prompt"].AsUInt64() == Prompt?.Number:
                    Prompt = Prompt!.With(ReadTime(body, at));
                    break;
                case "prolonged" when body["prompt"].AsUInt64() == 0 && Turn != null:
                    Turn = new Turn(Turn.Seats, ReadTime(body, at), Turn.Clocks, Turn.Phase, Turn.Reconnecting);
                    break;
                case "delayed":
                    Delay = body["code"].Code();
                    break;
                case "endDelayed":
                    IsEndDelayed = true;
                    break;
                case "paused":
                    IsPaused = !body["over"].AsBool();
                    (Prompt, Turn) = (Prompt?.With(Prompt.Time?.Pause(IsPaused, at)), Turn?.Pause(IsPaused, at));
                    break;
                case "seatChanged":
                    Change(body).IsConnected = body["here"].AsBool();
                    if (!body["here"].AsBool()) Turn = Turn?.EndCredit(body["seat"].AsInt32()); // a credit that runs out brings no new turn
                    break;
                case "autoPlay":
                    Change(body).IsAutoPlaying = body["on"].AsBool();
                    break;
                case "resigned":
                    Change(body).HasResigned = true;
                    if (body["seat"].AsInt32() == Seat) Prompt = null;
                    break;
                case "handEnded":
                    ReadTotals(body);
                    (Prompt, Turn, Previous) = (null, null, null);
                    (lastHand, IsDrawn, DrawOffer) = (body, body["drawn"].AsBool(), Array.Empty<int>());
                    break;
                case "roundEnded":
                    ReadTotals(body);
                    End(body, body["view"]);
                    break;
                case "released":
                    (IsOver, IsReleased, Prompt) = (true, true, null);
                    (UnseatedReason, IsMoveOffered) = (body["reason"].AsString(), false);
                    break;
            }
        }

        private void Open(JsonValue opened)
        {
            (Game, Match, Hands) = (opened["game"].AsString(), opened["match"].AsUInt64(), opened["hands"].AsInt32());
            (json, Rules) = (opened["json"].AsBool(), opened["rules"]);
            Seats = opened["seats"].Each(seat => new SeatInfo(seat));
            Totals = new long[Seats.Count];
            (Chairs, IsOpenEnded) = (opened["chairs"].AsInt32(), opened["openEnded"].AsBool());
            (AllowsDraws, AllowsAborts) = (opened["drawOffers"].AsBool(), opened["aborts"].AsBool());
        }

        private void ReadSeating(JsonValue seating)
        {
            var seats = seating["seats"].Each(seat => new SeatInfo(seat));
            bool reseated = seating["reseated"].AsBool();
            if (reseated || !HasSeating) Seats = seats;
            if (reseated) (View, Prompt, Turn, DrawOffer) = (JsonValue.Null, null, null, Array.Empty<int>());
            (Seat, HasSeating) = (seating["seat"].IsNull ? Watching : seating["seat"].AsInt32(), true);
            (Totals, HasTooFew) = (seating["totals"].Longs(), seating["tooFew"].AsBool());
            IsMoveOffered = seating["moveOffered"].AsBool();
            Bystanders = seating["bystanders"].Each(bystander => new Bystander(bystander));
        }

        private void ReadStatus(JsonValue status)
        {
            var seat = Change(status);
            (seat.IsFinished, seat.HasLeft) = (status["finished"].AsBool(), status["left"].AsBool());
            (seat.SitsOut, seat.HasMoved) = (status["sitsOut"].AsBool(), status["moved"].AsBool());
            if (seat.HasLeft && status["seat"].AsInt32() == Seat) Prompt = null;
        }

        private void End(JsonValue result, JsonValue view)
        {
            (IsOver, Prompt, Turn, Previous, Delay, IsEndDelayed) = (true, null, null, null, Code.Ok, false);
            (IsDrawn, IsAborted, DrawOffer) = (result["drawn"].AsBool(), result["aborted"].AsBool(), Array.Empty<int>());
            (LostOnTime, IsUnrated) = (result["lostOnTime"].Ints(), result["unrated"].AsBool());
            SeatResults = result["seatResults"].Items.Select(seat => new SeatResult(seat)).ToArray();
            Ending = result["voided"].AsBool() ? Ending.Voided : result["ending"].Enum(Ending.Unspecified, "ENDING");
            (Reason, FinalView, Places) = (result["reason"].AsString(), view.Payload(json), result["places"].Ints());
            if (Places.Count == 0 && Ending != Ending.Voided) Places = Totals.Select(own => 1 + Totals.Count(other => other > own)).ToArray();
        }

        private void ReadTotals(JsonValue message)
        {
            if (message["totals"].Items.Count > 0) Totals = message["totals"].Longs();
        }

        /// <summary>Replaces the seat that a message names with a copy, and returns that.</summary>
        private SeatInfo Change(JsonValue message)
        {
            int index = message["seat"].AsInt32();
            var seats = Seats.ToArray();
            if (index < 0 || index >= seats.Length) throw new FormatException("the table has no such seat");
            Seats = seats;
            return seats[index] = seats[index].Copy();
        }

        private Prompt ReadPrompt(JsonValue prompt, ulong number, double at) =>
            new Prompt(Id, number, prompt["game"].Payload(json), prompt["optional"].AsBool(), ReadTime(prompt, at));

        private Turn ReadTurn(JsonValue turn, double at) => new Turn(
            turn["seats"].Ints(),
            ReadTime(turn, at),
            turn["clocks"].Each(seat => new Countdown(clock, seat["limitMs"].Ms(), seat["reserveMs"].Ms(), at, seat["running"].AsBool(), IsPaused)),
            Start(turn["phaseMs"].Ms(), 0, at),
            turn["reconnecting"].Ints());

        private Countdown? ReadTime(JsonValue message, double at) => Start(message["limitMs"].Ms(), message["reserveMs"].Ms(), at);

        private Countdown? Start(double limit, double reserve, double at) => limit + reserve > 0 ? new Countdown(clock, limit, reserve, at, true, IsPaused) : null;
    }
}
