#nullable enable
using System;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using System.Threading;
using System.Threading.Tasks;

namespace Teahouse.Tls
{
    /// <summary>
    /// Gives custom roots to the platform's validation. That needs .NET 7 or later, whose members a .NET Standard build can only find by name.
    /// The names are literals, so that a trimmer keeps the members.
    /// </summary>
    internal static class PlatformTrust
    {
        /// <summary>Returns a handshake that trusts only the roots and downloads nothing, or null if the runtime has none.</summary>
        public static Func<SslStream, Task>? Handshake(string host, X509Certificate2[] roots)
        {
            var type = Type.GetType("System.Net.Security.SslClientAuthenticationOptions, System.Net.Security");
            if (type?.GetProperty("CertificateChainPolicy") is not { } chainPolicy) return null;

            // PathRules checks usage, because the platform refuses a certificate that is for any usage.
            var policy = new X509ChainPolicy { RevocationMode = X509RevocationMode.NoCheck, VerificationFlags = X509VerificationFlags.IgnoreWrongUsage };
            var trustMode = typeof(X509ChainPolicy).GetProperty("TrustMode");
            trustMode.SetValue(policy, Enum.Parse(trustMode.PropertyType, "CustomRootTrust"));
            typeof(X509ChainPolicy).GetProperty("DisableCertificateDownloads").SetValue(policy, true);
            var store = (X509Certificate2Collection)typeof(X509ChainPolicy).GetProperty("CustomTrustStore").GetValue(policy);
            foreach (var root in roots) store.Add(new X509Certificate2(root.RawData)); // a copy, which SslStream may dispose

            object options = Activator.CreateInstance(type);
            type.GetProperty("TargetHost").SetValue(options, host);
            chainPolicy.SetValue(options, policy);
            var authenticate = typeof(SslStream).GetMethod("AuthenticateAsClientAsync", new[] { type, typeof(CancellationToken) });
            return tls => (Task)authenticate.Invoke(tls, new[] { options, CancellationToken.None });
        }
    }
}
