#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;

namespace Teahouse.Engine
{
    /// <summary>The player's ticket, room and live table, and the numbered commands that change them.</summary>
    internal sealed class Lobby
    {
        private readonly Protocol protocol;
        private readonly List<Request> lane = new List<Request>(); // the cluster remembers only the last command, so none may overtake another
        private ulong next; // the number of this login's next command
        private ulong newest; // the last table, which a late room must not bind again
        private ulong early; // the table that a room has named ahead of its Matched, or 0
        private ulong revision; // of the room
        private CapacityWait? capacityWait; // of this ticket or an earlier one
        private ulong unsettled; // the ticket whose last progress was unsettled, or 0

        public Lobby(Protocol protocol) => this.protocol = protocol;

        public ulong Table { get; private set; }
        public ulong Ticket { get; private set; }
        public Room? Room { get; private set; }

        public CapacityWait? CapacityWait => capacityWait?.Ticket == Ticket ? capacityWait : null;
        public bool InventoryWait => Ticket != 0 && unsettled == Ticket;

        /// <summary>The ticket of the last Matched notice.</summary>
        public ulong Announced { get; private set; }

        /// <summary>Why the ticket ended without a table, until the player queues again.</summary>
        public RefusedException? Unqueued { get; private set; }

        /// <summary>From the last login.</summary>
        public (ulong Table, string Reason)? Unseated { get; private set; }

        /// <summary>From the last login.</summary>
        public (RoomLeft? Room, RoundResult? Result) Missed { get; private set; }

        public void LoggedIn(LoginReply login)
        {
            (Unseated, Missed) = (login.Unseated, (login.LeftRoom, login.MissedResult));
            next = 1;
            if (Ticket != 0 && login.Ticket != Ticket && login.Table == 0) Unqueue(login.Unqueued.Ticket == Ticket ? login.Unqueued.Code : Code.Ok);
            (Table, Ticket) = (login.Table, login.Ticket);
            if (Table != 0) newest = Table;
            if (login.Room == 0) Room = null;
        }

        public void Notice(JsonValue notice)
        {
            if (notice["matched"] is { IsNull: false } matched) Matched(matched["ticket"].AsUInt64(), matched["table"].AsUInt64());
            if (notice["unqueued"] is { IsNull: false } ended && Ticket != 0 && ended["ticket"].AsUInt64() == Ticket && Table == 0) Unqueue(ended["code"].Code());
            if (notice["room"] is { IsNull: false } room) Adopt(new Room(room));
            if (notice["progress"] is { IsNull: false } progress) Progressed(progress);
        }

        public void Unbind(ulong table)
        {
            if (Table == table) Table = 0;
        }

        /// <summary>Exchanges an open table for the ticket with which it has released the player, unless a login or Matched came first.</summary>
        public void Moved(ulong table, ulong ticket)
        {
            if (ticket != 0 && Table == table) (Table, Ticket) = (0, ticket);
        }

        public Request Join(JsonValue request, Action<TeahouseException?, ulong> done)
        {
            ulong before = Table;
            Unqueued = null;
            return Command("queue.join", () => request, reply => (Ticket: reply["ticket"].AsUInt64(), Table: reply["table"].AsUInt64()), (doubt, error, reply) =>
            {
                // The ticket may have matched already, even at the open table that the player has just left.
                bool matched = Table != 0 && (Table != before || Announced == reply.Ticket);
                bool queued = error == null || error.Code == Code.AlreadyQueued;
                if (queued && !matched) (Table, Ticket, Unqueued) = (0, reply.Ticket, null);
                if (error?.Code == Code.AtTable) Bind(reply.Table);
                done(doubt && error?.Code is Code.AlreadyQueued or Code.AtTable ? null : error, reply.Ticket);
            });
        }

        /// <summary>Withdraws a ticket; 0 = stops an unanswered join, or withdraws the ticket that is held when the command is first sent.</summary>
        public Request Cancel(ulong ticket, Action<TeahouseException?> done)
        {
            var joins = lane.FindAll(request => ticket == 0 && request.Joins);
            joins.Reverse(); // or the end of one would send the next
            foreach (var join in joins)
            {
                if (join.Withdraw()) protocol.Call("queue.withdraw", 0, Wire.Empty, false, _ => true, (_, _) => { });
            }
            return Command("queue.cancel", () => JsonValue.Map(("ticket", Wire.Id(ticket != 0 ? ticket : Ticket))), reply => reply["table"].AsUInt64(), (doubt, error, table) =>
            {
                if (error?.Code == Code.AtTable) Bind(table);
                if (error == null || error.Code == Code.NoTicket) Ticket = 0;
                bool stopped = doubt || joins.Exists(join => join.Withdrawn);
                done(stopped && error?.Code == Code.NoTicket ? null : error);
            });
        }

        public Request RoomCommand(string method, JsonValue request, Action<TeahouseException?, Room?> done)
        {
            bool correspondence = Room?.IsCorrespondence == true;
            ulong announced = Announced;
            return Command(method, () => request, reply => reply["room"].IfSet(room => new Room(room)), (doubt, error, room) =>
            {
                if (method == "room.sit" && error == null && Announced == announced) Table = 0; // that of the earlier stay; Matched follows
                if (method == "room.enter" && error == null && room?.Ticket != Ticket) Ticket = 0; // the entry has ended it
                if (room != null) Adopt(room);
                bool repeated = (method, error?.Code) switch
                {
                    ("room.create" or "room.rematch", Code.InRoom) => true,
                    ("room.enter", Code.InRoom) => room?.Number == request["code"].AsInt32(),
                    ("room.leave", Code.NoRoom) or ("room.kick", Code.NotFound) => true,
                    ("room.start" or "room.sit", Code.AlreadyQueued or Code.AtTable) => true,
                    _ => false,
                };
                if (doubt && repeated) error = null;
                if (doubt && correspondence && method == "room.start" && error?.Code == Code.NoRoom)
                {
                    error = new OutcomeUnknownException("the room has closed; if its match has started, it is in the list", error);
                }
                done(error, Room);
            });
        }

        /// <summary>
        /// Sends a command under one number per login. Its doubt means that an attempt under an earlier login may have had an effect,
        /// which this reply does not show.
        /// </summary>
        private Request Command<T>(string method, Func<JsonValue> build, Func<JsonValue, T> read, Action<bool, TeahouseException?, T> done)
        {
            early = 0; // a command can start another stay
            var request = new Request<T>(protocol, method, 0, read) { Lane = lane };
            var (generation, doubt, payload) = (0, false, (JsonValue?)null);
            request.Payload = () =>
            {
                if (generation == protocol.Generation) return payload!;
                (generation, doubt) = (protocol.Generation, request.Doubts > 0);
                return payload = (payload ?? build()).With("number", Wire.Id(next++));
            };
            // The player stays bound from the end of a round until the table releases its seats.
            if (method is "queue.join" or "room.ready" or "room.start" or "room.sit") request.Ready = () => request.Sent || protocol.Seats.Find(Table)?.AwaitsRelease != true;
            request.Done = (error, reply) => done(doubt, error, reply);
            return request.Start();
        }

        /// <summary>Adopts a room unless a newer one is known. It may bring a ticket or a table whose own notice was lost.</summary>
        private void Adopt(Room room)
        {
            if (room.Revision < revision) return;
            (revision, Room) = (room.Revision, room.Number == 0 ? null : room);
            if (room.IsCorrespondence) return;
            if (room.Ticket != 0 && Ticket == 0 && Table == 0) (Ticket, Unqueued) = (room.Ticket, null);
            if (room.Table == 0 || room.Table == newest || !room.Members.Any(member => member.Player == protocol.Player && member.IsPlaying)) return;
            early = room.Table;
            Bind(room.Table);
        }

        /// <summary>At an open table that the client knows, a new ticket starts a new stay.</summary>
        private void Matched(ulong ticket, ulong table)
        {
            if (ticket != Announced && table != early) protocol.Seats.EndStay(table);
            (Announced, early) = (ticket, 0);
            Bind(table);
        }

        private void Progressed(JsonValue progress)
        {
            if (Ticket == 0 || progress["ticket"].AsUInt64() != Ticket) return;
            capacityWait = progress["full"].AsBool() ? new CapacityWait(progress) : null;
            unsettled = progress["unsettled"].AsBool() ? Ticket : 0;
        }

        private void Bind(ulong table)
        {
            (Table, newest, Ticket, Unqueued) = (table, table, 0, null);
            protocol.Changed();
        }

        private void Unqueue(Code why) => (Ticket, Unqueued) = (0, new RefusedException(why, "the ticket has ended without a table"));
    }
}
