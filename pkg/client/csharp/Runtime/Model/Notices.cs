#nullable enable
using System;
using System.Collections.Generic;

namespace Teahouse
{
    /// <summary>The end of a round that the player has left with a finished seat.</summary>
    public sealed class RoundResult
    {
        internal RoundResult(JsonValue result)
        {
            (Table, Game, Seat, IsVoided) = (result["table"].AsUInt64(), result["game"].AsString(), result["seat"].AsInt32(), result["voided"].AsBool());
            (Seats, Totals, Places) = (result["seats"].Each(seat => new SeatInfo(seat)), result["totals"].Longs(), result["places"].Ints());
        }

        /// <summary>The table's id.</summary>
        public ulong Table { get; }

        /// <summary>The game's name.</summary>
        public string Game { get; }

        /// <summary>All seats.</summary>
        public IReadOnlyList<SeatInfo> Seats { get; }

        /// <summary>The player's own seat.</summary>
        public int Seat { get; }

        /// <summary>The final scores, by seat.</summary>
        public IReadOnlyList<long> Totals { get; }

        /// <summary>The places by seat, where 1 is best; empty if the round was voided.</summary>
        public IReadOnlyList<int> Places { get; }

        /// <summary>The round has no result.</summary>
        public bool IsVoided { get; }
    }

    /// <summary>A player of the last table asks for a rematch.</summary>
    public sealed class RematchOffer
    {
        internal RematchOffer(JsonValue offer) => (Table, Player, Name) = (offer["table"].AsUInt64(), offer["by"]["player"].AsUInt64(), offer["by"]["name"].AsString());

        /// <summary>The table's id, for <see cref="TeahouseClient.RematchAsync"/>.</summary>
        public ulong Table { get; }

        /// <summary>The player who asks.</summary>
        public ulong Player { get; }

        /// <summary>That player's name, as plain text.</summary>
        public string Name { get; }
    }

    /// <summary>A chat message in a correspondence match, or the end of the player's part in one that continues.</summary>
    public sealed class MatchNews
    {
        internal MatchNews(JsonValue news)
        {
            (Match, Message, Out) = (news["id"].AsUInt64(), news["said"].IfSet(line => new ChatMessage(line)), news["out"].Enum(OutReason.None, "OUT"));
            IsDrawOffered = news["drawOffered"].AsBool();
        }

        /// <summary>A draw offer waits for the player's answer.</summary>
        public bool IsDrawOffered { get; }

        /// <summary>The match's id.</summary>
        public ulong Match { get; }

        /// <summary>The message, or null.</summary>
        public ChatMessage? Message { get; }

        /// <summary>Why the player is out.</summary>
        public OutReason Out { get; }
    }

    /// <summary>A chat message.</summary>
    public sealed class ChatMessage
    {
        internal ChatMessage(JsonValue line)
        {
            (Number, Player, Name) = (line["number"].AsUInt64(), line["player"].AsUInt64(), line["name"].AsString());
            (Text, Time, Raw) = (line["text"].AsString(), line["timeMs"].Time(), line);
        }

        /// <summary>The position in its conversation.</summary>
        public ulong Number { get; }

        /// <summary>The sender's id.</summary>
        public ulong Player { get; }

        /// <summary>The sender's name, as plain text.</summary>
        public string Name { get; }

        /// <summary>Plain text, which must not be shown as markup. It is empty for an emote.</summary>
        public string Text { get; }

        /// <summary>When it was sent.</summary>
        public DateTimeOffset? Time { get; }

        /// <summary>The protocol's whole ChatLine.</summary>
        public JsonValue Raw { get; }
    }
}
