#nullable enable
using System;

namespace Teahouse.Engine
{
    /// <summary>
    /// Limits the signals that are on their way to the gateway, because a move waits behind them on a slow link. No socket shows what the
    /// system and the network have buffered, so a Ping follows the signals, and its Pong confirms them. A late Pong narrows the window.
    /// </summary>
    internal sealed class SignalWindow
    {
        /// <summary>The nonce of those Pings. A <see cref="GatewayClock"/> never uses it.</summary>
        public const ulong ProbeNonce = 0;

        private const int Overhead = 64, ProbeFrom = 2 << 10, MinSize = 4 << 10, MaxSize = 64 << 10; // in bytes
        private const double ProbePause = 100; // keeps the Pings far below the gateway's limit on frames
        private const double Tolerated = 250; // how long signals may hold up the messages behind them

        private readonly Timers timers;
        private readonly Action ping;
        private double size = MaxSize, fastest, sent;
        private int unconfirmed, probed; // in bytes; the latter precede the Ping
        private bool probing; // a Ping is due or unanswered

        public SignalWindow(Timers timers, double roundTrip, Action ping) => (this.timers, fastest, this.ping) = (timers, roundTrip, ping);

        /// <summary>Returns whether a signal whose value has so many bytes may be sent now, and counts it if so.</summary>
        public bool Admit(int bytes)
        {
            if (unconfirmed >= size) return false;
            unconfirmed += bytes + Overhead;
            ProbeLater();
            return true;
        }

        /// <summary>The Pong has arrived.</summary>
        public void Confirm()
        {
            if (probed == 0) return;
            double took = timers.Now - sent;
            fastest = Math.Min(fastest, took);
            size = Math.Min(Math.Max(size * Math.Min((fastest + Tolerated) / took, 1.25), MinSize), MaxSize);
            unconfirmed -= probed;
            (probed, probing) = (0, false);
            ProbeLater();
        }

        private void ProbeLater()
        {
            if (probing || unconfirmed < ProbeFrom) return;
            probing = true;
            timers.After(ProbePause, () =>
            {
                (probed, sent) = (unconfirmed, timers.Now);
                ping();
            });
        }
    }
}
