#nullable enable
using System;

namespace Teahouse
{
    /// <summary>Starts to open a WebSocket with the given subprotocol, and returns at once.</summary>
    public delegate ISocket SocketFactory(Uri url, string subprotocol, ISocketListener listener);

    /// <summary>A WebSocket that carries text messages. Dispose closes it. Neither method may block.</summary>
    public interface ISocket : IDisposable
    {
        /// <summary>Queues a text message.</summary>
        void Send(string message);
    }

    /// <summary>Receives a socket's events, in order and on any thread.</summary>
    public interface ISocketListener
    {
        /// <summary>The socket is open.</summary>
        void OnOpen();

        /// <summary>A complete text message has arrived.</summary>
        void OnMessage(string message);

        /// <summary>The socket has closed, or could not be opened.</summary>
        void OnClose(Exception? cause);
    }
}
