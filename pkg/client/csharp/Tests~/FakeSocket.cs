using System;
using System.Collections.Generic;

namespace Teahouse.Tests
{
    /// <summary>The gateway's end of a connection.</summary>
    internal sealed class FakeSocket : ISocket
    {
        public const string Welcome = "{'welcome':{'version':2,'gateway':'gateway-1','heartbeatMs':10000,'idleMs':30000,'maxFrame':65536,'maxSignal':1024}}";

        public FakeSocket(ISocketListener listener) => Listener = listener;

        public ISocketListener Listener { get; }
        public List<JsonValue> Sent { get; } = new List<JsonValue>();
        public bool Closed { get; private set; }
        public Exception Broken { get; set; }

        public void Send(string message) => Sent.Add(Broken == null ? JsonValue.Parse(message) : throw Broken);

        public void Dispose() => Closed = true;

        public void Say(string message) => Listener.OnMessage(message.Replace('\'', '"'));
    }
}
