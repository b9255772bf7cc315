#nullable enable
using System;

namespace Teahouse.Engine
{
    /// <summary>All that the engine gets from outside. It has no clock, network, thread or randomness of its own.</summary>
    internal sealed class Settings
    {
        public Func<ISocketListener, ISocket> Open { get; set; } = null!;
        public bool Overlap { get; set; } // several sockets can be opening at once, which is not so in a browser
        public Func<double> Random { get; set; } = null!; // from 0 to below 1
        public Func<double> Clock { get; set; } = null!; // only for the countdowns that the game reads
        public Action<TeahouseException> Failed { get; set; } = _ => { }; // a connection has ended, and another will follow
        public Action<JsonValue, MatchChange?, int> Noticed { get; set; } = (_, _, _) => { }; // with its size in bytes
        public Action<DroppedSignals> SignalsDropped { get; set; } = _ => { };
        public bool ViewDeltas { get; set; }
        public string Program { get; set; } = "";
        public string Token { get; set; } = "";
        public (string Method, JsonValue Payload) FirstLogin { get; set; } // used without a token
        public ulong Device { get; set; }
        public int MaxMessageBytes { get; set; } = int.MaxValue;
        public int MaxEvents { get; set; } = 1024;
    }

    /// <summary>One login across its connections: it connects, reconnects with backoff and changes gateways. Call Settle after each input.</summary>
    internal sealed class Session
    {
        private const double ShortestPause = 50, LongestPause = 5000;
        private const double ForgetFaultsAfter = 30_000;

        private Departure? departure;
        private Timers.Entry? retry;
        private double notBefore; // as the gateway has asked
        private int failures; // since the last login
        private int faults; // recent malformed messages; a login does not reset their backoff, since the next may follow at once
        private double lastFault;
        private int rejections; // likewise, of recent connections that a gateway has rejected
        private double lastRejection;

        public Session(Settings settings, double now)
        {
            Settings = settings;
            Timers.Now = now;
            Protocol = new Protocol(settings, Timers);
            Connect();
        }

        public Settings Settings { get; }
        public Timers Timers { get; } = new Timers();
        public Protocol Protocol { get; }
        public Line? Line { get; private set; }
        public TeahouseException? LastFailure { get; private set; }

        /// <summary>How many sockets have timed out since one opened in the usual time.</summary>
        public int Timeouts { get; set; }

        /// <summary>Whether a Bye's code names a fault of one connection, such as a frame that a proxy has damaged.</summary>
        public static bool Rejected(Code code) => code is Code.BadFrame or Code.FrameTooLong or Code.Internal;

        /// <summary>Sends the calls that are ready, and fires the timers that are due. Returns false if there was nothing to do.</summary>
        public bool Settle()
        {
            for (bool worked = false; ; worked = true)
            {
                worked |= Protocol.Flush(Line);
                departure?.Advance();
                if (!Timers.FireNext()) return worked;
            }
        }

        /// <summary>Skips the backoff, or checks that the connection is alive.</summary>
        public void Wake()
        {
            if (Protocol.Online) Line!.Probe();
            if (retry == null) return;
            failures = 0;
            Retry(Math.Max(0, notBefore - Timers.Now));
        }

        public void Stop(TeahouseException why)
        {
            if (Protocol.Error != null) return;
            Timers.Cancel(retry);
            departure?.Stop();
            Line?.Close();
            (retry, departure, Line) = (null, null, null);
            Protocol.End(why);
        }

        /// <summary>A random part of a span that doubles with each failure.</summary>
        public double Pause(int count) => Settings.Random() * Math.Min(ShortestPause * Math.Pow(2, count), LongestPause);

        public void Welcomed(Line line)
        {
            if (line == Line) line.Login();
            else departure!.Welcomed();
        }

        public void LoggedIn(Line line, LoginReply login)
        {
            if (line != Line) Line?.Close();
            (Line, departure, failures) = (line, null, 0);
            Protocol.Up(login);
            GoingAway();
        }

        public void Answered(Line line, Reply reply)
        {
            if (line == Line && Protocol.Online) Protocol.Answered(reply);
        }

        public void Pushed(Line line, JsonValue push, double at, int size)
        {
            if (line == Line && Protocol.Online) Protocol.Pushed(push, at, size);
        }

        public void Signaled(Line line, JsonValue signal, int size)
        {
            if (line == Line && Protocol.Online) Protocol.Signaled(signal, size);
        }

        public void GoingAway()
        {
            if (Protocol.Online && Line!.AwayAt != null) departure ??= new Departure(this, Line);
        }

        /// <summary>A connection has ended; final = with a Bye that forbids reconnecting.</summary>
        public void Ended(Line line, TeahouseException why, bool final)
        {
            if (departure == null) Lost(why, final);
            else departure.Ended(line, why, final);
        }

        /// <summary>The session has no connection left.</summary>
        public void Lost(TeahouseException why, bool final)
        {
            (Line, departure, LastFailure) = (null, null, why);
            if (final || Protocol.IsFinal(why))
            {
                Stop(why);
                return;
            }
            Protocol.Down(why);
            Settings.Failed(why);
            double wait = why is ConnectionException bye ? bye.AfterMs : why.Code == Code.TooOften ? 1000 : 0;
            if (why is ProtocolException)
            {
                faults = Timers.Now - lastFault > ForgetFaultsAfter ? 0 : faults + 1;
                lastFault = Timers.Now;
                failures = Math.Max(failures, faults);
            }
            if (why is ConnectionException && Rejected(why.Code))
            {
                rejections = Timers.Now - lastRejection > ForgetFaultsAfter ? 1 : rejections + 1;
                lastRejection = Timers.Now;
                wait = Math.Max(wait, Math.Min(125 * Math.Pow(2, rejections), LongestPause));
            }
            notBefore = Timers.Now + wait;
            Retry(wait + Pause(failures++));
        }

        private void Retry(double ms)
        {
            Timers.Cancel(retry);
            retry = Timers.After(ms, Connect);
        }

        private void Connect()
        {
            retry = null;
            Line = new Line(this);
        }
    }
}
