#nullable enable
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Text;

namespace Teahouse
{
    /// <summary>The settings of a private table, or the queue of a party. What is left at its default is the game's.</summary>
    public sealed class RoomSettings
    {
        /// <summary>The game's name, for a private table.</summary>
        public string Game { get; set; } = "";

        /// <summary>Makes the room a party, whose members join this queue together. The other settings then do not apply, except those for spectators in a challenge.</summary>
        public QueueRequest? Queue { get; set; }

        /// <summary>The game's options that differ from their defaults.</summary>
        public JsonValue? Rules { get; set; }

        /// <summary>Data for the game's setup, which the members do not see.</summary>
        public JsonValue? Data { get; set; }

        /// <summary>The most players.</summary>
        public int Seats { get; set; }

        /// <summary>The players needed to start, and the number up to which bots fill.</summary>
        public int MinSeats { get; set; }

        /// <summary>The number of hands.</summary>
        public int Hands { get; set; }

        /// <summary>Fill empty seats with bots.</summary>
        public bool Bots { get; set; }

        /// <summary>Start a correspondence match instead of a live table. Starting it closes the room.</summary>
        public bool Correspondence { get; set; }

        /// <summary>Let players come and go between hands. Joining the room then takes a seat while its table runs.</summary>
        public bool? OpenSeats { get; set; }

        /// <summary>Play without time limits.</summary>
        public bool? Untimed { get; set; }

        /// <summary>The time per move.</summary>
        public TimeSpan? TurnLimit { get; set; }

        /// <summary>Each seat's time bank per hand.</summary>
        public TimeSpan? Reserve { get; set; }

        /// <summary>Added to the time bank after each move.</summary>
        public TimeSpan? Increment { get; set; }

        /// <summary>Forbid spectators in spite of WatchDelay.</summary>
        public bool Unwatched { get; set; }

        /// <summary>Admits anyone as a spectator, with this delay in whole seconds up to an hour. Zero: nobody can watch.</summary>
        public TimeSpan WatchDelay { get; set; }

        internal JsonValue ToJson(bool challenge = false)
        {
            static JsonValue? Ms(TimeSpan? time) => time is TimeSpan set ? (JsonValue)(long)Math.Ceiling(set.TotalMilliseconds) : null;
            var watchS = (long)Math.Ceiling(WatchDelay.TotalSeconds);
            if (challenge && Queue != null) return JsonValue.Map(("queue", Queue.Queue), ("mode", Queue.Mode), ("hands", Queue.Hands), ("unwatched", Unwatched), ("watchS", watchS));
            return Queue?.ToJson() ?? JsonValue.Map(
                ("game", Game), ("rules", Rules?.IsNull == false ? Rules : null), ("seats", Seats), ("minSeats", MinSeats), ("hands", Hands), ("bots", Bots),
                ("data", Data?.IsNull == false ? Convert.ToBase64String(Encoding.UTF8.GetBytes(Data.ToString())) : ""),
                ("correspondence", Correspondence), ("untimed", Untimed is bool untimed ? (JsonValue)untimed : null),
                ("openSeats", OpenSeats is bool open ? (JsonValue)open : null),
                ("turnMs", Ms(TurnLimit)), ("reserveMs", Ms(Reserve)), ("incrementMs", Ms(Increment)),
                ("unwatched", Unwatched), ("watchS", watchS));
        }
    }

    /// <summary>A room or party at one moment.</summary>
    public sealed class Room
    {
        internal Room(JsonValue room)
        {
            (Number, Revision, PlayRevision) = (room["code"].AsInt32(), room["revision"].AsUInt64(), room["playRevision"].AsUInt64());
            (Ticket, Table, Settings) = (room["ticket"].AsUInt64(), room["table"].AsUInt64(), room["play"]);
            (Members, IsCorrespondence) = (room["members"].Each(member => new RoomMember(member)), Settings["correspondence"].AsBool());
            IsListed = room["listed"].AsBool();
            if (room["absentHost"] is { IsNull: false } host) AbsentHost = (host["player"].AsUInt64(), host["name"].AsString());
        }

        /// <summary>The six digits with which others join.</summary>
        public string Code => Digits(Number);

        /// <summary>The host has listed the room for other players to find.</summary>
        public bool IsListed { get; }

        /// <summary>The host that the room is kept for, or null. The first member stands in until that player joins again.</summary>
        public (ulong Player, string Name)? AbsentHost { get; }

        /// <summary>The members in order of joining. The first is the host.</summary>
        public IReadOnlyList<RoomMember> Members { get; }

        /// <summary>The room starts a correspondence match.</summary>
        public bool IsCorrespondence { get; }

        /// <summary>The protocol's RoomPlay, with the game and its complete rules.</summary>
        public JsonValue Settings { get; }

        internal int Number { get; }
        internal ulong Revision { get; }
        internal ulong PlayRevision { get; }
        internal ulong Ticket { get; }
        internal ulong Table { get; }

        internal static string Digits(int code) => code.ToString("D6", CultureInfo.InvariantCulture);
    }

    /// <summary>A page of the listed rooms that have a free seat. It is up to two seconds old.</summary>
    public sealed class RoomList
    {
        internal RoomList(JsonValue page)
        {
            (Rooms, Total) = (page["rooms"].Each(room => new ListedRoom(room)), page["total"].AsInt32());
            if (page["next"].AsInt32() is int next and not 0) Next = next;
        }

        /// <summary>The rooms of this page.</summary>
        public IReadOnlyList<ListedRoom> Rooms { get; }

        /// <summary>The number of rooms on all pages.</summary>
        public int Total { get; }

        /// <summary>The offset of the next page, or null on the last one.</summary>
        public int? Next { get; }
    }

    /// <summary>A room that any player can join, with <see cref="TeahouseClient.JoinListedRoomAsync"/>.</summary>
    public sealed class ListedRoom
    {
        internal ListedRoom(JsonValue room)
        {
            (Number, Host, HostName) = (room["code"].AsInt32(), room["host"]["player"].AsUInt64(), room["host"]["name"].AsString());
            (Taken, Settings, HasMoreOptions) = (room["taken"].AsInt32(), room["play"], room["moreOptions"].AsBool());
            (Game, Seats) = (Settings["game"].AsString(), Settings["seats"].AsInt32());
        }

        /// <summary>The host's id.</summary>
        public ulong Host { get; }

        /// <summary>The host's name, as plain text.</summary>
        public string HostName { get; }

        /// <summary>The game's name.</summary>
        public string Game { get; }

        /// <summary>The number of members.</summary>
        public int Taken { get; }

        /// <summary>The most players.</summary>
        public int Seats { get; }

        /// <summary>The protocol's RoomPlay. Its rules have only the booleans and numbers that differ from the game's defaults.</summary>
        public JsonValue Settings { get; }

        /// <summary>Other options differ too, or the host has passed data.</summary>
        public bool HasMoreOptions { get; }

        internal int Number { get; }
    }

    /// <summary>The player's removal from a room while disconnected.</summary>
    public sealed class RoomLeft
    {
        internal RoomLeft(JsonValue left)
        {
            (Reason, IsHost, Revision) = (left["reason"].Code(), left["host"].AsBool(), left["revision"].AsUInt64());
            if (left["code"].AsInt32() is int code and not 0) RoomCode = Room.Digits(code);
        }

        /// <summary><see cref="Code.WasAway"/> or <see cref="Code.Kicked"/>.</summary>
        public Code Reason { get; }

        /// <summary>The code with which the player can join again, or null.</summary>
        public string? RoomCode { get; }

        /// <summary>The room is kept for the player, who becomes its host again by joining.</summary>
        public bool IsHost { get; }

        /// <summary>Identifies the removal, which later logins may report again.</summary>
        public ulong Revision { get; }
    }

    /// <summary>A player in a room.</summary>
    public sealed class RoomMember
    {
        internal RoomMember(JsonValue member)
        {
            (Player, Name, Seat) = (member["player"].AsUInt64(), member["name"].AsString(), member["seat"].IsNull ? (int?)null : member["seat"].AsInt32());
            (IsReady, IsConnected, IsPlaying) = (member["ready"].AsBool(), !member["away"].AsBool(), member["playing"].AsBool());
        }

        /// <summary>The player's id.</summary>
        public ulong Player { get; }

        /// <summary>The name, as plain text.</summary>
        public string Name { get; }

        /// <summary>The seat that the member has chosen, if any.</summary>
        public int? Seat { get; }

        /// <summary>The member has accepted the settings.</summary>
        public bool IsReady { get; }

        /// <summary>The member is connected.</summary>
        public bool IsConnected { get; }

        /// <summary>The member is at a table.</summary>
        public bool IsPlaying { get; }
    }
}
