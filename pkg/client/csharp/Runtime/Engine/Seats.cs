#nullable enable
using System.Collections.Generic;
using System.Linq;

namespace Teahouse.Engine
{
    /// <summary>The tables in use. A session has one stream, which the last table takes over once its attach succeeds.</summary>
    internal sealed class Seats
    {
        private readonly Protocol protocol;
        private readonly List<Seat> seats = new List<Seat>();
        private readonly List<Moves> leftBehind = new List<Moves>(); // of detached tables, and still unanswered

        public Seats(Protocol protocol) => this.protocol = protocol;

        public Seat? Current => seats.LastOrDefault();

        public Seat? Find(ulong table) => seats.Find(seat => seat.Id == table);

        /// <summary>Makes a table the current one.</summary>
        public Seat Use(ulong table)
        {
            var seat = Find(table) ?? new Seat(protocol, leftBehind.Find(moves => moves.Table == table) ?? new Moves(table));
            if (seat == Current) return seat;
            seats.Remove(seat);
            seats.Add(seat);
            seat.Reattach();
            return seat;
        }

        /// <summary>The current table has taken the stream over.</summary>
        public void Switched()
        {
            while (seats.Count > 1) seats[0].Drop();
        }

        /// <summary>Stops following a table, without giving up the seat.</summary>
        public void Detach(Seat seat)
        {
            if (!seats.Contains(seat)) return;
            if (protocol.Online) SendDetach(seat.Id, protocol.Generation);
            seat.Drop();
        }

        public void Forget(Seat seat)
        {
            bool current = seat == Current;
            seats.Remove(seat);
            leftBehind.RemoveAll(moves => !moves.Unanswered || moves == seat.Moves);
            if (seat.Moves.Unanswered && !seat.Moves.Over) leftBehind.Add(seat.Moves);
            if (current) Current?.Reattach();
            protocol.Changed();
        }

        /// <summary>Forgets an open table to which the player returns.</summary>
        public void EndStay(ulong table)
        {
            foreach (var moves in leftBehind.FindAll(moves => moves.Table == table && moves.Open)) moves.Over = true;
            leftBehind.RemoveAll(moves => moves.Over);
            if (Find(table) is not { Moves: { Open: true } } seat) return;
            seat.Moves.Over = true;
            seat.Drop();
        }

        public void MatchChanged(MatchChange change)
        {
            if (change.Kind != MatchChangeKind.Started || change.Match == 0 || change.Table == 0) return;
            foreach (var seat in seats.FindAll(seat => seat.Match == change.Match && seat.Id != change.Table)) seat.Restored();
        }

        // A later connection has no such stream, and a later attach has replaced it.
        private void SendDetach(ulong table, int generation) => new Request<bool>(protocol, "table.detach", table, _ => true)
        {
            Once = true,
            Obstacle = () => generation == protocol.Generation ? null : new RefusedException(Code.NotSent, ""),
            Done = (error, _) =>
            {
                if (error?.Code is not (Code.Busy or Code.TooOften)) return;
                protocol.Timers.After(250, () =>
                {
                    if (seats.Count == 0) SendDetach(table, generation);
                });
            },
        }.Start();
    }

    /// <summary>The moves at one table, which outlive a switch to another.</summary>
    internal sealed class Moves
    {
        public Moves(ulong table) => Table = table;

        public ulong Table { get; }
        public List<Request> Lane { get; } = new List<Request>();
        public ulong Next { get; set; }

        /// <summary>The table is an open one.</summary>
        public bool Open { get; set; }

        /// <summary>A later stay has begun there, so no call is sent again.</summary>
        public bool Over { get; set; }

        /// <summary>The calls of table.leave that are open.</summary>
        public int Leaves { get; set; }

        /// <summary>The last prompt that a reply has shown to be closed, or 0.</summary>
        public ulong Spent { get; set; }

        /// <summary>The prompt of the newest move that has one.</summary>
        public ulong Asked { get; set; }

        /// <summary>Whether a move for this prompt would only hold up the next one for a round trip.</summary>
        public bool Outdated(ulong prompt) => prompt != 0 && (prompt == Spent || prompt < Asked);

        public bool Unanswered => Lane.Count > 0 || Leaves > 0;
    }
}
