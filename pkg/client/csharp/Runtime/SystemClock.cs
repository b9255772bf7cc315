#nullable enable
using System;
using System.Diagnostics;

namespace Teahouse
{
    /// <summary>Milliseconds that never go backwards, and that include a device's sleep, during which Stopwatch stands still on most systems.</summary>
    internal sealed class SystemClock
    {
        private readonly object gate = new object();
        private readonly Func<(double Awake, double Wall)> read;
        private (double Awake, double Wall) last;
        private double asleep;

        public SystemClock(Func<(double Awake, double Wall)>? read = null)
        {
            var stopwatch = Stopwatch.StartNew();
            this.read = read ?? (() => (stopwatch.Elapsed.TotalMilliseconds, DateTime.UtcNow.Ticks / TimeSpan.TicksPerMillisecond));
            last = this.read();
        }

        public double Now()
        {
            lock (gate)
            {
                var now = read();
                double missed = now.Wall - last.Wall - (now.Awake - last.Awake);
                if (missed > 1000) asleep += missed;
                last = now;
                return now.Awake + asleep;
            }
        }
    }
}
