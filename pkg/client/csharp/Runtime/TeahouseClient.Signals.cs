#nullable enable
using System;
using System.Collections.Generic;
using System.Threading;
using System.Threading.Tasks;

namespace Teahouse
{
    // Signals between the players of a table.
    public sealed partial class TeahouseClient
    {
        private readonly SortedSet<int> keepers = new SortedSet<int>(); // the seats that have kept signals in the hand of keptAt
        private (TableFeed? Feed, int Hand) keptAt;

        /// <summary>Another seat has sent a signal. A client that attaches first gets the hand's kept signals, including its own from earlier runs.</summary>
        public event EventHandler<Signal>? SignalReceived;

        /// <summary>The kept signals of this seat are void: its player has cleared them, or another hand or table is shown.</summary>
        public event EventHandler<int>? SignalsCleared;

        /// <summary>The cluster has dropped some of the player's signals. It is raised about once a second at most for each reason.</summary>
        public event EventHandler<DroppedSignals>? SignalsDropped;

        /// <summary>
        /// Sends a value to the seats of <see cref="Table"/> that the game's rules name. It arrives at most once. With keep, a client that
        /// attaches later in the hand gets it too. The task waits for no reply.
        /// </summary>
        /// <returns>False while the table is not attached or the connection is congested, and if the gateway has no signals.</returns>
        /// <exception cref="RefusedException"><see cref="Code.BadRequest"/> if the value is too long.</exception>
        public Task<bool> SignalAsync(JsonValue value, bool keep = false) => SendSignal(Required(value, nameof(value)), keep);

        /// <summary>Voids the player's kept signals. It returns what <see cref="SignalAsync"/> does.</summary>
        public Task<bool> ClearSignalsAsync() => SendSignal(null, false);

        private Task<bool> SendSignal(JsonValue? value, bool keep) => Begin<bool>(done =>
        {
            var feed = feeds.Find(other => other.Shown != null && other.Shown == Table);
            try
            {
                bool sent = feed != null && feed.Seat.MaySignal && driver.Session!.Line!.Signal(value, keep, feed.Last!.Number);
                if (sent && keep) keepers.Add(Table!.Seat);
                if (sent && value == null) keepers.Remove(Table!.Seat);
                done(null, sent);
            }
            catch (RefusedException tooLong)
            {
                done(tooLong, false);
            }
            return null;
        }, CancellationToken.None);

        /// <summary>Raises the event for a table's next signal, and returns whether one was due.</summary>
        private bool ShowSignal(TableFeed feed)
        {
            if (feed.Seat.ReceiveSignal() is not Signal signal) return false;
            FollowHand(feed);
            if (signal.Clears)
            {
                keepers.Remove(signal.Seat);
                Raise(() => SignalsCleared?.Invoke(this, signal.Seat));
                return true;
            }
            if (signal.IsKept) keepers.Add(signal.Seat);
            Raise(() => SignalReceived?.Invoke(this, signal));
            return true;
        }

        /// <summary>Voids the kept signals if they belong to another hand or table than the last event of this feed.</summary>
        private void FollowHand(TableFeed? feed)
        {
            var now = (feed, feed?.Last?.Table.Hand ?? 0);
            if (now == keptAt) return;
            keptAt = now;
            foreach (int seat in keepers) Raise(() => SignalsCleared?.Invoke(this, seat));
            keepers.Clear();
        }

        private void Dropped(DroppedSignals dropped)
        {
            if (callbacks.Count < MaxQueuedNotices) Raise(() => SignalsDropped?.Invoke(this, dropped));
        }
    }
}
