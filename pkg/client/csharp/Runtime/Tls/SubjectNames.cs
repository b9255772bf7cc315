#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using static Teahouse.Tls.PathRules;

namespace Teahouse.Tls
{
    /// <summary>Checks subject alternative names against a host and against name constraints. The common name is never a host name.</summary>
    internal static class SubjectNames
    {
        private const byte Email = 0x81, Dns = 0x82, Uri = 0x86, Ip = 0x87; // the tags of a name's forms
        private const byte Permitted = 0xA0, Excluded = 0xA1;
        private const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;

        public static bool Include(X509Certificate2 certificate, string host)
        {
            var names = Of(certificate);
            if (IPAddress.TryParse(host, out var address)) return names.Exists(name => name.Tag == Ip && name.Content.SequenceEqual(address.GetAddressBytes()));
            bool wildcardApplies = Parent(host) != "" && host.Split('.').All(IsHostLabel);
            string[] wanted = wildcardApplies ? new[] { host, "*" + Parent(host) } : new[] { host };
            return names.Exists(name => name.Tag == Dns && wanted.Contains(Text(name), StringComparer.OrdinalIgnoreCase));
        }

        /// <summary>Returns the names of the four forms that Go reads, and throws if one is malformed.</summary>
        public static List<Der> Of(X509Certificate2 certificate)
        {
            if (certificate.Extensions[AltNames] is not { } extension) return new List<Der>();
            var names = Der.Sequence(extension.RawData);
            var known = names.FindAll(name => name.Tag is Email or Dns or Uri or Ip);
            bool wellFormed = known.TrueForAll(name => name.Tag == Ip ? name.Content.Length is 4 or 16 : name.Content.All(letter => letter < 0x80));
            Require(wellFormed, certificate, "has a malformed name");
            Require(known.Count > 0 || !extension.Critical, certificate, "has only unsupported names");
            return known;
        }

        /// <summary>Checks every name of the certificates below a CA. Only the platform can check forms other than DNS names and IP addresses.</summary>
        public static void CheckConstraints(X509Certificate2 ca, IEnumerable<X509Certificate2> below, bool platformValidated)
        {
            if (ca.Extensions[NameConstraints] is not { } extension) return;
            var lists = Der.Sequence(extension.RawData);
            List<Der> Subtrees(byte tag) => lists.Where(list => list.Tag == tag).SelectMany(list => Der.Split(list.Content)).Select(Base).ToList();
            var (permitted, excluded) = (Subtrees(Permitted), Subtrees(Excluded));
            bool ordered = BitConverter.ToString(lists.Select(list => list.Tag).ToArray()) is "A0" or "A1" or "A0-A1";
            Require(ordered && permitted.Count + excluded.Count > 0, ca, "has malformed name constraints");
            foreach (var subtree in permitted.Concat(excluded))
            {
                bool supported = subtree.Tag switch
                {
                    Dns => subtree.Content.Length == 0 || IsDomain(Text(subtree).Substring(subtree.Content[0] == '.' ? 1 : 0)),
                    Ip => IsNetwork(subtree.Content),
                    Email or Uri => platformValidated,
                    _ => platformValidated && !extension.Critical,
                };
                Require(supported, ca, "has an unsupported name constraint");
            }
            foreach (var certificate in below)
            {
                foreach (var name in Of(certificate))
                {
                    bool supported = name.Tag switch
                    {
                        Dns => IsDomain(Text(name)),
                        Ip => !new IPAddress(name.Content).IsIPv4MappedToIPv6,
                        _ => platformValidated,
                    };
                    Require(supported, certificate, "has a name that is unsupported under name constraints");
                    if (name.Tag is Email or Uri) continue;
                    var allowed = permitted.FindAll(subtree => subtree.Tag == name.Tag);
                    bool isPermitted = allowed.Count == 0 || allowed.Exists(subtree => Contains(subtree, name));
                    bool isExcluded = excluded.Exists(subtree => subtree.Tag == name.Tag && Overlaps(subtree, name));
                    Require(isPermitted && !isExcluded, ca, $"may not issue for {(name.Tag == Ip ? new IPAddress(name.Content).ToString() : Text(name))}");
                }
            }
        }

        private static Der Base(Der subtree) => Der.Sequence(subtree.Whole) is { Count: 1 } members ? members[0] : throw new FormatException("a name constraint has unsupported limits");

        private static bool Contains(Der subtree, Der name)
        {
            if (name.Tag == Ip)
            {
                int size = name.Content.Length;
                return subtree.Content.Length == 2 * size && Enumerable.Range(0, size).All(i => (name.Content[i] & subtree.Content[size + i]) == subtree.Content[i]);
            }
            string domain = Text(subtree);
            if (domain == "" || domain[0] == '.') return Text(name).EndsWith(domain, AnyCase);
            return ("." + Text(name)).EndsWith("." + domain, AnyCase);
        }

        /// <summary>A wildcard also overlaps each of the domains that it stands for.</summary>
        private static bool Overlaps(Der subtree, Der name)
        {
            bool isWildcard = name.Tag == Dns && name.Content[0] == '*';
            if (isWildcard && Parent(Text(name)).Equals(Parent(Text(subtree)), AnyCase)) return true;
            return Contains(subtree, name);
        }

        /// <summary>Whether the bytes are an address and a prefix mask, with no address bit outside the mask.</summary>
        private static bool IsNetwork(byte[] bytes)
        {
            int size = bytes.Length / 2;
            string mask = string.Concat(bytes.Skip(size).Select(part => Convert.ToString(part, 2).PadLeft(8, '0')));
            return bytes.Length is 8 or 32 && !mask.Contains("01") && Enumerable.Range(0, size).All(i => (bytes[i] & ~bytes[size + i]) == 0);
        }

        private static bool IsDomain(string text) => text.Split('.').All(label => label != "" && label.All(letter => letter is > ' ' and <= '~'));

        private static bool IsHostLabel(string label) => label != "" && label[0] != '-' && label.All(letter => char.IsLetterOrDigit(letter) || letter is '-' or '_');

        /// <summary>Returns a domain from its first dot on, or nothing.</summary>
        private static string Parent(string domain) => domain.Substring(domain.Split('.')[0].Length);

        private static string Text(Der name) => Encoding.UTF8.GetString(name.Content);
    }
}
