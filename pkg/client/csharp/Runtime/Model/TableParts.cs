#nullable enable
using System.Collections.Generic;

namespace Teahouse
{
    /// <summary>Why a round ended.</summary>
    public enum Ending
    {
        /// <summary>The round is open, or the table does not say.</summary>
        Unspecified,
        /// <summary>It was played to its end.</summary>
        Played,
        /// <summary>A seat ran out of time.</summary>
        Timeout,
        /// <summary>A seat resigned.</summary>
        Resignation,
        /// <summary>It was aborted.</summary>
        Voided,
    }

    /// <summary>A request for the player to move.</summary>
    public sealed class Prompt
    {
        internal Prompt(ulong table, ulong number, JsonValue game, bool optional, Countdown? time)
        {
            (TableId, Number, Game, IsOptional, Time) = (table, number, game, optional, time);
            Moves = (game.Kind == JsonKind.Map ? game["moves"] : JsonValue.Null).Items;
        }

        /// <summary>The table that asks.</summary>
        public ulong TableId { get; }

        /// <summary>Identifies the prompt at its table.</summary>
        public ulong Number { get; }

        /// <summary>The legal moves, if the game lists them.</summary>
        public IReadOnlyList<JsonValue> Moves { get; }

        /// <summary>The game's whole prompt. A protobuf game's is a base64 string.</summary>
        public JsonValue Game { get; }

        /// <summary>The player may move but need not.</summary>
        public bool IsOptional { get; }

        /// <summary>The time to answer; null without a limit.</summary>
        public Countdown? Time { get; }

        internal Prompt With(Countdown? time) => new Prompt(TableId, Number, Game, IsOptional, time);
    }

    /// <summary>The player or bot in a seat.</summary>
    public sealed class SeatInfo
    {
        internal SeatInfo(JsonValue seat)
        {
            (Player, Name, Rating, Team) = (seat["player"].AsUInt64(), seat["name"].AsString(), seat["rating"].AsInt64(), seat["team"].AsInt32());
            (Chair, IsConnected) = (seat["chair"].AsInt32(), Player == 0);
        }

        /// <summary>The player's id; 0 for a bot.</summary>
        public ulong Player { get; }

        /// <summary>The name, as plain text.</summary>
        public string Name { get; }

        /// <summary>The rating; 0 if unknown.</summary>
        public long Rating { get; }

        /// <summary>The team, from 1; 0 if the game has none.</summary>
        public int Team { get; }

        /// <summary>At an open table: a position from 1, which the player keeps while the seats are renumbered.</summary>
        public int Chair { get; }

        /// <summary>At a <see cref="Table"/>: whether the player is connected.</summary>
        public bool IsConnected { get; internal set; }

        /// <summary>At a <see cref="Table"/>: whether a bot moves for the player.</summary>
        public bool IsAutoPlaying { get; internal set; }

        /// <summary>At a <see cref="Table"/>: whether the player has resigned.</summary>
        public bool HasResigned { get; internal set; }

        /// <summary>At a <see cref="Table"/>: the rules need the seat no longer, so its player can leave and keeps the place.</summary>
        public bool IsFinished { get; internal set; }

        /// <summary>At a <see cref="Table"/>: the player has left a finished seat or an open table.</summary>
        public bool HasLeft { get; internal set; }

        /// <summary>At an open table: the player is not dealt into the next hand.</summary>
        public bool SitsOut { get; internal set; }

        /// <summary>With <see cref="Table.AllowsAborts"/>: the seat can no longer abort the round.</summary>
        public bool HasMoved { get; internal set; }

        internal SeatInfo Copy() => (SeatInfo)MemberwiseClone();
    }

    /// <summary>A player at an open table who watches the current hand.</summary>
    public sealed class Bystander
    {
        internal Bystander(JsonValue bystander)
        {
            var info = bystander["info"];
            (Player, Name, Chair) = (info["player"].AsUInt64(), info["name"].AsString(), info["chair"].AsInt32());
            (Total, SitsOut) = (bystander["total"].AsInt64(), bystander["sitsOut"].AsBool());
        }

        /// <summary>The player's id.</summary>
        public ulong Player { get; }

        /// <summary>The name, as plain text.</summary>
        public string Name { get; }

        /// <summary>As <see cref="SeatInfo.Chair"/>.</summary>
        public int Chair { get; }

        /// <summary>The player's score so far.</summary>
        public long Total { get; }

        /// <summary>The player is not dealt into the next hand.</summary>
        public bool SitsOut { get; }
    }

    /// <summary>How a seat's player took part in a round.</summary>
    public sealed class SeatResult
    {
        internal SeatResult(JsonValue result)
        {
            (HasResigned, HasForfeited) = (result["resigned"].AsBool(), result["forfeited"].AsBool());
            (Moves, AutoMoves) = (result["moves"].AsInt32(), result["autoMoves"].AsInt32());
            var rating = result["rating"];
            if (!rating.IsNull) Rating = (rating["before"].AsInt64(), rating["after"].AsInt64());
        }

        /// <summary>The player has resigned, also by missing a deadline.</summary>
        public bool HasResigned { get; }

        /// <summary>The player has forfeited or left for good, and is rated as after a resignation.</summary>
        public bool HasForfeited { get; }

        /// <summary>The prompts that the player has answered, without secret ones.</summary>
        public int Moves { get; }

        /// <summary>The prompts that auto-play or a timeout has answered for the player.</summary>
        public int AutoMoves { get; }

        /// <summary>The player's rating, or null if the round is unrated.</summary>
        public (long Before, long After)? Rating { get; }
    }

    /// <summary>The end of the hand before the current one.</summary>
    public sealed class PreviousHand
    {
        internal PreviousHand(JsonValue ended, JsonValue view, bool json)
        {
            (Hand, Scores, IsDrawn) = (ended["hand"].AsInt32(), ended["scores"].Longs(), ended["drawn"].AsBool());
            (Summary, View) = (ended["game"].Payload(json), view);
        }

        /// <summary>The hand's number, from 1.</summary>
        public int Hand { get; }

        /// <summary>Its scores, by seat.</summary>
        public IReadOnlyList<long> Scores { get; }

        /// <summary>The players agreed to a draw.</summary>
        public bool IsDrawn { get; }

        /// <summary>The game's summary, or JSON null. A protobuf game's is a base64 string.</summary>
        public JsonValue Summary { get; }

        /// <summary>The game's last view, or JSON null. A protobuf game's is a base64 string, and comes only with a snapshot.</summary>
        public JsonValue View { get; }
    }

    /// <summary>One event of a table's stream, or a snapshot that replaces all earlier state.</summary>
    public sealed class TableEvent
    {
        internal TableEvent(Table table, ulong number, bool snapshot, JsonValue payload) => (Table, Number, IsSnapshot, Payload) = (table, number, snapshot, payload);

        /// <summary>The table after this event.</summary>
        public Table Table { get; }

        /// <summary>The position in the seat's stream, from 1.</summary>
        public ulong Number { get; }

        /// <summary>Whether this is a snapshot.</summary>
        public bool IsSnapshot { get; }

        /// <summary>The protocol's TableEvent, or for a snapshot its TableView.</summary>
        public JsonValue Payload { get; }
    }
}
