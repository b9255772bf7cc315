#nullable enable
using System;
using Teahouse.Engine;

namespace Teahouse
{
    /// <summary>How far the game has been told about one table.</summary>
    internal sealed class TableFeed
    {
        private int faults;

        public TableFeed(Seat seat) => Seat = seat;

        public Seat Seat { get; }

        /// <summary>The last event that was raised.</summary>
        public TableEvent? Last { get; set; }

        /// <summary>The last state that was current when the game got it.</summary>
        public Table? Shown { get; set; }

        public ulong Prompted { get; set; }

        /// <summary>The game has left the table before its round ended, and is told nothing more about that end.</summary>
        public bool LeftEarly { get; set; }

        /// <summary>The callers that wait for the table's current state.</summary>
        public Action<TeahouseException?, Table>? Waiting { get; set; }

        /// <summary>Completes their tasks, and returns whether there were any.</summary>
        public bool Release(TeahouseException? error)
        {
            var waiting = Waiting;
            (Waiting, faults) = (null, 0);
            waiting?.Invoke(error, Shown!);
            return waiting != null;
        }

        /// <summary>A malformed message has arrived, which may be one of this table's.</summary>
        public void Fault(TeahouseException why)
        {
            if (++faults >= Request.MaxFaults) Release(why);
        }
    }
}
