#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;

namespace Teahouse.Engine
{
    /// <summary>Estimates one gateway's clock from the shortest of its last eight round trips.</summary>
    internal sealed class GatewayClock
    {
        private const double Tolerance = 10; // a larger contradiction between two samples means that a clock was set
        private const ulong MaxTime = 1UL << 43;

        private readonly Dictionary<ulong, double> pings = new Dictionary<ulong, double>(); // when the last four were sent, by nonce
        private readonly List<(double Took, double Offset)> samples = new List<(double, double)>();
        private ulong nonce;

        /// <summary>The gateway's time minus the client's, if known.</summary>
        public double? Offset => samples.Count > 0 ? Best.Offset : null;

        /// <summary>The shortest recent round trip, or 0 if none is known.</summary>
        public double RoundTrip => samples.Count > 0 ? Best.Took : 0;

        private (double Took, double Offset) Best => samples.Aggregate((best, sample) => sample.Took <= best.Took ? sample : best);

        /// <summary>Returns the nonce for a Ping that is sent now.</summary>
        public ulong Ping(double now)
        {
            pings[++nonce] = now;
            if (nonce > 4) pings.Remove(nonce - 4);
            return nonce;
        }

        public void Pong(ulong answered, ulong time, double now)
        {
            if (!pings.TryGetValue(answered, out double sent)) return;
            pings.Remove(answered);
            if (time == 0 || time > MaxTime) return;
            double took = now - sent, offset = time - (sent + took / 2);
            if (samples.Count > 0 && Math.Abs(offset - Best.Offset) > (took + Best.Took) / 2 + Tolerance) samples.Clear();
            if (samples.Count == 8) samples.RemoveAt(0);
            samples.Add((took, offset));
        }

        /// <summary>Converts the time of a push to the client's clock. In a correspondence match it may be weeks ago.</summary>
        public double Local(ulong time, double now) => time != 0 && Offset is double offset ? Math.Min(time - offset, now) : now;
    }
}
