#nullable enable
using System.Collections.Generic;

namespace Teahouse
{
    /// <summary>A choice of queue. What is left at its default is the queue's first.</summary>
    public sealed class QueueRequest
    {
        /// <summary>Chooses the queue with this name.</summary>
        public QueueRequest(string queue) => Queue = queue;

        /// <summary>The queue's name.</summary>
        public string Queue { get; }

        /// <summary>One of <see cref="QueueInfo.Modes"/>.</summary>
        public string Mode { get; set; } = "";

        /// <summary>One of <see cref="QueueInfo.Stakes"/>. Correspondence matches have no stakes.</summary>
        public int Stake { get; set; }

        /// <summary>One of <see cref="QueueInfo.Hands"/>.</summary>
        public int Hands { get; set; }

        /// <summary>Chooses the queue with this name.</summary>
        public static implicit operator QueueRequest(string queue) => new QueueRequest(queue);

        internal JsonValue ToJson() => JsonValue.Map(("queue", Queue), ("mode", Mode), ("stake", Stake), ("hands", Hands));
    }

    /// <summary>The servers have no capacity for the player's table yet. The ticket keeps its place.</summary>
    public sealed class CapacityWait
    {
        internal CapacityWait(JsonValue progress) => (Ticket, Place) = (progress["ticket"].AsUInt64(), progress["place"].AsInt32());

        /// <summary>The place in line, from 1.</summary>
        public int Place { get; }

        internal ulong Ticket { get; }
    }

    /// <summary>A matchmaking queue.</summary>
    public sealed class QueueInfo
    {
        internal QueueInfo(JsonValue queue, bool correspondence)
        {
            (Name, IsCorrespondence, Raw) = (queue["name"].AsString(), correspondence, queue);
            (Modes, Stakes, Hands) = (queue["modes"].Each(mode => new ModeInfo(mode)), queue["stakes"].Ints(), queue["hands"].Ints());
            (IsRated, AllowsRatedChallenges) = (queue["rated"].AsBool(), queue["ratedChallenges"].AsBool());
        }

        /// <summary>The queue's name.</summary>
        public string Name { get; }

        /// <summary>Enter this queue with <see cref="TeahouseClient.JoinMatchAsync"/>.</summary>
        public bool IsCorrespondence { get; }

        /// <summary>Its rounds change ratings, except at open tables.</summary>
        public bool IsRated { get; }

        /// <summary>A challenge that names this correspondence queue can be rated.</summary>
        public bool AllowsRatedChallenges { get; }

        /// <summary>Its modes.</summary>
        public IReadOnlyList<ModeInfo> Modes { get; }

        /// <summary>Its stakes.</summary>
        public IReadOnlyList<int> Stakes { get; }

        /// <summary>The numbers of hands that a round can have.</summary>
        public IReadOnlyList<int> Hands { get; }

        /// <summary>The protocol's whole QueueInfo.</summary>
        public JsonValue Raw { get; }
    }

    /// <summary>A game and its rules in a queue.</summary>
    public sealed class ModeInfo
    {
        internal ModeInfo(JsonValue mode)
        {
            (Name, Game, Seats, Waiting, Raw) = (mode["name"].AsString(), mode["game"].AsString(), mode["seats"].AsInt32(), mode["waiting"].AsInt32(), mode);
            (HasOpenSeats, IsOpenEnded) = (mode["openSeats"].AsBool(), mode["openEnded"].AsBool());
        }

        /// <summary>The mode's name.</summary>
        public string Name { get; }

        /// <summary>The game's name.</summary>
        public string Game { get; }

        /// <summary>The most seats at a table.</summary>
        public int Seats { get; }

        /// <summary>Its tables are open: players come and go between hands.</summary>
        public bool HasOpenSeats { get; }

        /// <summary>The rules or the players end a round. Leave <see cref="QueueRequest.Hands"/> at 0.</summary>
        public bool IsOpenEnded { get; }

        /// <summary>The number of waiting players.</summary>
        public int Waiting { get; }

        /// <summary>The protocol's whole ModeInfo.</summary>
        public JsonValue Raw { get; }
    }
}
