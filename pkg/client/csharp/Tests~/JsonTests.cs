using System;
using System.Globalization;
using System.Linq;
using System.Text;
using static Teahouse.Tests.Check;

namespace Teahouse.Tests
{
    internal static class JsonTests
    {
        private static readonly Encoding StrictUtf8 = new UTF8Encoding(false, true);

        public static void RejectsInvalidText()
        {
            foreach (string text in new[]
            {
                "", " ", "{", "[", "]", "[1,]", "[,1]", "[1 2]", "{\"a\"}", "{\"a\":}", "{\"a\":1,}", "{a:1}", "{1:1}", "'a'", "\"a", "\"\\", "\"\\x\"", "\"\\u12\"", "\"\\u 123\"",
                "\"\n\"", "\"\0\"", "01", "-", "+1", "1.", ".5", "1e", "1e+", "0x1", "1,5", "NaN", "Infinity", "nul", "TRUE", "truex", "1 1", "\uFEFF1", "\u00A01", "\u0661", "1\0", "//\n1",
            })
            {
                Throws<FormatException>(() => JsonValue.Parse(text), text);
            }
        }

        public static void ReadsValuesAndDefaults()
        {
            var value = JsonValue.Parse(" {\"a\":1, \"a\" : [true,null,\"\\u00E9\\/\\b\\f\\n\\r\\t\\\"\\\\\\ud83c\\udc04\"],\r\n\t\"\":{}} ");
            Equal("é/\b\f\n\r\t\"\\🀄", value["a"][2].AsString());
            That(value["a"][0].AsBool() && value["a"][1].IsNull && value[""].Kind == JsonKind.Map, value.ToString());
            var missing = value["no"]["such"];
            That(missing.AsInt32() == 0 && missing.AsString().Length == 0 && !missing.AsBool() && missing.Items.Count == 0, "a missing member has defaults");
            Throws<FormatException>(() => value["a"].AsString());
            Throws<FormatException>(() => _ = value["a"]["b"]);
            Equal("{\"x\":[1,null],\"z\":null}", JsonValue.Map(("x", JsonValue.List(1, null)), ("y", null), ("z", JsonValue.Null)).ToString());
        }

        public static void KeepsNumbersInAnyCulture()
        {
            var before = CultureInfo.CurrentCulture;
            foreach (var culture in new[] { before, new CultureInfo("de-DE"), new CultureInfo("ar-SA"), new CultureInfo("sv-SE"), before })
            {
                CultureInfo.CurrentCulture = culture;
                Equal("[-1.5,1234567.25,-9223372036854775808,18446744073709551615]", JsonValue.List(-1.5, 1234567.25, long.MinValue, ulong.MaxValue).ToString());
                Equal(ulong.MaxValue, Json("18446744073709551615").AsUInt64());
                Equal(9007199254740993UL, Json("'9007199254740993'").AsUInt64());
                Equal(long.MinValue, Json("'-9223372036854775808'").AsInt64());
                Items("1000 2 0 -1.5", new object[] { Json("1e3").AsInt32(), Json("2.0").AsInt32(), Json("-0").AsUInt64(), Json("-15E-1").AsDouble() });
                foreach (string text in new[] { "18446744073709551616", "-1", "1.5", "1e400", "1e-400", "1.00000000000000000000000000000001", "'1,000'", "'1.0'", "''", "' 1'", "'1\\u0000'", "true" })
                {
                    Throws<FormatException>(() => Json(text).AsUInt64(), text);
                }
                Throws<FormatException>(() => Json("2147483648").AsInt32());
                Throws<FormatException>(() => Json("1e999").AsDouble());
                Items("TokenInvalid Internal Superseded Unrecognized Unrecognized", Json("['TOKEN_INVALID','INTERNAL',26,9999,'LATER']").Each(code => code.Code()));
            }
            Throws<ArgumentOutOfRangeException>(() => JsonValue.List(double.NaN));
        }

        public static void LimitsDepthButNotSize()
        {
            static string Nested(int depth) => new string('[', depth) + new string(']', depth);
            Equal(Nested(512), JsonValue.Parse(Nested(512)).ToString());
            foreach (string text in new[] { Nested(513), new string('[', 1 << 20), string.Concat(Enumerable.Repeat("{\"a\":", 1 << 18)) }) Throws<FormatException>(() => JsonValue.Parse(text));
            Equal(1 << 20, JsonValue.Parse($"\"{string.Concat(Enumerable.Repeat("\\n", 1 << 20))}\"").AsString().Length);
            Equal(1 << 18, JsonValue.Parse($"[{string.Join(",", Enumerable.Repeat("0", 1 << 18))}]").Items.Count);
            Throws<FormatException>(() => JsonValue.Parse(new string('9', 1 << 20)).AsInt64());
        }

        public static void FuzzScalars()
        {
            var random = new Random(1);
            byte[] bits = new byte[8];
            for (int i = 0; i < 20_000; i++)
            {
                random.NextBytes(bits);
                var (signed, unsigned, real, text) = (BitConverter.ToInt64(bits, 0), BitConverter.ToUInt64(bits, 0), BitConverter.ToDouble(bits, 0), Text(random));
                if (double.IsNaN(real) || double.IsInfinity(real)) continue;
                var back = JsonValue.Parse(StrictUtf8.GetString(StrictUtf8.GetBytes(JsonValue.List(signed, unsigned, real, text).ToString())));
                Equal((signed, unsigned, real, text), (back[0].AsInt64(), back[1].AsUInt64(), back[2].AsDouble(), back[3].AsString()));
            }
        }

        // Damaged text is rejected with FormatException, or read as something that survives a round trip. On .NET, its parser must agree.
        public static void FuzzDamagedText()
        {
            const string Alphabet = "{}[]\",:\\u0123456789abcdefE+-. \n\tnrl\0é";
            var (random, accepted) = (new Random(2), 0);
            for (int i = 0; i < 30_000; i++)
            {
                var damaged = new StringBuilder(Value(random, 4).ToString());
                for (int edits = random.Next(3); edits > 0 && damaged.Length > 0; edits--)
                {
                    int at = random.Next(damaged.Length);
                    damaged.Remove(at, random.Next(2)).Insert(at, Alphabet.Substring(random.Next(Alphabet.Length), random.Next(2)));
                }
                string text = Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(damaged.ToString())), written = null;
                try
                {
                    written = JsonValue.Parse(text).ToString();
                    accepted++;
                }
                catch (FormatException) { }
                if (written != null) Equal(written, JsonValue.Parse(written).ToString());
#if NET
                bool valid = true;
                try
                {
                    System.Text.Json.JsonDocument.Parse(text).Dispose();
                }
                catch (System.Text.Json.JsonException)
                {
                    valid = false;
                }
                Equal(valid, written != null, text);
#endif
            }
            That(accepted is > 10_000 and < 27_000, $"{accepted} inputs were accepted");
        }

        internal static JsonValue Value(Random random, int depth) => random.Next(depth > 0 ? 8 : 5) switch
        {
            0 => JsonValue.Null,
            1 => (JsonValue)(random.Next(2) == 0),
            2 => (JsonValue)((long)random.Next(-9, 99) << random.Next(2) * random.Next(57)),
            3 => (JsonValue)((random.NextDouble() - 0.5) * Math.Pow(10, random.Next(-30, 30))),
            4 => (JsonValue)Text(random),
            5 => JsonValue.List(Enumerable.Range(0, random.Next(4)).Select(_ => Value(random, depth - 1)).ToArray()),
            _ => JsonValue.Map(Enumerable.Range(0, random.Next(4)).Select(_ => (Text(random), Value(random, depth - 1))).ToArray()),
        };

        // Control characters, ASCII, surrogates with and without a partner, and anything else.
        private static string Text(Random random) => new string(Enumerable.Range(0, random.Next(6))
            .Select(_ => (char)(random.Next(3) switch { 0 => random.Next(128), 1 => random.Next(0xD800, 0xE000), _ => random.Next(0x10000) })).ToArray());
    }
}
