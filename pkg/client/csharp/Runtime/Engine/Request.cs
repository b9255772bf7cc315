#nullable enable
using System;
using System.Collections.Generic;

namespace Teahouse.Engine
{
    /// <summary>One call, which is resent until its outcome is definite.</summary>
    internal abstract class Request
    {
        /// <summary>A request fails after this many malformed messages, because its own reply may be the cause.</summary>
        public const int MaxFaults = 3;
        private const double FirstPause = 5, LongestPause = 500, TooOftenPause = 250;

        private readonly Protocol protocol;
        private readonly string method;
        private readonly ulong table;
        private ulong id; // of the attempt in flight, or 0
        private bool pausing, ended, withdrawing;
        private int tries, faults;

        protected Request(Protocol protocol, string method, ulong table) => (this.protocol, this.method, this.table) = (protocol, method, table);

        /// <summary>Builds the payload of the next attempt.</summary>
        public Func<JsonValue> Payload { get; set; } = () => Wire.Empty;

        /// <summary>Whether it may be sent now, given a connection.</summary>
        public Func<bool> Ready { get; set; } = () => true;

        /// <summary>Why it can no longer be sent, or null.</summary>
        public Func<TeahouseException?> Obstacle { get; set; } = () => null;

        /// <summary>Requests of which only the first is sent.</summary>
        public List<Request>? Lane { get; set; }

        /// <summary>The first outcome counts, even if it is not definite.</summary>
        public bool Once { get; set; }

        /// <summary>Called if it was sent, and ends without a reply.</summary>
        public Action? Abandoned { get; set; }

        public bool Sent { get; private set; }

        /// <summary>The attempts that may have taken effect.</summary>
        public int Doubts { get; private set; }

        /// <summary>The gateway may make it wait for admission before it yields a ticket.</summary>
        public bool Joins => method is "queue.join" or "room.start";

        /// <summary>It has ended without effect after <see cref="Withdraw"/>.</summary>
        public bool Withdrawn { get; private set; }

        /// <summary>Ends it with NO_TICKET as soon as it is known to have had no effect, and returns whether an attempt is in flight.</summary>
        public bool Withdraw()
        {
            withdrawing = true;
            EndIfWithdrawn();
            return id != 0;
        }

        private bool EndIfWithdrawn()
        {
            Withdrawn = withdrawing && id == 0 && Doubts == 0;
            if (Withdrawn) End(() => Complete(new RefusedException(Code.NoTicket, $"{method} was canceled before it had a ticket")));
            return Withdrawn;
        }

        public Request Start()
        {
            protocol.Open.Add(this);
            Lane?.Add(this);
            if (protocol.Open.Count > Protocol.MaxOpen) Fail(new RefusedException(Code.Busy, "too many calls are waiting"));
            else Advance();
            return this;
        }

        public void Advance()
        {
            if (ended || id != 0 || pausing || (Lane != null && Lane[0] != this)) return;
            if ((Obstacle() ?? protocol.Error) is TeahouseException obstacle)
            {
                Fail(obstacle);
            }
            else if (protocol.Online && (Sent || !protocol.Held) && protocol.Calls.Count < Protocol.MaxCalls && Ready())
            {
                Sent = true;
                id = protocol.Send(this, method, table, Payload());
            }
        }

        public void Answered(Reply reply)
        {
            Read(reply.Payload);
            Outcome(reply.Error);
        }

        /// <summary>The connection has ended.</summary>
        public void Lost(TeahouseException why)
        {
            if (ended) return;
            if (why is ProtocolException && ++faults >= MaxFaults)
            {
                if (id != 0) Doubts++;
                Fail(why);
            }
            else if (id != 0)
            {
                Outcome(new OutcomeUnknownException($"the connection ended during {method}", why));
            }
        }

        /// <summary>Stops waiting, without a result. The call may still take effect.</summary>
        public void Cancel() => End(() =>
        {
            if (Sent) Abandoned?.Invoke();
        });

        protected abstract void Read(JsonValue payload);

        protected abstract void Complete(TeahouseException? error);

        private void Outcome(TeahouseException? error)
        {
            protocol.Calls.Remove(id);
            id = 0;
            if (Once || !Reply.Indefinite(error))
            {
                bool unknown = Doubts > 0 && error != null && Doubt.Remains(method, error.Code, numbered: Lane != null);
                End(() => Complete(unknown ? GivenUp(error!) : error));
                return;
            }
            if (error!.Code == Code.OutcomeUnknown) Doubts++;
            if (EndIfWithdrawn()) return;
            double pause = Math.Min(FirstPause * Math.Pow(2, tries++), LongestPause);
            if (tries == 1 && error.Code != Code.TooOften)
            {
                Advance();
                return;
            }
            pausing = true;
            protocol.Timers.After(error.Code == Code.TooOften ? Math.Max(pause, TooOftenPause) : pause, () =>
            {
                pausing = false;
                Advance();
            });
        }

        /// <summary>Ends a request that is not in flight. One in doubt is never reported as refused.</summary>
        public void Fail(TeahouseException why) => End(() =>
        {
            if (Sent) Abandoned?.Invoke();
            Complete(Doubts > 0 ? GivenUp(why) : why);
        });

        private OutcomeUnknownException GivenUp(TeahouseException why) => new OutcomeUnknownException($"{method} was given up: {why.Message}", why);

        private void End(Action report)
        {
            if (ended) return;
            ended = true;
            protocol.Calls.Remove(id);
            protocol.Open.Remove(this);
            Lane?.Remove(this);
            report();
            protocol.Changed();
        }
    }

    /// <summary>A request whose reply is read as a T. A refusal may have a payload too; without one, the result is that of an empty reply.</summary>
    internal sealed class Request<T> : Request
    {
        private readonly Func<JsonValue, T> read;
        private T result;

        public Request(Protocol protocol, string method, ulong table, Func<JsonValue, T> read) : base(protocol, method, table)
        {
            this.read = read;
            result = read(JsonValue.Null);
        }

        /// <summary>Called once, unless the request is canceled.</summary>
        public Action<TeahouseException?, T> Done { get; set; } = (_, _) => { };

        protected override void Read(JsonValue payload) => result = read(payload);

        protected override void Complete(TeahouseException? error) => Done(error, result);
    }
}
