#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;

namespace Teahouse
{
    /// <summary>The state of a challenge.</summary>
    public enum ChallengeState
    {
        /// <summary>A state that this library does not know.</summary>
        Unspecified,
        /// <summary>A seat has yet to accept.</summary>
        Waiting,
        /// <summary>All seats have accepted.</summary>
        Started,
        /// <summary>It was declined or withdrawn, or has expired.</summary>
        Ended,
    }

    /// <summary>What has happened to a challenge.</summary>
    public enum ChallengeChangeKind
    {
        /// <summary>A change that this library does not know.</summary>
        Unspecified,
        /// <summary>The player is challenged.</summary>
        Received,
        /// <summary>A seat has accepted. After the last one, <see cref="TeahouseClient.MatchChanged"/> announces the match.</summary>
        Accepted,
        /// <summary>A player has declined.</summary>
        Declined,
        /// <summary>The challenger has withdrawn it.</summary>
        Withdrawn,
        /// <summary>It has waited too long.</summary>
        Expired,
    }

    /// <summary>A challenge to send. It needs at least one opponent.</summary>
    public sealed class ChallengeRequest
    {
        /// <summary>Takes the game, its rules and times as for a private room, or from the correspondence queue in <see cref="RoomSettings.Queue"/>.</summary>
        public ChallengeRequest(RoomSettings settings) => Settings = settings ?? throw new ArgumentNullException(nameof(settings));

        /// <summary>What is played.</summary>
        public RoomSettings Settings { get; }

        /// <summary>Opponents by id.</summary>
        public IList<ulong> Players { get; } = new List<ulong>();

        /// <summary>Opponents by the name of their account.</summary>
        public IList<string> Names { get; } = new List<string>();

        /// <summary>The number of further opponents, who accept with <see cref="Challenge.Link"/>.</summary>
        public int LinkSeats { get; set; }

        /// <summary>Needs accounts, and a queue with <see cref="QueueInfo.AllowsRatedChallenges"/>.</summary>
        public bool Rated { get; set; }

        internal JsonValue ToJson() => JsonValue.Map(
            ("players", JsonValue.List(Players.Select(Wire.Id).ToArray())), ("names", JsonValue.List(Names.Select(name => (JsonValue)name).ToArray())),
            ("linkSeats", LinkSeats), ("play", Settings.ToJson(challenge: true)), ("rated", Rated));
    }

    /// <summary>A proposed correspondence match.</summary>
    public sealed class Challenge
    {
        internal Challenge(JsonValue challenge)
        {
            (Id, State, Seats) = (challenge["id"].AsUInt64(), challenge["state"].Enum(ChallengeState.Unspecified), challenge["seats"].Each(seat => new ChallengeSeat(seat)));
            (Settings, IsRated, Link) = (challenge["play"], challenge["rated"].AsBool(), challenge["link"].AsString());
            (Expires, Rematch, Match) = (challenge["expiresUnixMs"].Time(), challenge["rematch"].AsUInt64(), challenge["match"].AsUInt64());
            (Outcome, EndedBy) = (challenge["outcome"].Enum(ChallengeChangeKind.Unspecified), challenge["endedBy"].AsUInt64());
        }

        /// <summary>The challenge's id.</summary>
        public ulong Id { get; }

        /// <summary>Its state.</summary>
        public ChallengeState State { get; }

        /// <summary>All seats. The challenger's comes first, and the match draws its own order.</summary>
        public IReadOnlyList<ChallengeSeat> Seats { get; }

        /// <summary>The protocol's RoomPlay, with the game, its complete rules and the times.</summary>
        public JsonValue Settings { get; }

        /// <summary>The match will change ratings.</summary>
        public bool IsRated { get; }

        /// <summary>The secret with which a player takes a free seat. It is empty except for the challenger.</summary>
        public string Link { get; }

        /// <summary>When it stops waiting.</summary>
        public DateTimeOffset? Expires { get; }

        /// <summary>The id of the match that it repeats, or 0.</summary>
        public ulong Rematch { get; }

        /// <summary>The id of the match that it has started; 0 until that is known.</summary>
        public ulong Match { get; }

        /// <summary>How it has ended: declined, withdrawn or expired.</summary>
        public ChallengeChangeKind Outcome { get; }

        /// <summary>The player who has declined or withdrawn it; 0 if none has.</summary>
        public ulong EndedBy { get; }
    }

    /// <summary>A seat in a challenge.</summary>
    public sealed class ChallengeSeat
    {
        internal ChallengeSeat(JsonValue seat) =>
            (Player, Name, HasAccepted, Rating) = (seat["player"].AsUInt64(), seat["name"].AsString(), seat["accepted"].AsBool(), seat["rating"].AsInt64());

        /// <summary>The player's id; 0 if the seat is free for a player with the link.</summary>
        public ulong Player { get; }

        /// <summary>The name, as plain text.</summary>
        public string Name { get; }

        /// <summary>The player has accepted.</summary>
        public bool HasAccepted { get; }

        /// <summary>The rating; 0 if unknown.</summary>
        public long Rating { get; }
    }

    /// <summary>News about a challenge.</summary>
    public sealed class ChallengeChange
    {
        internal ChallengeChange(JsonValue change)
        {
            (Kind, Challenge, Title) = (change["kind"].Enum(ChallengeChangeKind.Unspecified), change["id"].AsUInt64(), change["title"].AsString());
            (Player, Name) = (change["by"]["player"].AsUInt64(), change["by"]["name"].AsString());
        }

        /// <summary>What has happened.</summary>
        public ChallengeChangeKind Kind { get; }

        /// <summary>The challenge's id.</summary>
        public ulong Challenge { get; }

        /// <summary>The game's name for players.</summary>
        public string Title { get; }

        /// <summary>The player who has caused the change; 0 if the challenge has expired.</summary>
        public ulong Player { get; }

        /// <summary>That player's name, as plain text.</summary>
        public string Name { get; }
    }
}
