#nullable enable
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Net;
using System.Net.Sockets;
using System.Threading;
using System.Threading.Tasks;

namespace Teahouse
{
    /// <summary>
    /// Opens one client's TCP connections, starting with the least recently used address of the name. A client connects again only
    /// after a failure, and a gateway that is frozen, full or cut off still accepts TCP connections.
    /// </summary>
    internal sealed class AddressRotation
    {
        private const int ConnectWithinMs = 1000; // then an address is abandoned, unless it is the last
        private const int MaxRemembered = 64; // a name's addresses may change without end

        private readonly List<IPAddress> used = new List<IPAddress>(); // locks itself; the most recent last

        public Func<string, Task<IPAddress[]>> Resolve { get; set; } = Dns.GetHostAddressesAsync;

        /// <summary>The token also disposes the connection.</summary>
        public async Task<Stream> DialAsync(IPAddress[] addresses, int port, CancellationToken closing)
        {
            lock (used) addresses = addresses.OrderBy(used.IndexOf).ToArray();
            Exception failure = new SocketException((int)SocketError.HostNotFound);
            for (int i = 0; i < addresses.Length; i++)
            {
                closing.ThrowIfCancellationRequested();
                Use(addresses[i]);
                using var timeout = new CancellationTokenSource(i == addresses.Length - 1 ? Timeout.Infinite : ConnectWithinMs);
                try
                {
                    var client = new TcpClient(addresses[i].AddressFamily) { NoDelay = true };
                    closing.Register(client.Dispose);
                    using (timeout.Token.Register(client.Dispose)) await client.ConnectAsync(addresses[i], port).ConfigureAwait(false);
                    return client.GetStream();
                }
                catch (Exception cause) when (cause is SocketException || timeout.IsCancellationRequested)
                {
                    failure = cause;
                }
            }
            throw failure;
        }

        private void Use(IPAddress address)
        {
            lock (used)
            {
                used.Remove(address);
                used.Add(address);
                if (used.Count > MaxRemembered) used.RemoveAt(0);
            }
        }
    }
}
