#nullable enable
using System;
using System.Linq;
using System.Text;

namespace Teahouse.Engine
{
    /// <summary>One connection to a gateway: envelopes, the handshake and heartbeats.</summary>
    internal sealed class Line : ISocketListener
    {
        private const int Version = 2;
        private const double WelcomeWithin = 5_000, LoginWithin = 20_000;
        private const double ProbeAfter = 3_000, AnswerWithin = 5_000; // of silence after a send, and after the Ping that follows
        private const double HeadStart = 2_000; // a Ping that breaks a silence counts as sent so much earlier
        private const double SampleClockEvery = 30_000;
        private const double Tick = 500;
        private const char MorePart = '+', LastPart = '.'; // the first character of each part of a large envelope

        private readonly Session session;
        private readonly Timers timers;
        private StringBuilder? parts; // of an incomplete envelope
        private int partsSize; // in bytes
        private byte[] deltaBase = Array.Empty<byte>();
        private SignalWindow? window; // null until the first signal
        private long? maxSignal; // null = the gateway has no signals
        private Opening? socket;
        private Timers.Entry? timer;
        private bool welcomed;
        private ulong loginId;
        private double heartbeat, idle;
        private int maxFrame = int.MaxValue;
        private double heard, sent, pinged;
        private double? unanswered; // the first send since the last message arrived
        private double? probed;

        public Line(Session session)
        {
            this.session = session;
            timers = session.Timers;
            socket = new Opening(session, this);
        }

        public GatewayClock Clock { get; } = new GatewayClock();
        public string Gateway { get; private set; } = "";
        public bool Opened { get; private set; }
        public bool Closed { get; private set; }

        /// <summary>When the gateway will close the connection, if it has said so.</summary>
        public double? AwayAt { get; private set; }

        public static ProtocolException TooLong(int max) => new ProtocolException(Code.FrameTooLong, $"the gateway sent a message of more than {max} bytes");

        public void OnOpen()
        {
            if (Closed) return;
            Opened = true;
            Expect(Math.Max(WelcomeWithin, Math.Min(socket!.Took, Opening.Usually)), "the gateway sent no Welcome");
            Send("hello", JsonValue.Map(("version", Version), ("client", session.Settings.Program), ("openTables", true), ("signals", true), ("jsonDeltas", session.Settings.ViewDeltas)));
        }

        public void OnMessage(string message)
        {
            if (Closed) return;
            heard = timers.Now;
            unanswered = probed = null;
            try
            {
                char marker = message.Length > 0 ? message[0] : default;
                if (marker is MorePart or LastPart) Join(message.Substring(1), marker == LastPart);
                else Parse(message, Encoding.UTF8.GetByteCount(message));
            }
            catch (FormatException cause)
            {
                End(new ProtocolException(Code.BadFrame, $"the gateway sent a malformed message: {cause.Message}", cause));
            }
        }

        public void OnClose(Exception? cause) => End(cause as ProtocolException ?? (TeahouseException)new ConnectionException(cause?.Message ?? "the connection closed", cause));

        public void Login()
        {
            Expect(LoginWithin, "the gateway did not answer the login");
            Ping(); // so that the gateway's clock is known before the first event
            var call = session.Protocol.LoginCall();
            loginId = call["id"].AsUInt64();
            if (!Send("call", call)) End(new RefusedException(Code.BadRequest, "the login is longer than the gateway accepts"));
        }

        /// <summary>Returns false if the message is too long to be sent.</summary>
        public bool Send(string kind, JsonValue body) => Write(kind, JsonValue.Map((kind, body)).ToString());

        /// <summary>Sends a signal, or without a value a clear. Returns false if the connection is congested, or the gateway has no signals.</summary>
        public bool Signal(JsonValue? value, bool keep, ulong after)
        {
            if (maxSignal == null) return false;
            string text = value?.ToString() ?? "";
            int size = Encoding.UTF8.GetByteCount(text);
            if (size > maxSignal) throw new RefusedException(Code.BadRequest, $"the signal has {size} bytes, but the gateway allows {maxSignal}");
            window ??= new SignalWindow(timers, Clock.RoundTrip, () => Send("ping", JsonValue.Map(("nonce", Wire.Id(SignalWindow.ProbeNonce)))));
            // As text, because a map would omit the value null.
            string content = value == null ? "\"clear\":true" : keep ? $"\"value\":{text},\"keep\":true" : $"\"value\":{text}";
            return window.Admit(size) && Write("signal", $"{{\"signal\":{{{content},\"after\":{Wire.Id(after)}}}}}");
        }

        private bool Write(string kind, string message)
        {
            if (Encoding.UTF8.GetByteCount(message) > maxFrame) return false;
            sent = timers.Now;
            if (kind != "pong") unanswered ??= sent;
            try
            {
                socket?.Send(message);
            }
            catch (Exception cause)
            {
                Break(cause);
            }
            return true;
        }

        /// <summary>Asks for a sign of life, and ends the connection if none arrives.</summary>
        public void Probe()
        {
            probed = timers.Now;
            Ping();
        }

        public void Close()
        {
            Closed = true;
            timers.Cancel(timer);
            socket?.Close();
            socket = null;
        }

        private void Join(string part, bool last)
        {
            parts ??= new StringBuilder();
            parts.Append(part);
            partsSize += Encoding.UTF8.GetByteCount(part);
            if (!last && partsSize <= session.Settings.MaxMessageBytes) return;
            var (envelope, size) = (parts.ToString(), partsSize);
            (parts, partsSize) = (null, 0);
            Parse(envelope, size);
        }

        private void Parse(string envelope, int size)
        {
            int max = session.Settings.MaxMessageBytes;
            if (size > max)
            {
                End(TooLong(max));
                return;
            }
            var parsed = JsonValue.Parse(envelope);
            switch (parsed["push"]["coding"].AsString())
            {
                case "BASE":
                    deltaBase = Encoding.UTF8.GetBytes(envelope);
                    break;
                case "DELTA":
                    deltaBase = Delta.Patch(deltaBase, parsed["push"]["payload"].AsBytes(), max);
                    (parsed, size) = (JsonValue.Parse(Encoding.UTF8.GetString(deltaBase)), deltaBase.Length);
                    break;
            }
            Receive(parsed, size);
        }

        // Each handler reads all that it needs before it changes anything, so a malformed message has no effect.
        private void Receive(JsonValue envelope, int size)
        {
            string? kind = envelope.Members.Keys.FirstOrDefault(key => key is "welcome" or "ping" or "pong" or "reply" or "push" or "bye" or "goingAway" or "signal" or "signalsDropped");
            var body = kind == null ? JsonValue.Null : envelope[kind];
            switch (body.Kind == JsonKind.Map ? kind : null)
            {
                case "ping":
                    Send("pong", JsonValue.Map(("nonce", Wire.Id(body["nonce"].AsUInt64()))));
                    break;
                case "pong":
                    Clock.Pong(body["nonce"].AsUInt64(), body["timeMs"].AsUInt64(), heard);
                    if (body["nonce"].AsUInt64() == SignalWindow.ProbeNonce) window?.Confirm();
                    break;
                case "bye":
                    Bye(body["code"].Code(), body["detail"].AsString(), body["reconnect"].AsBool(), body["afterMs"].Ms());
                    break;
                case "goingAway":
                    AwayAt ??= heard + body["inMs"].Ms();
                    session.GoingAway();
                    break;
                case "welcome" when !welcomed:
                    Welcome(body);
                    break;
                case "reply" when welcomed:
                    Answered(new Reply(body));
                    break;
                case "push" when welcomed:
                    session.Pushed(this, body, Clock.Local(body["timeMs"].AsUInt64(), heard), size);
                    break;
                case "signal" when welcomed:
                    session.Signaled(this, body, size);
                    break;
                case "signalsDropped" when welcomed:
                    session.Settings.SignalsDropped(new DroppedSignals(body));
                    break;
                default:
                    throw new FormatException("it has no body that a gateway sends at this point");
            }
        }

        private void Welcome(JsonValue welcome)
        {
            if (welcome["version"].AsInt32() != Version) throw new FormatException("its protocol version is not the client's");
            double Or(string name, double missing) => welcome[name].Ms() is var value && value > 0 ? value : missing;
            (heartbeat, idle) = (Or("heartbeatMs", 10_000), Or("idleMs", 30_000));
            maxFrame = (int)Math.Min(Or("maxFrame", 64 << 10), int.MaxValue);
            maxSignal = welcome["maxSignal"].IsNull ? null : welcome["maxSignal"].AsInt64();
            Gateway = welcome["gateway"].AsString();
            welcomed = true;
            session.Welcomed(this);
        }

        private void Bye(Code code, string detail, bool reconnect, double afterMs)
        {
            bool curable = session.Protocol.Generation > 0 && Session.Rejected(code); // gateways up to release 0.9.0 call these final
            if (reconnect || curable) End(new ConnectionException(detail, null, code) { AfterMs = afterMs });
            else End(new RefusedException(code, detail), final: true);
        }

        private void Answered(Reply reply)
        {
            if (loginId == 0 || reply.Id != loginId)
            {
                session.Answered(this, reply);
            }
            else if (reply.Error != null)
            {
                End(reply.Error);
            }
            else
            {
                var login = new LoginReply(reply.Payload);
                loginId = 0;
                Schedule(Tick, Beat);
                session.LoggedIn(this, login);
            }
        }

        private void Beat()
        {
            double now = timers.Now;
            bool stalled = now - timer!.At > 1000; // the app did not run, so an answer may be waiting to be read
            if (now - heard >= idle || (!stalled && now - probed >= AnswerWithin))
            {
                End(new ConnectionException("the gateway is silent"));
                return;
            }
            double suspectFrom = heard + heartbeat / 2;
            bool quiet = now >= suspectFrom + HeadStart && !(unanswered <= suspectFrom);
            if (quiet) unanswered = suspectFrom;
            if (now - unanswered >= ProbeAfter && (probed == null || stalled)) Probe();
            else if (quiet || now - sent >= Math.Min(heartbeat * 0.95, idle / 2) || now - pinged >= SampleClockEvery) Ping();
            Schedule(Math.Min(Tick, Math.Max(heartbeat / 4, 20)), Beat);
        }

        private void Ping()
        {
            pinged = timers.Now;
            Send("ping", JsonValue.Map(("nonce", Wire.Id(Clock.Ping(pinged)))));
        }

        private void Expect(double ms, string otherwise) => Schedule(ms, () => End(new ConnectionException(otherwise)));

        private void Schedule(double ms, Action fire)
        {
            timers.Cancel(timer);
            timer = timers.After(ms, fire);
        }

        // In a step of its own, because the caller is in the middle of one.
        private void Break(Exception cause) => timers.After(0, () => OnClose(cause));

        private void End(TeahouseException why, bool final = false)
        {
            if (Closed) return;
            Close();
            session.Ended(this, why, final);
        }
    }
}
