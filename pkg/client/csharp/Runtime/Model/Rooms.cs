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

        /// <summary>Makes the room a party, whose members join this queue together. The other settings then do not apply.</summary>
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

        /// <summary>Forbid spectators.</summary>
        public bool Unwatched { get; set; }

        /// <summary>The spectators' delay, in whole seconds up to an hour.</summary>
        public TimeSpan WatchDelay { get; set; }

        internal JsonValue ToJson()
        {
            static JsonValue? Ms(TimeSpan? time) => time is TimeSpan set ? (JsonValue)(long)Math.Ceiling(set.TotalMilliseconds) : null;
            return Queue?.ToJson() ?? JsonValue.Map(
                ("game", Game), ("rules", Rules?.IsNull == false ? Rules : null), ("seats", Seats), ("minSeats", MinSeats), ("hands", Hands), ("bots", Bots),
                ("data", Data?.IsNull == false ? Convert.ToBase64String(Encoding.UTF8.GetBytes(Data.ToString())) : ""),
                ("correspondence", Correspondence), ("untimed", Untimed is bool untimed ? (JsonValue)untimed : null),
                ("openSeats", OpenSeats is bool open ? (JsonValue)open : null),
                ("turnMs", Ms(TurnLimit)), ("reserveMs", Ms(Reserve)), ("incrementMs", Ms(Increment)),
                ("unwatched", Unwatched), ("watchS", (long)Math.Ceiling(WatchDelay.TotalSeconds)));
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
        }

        /// <summary>The six digits with which others join.</summary>
        public string Code => Number.ToString("D6", CultureInfo.InvariantCulture);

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
