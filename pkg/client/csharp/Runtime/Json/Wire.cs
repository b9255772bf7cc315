#nullable enable
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Text;

namespace Teahouse
{
    /// <summary>The protocol's conventions for JSON. Readers throw FormatException.</summary>
    internal static class Wire
    {
        public static readonly JsonValue Empty = JsonValue.Map();

        /// <summary>Writes a 64-bit integer, which is a string.</summary>
        public static JsonValue Id(ulong id) => id.ToString(CultureInfo.InvariantCulture);

        public static IReadOnlyList<T> Each<T>(this JsonValue list, Func<JsonValue, T> read) => list.Items.Select(read).ToArray();

        public static IReadOnlyList<int> Ints(this JsonValue list) => list.Each(item => item.AsInt32());

        public static IReadOnlyList<long> Longs(this JsonValue list) => list.Each(item => item.AsInt64());

        public static T? IfSet<T>(this JsonValue value, Func<JsonValue, T> read) where T : class => value.IsNull ? null : read(value);

        public static double Ms(this JsonValue value) =>
            value.AsUInt64() is var ms && ms <= uint.MaxValue ? ms : throw new FormatException("a duration exceeds 32 bits");

        public static TimeSpan Span(this JsonValue ms) => TimeSpan.FromMilliseconds(ms.Ms());

        public static DateTimeOffset? Time(this JsonValue unixMs) => unixMs.AsInt64() switch
        {
            0 => null,
            > 0 and < 1L << 47 and var ms => DateTimeOffset.FromUnixTimeMilliseconds(ms),
            _ => throw new FormatException("a time is out of range"),
        };

        /// <summary>Reads a game's payload. The gateway inlines only JSON objects, and leaves other JSON in base64.</summary>
        public static JsonValue Payload(this JsonValue value, bool json)
        {
            if (value.Kind != JsonKind.Text) return value;
            if (value.AsString().Length == 0) return JsonValue.Null;
            return json ? JsonValue.Parse(Encoding.UTF8.GetString(value.AsBytes())) : value;
        }

        public static Code Code(this JsonValue value) => value.Enum(Teahouse.Code.Unrecognized);

        /// <summary>Reads an enum by its number, or by a name such as TABLE_GONE for TableGone.</summary>
        public static T Enum<T>(this JsonValue value, T unknown, string prefix = "") where T : struct, Enum
        {
            string name = value.Kind == JsonKind.Text ? value.AsString().Replace("_", "") : prefix + System.Enum.GetName(typeof(T), value.AsInt32());
            return name.StartsWith(prefix, StringComparison.Ordinal) && Names<T>.All.TryGetValue(name.Substring(prefix.Length), out var known) ? known : unknown;
        }

        private static class Names<T>
        {
            public static readonly Dictionary<string, T> All =
                System.Enum.GetNames(typeof(T)).ToDictionary(name => name, name => (T)System.Enum.Parse(typeof(T), name), StringComparer.OrdinalIgnoreCase);
        }
    }
}
