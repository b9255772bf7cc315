#nullable enable
using System;
using System.IO;
using System.Linq;
using System.Net.Security;
using System.Net.WebSockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Threading;
using System.Threading.Tasks;
using Teahouse.Tls;

namespace Teahouse
{
    /// <summary>Opens a WebSocket over a given TCP connection. ClientWebSocket cannot choose an address, and Mono's ignores validation callbacks.</summary>
    internal static class DirectConnection
    {
        private const int MaxResponseBytes = 16 << 10, BufferBytes = 16 << 10;

        public static string Host(Uri url) => url.IdnHost.Trim('[', ']');

        /// <summary>Returns null if the server redirects. The token also disposes the WebSocket.</summary>
        public static async Task<WebSocket?> OpenAsync(Stream stream, Uri url, string subprotocol, CertificatePin? pin, CancellationToken closing)
        {
            if (url.Scheme == "wss")
            {
                var securing = pin == null ? SecureAsync(stream, Host(url)) : SecureAsync(stream, Host(url), pin);
                stream = await securing.ConfigureAwait(false);
            }
            if (!await UpgradeAsync(stream, url, subprotocol, closing).ConfigureAwait(false))
            {
                stream.Dispose();
                return null;
            }
            var socket = WebSocket.CreateClientWebSocket(stream, subprotocol, BufferBytes, BufferBytes, Timeout.InfiniteTimeSpan, false, WebSocket.CreateClientBuffer(BufferBytes, BufferBytes));
            closing.Register(socket.Dispose);
            return socket;
        }

        /// <summary>Leaves the validation to the platform, with the system's CAs.</summary>
        private static async Task<Stream> SecureAsync(Stream tcp, string host)
        {
            var tls = new SslStream(tcp);
            await tls.AuthenticateAsClientAsync(host).ConfigureAwait(false);
            return tls;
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

        /// <summary>Returns false if the server redirects.</summary>
        private static async Task<bool> UpgradeAsync(Stream stream, Uri url, string subprotocol, CancellationToken closing)
        {
            string key = Convert.ToBase64String(Guid.NewGuid().ToByteArray());
            string authority = url.HostNameType == UriHostNameType.Dns ? url.Authority.Replace(url.Host, url.IdnHost) : url.Authority;
            byte[] request = Encoding.ASCII.GetBytes($"GET {url.PathAndQuery} HTTP/1.1\r\nHost: {authority}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                + $"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: {key}\r\nSec-WebSocket-Protocol: {subprotocol}\r\n\r\n");
            await stream.WriteAsync(request, 0, request.Length, closing).ConfigureAwait(false);

            var response = new StringBuilder();
            byte[] next = new byte[1]; // frames may follow at once
            while (response.Length < 4 || response.ToString(response.Length - 4, 4) != "\r\n\r\n")
            {
                if (response.Length >= MaxResponseBytes) throw new IOException("the response to the WebSocket upgrade is too long");
                if (await stream.ReadAsync(next, 0, 1, closing).ConfigureAwait(false) == 0) throw new IOException("the connection closed during the WebSocket upgrade");
                response.Append((char)next[0]);
            }
            string[] lines = response.ToString().Split('\n');
            if (lines[0].StartsWith("HTTP/1.1 3", StringComparison.Ordinal)) return false;
            string? Header(string name) => lines.FirstOrDefault(line => line.StartsWith(name + ":", StringComparison.OrdinalIgnoreCase))?.Substring(name.Length + 1).Trim();
            bool accepted = lines[0].StartsWith("HTTP/1.1 101", StringComparison.Ordinal) && Header("Sec-WebSocket-Accept") == Accept(key);
            if (!accepted || Header("Sec-WebSocket-Protocol") != subprotocol) throw new IOException($"the WebSocket upgrade was refused: {lines[0].Trim()}");
            return true;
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
