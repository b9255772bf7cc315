#nullable enable
using System;
using System.Collections.Generic;
using System.Collections.ObjectModel;
using System.Globalization;
using System.Linq;
using System.Text;

namespace Teahouse
{
    /// <summary>The type of a <see cref="JsonValue"/>.</summary>
    public enum JsonKind
    {
        /// <summary>null, or a missing member.</summary>
        Null,
        /// <summary>true or false.</summary>
        Bool,
        /// <summary>A number.</summary>
        Number,
        /// <summary>A string.</summary>
        Text,
        /// <summary>An array.</summary>
        List,
        /// <summary>An object.</summary>
        Map,
    }

    /// <summary>
    /// An immutable JSON value. As in the protocol, a missing member is null, and null reads as 0, false or empty. Reading a value
    /// as another type throws <see cref="FormatException"/>. To use your own serializer, call <see cref="ToString"/> and <see cref="Parse"/>.
    /// </summary>
    public sealed class JsonValue
    {
        private static readonly IReadOnlyDictionary<string, JsonValue> NoMembers = new ReadOnlyDictionary<string, JsonValue>(new Dictionary<string, JsonValue>());

        private readonly object? content; // a number keeps its text, so that no digit is lost

        internal JsonValue(JsonKind kind, object? content)
        {
            Kind = kind;
            this.content = content;
        }

        /// <summary>The JSON value null.</summary>
        public static JsonValue Null { get; } = new JsonValue(JsonKind.Null, null);

        /// <summary>The type of this value.</summary>
        public JsonKind Kind { get; }

        /// <summary>Whether the value is null or missing.</summary>
        public bool IsNull => Kind == JsonKind.Null;

        /// <summary>The elements of an array.</summary>
        public IReadOnlyList<JsonValue> Items => Read<IReadOnlyList<JsonValue>>(JsonKind.List, Array.Empty<JsonValue>());

        /// <summary>The members of an object.</summary>
        public IReadOnlyDictionary<string, JsonValue> Members => Read(JsonKind.Map, NoMembers);

        /// <summary>A member of an object, or <see cref="Null"/>.</summary>
        public JsonValue this[string name] => Members.TryGetValue(name, out var member) ? member : Null;

        /// <summary>An element of an array.</summary>
        public JsonValue this[int index] => Items[index];

        /// <summary>Makes true or false.</summary>
        public static implicit operator JsonValue(bool value) => new JsonValue(JsonKind.Bool, value);

        /// <summary>Makes a number.</summary>
        public static implicit operator JsonValue(int value) => (long)value;

        /// <summary>Makes a number.</summary>
        public static implicit operator JsonValue(uint value) => (long)value;

        /// <summary>Makes a number.</summary>
        public static implicit operator JsonValue(long value) => new JsonValue(JsonKind.Number, value.ToString(CultureInfo.InvariantCulture));

        /// <summary>Makes a number.</summary>
        public static implicit operator JsonValue(ulong value) => new JsonValue(JsonKind.Number, value.ToString(CultureInfo.InvariantCulture));

        /// <summary>Makes a number. JSON has no NaN or infinity, so they throw <see cref="ArgumentOutOfRangeException"/>.</summary>
        public static implicit operator JsonValue(double value)
        {
            if (double.IsNaN(value) || double.IsInfinity(value)) throw new ArgumentOutOfRangeException(nameof(value), "JSON numbers must be finite");
            string text = value.ToString("R", CultureInfo.InvariantCulture);
            bool exact = double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double back) && back == value; // not always on Mono
            return new JsonValue(JsonKind.Number, exact ? text : value.ToString("G17", CultureInfo.InvariantCulture));
        }

        /// <summary>Makes a string, or null.</summary>
        public static implicit operator JsonValue(string? value) => value == null ? Null : new JsonValue(JsonKind.Text, value);

        /// <summary>Makes an array.</summary>
        public static JsonValue List(params JsonValue?[] items) => new JsonValue(JsonKind.List, items.Select(item => item ?? Null).ToList().AsReadOnly());

        /// <summary>Makes an object, as in <c>JsonValue.Map(("x", 7), ("y", 7))</c>. A member whose value is a null reference is left out.</summary>
        public static JsonValue Map(params (string Name, JsonValue? Value)[] members) => MapOf(members);

        /// <summary>Parses JSON text that is nested at most 512 levels deep. Of duplicate members, the last counts.</summary>
        /// <exception cref="FormatException">The text is not JSON.</exception>
        public static JsonValue Parse(string text) => JsonText.Parse(text ?? throw new ArgumentNullException(nameof(text)));

        /// <summary>Reads true or false.</summary>
        public bool AsBool() => Read(JsonKind.Bool, false);

        /// <summary>Reads a string.</summary>
        public string AsString() => Read(JsonKind.Text, "");

        /// <summary>Reads a base64 string, which is how a protobuf game's messages arrive.</summary>
        public byte[] AsBytes() => Convert.FromBase64String(AsString());

        /// <summary>Reads a whole number, or a string that holds one.</summary>
        public int AsInt32() => (int)Whole(int.MinValue, int.MaxValue);

        /// <inheritdoc cref="AsInt32"/>
        public long AsInt64() => (long)Whole(long.MinValue, long.MaxValue);

        /// <inheritdoc cref="AsInt32"/>
        public ulong AsUInt64() => (ulong)Whole(0, ulong.MaxValue);

        /// <summary>Reads a number.</summary>
        public double AsDouble() =>
            double.TryParse(Read(JsonKind.Number, "0"), NumberStyles.Float, CultureInfo.InvariantCulture, out double value) && !double.IsInfinity(value)
                ? value
                : throw new FormatException("the JSON number is too large");

        /// <summary>Returns the value as JSON text.</summary>
        public override string ToString() => JsonText.Write(new StringBuilder(), this).ToString();

        internal string Digits => Read(JsonKind.Number, "0");

        /// <summary>Returns this object with one more member.</summary>
        internal JsonValue With(string name, JsonValue value) => MapOf(Members.Select(m => (m.Key, (JsonValue?)m.Value)).Append((name, value)));

        private static JsonValue MapOf(IEnumerable<(string Name, JsonValue? Value)> members)
        {
            var map = new Dictionary<string, JsonValue>();
            foreach (var (name, value) in members)
            {
                if (value != null) map[name] = value;
            }
            return new JsonValue(JsonKind.Map, new ReadOnlyDictionary<string, JsonValue>(map));
        }

        private T Read<T>(JsonKind kind, T missing) =>
            IsNull ? missing : Kind == kind ? (T)content! : throw new FormatException($"expected a JSON value of kind {kind}, but found {Kind}");

        private decimal Whole(decimal min, decimal max)
        {
            bool quoted = Kind == JsonKind.Text;
            string text = quoted ? AsString() : Digits;
            // The parser would round a longer number or a tiny one, and skip trailing NULs.
            if (text.Length is > 0 and <= 28 && char.IsDigit(text[text.Length - 1])
                && decimal.TryParse(text, quoted ? NumberStyles.AllowLeadingSign : NumberStyles.Float, CultureInfo.InvariantCulture, out decimal value)
                && (value != 0 || text.TakeWhile(c => c is not ('e' or 'E')).All(c => c is < '1' or > '9'))
                && value == decimal.Truncate(value) && value >= min && value <= max)
            {
                return value;
            }
            throw new FormatException(FormattableString.Invariant($"expected a whole number from {min} to {max}"));
        }
    }
}
