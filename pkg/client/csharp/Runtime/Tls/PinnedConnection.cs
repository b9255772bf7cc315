#nullable enable
using System;
using System.IO;
using System.Linq;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Threading;
using System.Threading.Tasks;

namespace Teahouse.Tls
{
    /// <summary>Opens a WebSocket over its own TLS stream, because Mono's ClientWebSocket ignores validation callbacks.</summary>
    internal static class PinnedConnection
    {
        private const int MaxResponseBytes = 16 << 10, BufferBytes = 16 << 10;

        /// <summary>The token also disposes the connection.</summary>
        public static async Task<WebSocket> OpenAsync(Uri url, string subprotocol, CertificatePin pin, CancellationToken closing)
        {
            string host = url.IdnHost.Trim('[', ']');
            var tcp = await DialAsync(host, url.Port, closing).ConfigureAwait(false);
            var tls = await SecureAsync(tcp, host, pin).ConfigureAwait(false);
            await UpgradeAsync(tls, url, subprotocol, closing).ConfigureAwait(false);
            var socket = WebSocket.CreateClientWebSocket(tls, subprotocol, BufferBytes, BufferBytes, Timeout.InfiniteTimeSpan, false, WebSocket.CreateClientBuffer(BufferBytes, BufferBytes));
            closing.Register(socket.Dispose);
            return socket;
        }

        private static async Task<Stream> DialAsync(string host, int port, CancellationToken closing)
        {
            Exception failure = new SocketException((int)SocketError.HostNotFound);
            foreach (var address in await Dns.GetHostAddressesAsync(host).ConfigureAwait(false))
            {
                try
                {
                    var client = new TcpClient(address.AddressFamily) { NoDelay = true };
                    closing.Register(client.Dispose);
                    await client.ConnectAsync(address, port).ConfigureAwait(false);
                    return client.GetStream();
                }
                catch (SocketException refused)
                {
                    failure = refused;
                }
            }
            throw failure;
        }

        public static async Task<Stream> SecureAsync(Stream tcp, string host, CertificatePin pin)
        {
            string? objection = null;
            var platformHandshake = PlatformTrust.Handshake(host, pin.Certificates);
            var tls = new SslStream(tcp, false, (_, certificate, chain, errors) =>
            {
                if (certificate == null || chain == null) return false;
                objection = pin.Objection(host, new X509Certificate2(certificate.GetRawCertData()), chain, platformHandshake == null ? (SslPolicyErrors?)null : errors);
                return objection == null;
            });
            try
            {
                await (platformHandshake?.Invoke(tls) ?? tls.AuthenticateAsClientAsync(host)).ConfigureAwait(false);
                return tls;
            }
            catch (Exception cause) when (cause is AuthenticationException or IOException)
            {
                tls.Dispose();
                string reason = objection == null ? $"the TLS handshake failed: {cause.GetBaseException().Message}" : $"the gateway's certificate is not trusted: {objection}";
                throw new AuthenticationException(reason, cause);
            }
        }

        private static async Task UpgradeAsync(Stream tls, Uri url, string subprotocol, CancellationToken closing)
        {
            string key = Convert.ToBase64String(Guid.NewGuid().ToByteArray());
            string authority = url.HostNameType == UriHostNameType.Dns ? url.Authority.Replace(url.Host, url.IdnHost) : url.Authority;
            byte[] request = Encoding.ASCII.GetBytes($"GET {url.PathAndQuery} HTTP/1.1\r\nHost: {authority}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                + $"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: {key}\r\nSec-WebSocket-Protocol: {subprotocol}\r\n\r\n");
            await tls.WriteAsync(request, 0, request.Length, closing).ConfigureAwait(false);

            var response = new StringBuilder();
            byte[] next = new byte[1]; // frames may follow at once
            while (response.Length < 4 || response.ToString(response.Length - 4, 4) != "\r\n\r\n")
            {
                if (response.Length >= MaxResponseBytes) throw new IOException("the response to the WebSocket upgrade is too long");
                if (await tls.ReadAsync(next, 0, 1, closing).ConfigureAwait(false) == 0) throw new IOException("the connection closed during the WebSocket upgrade");
                response.Append((char)next[0]);
            }
            string[] lines = response.ToString().Split('\n');
            string? Header(string name) => lines.FirstOrDefault(line => line.StartsWith(name + ":", StringComparison.OrdinalIgnoreCase))?.Substring(name.Length + 1).Trim();
            bool accepted = lines[0].StartsWith("HTTP/1.1 101", StringComparison.Ordinal) && Header("Sec-WebSocket-Accept") == Accept(key);
            if (!accepted || Header("Sec-WebSocket-Protocol") != subprotocol) throw new IOException($"the WebSocket upgrade was refused: {lines[0].Trim()}");
        }

        private static string Accept(string key)
        {
#pragma warning disable CA5350 // RFC 6455 prescribes it
            using var sha1 = SHA1.Create();
#pragma warning restore CA5350
            return Convert.ToBase64String(sha1.ComputeHash(Encoding.ASCII.GetBytes(key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11")));
        }
    }
}
