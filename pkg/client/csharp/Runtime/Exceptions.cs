#nullable enable
using System;

namespace Teahouse
{
    /// <summary>The base of the client's errors.</summary>
    public abstract class TeahouseException : Exception
    {
        private protected TeahouseException(Code code, string detail, Exception? cause) : base(detail == "" ? $"{code}" : $"{code}: {detail}", cause)
        {
            Code = code;
            Detail = detail;
        }

        /// <summary>The protocol's result code.</summary>
        public Code Code { get; }

        /// <summary>The explanation, such as the game's reason for rejecting a move. It is plain text, and may be empty.</summary>
        public string Detail { get; }
    }

    /// <summary>The cluster rejected a call or ended the session, or the call could not be sent.</summary>
    public sealed class RefusedException : TeahouseException
    {
        internal RefusedException(Code code, string detail, JsonValue? payload = null) : base(code, detail, null) => Payload = payload ?? JsonValue.Null;

        /// <summary>The reply that accompanies some codes, such as <see cref="Code.PointsLow"/>.</summary>
        public JsonValue Payload { get; }
    }

    /// <summary>A call may or may not have taken effect.</summary>
    public sealed class OutcomeUnknownException : TeahouseException
    {
        internal OutcomeUnknownException(string detail, Exception? cause = null) : base(Code.OutcomeUnknown, detail, cause) { }
    }

    /// <summary>A connection failed, or was closed by a gateway that expects the client to reconnect.</summary>
    public sealed class ConnectionException : TeahouseException
    {
        internal ConnectionException(string detail, Exception? cause = null, Code code = Code.Unavailable) : base(code, detail, cause) { }

        /// <summary>The minimum delay before reconnecting.</summary>
        internal double AfterMs { get; set; }
    }

    /// <summary>The server sent a malformed or oversized message.</summary>
    public sealed class ProtocolException : TeahouseException
    {
        internal ProtocolException(Code code, string detail, Exception? cause = null) : base(code, detail, cause) { }
    }
}
