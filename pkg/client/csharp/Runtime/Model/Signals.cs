#nullable enable

namespace Teahouse
{
    /// <summary>A message from a seat of the table that is no move.</summary>
    public sealed class Signal
    {
        internal Signal(JsonValue body)
        {
            (Seat, Value, Clears) = (body["seat"].AsInt32(), body["value"], body["clear"].AsBool());
            IsKept = body["number"].AsUInt64() != 0;
        }

        /// <summary>The sender's seat.</summary>
        public int Seat { get; }

        /// <summary>What the sender has passed to <see cref="TeahouseClient.SignalAsync"/>. Validate it: the rules never see it.</summary>
        public JsonValue Value { get; }

        /// <summary>It lasts until <see cref="TeahouseClient.SignalsCleared"/> names its seat.</summary>
        public bool IsKept { get; }

        internal bool Clears { get; }
    }

    /// <summary>Why the cluster has dropped signals.</summary>
    public enum DropReason
    {
        /// <summary>A reason that this version does not know.</summary>
        Unrecognized,
        /// <summary>The player has sent too many in a second.</summary>
        Rate,
        /// <summary>The value is too long.</summary>
        Size,
        /// <summary>The value is not JSON.</summary>
        Malformed,
        /// <summary>The table has no room to keep the signal.</summary>
        KeptFull,
        /// <summary>The rules let nobody hear the seat, the hand is over, or the player has no seat.</summary>
        NotAllowed,
        /// <summary>The table has no leader, or a server is congested.</summary>
        Unreachable,
        /// <summary>A listener reads too slowly. The others got the signal.</summary>
        SlowReader,
    }

    /// <summary>The player's signals that were dropped for one reason since the previous report.</summary>
    public sealed class DroppedSignals
    {
        internal DroppedSignals(JsonValue body) => (Reason, Count) = (body["reason"].Enum(DropReason.Unrecognized), body["count"].AsInt64());

        /// <summary>Why they were dropped.</summary>
        public DropReason Reason { get; }

        /// <summary>How many they are.</summary>
        public long Count { get; }
    }
}
