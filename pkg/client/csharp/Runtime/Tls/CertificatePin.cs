#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Teahouse.Tls
{
    /// <summary>
    /// Validates a gateway's certificate against those that the game has pinned. The platform builds and validates the path where it can.
    /// Mono's cannot: it takes no custom root and knows no ECDSA. Nor does .NET end a path at a certificate that is not self-signed.
    /// In those cases this class builds the path. Every path must also pass PathRules. Revocation is not checked.
    /// </summary>
    internal sealed class CertificatePin
    {
        private const int MaxIntermediates = 4;

        public CertificatePin(string pem)
        {
            const string Begin = "-----BEGIN CERTIFICATE-----", Expected = "CertificateAuthority must be the text of a PEM file with certificates, not its path";
            try
            {
                var blocks = pem.Split(new[] { Begin }, StringSplitOptions.None).Skip(1);
                Certificates = blocks.Select(block => new X509Certificate2(Convert.FromBase64String(block.Split('-')[0]))).ToArray();
            }
            catch (Exception cause) when (cause is FormatException or CryptographicException)
            {
                throw new ArgumentException($"CertificateAuthority has a damaged certificate: {cause.Message}", cause);
            }
            if (Certificates.Length == 0) throw new ArgumentException(Expected);
        }

        public X509Certificate2[] Certificates { get; }

        /// <summary>Returns what is wrong with a certificate, or null. The verdict is the platform's on the chain, or null if it was not given the pinned roots.</summary>
        public string? Objection(string host, X509Certificate2 leaf, X509Chain chain, SslPolicyErrors? verdict)
        {
            try
            {
                if (!SubjectNames.Include(leaf, host)) return $"it is not valid for {host}";
                var now = DateTime.UtcNow;
                var built = chain.ChainElements.Cast<X509ChainElement>().Select(element => new X509Certificate2(element.Certificate.RawData)).ToList();
                if (verdict != null && !IsPinned(leaf) && built.LastOrDefault() is { } root && IsSelfIssued(root) && IsPinned(root))
                {
                    PathRules.Check(built, now, platformValidated: true);
                    if (verdict == SslPolicyErrors.None) return null;
                    return $"the platform reports {string.Join(", ", chain.ChainStatus.Select(status => status.Status.ToString()).Prepend(verdict.ToString()))}";
                }
                var anchors = Certificates.Where(one => verdict == null || !IsSelfIssued(one));
                var sent = chain.ChainPolicy.ExtraStore.Cast<X509Certificate2>().Select(one => new X509Certificate2(one.RawData)).Concat(built);
                if (BuildPath(leaf, anchors.Concat(sent.Where(one => !IsPinned(one))).ToList(), now) is not { } path) return "no CA in ClientOptions.CertificateAuthority has issued it";
                PathRules.Check(path, now, platformValidated: false);
                return null;
            }
            catch (Exception cause) when (cause is FormatException or CryptographicException or NotSupportedException)
            {
                return cause.Message;
            }
        }

        private bool IsPinned(X509Certificate2 certificate) => Certificates.Any(one => one.RawData.SequenceEqual(certificate.RawData));

        private static bool IsSelfIssued(X509Certificate2 certificate) => certificate.SubjectName.RawData.SequenceEqual(certificate.IssuerName.RawData);

        /// <summary>Follows signatures from the leaf to a pinned certificate, without backtracking. Returns null if it reaches none.</summary>
        private List<X509Certificate2>? BuildPath(X509Certificate2 leaf, List<X509Certificate2> issuers, DateTime now)
        {
            var path = new List<X509Certificate2> { leaf };
            while (!IsPinned(path.Last()))
            {
                var last = path.Last();
                issuers.RemoveAll(one => one.Subject == last.Subject && one.GetPublicKey().SequenceEqual(last.GetPublicKey())); // a path has no loop
                var issuer = issuers.OrderBy(one => now < one.NotBefore.ToUniversalTime() || now > one.NotAfter.ToUniversalTime()) // a renewed CA may keep its key
                    .FirstOrDefault(one => Signed(one, last));
                if (issuer == null || path.Count > MaxIntermediates + 1) return null;
                path.Add(issuer);
            }
            return path;
        }

        private static bool Signed(X509Certificate2 issuer, X509Certificate2 certificate)
        {
            var parts = Der.Sequence(certificate.RawData);
            if (parts.Count != 3 || !issuer.SubjectName.RawData.SequenceEqual(certificate.IssuerName.RawData)) return false;
            var (byRsa, hashName) = PathRules.AlgorithmOf(certificate);
            using var hasher = IncrementalHash.CreateHash(hashName);
            hasher.AppendData(parts[0].Whole);
            byte[] hash = hasher.GetHashAndReset();
            byte[] signature = parts[2].Content.Skip(1).ToArray(); // a bit string begins with its number of unused bits
            if (issuer.GetKeyAlgorithm() != (byRsa ? PathRules.RsaKey : "1.2.840.10045.2.1")) return false;
            if (!byRsa) return CurveOf(issuer).Verify(issuer.GetPublicKey(), hash, signature);
            using var key = issuer.GetRSAPublicKey();
            return key.VerifyHash(hash, signature, hashName, RSASignaturePadding.Pkcs1);
        }

        private static Curve CurveOf(X509Certificate2 issuer) => BitConverter.ToString(issuer.GetKeyAlgorithmParameters()) switch
        {
            "06-08-2A-86-48-CE-3D-03-01-07" => Curve.P256,
            "06-05-2B-81-04-00-22" => Curve.P384,
            _ => throw new NotSupportedException($"{issuer.Subject} has a curve other than P-256 and P-384"),
        };
    }
}
