#nullable enable
using System;
using System.Collections.Generic;

namespace Teahouse.Engine
{
    /// <summary>
    /// A socket that is the first to open of several. A silent gateway may be dead or only far away, so an overdue attempt goes on
    /// beside the next one. Where attempts cannot overlap, every third in a row that times out gets the long limit instead.
    /// </summary>
    internal sealed class Opening
    {
        public const double Usually = 10_000;
        private const double AtMost = 40_000; // five round trips of the slowest link on which the heartbeat works
        private const int MaxOverdue = 2; // the oldest are kept, because they have come furthest

        private readonly Session session;
        private readonly Timers timers;
        private readonly ISocketListener listener;
        private readonly List<Attempt> pending = new List<Attempt>();
        private Attempt? newest, winner;
        private Timers.Entry? next;
        private int failures;

        public Opening(Session session, ISocketListener listener)
        {
            (this.session, this.listener, timers) = (session, listener, session.Timers);
            Start();
        }

        /// <summary>How long the socket took to open, in milliseconds.</summary>
        public double Took { get; private set; }

        public void Send(string message) => (winner ?? newest)?.Socket?.Send(message);

        public void Close()
        {
            DropPending();
            if (winner != null) Drop(winner);
        }

        private void Start()
        {
            var attempt = newest = new Attempt(this, timers.Now);
            pending.Add(attempt);
            bool overlap = session.Settings.Overlap;
            attempt.Limit = timers.After(overlap || session.Timeouts % 3 == 2 ? AtMost : Usually, () =>
            {
                session.Timeouts++;
                Failed(attempt, new TimeoutException("the connection timed out"));
            });
            if (overlap) next = timers.After(Usually, () => Overdue(attempt));
            try
            {
                attempt.Socket = session.Settings.Open(attempt);
            }
            catch (Exception cause)
            {
                timers.After(0, () => Failed(attempt, cause)); // in a step of its own, because the caller is in the middle of one
            }
        }

        private void Overdue(Attempt attempt)
        {
            if (pending.Count > MaxOverdue) Drop(attempt);
            Start();
        }

        private void Opened(Attempt attempt)
        {
            if (!pending.Remove(attempt)) return;
            timers.Cancel(attempt.Limit);
            DropPending();
            (winner, Took) = (attempt, timers.Now - attempt.Began);
            if (Took < Usually) session.Timeouts = 0;
            listener.OnOpen();
        }

        private void Failed(Attempt attempt, Exception? cause)
        {
            if (attempt != winner && !pending.Contains(attempt)) return;
            Drop(attempt);
            if (pending.Count == 0)
            {
                timers.Cancel(next);
                listener.OnClose(cause);
            }
            else if (attempt == newest)
            {
                timers.Cancel(next);
                next = timers.After(session.Pause(failures++), Start);
            }
        }

        private void DropPending()
        {
            timers.Cancel(next);
            foreach (var attempt in pending.ToArray()) Drop(attempt);
        }

        private void Drop(Attempt attempt)
        {
            pending.Remove(attempt);
            timers.Cancel(attempt.Limit);
            try
            {
                attempt.Socket?.Dispose();
            }
            catch (Exception)
            {
                // Some sockets throw if they have closed already. The session must go on regardless.
            }
            attempt.Socket = null;
        }

        private sealed class Attempt : ISocketListener
        {
            private readonly Opening opening;

            public Attempt(Opening opening, double began) => (this.opening, Began) = (opening, began);

            public double Began { get; }
            public ISocket? Socket { get; set; }
            public Timers.Entry? Limit { get; set; }

            public void OnOpen() => opening.Opened(this);

            public void OnMessage(string message)
            {
                if (Socket != null) opening.listener.OnMessage(message);
            }

            public void OnClose(Exception? cause) => opening.Failed(this, cause);
        }
    }
}
