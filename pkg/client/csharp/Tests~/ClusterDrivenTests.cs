using System;
using System.IO;
using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Threading.Tasks;
using static Teahouse.Tests.Check;

namespace Teahouse.Tests
{
    /// <summary>Tests whose cases deploy/example/csharp prepares, in the JSON file that TEAHOUSE_CASES names.</summary>
    internal static class ClusterDrivenTests
    {
        private static JsonValue Cases => JsonValue.Parse(File.ReadAllText(Environment.GetEnvironmentVariable("TEAHOUSE_CASES")));

        /// <summary>Sits through a round of each queue without moving, and prints how it ends.</summary>
        public static async Task Endings()
        {
            foreach (var queue in Cases["queues"].Items)
            {
                using var client = new TeahouseClient(Cases["url"].AsString(), new ClientOptions { CertificateAuthority = Cases["authority"].AsString() });
                string outcome = null;
                client.RoundEnded += (_, table) => outcome ??= $"{table.Ending.ToString().ToLowerInvariant()} {(table.FinalView.Kind == JsonKind.Map ? table.FinalView["moved"] : table.FinalView)}";
                client.TableLost += (_, why) => outcome ??= $"lost {why.Code}";
                await client.LoginAsGuestAsync();
                await client.JoinQueueAsync(queue.AsString());
                await Until(() => outcome != null, $"the end of {queue}");
                Console.WriteLine($"{queue.AsString()}: {outcome}");
            }
        }

        /// <summary>Compares the verdicts on ECDSA signatures with those of Go's library.</summary>
        public static void Signatures()
        {
            foreach (var one in Cases.Items)
            {
                var curve = one["bits"].AsInt32() == 256 ? Tls.Curve.P256 : Tls.Curve.P384;
                Equal(one["valid"].AsBool(), curve.Verify(one["key"].AsBytes(), one["hash"].AsBytes(), one["signature"].AsBytes()), one.ToString());
            }
        }

        /// <summary>Prints the verdict on the chain that each TLS server presents.</summary>
        public static async Task Chains()
        {
            foreach (var one in Cases.Items)
            {
                using var tcp = new TcpClient { NoDelay = true };
                await tcp.ConnectAsync(IPAddress.Loopback, one["port"].AsInt32());
                string verdict = "accepted";
                try
                {
                    using var tls = await DirectConnection.SecureAsync(tcp.GetStream(), one["host"].AsString(), new Tls.CertificatePin(one["authority"].AsString()));
                }
                catch (Exception refusal) when (refusal is AuthenticationException or ArgumentException)
                {
                    verdict = refusal.Message;
                }
                Console.WriteLine($"{one["name"].AsString()}\t{verdict}");
            }
        }

        public static async Task Certificates()
        {
            foreach (var one in Cases.Items)
            {
                string authority = one["authority"].AsString(), want = one["error"].AsString(), got = null;
                using var client = new TeahouseClient(one["url"].AsString(), new ClientOptions { CertificateAuthority = authority == "" ? null : authority });
                client.Rotation.Resolve = _ => Task.FromResult(new[] { System.Net.IPAddress.Parse("127.0.0.2"), System.Net.IPAddress.Loopback });
                client.Error += (_, error) => got ??= error.Message.Contains("certificate") ? error.Message : null; // a timeout is retried
                var login = client.LoginAsGuestAsync();
                await Until(() => login.IsCompleted || got != null, "the handshake");
                That(want == "" ? got == null && client.Player != 0 : got?.Contains(want) == true, $"{one["name"]}: got {got ?? login.Exception?.InnerException.Message ?? "a login"}, want {want}");
            }
            string pem = Cases.Items[0]["authority"].AsString();
            foreach (var (url, authority) in new[] { ("http://127.0.0.1:1", pem), ("https://127.0.0.1:1", "authority.crt"), ("https://127.0.0.1:1", pem.Replace("\nM", "\nA")) })
            {
                Throws<ArgumentException>(() => new TeahouseClient(url, new ClientOptions { CertificateAuthority = authority }).Dispose(), $"{url} {authority}");
            }
        }
    }
}
