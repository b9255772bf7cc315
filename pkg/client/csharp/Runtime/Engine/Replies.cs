#nullable enable
using System;

namespace Teahouse.Engine
{
    /// <summary>The reply to a call.</summary>
    internal sealed class Reply
    {
        public Reply(JsonValue body)
        {
            Id = body["id"].AsUInt64();
            Payload = body["payload"];
            var (code, detail) = (body["code"].Code(), body["detail"].AsString());
            if (code == Code.Unrecognized) detail = $"{body["code"]} {detail}";
            Error = code switch
            {
                Code.Ok => null,
                Code.OutcomeUnknown => new OutcomeUnknownException(detail),
                _ => new RefusedException(code, detail, Payload),
            };
        }

        public ulong Id { get; }
        public JsonValue Payload { get; }
        public TeahouseException? Error { get; }

        /// <summary>Whether the outcome is unknown, or the attempt had no effect. An unknown code is definite, so that no call repeats forever.</summary>
        public static bool Indefinite(TeahouseException? error) => error?.Code is Code.OutcomeUnknown or Code.NotSent or Code.Busy or Code.MoveInFlight
            or Code.NotLeader or Code.Moved or Code.NotLoggedIn or Code.ShuttingDown or Code.ServerFull or Code.Unavailable or Code.TableUnavailable
            or Code.SessionForgotten or Code.TooOften;
    }

    /// <summary>The payload of a successful login.</summary>
    internal sealed class LoginReply
    {
        public LoginReply(JsonValue reply)
        {
            (Player, Name, Token, Epoch) = (reply["player"].AsUInt64(), reply["name"].AsString(), reply["token"].AsString(), reply["epoch"].AsUInt64());
            (Ticket, Table, Room) = (reply["ticket"].AsUInt64(), reply["table"].AsUInt64(), reply["room"].AsInt32());
            Unqueued = (reply["unqueued"]["ticket"].AsUInt64(), reply["unqueued"]["code"].Code());
            if (reply["unseated"] is { IsNull: false } chair) Unseated = (chair["table"].AsUInt64(), chair["reason"].AsString());
            (LeftRoom, MissedResult) = (reply["leftRoom"].IfSet(left => new RoomLeft(left)), reply["missedResult"].IfSet(result => new RoundResult(result)));
            if (Player == 0) throw new FormatException("a login has no player");
        }

        public ulong Player { get; }
        public string Name { get; }
        public string Token { get; }
        public ulong Epoch { get; }
        public ulong Ticket { get; }
        public ulong Table { get; }
        public int Room { get; }
        public (ulong Ticket, Code Code) Unqueued { get; }
        public (ulong Table, string Reason)? Unseated { get; }
        public RoomLeft? LeftRoom { get; }
        public RoundResult? MissedResult { get; }
    }
}
