#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;

namespace Teahouse.Engine
{
    /// <summary>A seat at a table: its stream of events, and its moves.</summary>
    internal sealed class Seat
    {
        private const double RetryAttach = 100;
        private const int MaxUnreadBytes = 8 << 20;
        private const int SnapshotAfter = 2, GiveUpAfter = Request.MaxFaults + 1; // faults; a call whose reply causes them fails first
        private const ulong BeyondStream = 1UL << 63; // a last event for which an attach yields a snapshot

        private readonly Protocol protocol;
        private readonly Queue<(TableEvent Event, int Size)> unread = new Queue<(TableEvent, int)>();
        private readonly Heard heard = new Heard();
        private long buffered; // counts the events that were added to unread
        private bool deaf; // an event or a kept signal was dropped, so signals are ignored until the next attach is answered
        private bool lacks; // a kept signal was dropped: attach again once the others have been read
        private int unreadBytes;
        private Table state; // after the last event that was accepted
        private ulong last;
        private int faults; // connections that malformed messages have ended since the last event
        private bool behind; // events were dropped: attach again once the others have been read
        private int attached; // the generation of the connection on which it is attached
        private Request? attaching;
        private bool doubtful; // the attach in flight may predate an abandoned move
        private bool dropped, resigned;

        public Seat(Protocol protocol, Moves moves)
        {
            this.protocol = protocol;
            Moves = moves;
            state = new Table(Id, protocol.Settings.Clock);
        }

        public ulong Id => Moves.Table;
        public Moves Moves { get; }

        /// <summary>The seat as of the last event; -1 while the player watches an open table.</summary>
        public int Index { get; private set; }

        /// <summary>The id of the table's correspondence match, if known.</summary>
        public ulong Match { get; set; }

        /// <summary>The stream's latest event at the last attach. Earlier events are history.</summary>
        public ulong Newest { get; private set; } = ulong.MaxValue;

        /// <summary>Why the stream has ended.</summary>
        public TeahouseException? Error { get; private set; }

        /// <summary>The client has ended the stream itself.</summary>
        public bool Quit { get; private set; }

        public bool Attached => Error == null && protocol.Online && attached == protocol.Generation;

        /// <summary>The player cannot queue yet. At an open table that includes the call of table.leave, which must not reach the next stay.</summary>
        public bool AwaitsRelease => state.IsReleased ? Moves.Open : state.IsOver || resigned || Moves.Leaves > 0;

        /// <summary>The table would accept table.leave.</summary>
        public bool MayLeave => state.IsOver || state.IsOpen || state.Seats.ElementAtOrDefault(state.Seat)?.IsFinished == true;

        /// <summary>The current connection can carry a signal for this table.</summary>
        public bool MaySignal => Error == null && protocol.Listener == this && protocol.Seats.Current == this && !protocol.Held;

        public static RefusedException SwitchedAway() => new RefusedException(Code.BadRequest, "the client has switched away from the table");

        /// <summary>Asks for the events after the last one, unless that is in flight or done.</summary>
        public void Attach()
        {
            if (!protocol.Online || protocol.Held || attaching != null || (Attached && !behind && !lacks) || protocol.Seats.Current != this) return;
            behind = lacks = doubtful = false;
            var payload = JsonValue.Map(("lastEvent", Wire.Id(faults < SnapshotAfter ? last : BeyondStream)));
            var request = new Request<(int, ulong, ulong, ulong)>(protocol, "table.attach", Id,
                reply => (reply["watching"].AsBool() ? Table.Watching : reply["seat"].AsInt32(), reply["nextNumber"].AsUInt64(), reply["lastEvent"].AsUInt64(), reply["match"].AsUInt64()))
            {
                Payload = () => payload,
                Once = true,
            };
            request.Obstacle = () => attaching == request && protocol.Seats.Current == this ? null : new RefusedException(Code.NotSent, "");
            request.Done = (error, reply) =>
            {
                if (attaching == request) Answered(error, reply);
            };
            attaching = request;
            request.Start();
        }

        /// <summary>Attaches again, because another table may have taken the stream since the last attach was sent.</summary>
        public void Reattach()
        {
            (attached, attaching) = (0, null);
            Attach();
        }

        /// <summary>Accepts exactly the next event, or a snapshot.</summary>
        public void Push(ulong number, bool snapshot, JsonValue payload, double at, int size)
        {
            if (behind || (!snapshot && number <= last)) return;
            bool gap = !snapshot && number - 1 > last;
            if (gap && attaching != null) return; // it belongs to the previous stream
            behind = gap || unread.Count >= protocol.Settings.MaxEvents || unreadBytes >= MaxUnreadBytes;
            deaf |= behind;
            if (behind) return;
            int hand = state.Hand;
            state = snapshot ? state.FromSnapshot(payload, at) : state.After(payload, Index, number, at);
            if (state.Hand != hand) heard.BeginHand();
            (last, faults) = (number, 0);
            buffered++;
            if (state.HasSeating) (Index, Moves.Open) = (state.Seat, true);
            unread.Enqueue((new TableEvent(state, number, snapshot, payload), size));
            unreadBytes += size;
            if (!state.IsReleased) return;
            protocol.Lobby.Moved(Id, payload[snapshot ? "release" : "released"]["ticket"].AsUInt64());
            protocol.Changed();
        }

        /// <summary>Removes the oldest unread event. Without one, it fetches any that were dropped.</summary>
        public TableEvent? Receive()
        {
            if (unread.Count == 0)
            {
                if (behind) Attach();
                return null;
            }
            var (next, size) = unread.Dequeue();
            unreadBytes -= size;
            return next;
        }

        /// <summary>Buffers a signal, unless the client has it already.</summary>
        public void Hear(Signal signal, (ulong Series, ulong Number) mark, int size)
        {
            bool own = signal.IsKept && signal.Seat == Index && mark.Series >= protocol.FirstEpoch;
            if (own || deaf || Error != null) return;
            if (!heard.Add(signal, mark, buffered, size) && signal.IsKept) deaf = lacks = true;
        }

        /// <summary>Removes the oldest signal if it arrived before the event that <see cref="Receive"/> would return.</summary>
        public Signal? ReceiveSignal()
        {
            if (lacks && heard.Empty) Attach();
            return heard.Next(buffered - unread.Count);
        }

        /// <summary>Sends a move under the seat's next number until its outcome is definite. One that is outdated by its turn is not sent.</summary>
        public Request Move(JsonValue move, Action<TeahouseException?, ulong> done)
        {
            ulong? number = null;
            ulong prompt = move["prompt"].AsUInt64();
            if (prompt != 0) Moves.Asked = prompt;
            var request = new Request<bool>(protocol, "table.move", Id, _ => true) { Lane = Moves.Lane };
            request.Payload = () => move.With("number", Wire.Id(number ??= Moves.Next));
            request.Ready = () => Attached || dropped;
            request.Obstacle = () => Moves.Over ? SwitchedAway()
                : !request.Sent && Moves.Outdated(prompt) ? new RefusedException(Code.PromptGone, $"prompt {prompt} is closed")
                : dropped && request.Sent ? null : Error;
            request.Abandoned = Recount;
            request.Done = (error, _) =>
            {
                bool closed = error == null || error.Code == Code.PromptGone;
                if (closed && request.Sent && prompt != 0) Moves.Spent = prompt;
                if (error == null)
                {
                    Moves.Next = Math.Max(Moves.Next, number!.Value + 1);
                    resigned |= move["resign"].AsBool();
                }
                if (error?.Code is Code.NumberReused or Code.AlreadyDecided or Code.NumberGap) Recount();
                done(error, number ?? 0);
            };
            return request.Start();
        }

        /// <summary>Gives up a finished seat or an open table, or confirms that a finished table is no longer needed.</summary>
        public Request Leave(Action<TeahouseException?> done)
        {
            Moves.Leaves++;
            return new Request<bool>(protocol, "table.leave", Id, _ => true)
            {
                Obstacle = () => Moves.Over ? SwitchedAway() : null, // the call would end the next stay
                Done = (error, _) =>
                {
                    Moves.Leaves--;
                    Quit |= Error == null;
                    End(new RefusedException(Code.NotSeated, "the player has left the table"));
                    done(Moves.Over || error?.Code == Code.TableGone ? null : error);
                },
            }.Start();
        }

        /// <summary>Stops following the table. The player stays bound to it, and a move that was sent is still resent.</summary>
        public void Drop()
        {
            dropped = Quit = true;
            Error = SwitchedAway();
            protocol.Seats.Forget(this);
        }

        /// <summary>The gateway could not reattach. An attach in flight will get its own reply.</summary>
        public void StreamLost(Code code)
        {
            if (attaching == null) End(new RefusedException(code, "the table's events have stopped"));
        }

        /// <summary>A malformed message has ended the connection. If it was this table's next event, the gateway would resend it for ever.</summary>
        public void Fault(TeahouseException why)
        {
            faults++;
            if (faults >= GiveUpAfter) End(why);
        }

        public void Restored() => End(new RefusedException(Code.TableGone, "the match is no longer at this table"));

        private void Answered(TeahouseException? error, (int Seat, ulong Next, ulong Last, ulong Match) reply)
        {
            attaching = null;
            if (!protocol.Online || Error != null) return;
            if (error == null || error.Code == Code.ResumeInvalid) // which attaches too, with a snapshot
            {
                (Newest, Match) = (reply.Last, reply.Match);
                (protocol.Listener, deaf, lacks) = (this, behind, false); // the gateway sends the kept signals again
                Moves.Spent = 0; // the stream may have been replaced
                if (!state.HasSeating) Index = reply.Seat;
                Moves.Next = Math.Max(Moves.Next, reply.Next);
                if (protocol.Seats.Current == this) protocol.Seats.Switched();
                if (doubtful) Attach();
                else attached = protocol.Generation;
            }
            else if (Reply.Indefinite(error))
            {
                attached = 0;
                if (error.Code == Code.TableUnavailable && Match != 0) FindMatch();
                else protocol.Timers.After(RetryAttach, Attach);
            }
            else
            {
                End(error);
            }
        }

        // After a restore, the old table of a match never becomes available.
        private void FindMatch() => protocol.Call("match.list", 0, Wire.Empty, false, reply => reply["matches"].Each(match => match["table"].AsUInt64()), (error, tables) =>
        {
            if (error == null && !tables.Contains(Id)) Restored();
            else protocol.Timers.After(RetryAttach, Attach);
        });

        /// <summary>The next move waits until the table has reported its number again.</summary>
        private void Recount()
        {
            if (Moves.Over || protocol.Seats.Find(Id) is not Seat seat) return;
            (seat.attached, seat.doubtful) = (0, seat.attaching != null);
            seat.Attach();
        }

        private void End(TeahouseException why)
        {
            if (!Moves.Over) protocol.Lobby.Unbind(Id);
            if (Error != null) return;
            Error = why;
            protocol.Seats.Forget(this);
        }
    }
}
