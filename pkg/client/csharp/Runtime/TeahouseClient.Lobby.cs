#nullable enable
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Threading;
using System.Threading.Tasks;
using Teahouse.Engine;

namespace Teahouse
{
    // Queues and rooms.
    public sealed partial class TeahouseClient
    {
        private RefusedException? unqueued;

        /// <summary>The ticket has ended without a table, for the given reason. <see cref="Code.Ok"/> means that its round is over already.</summary>
        public event EventHandler<Code>? Unqueued;

        /// <summary><see cref="CapacityWait"/> has changed.</summary>
        public event EventHandler<CapacityWait?>? CapacityWaitChanged;

        /// <summary><see cref="InventoryWait"/> has changed.</summary>
        public event EventHandler<bool>? InventoryWaitChanged;

        /// <summary><see cref="Room"/> has changed.</summary>
        public event EventHandler<Room?>? RoomChanged;

        /// <summary>A player of the last table has asked for a rematch. <see cref="RematchAsync"/> accepts.</summary>
        public event EventHandler<RematchOffer>? RematchOffered;

        /// <summary>The player's ticket in a live queue, or 0.</summary>
        public ulong Ticket { get; private set; }

        /// <summary>Set while the ticket of a queue, room or rematch waits because the servers are full; otherwise null.</summary>
        public CapacityWait? CapacityWait { get; private set; }

        /// <summary>Whether the ticket waits because one of its players has left a table that may still change that player's inventory.</summary>
        public bool InventoryWait { get; private set; }

        /// <summary>The id of the live table at which the player sits, or 0. The client attaches to it by itself.</summary>
        public ulong LiveTable { get; private set; }

        /// <summary>Why the player had lost the chair at an open table by the last login, or null; see <see cref="Teahouse.Table.UnseatedReason"/>.</summary>
        public (ulong Table, string Reason)? Unseated { get; private set; }

        /// <summary>The room from which the player had been removed by the last login, or null.</summary>
        public RoomLeft? LeftRoom { get; private set; }

        /// <summary>The round that had ended without the player by the last login, or null. Logins report it until the player's next ticket.</summary>
        public RoundResult? MissedResult { get; private set; }

        /// <summary>The player's room or party, or null.</summary>
        public Room? Room { get; private set; }

        /// <summary>Lists the live queues, then the correspondence queues.</summary>
        public Task<IReadOnlyList<QueueInfo>> ListQueuesAsync(CancellationToken cancellationToken = default) => Call<IReadOnlyList<QueueInfo>>("queue.list", Wire.Empty,
            reply => reply["queues"].Each(queue => new QueueInfo(queue, false)).Concat(reply["correspondence"].Each(queue => new QueueInfo(queue, true))).ToArray(), cancellationToken);

        /// <summary>Joins a live queue. The task completes with the ticket, and the table's events follow once it has matched.</summary>
        /// <exception cref="RefusedException"><see cref="Code.AtTable"/> if the player is still playing, for example.</exception>
        public Task<ulong> JoinQueueAsync(QueueRequest queue, CancellationToken cancellationToken = default)
        {
            var request = Required(queue, nameof(queue)).ToJson();
            return Ask<ulong>((protocol, done) => protocol.Lobby.Join(request, done).Cancel, cancellationToken);
        }

        /// <summary>Withdraws the ticket, and with it a whole party. A join that still waits for admission fails with <see cref="Code.NoTicket"/>.</summary>
        /// <exception cref="RefusedException"><see cref="Code.AtTable"/> if it has matched, or <see cref="Code.NoTicket"/>.</exception>
        public Task LeaveQueueAsync(CancellationToken cancellationToken = default) =>
            Ask<bool>((protocol, done) => protocol.Lobby.Cancel(0, error => done(error, true)).Cancel, cancellationToken);

        /// <summary>Opens a room with the player as its host.</summary>
        public Task<Room> CreateRoomAsync(RoomSettings settings, CancellationToken cancellationToken = default) =>
            RoomCommand("room.create", JsonValue.Map(("play", Required(settings, nameof(settings)).ToJson())), cancellationToken, needsRoom: true);

        /// <summary>Joins the room with this code, and on success leaves any other room or queue. If its open table runs, the player also takes a free seat.</summary>
        /// <exception cref="RefusedException"><see cref="Code.RoomUnknown"/>, also if the code is not a number of up to six digits.</exception>
        public Task<Room> JoinRoomAsync(string code, CancellationToken cancellationToken = default) =>
            int.TryParse(Required(code, nameof(code)).Trim(), NumberStyles.None, CultureInfo.InvariantCulture, out int number) && number <= 999_999
                ? RoomCommand("room.enter", JsonValue.Map(("code", number)), cancellationToken, needsRoom: true)
                : Task.FromException<Room>(new RefusedException(Code.RoomUnknown, "a room code has six digits"));

        /// <summary>Returns a page of the listed rooms of a game, or of all games.</summary>
        /// <exception cref="RefusedException"><see cref="Code.UnknownMethod"/> if the operator has disabled the list.</exception>
        public Task<RoomList> ListRoomsAsync(string game = "", int offset = 0, CancellationToken cancellationToken = default) =>
            Call("room.list", JsonValue.Map(("game", Required(game, nameof(game))), ("offset", offset)), reply => new RoomList(reply), cancellationToken);

        /// <summary>Joins a room from <see cref="ListRoomsAsync"/>.</summary>
        /// <exception cref="RefusedException"><see cref="Code.RoomFull"/> or <see cref="Code.RoomGone"/> if the player comes too late.</exception>
        public Task<Room> JoinListedRoomAsync(ListedRoom room, CancellationToken cancellationToken = default) =>
            RoomCommand("room.enter", JsonValue.Map(("code", Required(room, nameof(room)).Number), ("listed", true)), cancellationToken, needsRoom: true);

        /// <summary>Lists the room for other players to find, or makes it private again, which renews its code. Host only.</summary>
        public Task<Room> PublishRoomAsync(bool listed = true, CancellationToken cancellationToken = default) =>
            RoomCommand("room.publish", JsonValue.Map(("listed", listed)), cancellationToken, needsRoom: true);

        /// <summary>Joins the room in which the players of a finished table meet again. The first caller becomes its host.</summary>
        public Task<Room> RematchAsync(ulong table, CancellationToken cancellationToken = default) =>
            RoomCommand("room.rematch", JsonValue.Map(("table", Wire.Id(table))), cancellationToken, needsRoom: true);

        /// <summary>Replaces all settings of the room, and withdraws the members' readiness. Host only.</summary>
        public Task<Room> ChangeRoomAsync(RoomSettings settings, CancellationToken cancellationToken = default) =>
            RoomCommand("room.change", JsonValue.Map(("play", Required(settings, nameof(settings)).ToJson())), cancellationToken, needsRoom: true);

        /// <summary>Reserves a seat, counted from 0, at the room's next table. With null, the player takes any free seat.</summary>
        public Task ChooseSeatAsync(int? seat, CancellationToken cancellationToken = default) =>
            RoomCommand("room.seat", seat is int chosen ? JsonValue.Map(("seat", chosen)) : Wire.Empty, cancellationToken);

        /// <summary>Accepts the settings of <see cref="Room"/>, or withdraws that.</summary>
        public Task ReadyAsync(bool ready = true, CancellationToken cancellationToken = default) =>
            RoomCommand("room.ready", JsonValue.Map(("playRevision", Wire.Id(Room?.PlayRevision ?? 0)), ("not", !ready), ("correspondence", true)), cancellationToken);

        /// <summary>Starts the room's table or match, or puts the party into its queue. Host only, once the other members are ready.</summary>
        public Task StartRoomAsync(CancellationToken cancellationToken = default) => RoomCommand("room.start", JsonValue.Map(("correspondence", true)), cancellationToken);

        /// <summary>Returns to the room's running open table, after leaving it or finding it full.</summary>
        /// <exception cref="RefusedException"><see cref="Code.TableFull"/>, or <see cref="Code.TableGone"/> if the room has no such table.</exception>
        public Task TakeSeatAsync(CancellationToken cancellationToken = default) => RoomCommand("room.sit", Wire.Empty, cancellationToken);

        /// <summary>Removes a member from the room for good. Host only.</summary>
        public Task KickAsync(ulong player, CancellationToken cancellationToken = default) => RoomCommand("room.kick", JsonValue.Map(("player", Wire.Id(player))), cancellationToken);

        /// <summary>Leaves the room, but not its running table.</summary>
        public Task LeaveRoomAsync(CancellationToken cancellationToken = default) => RoomCommand("room.leave", Wire.Empty, cancellationToken);

        private Task<Room> RoomCommand(string method, JsonValue request, CancellationToken cancellationToken, bool needsRoom = false) =>
            Ask<Room>((protocol, done) => protocol.Lobby.RoomCommand(method, request, (error, room) =>
                done(error ?? (needsRoom && room == null ? new RefusedException(Code.NoRoom, "the player is no longer in the room") : null), room!)).Cancel, cancellationToken);

        private void ShowLobby(Lobby? lobby)
        {
            var (room, ended) = (lobby?.Room, lobby?.Unqueued);
            if (room != Room) Raise(() => RoomChanged?.Invoke(this, room));
            if (ended != null && ended != unqueued) Raise(() => Unqueued?.Invoke(this, ended.Code));
            var wait = lobby?.CapacityWait;
            if (wait?.Place != CapacityWait?.Place) Raise(() => CapacityWaitChanged?.Invoke(this, wait));
            CapacityWait = wait;
            bool unsettled = lobby?.InventoryWait ?? false;
            if (unsettled != InventoryWait) Raise(() => InventoryWaitChanged?.Invoke(this, unsettled));
            InventoryWait = unsettled;
            (Ticket, LiveTable, Room, unqueued) = (lobby?.Ticket ?? 0, lobby?.Table ?? 0, room, ended);
            (Unseated, LeftRoom, MissedResult) = (lobby?.Unseated, lobby?.Missed.Room, lobby?.Missed.Result);
        }
    }
}
