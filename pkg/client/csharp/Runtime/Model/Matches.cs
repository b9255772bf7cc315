#nullable enable
using System;
using System.Collections.Generic;

namespace Teahouse
{
    /// <summary>The state of a correspondence match.</summary>
    public enum MatchState
    {
        /// <summary>A state that this library does not know.</summary>
        Unspecified,
        /// <summary>It is being played.</summary>
        Open,
        /// <summary>The game's script is failing, and no clock runs.</summary>
        Paused,
        /// <summary>Its table is starting or has no leader. Only the id is known.</summary>
        Unreachable,
        /// <summary>It has a result.</summary>
        Finished,
    }

    /// <summary>What has happened to a correspondence match or ticket.</summary>
    public enum MatchChangeKind
    {
        /// <summary>A change that this library does not know.</summary>
        Unspecified,
        /// <summary>The match was created, or restored at another table.</summary>
        Started,
        /// <summary>The player has a new prompt.</summary>
        YourTurn,
        /// <summary>The result is in the list.</summary>
        Finished,
        /// <summary>The ticket has ended without a match.</summary>
        Unqueued,
    }

    /// <summary>Why a player has no further part in a match, which the others may continue.</summary>
    public enum OutReason
    {
        /// <summary>The player is not out, or this library does not know the reason.</summary>
        None,
        /// <summary>The player has resigned.</summary>
        Resigned,
        /// <summary>The player has missed a deadline.</summary>
        Timeout,
        /// <summary>The rules need the seat no longer.</summary>
        Finished,
    }

    /// <summary>News about a correspondence match. It may be lost; the list is authoritative.</summary>
    public sealed class MatchChange
    {
        internal MatchChange(JsonValue change)
        {
            (Kind, Match, Table) = (change["kind"].Enum(MatchChangeKind.Unspecified), change["id"].AsUInt64(), change["table"].AsUInt64());
            (Deadline, Ticket, Code) = (change["deadlineUnixMs"].Time(), change["ticket"].AsUInt64(), change["code"].Code());
        }

        /// <summary>What has happened.</summary>
        public MatchChangeKind Kind { get; }

        /// <summary>The match's id.</summary>
        public ulong Match { get; }

        /// <summary>When the player's turn ends.</summary>
        public DateTimeOffset? Deadline { get; }

        /// <summary>The ticket that has matched or ended, or 0.</summary>
        public ulong Ticket { get; }

        /// <summary>Why the ticket has ended.</summary>
        public Code Code { get; }

        internal ulong Table { get; }
    }

    /// <summary>A player's correspondence matches, tickets and challenges.</summary>
    public sealed class MatchList
    {
        internal MatchList(JsonValue list)
        {
            (Matches, Tickets) = (list["matches"].Each(match => new MatchInfo(match)), list["tickets"].Each(ticket => new MatchTicket(ticket)));
            (Challenges, ResultsUnavailable) = (list["challenges"].Each(challenge => new Challenge(challenge)), list["resultsUnavailable"].AsBool());
            EndedChallenges = list["endedChallenges"].Each(challenge => new Challenge(challenge));
        }

        /// <summary>The player's turns by deadline, then the other open matches, then the unseen results.</summary>
        public IReadOnlyList<MatchInfo> Matches { get; }

        /// <summary>The waiting tickets.</summary>
        public IReadOnlyList<MatchTicket> Tickets { get; }

        /// <summary>The challenges that wait, newest first.</summary>
        public IReadOnlyList<Challenge> Challenges { get; }

        /// <summary>Those that have expired or that another player has ended, newest first, until they are dismissed.</summary>
        public IReadOnlyList<Challenge> EndedChallenges { get; }

        /// <summary>The database did not answer, so finished matches are missing.</summary>
        public bool ResultsUnavailable { get; }
    }

    /// <summary>An entry of the player's list of correspondence matches.</summary>
    public sealed class MatchInfo
    {
        internal MatchInfo(JsonValue match)
        {
            (Id, Table, State, Game) = (match["id"].AsUInt64(), match["table"].AsUInt64(), match["state"].Enum(MatchState.Unspecified), match["game"].AsString());
            (Seats, Seat, Places) = (match["seats"].Each(seat => new SeatInfo(seat)), match["seat"].AsInt32(), match["places"].Ints());
            (IsYourTurn, Deadline, Raw) = (match["yourTurn"].AsBool(), match["deadlineUnixMs"].Time(), match);
            (Totals, IsDrawn, IsAborted) = (match["totals"].Longs(), match["drawn"].AsBool(), match["aborted"].AsBool());
            LostOnTime = match["lostOnTime"].Ints();
            (IsRated, RatingChange) = (match["rated"].AsBool(), match["ratingChange"].IsNull ? (long?)null : match["ratingChange"].AsInt64());
            (Unread, Out, IsDrawOffered) = (match["unread"].AsInt32(), match["out"].Enum(OutReason.None, "OUT"), match["drawOffered"].AsBool());
        }

        /// <summary>The match's id, which never changes.</summary>
        public ulong Id { get; }

        /// <summary>Its state.</summary>
        public MatchState State { get; }

        /// <summary>The game's name.</summary>
        public string Game { get; }

        /// <summary>All seats.</summary>
        public IReadOnlyList<SeatInfo> Seats { get; }

        /// <summary>The player's own seat.</summary>
        public int Seat { get; }

        /// <summary>The player has a prompt that times out.</summary>
        public bool IsYourTurn { get; }

        /// <summary>When the player's turn ends, or else the public turn.</summary>
        public DateTimeOffset? Deadline { get; }

        /// <summary>The places of a finished match by seat, where 1 is best; empty if it was voided.</summary>
        public IReadOnlyList<int> Places { get; }

        /// <summary>The scores so far, by seat.</summary>
        public IReadOnlyList<long> Totals { get; }

        /// <summary>The last hand of a finished match was drawn by agreement.</summary>
        public bool IsDrawn { get; }

        /// <summary>The match was voided because a player aborted it or never moved.</summary>
        public bool IsAborted { get; }

        /// <summary>The seats that have lost on time, whatever the ending.</summary>
        public IReadOnlyList<int> LostOnTime { get; }

        /// <summary>The match changes ratings.</summary>
        public bool IsRated { get; }

        /// <summary>The change of the player's rating in a finished match; null if it was unrated, or is not known.</summary>
        public long? RatingChange { get; }

        /// <summary>The number of chat messages that the player has not read.</summary>
        public int Unread { get; }

        /// <summary>Why the player has no further part in the match.</summary>
        public OutReason Out { get; }

        /// <summary>A draw offer waits for the player's answer.</summary>
        public bool IsDrawOffered { get; }

        /// <summary>The protocol's whole Match.</summary>
        public JsonValue Raw { get; }

        internal ulong Table { get; }
    }

    /// <summary>A place in a correspondence queue.</summary>
    public sealed class MatchTicket
    {
        internal MatchTicket(JsonValue ticket) =>
            (Id, Queue, Mode, Waited) = (ticket["ticket"].AsUInt64(), ticket["queue"].AsString(), ticket["mode"].AsString(), ticket["waitedMs"].Span());

        /// <summary>The ticket's id.</summary>
        public ulong Id { get; }

        /// <summary>The queue's name.</summary>
        public string Queue { get; }

        /// <summary>The mode's name.</summary>
        public string Mode { get; }

        /// <summary>How long it has waited.</summary>
        public TimeSpan Waited { get; }
    }
}
