#nullable enable
using System;
using System.Collections.Generic;
using System.Threading;
using Teahouse.Engine;

namespace Teahouse
{
    /// <summary>
    /// Runs the engine in steps, one at a time and on any thread, so that heartbeats continue while the game's main thread is busy.
    /// The game's callbacks run outside these steps, in order, on its context.
    /// </summary>
    internal sealed class Driver : IDisposable
    {
        private const int CallbacksPerTurn = 256; // then the game gets its thread back
        private const double LongestWait = 1000; // a system timer does not count a device's sleep

        private readonly object gate = new object();
        private readonly Queue<Action> steps = new Queue<Action>(); // a socket may call its listener during a step
        private readonly Func<Action?> nextCallback;
        private readonly SynchronizationContext? context; // null = polled
        private Timer? timer;
        private bool stepping;
        private bool delivering; // or about to
        private bool idle; // no step has run since the last callback

        /// <summary>Creates a driver that calls nextCallback within a step, and its result outside.</summary>
        public Driver(ClientOptions options, Func<Action?> nextCallback)
        {
            this.nextCallback = nextCallback;
            Clock = options.Clock ?? new SystemClock();
            if (options.Polled) return;
            context = options.Context ?? new SynchronizationContext();
            timer = new Timer(_ => Do(() => { }), null, Timeout.Infinite, Timeout.Infinite);
        }

        public SystemClock Clock { get; }

        /// <summary>Used only within steps.</summary>
        public Session? Session { get; set; }

        public void Do(Action step)
        {
            lock (gate)
            {
                steps.Enqueue(step);
                idle = false;
                if (stepping) return;
                RunSteps();
                if (delivering || context == null) return;
                delivering = true;
            }
            Post();
        }

        public void Poll()
        {
            lock (gate)
            {
                if (delivering || context != null || (idle && !(Session?.Timers.Next <= Clock.Now()))) return;
                (delivering, idle) = (true, false);
            }
            Deliver();
        }

        /// <summary>Makes each of a socket's events a step.</summary>
        public ISocketListener Guard(ISocketListener listener) => new Guarded(this, listener);

        public void Dispose()
        {
            lock (gate)
            {
                timer?.Dispose();
                timer = null;
            }
        }

        /// <summary>Returns whether anything followed from the first step.</summary>
        private bool RunSteps()
        {
            bool followed = false;
            stepping = true;
            try
            {
                while (steps.Count > 0)
                {
                    if (Session != null) Session.Timers.Now = Clock.Now();
                    steps.Dequeue()();
                    followed |= Session?.Settle() == true || steps.Count > 0;
                }
            }
            finally
            {
                stepping = false;
            }
            if (Session is { Protocol: { Error: null }, Timers: var timers }) timer?.Change((int)Math.Min(timers.Next - timers.Now + 1, LongestWait), Timeout.Infinite);
            return followed;
        }

        private void Post() => context!.Post(_ => Deliver(), null);

        private void Deliver()
        {
            bool more = true;
            try
            {
                for (int i = 0; more && i < CallbacksPerTurn; i++)
                {
                    var callback = Take();
                    more = callback != null;
                    callback?.Invoke();
                }
            }
            finally // a handler's exception goes to the context, and the other callbacks follow
            {
                if (more && context != null) Post();
                else if (more) lock (gate) delivering = false;
            }
        }

        private Action? Take()
        {
            lock (gate)
            {
                Action? callback = null;
                do
                {
                    steps.Enqueue(() => callback = nextCallback());
                }
                while (RunSteps() && callback == null);
                (delivering, idle) = (callback != null, callback == null);
                return callback;
            }
        }

        private sealed class Guarded : ISocketListener
        {
            private readonly Driver driver;
            private readonly ISocketListener listener;

            public Guarded(Driver driver, ISocketListener listener) => (this.driver, this.listener) = (driver, listener);

            public void OnOpen() => driver.Do(listener.OnOpen);

            public void OnMessage(string message) => driver.Do(() => listener.OnMessage(message));

            public void OnClose(Exception? cause) => driver.Do(() => listener.OnClose(cause));
        }
    }
}
