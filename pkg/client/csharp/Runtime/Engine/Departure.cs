#nullable enable
using System;

namespace Teahouse.Engine
{
    /// <summary>
    /// Moves a session away from a gateway that has announced its shutdown, at a random moment and between two calls. The old
    /// connection serves until the new one has resumed. If no other gateway answers, the old one's Bye ends it as usual.
    /// </summary>
    internal sealed class Departure
    {
        private const double QuietWithin = 1000; // how long new calls are held back for those in flight

        private readonly Session session;
        private readonly Line old;
        private Line? line;
        private Timers.Entry? timer;
        private bool holding, resuming;
        private bool doubt; // an unanswered resume may have superseded the old connection
        private int failures;
        private (TeahouseException Why, bool Final)? lost; // the old connection, while the new one was resuming

        public Departure(Session session, Line old)
        {
            this.session = session;
            this.old = old;
            DialIn(session.Settings.Random() * Math.Max(0, old.AwayAt!.Value - session.Timers.Now) * 0.75); // leaves time for a second attempt
        }

        public void Welcomed()
        {
            if (line!.Gateway != "" && line.Gateway == old.Gateway)
            {
                Failed();
                return;
            }
            holding = true;
            session.Protocol.Hold(true);
            timer = session.Timers.After(QuietWithin, Failed);
        }

        /// <summary>Resumes on the new connection once no call is in doubt.</summary>
        public void Advance()
        {
            if (!holding || !session.Protocol.Quiet) return;
            session.Timers.Cancel(timer);
            (holding, resuming) = (false, true);
            line!.Login();
        }

        public void Ended(Line which, TeahouseException why, bool final)
        {
            if (which != old)
            {
                doubt |= resuming && !(why is RefusedException);
                Failed();
                return;
            }
            lost = (why, final);
            if (!resuming) Failed(); // otherwise the reply to the resume decides
        }

        public void Stop()
        {
            session.Timers.Cancel(timer);
            line?.Close();
            holding = resuming = false;
        }

        private void Failed()
        {
            Stop();
            if (lost is var (why, final))
            {
                if (doubt && final) session.Lost(new ConnectionException("the connection was lost while changing gateways", why), false);
                else session.Lost(why, final);
                return;
            }
            session.Protocol.Hold(false);
            if (session.Timers.Now < old.AwayAt) DialIn(session.Pause(failures++));
        }

        private void DialIn(double ms) => timer = session.Timers.After(ms, () => line = new Line(session));
    }
}
