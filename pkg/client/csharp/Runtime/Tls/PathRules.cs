#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Teahouse.Tls
{
    /// <summary>
    /// What Go's crypto/x509 requires of a certification path, besides valid signatures. The rules also apply to a path that the platform has
    /// validated, because platforms accept more, such as SHA-1 and short RSA keys. A violation throws an exception that names it.
    /// </summary>
    internal static class PathRules
    {
        public const string RsaKey = "1.2.840.113549.1.1.1", AltNames = "2.5.29.17", NameConstraints = "2.5.29.30";
        private const string KeyUsage = "2.5.29.15", BasicConstraints = "2.5.29.19", ExtendedKeyUsage = "2.5.29.37";
        private const string Policies = "2.5.29.32", PolicyMappings = "2.5.29.33", PolicyConstraints = "2.5.29.36";
        private const string ServerAuth = "1.3.6.1.5.5.7.3.1", AnyUsage = "2.5.29.37.0";
        private const string Pkcs1 = "2A-86-48-86-F7-0D-01-01-", EcdsaWithSha2 = "2A-86-48-CE-3D-04-03-", RsaPss = Pkcs1 + "0A", Ed25519 = "2B-65-70"; // see SignatureOid
        private const int Version = 0, Serial = 1, Algorithm = 2, Issuer = 3, Subject = 5; // indexes into Fields

        /// <summary>The path leads from the leaf to a pinned certificate, which the rules bind like any other.</summary>
        public static void Check(List<X509Certificate2> path, DateTime now, bool platformValidated)
        {
            for (int i = 0; i < path.Count; i++)
            {
                var certificate = path[i];
                CheckEncoding(certificate);
                Require(now >= certificate.NotBefore.ToUniversalTime(), certificate, "is not valid yet");
                Require(now <= certificate.NotAfter.ToUniversalTime(), certificate, "has expired");
                Require(ServesTls(certificate), certificate, "is not for TLS servers");
                SubjectNames.CheckConstraints(certificate, path.Take(i), platformValidated);
                if (i > 0) CheckIssuer(certificate, path[i - 1], intermediatesBelow: i - 1);
            }
        }

        public static void Require(bool holds, X509Certificate2 certificate, string otherwise)
        {
            if (!holds) throw new CryptographicException($"{certificate.Subject} {otherwise}");
        }

        /// <summary>Returns the signature's algorithm, if the client can verify it without the platform's validation.</summary>
        public static (bool ByRsa, HashAlgorithmName Hash) AlgorithmOf(X509Certificate2 certificate) => SignatureOid(certificate) switch
        {
            Pkcs1 + "0B" => (true, HashAlgorithmName.SHA256),
            Pkcs1 + "0C" => (true, HashAlgorithmName.SHA384),
            Pkcs1 + "0D" => (true, HashAlgorithmName.SHA512),
            EcdsaWithSha2 + "02" => (false, HashAlgorithmName.SHA256),
            EcdsaWithSha2 + "03" => (false, HashAlgorithmName.SHA384),
            EcdsaWithSha2 + "04" => (false, HashAlgorithmName.SHA512),
            _ => throw new NotSupportedException($"{certificate.Subject} has an unsupported signature algorithm"),
        };

        private static List<Der> Fields(X509Certificate2 certificate) => Der.Sequence(Der.Sequence(certificate.RawData)[0].Whole);

        /// <summary>Returns the encoded OID, because Mono's SignatureAlgorithm throws at one that it does not know.</summary>
        private static string SignatureOid(X509Certificate2 certificate) => BitConverter.ToString(Der.Sequence(Der.Sequence(certificate.RawData)[1].Whole)[0].Content);

        private static void CheckEncoding(X509Certificate2 certificate)
        {
            var parts = Der.Sequence(certificate.RawData);
            var fields = Fields(certificate);
            Require(BitConverter.ToString(fields[Version].Whole) == "A0-03-02-01-02", certificate, "is not of X.509 version 3");
            Require(fields[Serial].IsUnsigned, certificate, "has a malformed serial number");
            Require(parts[1].Whole.SequenceEqual(fields[Algorithm].Whole) && parts[2].Content.FirstOrDefault() == 0, certificate, "has a malformed signature");
            var seen = new HashSet<string>();
            foreach (var extension in certificate.Extensions)
            {
                Require(seen.Add(extension.Oid.Value), certificate, $"repeats the extension {extension.Oid.Value}");
                Require(IsSupported(extension), certificate, $"has the unsupported extension {extension.Oid.Value}");
            }
            SubjectNames.Of(certificate); // throws at a malformed name
        }

        private static bool IsSupported(X509Extension extension) => extension.Oid.Value switch
        {
            KeyUsage or AltNames or ExtendedKeyUsage or NameConstraints or Policies => true,
            BasicConstraints => Der.Sequence(extension.RawData).TrueForAll(member => member.IsUnsigned || BitConverter.ToString(member.Whole) is "01-01-FF" or "01-01-00"),
            PolicyMappings or PolicyConstraints => false, // these restrict a path even when they are not critical
            _ => !extension.Critical,
        };

        private static bool ServesTls(X509Certificate2 certificate) => certificate.Extensions[ExtendedKeyUsage] is not { } extension
            || new X509EnhancedKeyUsageExtension(extension, false).EnhancedKeyUsages.Cast<Oid>().Any(usage => usage.Value is ServerAuth or AnyUsage);

        private static void CheckIssuer(X509Certificate2 issuer, X509Certificate2 issued, int intermediatesBelow)
        {
            Require(Fields(issuer)[Subject].Whole.SequenceEqual(Fields(issued)[Issuer].Whole), issued, "names another issuer");
            var limits = issuer.Extensions[BasicConstraints] is { } extension ? new X509BasicConstraintsExtension(extension, false) : new X509BasicConstraintsExtension(false, false, 0, false);
            Require(limits.CertificateAuthority, issuer, "is not a CA");
            Require(!limits.HasPathLengthConstraint || intermediatesBelow <= limits.PathLengthConstraint, issuer, "allows fewer intermediates");
            bool signs = issuer.Extensions[KeyUsage] is not { } usage || new X509KeyUsageExtension(usage, false).KeyUsages.HasFlag(X509KeyUsageFlags.KeyCertSign);
            Require(signs, issuer, "may not sign certificates");
            Require(issuer.GetKeyAlgorithm() != RsaKey || IsStrongRsa(Der.Sequence(issuer.GetPublicKey())), issuer, "has a weak RSA key");
            if (!HasStrongPlatformSignature(issued)) AlgorithmOf(issued); // throws at a weak one
        }

        /// <summary>The modulus must have 1024 bits or more, and the exponent must be odd, above 1 and below 2³¹.</summary>
        private static bool IsStrongRsa(List<Der> key)
        {
            if (key.Count != 2 || !key.TrueForAll(number => number.IsUnsigned && number.Content.Last() % 2 == 1)) return false;
            var (modulus, exponent) = (key[0].Content, key[1].Content);
            return modulus.Length > 128 && exponent.Length <= 4 && !exponent.SequenceEqual(new byte[] { 1 });
        }

        /// <summary>Whether the signature is of a strong kind that only the platform verifies. RSA-PSS uses SHA-1 unless it names a hash.</summary>
        private static bool HasStrongPlatformSignature(X509Certificate2 certificate) => SignatureOid(certificate) switch
        {
            Ed25519 => true,
            RsaPss => Der.Sequence(Fields(certificate)[Algorithm].Whole).Last().Content.FirstOrDefault() == 0xA0,
            _ => false,
        };
    }
}
