#nullable enable
using System;
using System.Collections.Generic;
using System.Collections.ObjectModel;
using System.Globalization;
using System.Text;

namespace Teahouse
{
    /// <summary>Reads and writes JSON text (RFC 8259). Lone surrogates, which JavaScript games can produce, survive as escapes.</summary>
    internal sealed class JsonText
    {
        public const int MaxDepth = 512; // a stack overflow cannot be caught
        private const string Escapes = "\"\\/bfnrt", Escaped = "\"\\/\b\f\n\r\t";

        private readonly string text;
        private int at;

        private JsonText(string text) => this.text = text;

        public static JsonValue Parse(string text)
        {
            var reader = new JsonText(text);
            var value = reader.ReadValue(0);
            reader.SkipSpace();
            return reader.at == text.Length ? value : throw reader.Expected("the end");
        }

        public static StringBuilder Write(StringBuilder to, JsonValue value)
        {
            string comma = "";
            switch (value.Kind)
            {
                case JsonKind.Bool:
                    return to.Append(value.AsBool() ? "true" : "false");
                case JsonKind.Number:
                    return to.Append(value.Digits);
                case JsonKind.Text:
                    return WriteString(to, value.AsString());
                case JsonKind.List:
                    to.Append('[');
                    foreach (var item in value.Items)
                    {
                        Write(to.Append(comma), item);
                        comma = ",";
                    }
                    return to.Append(']');
                case JsonKind.Map:
                    to.Append('{');
                    foreach (var member in value.Members)
                    {
                        Write(WriteString(to.Append(comma), member.Key).Append(':'), member.Value);
                        comma = ",";
                    }
                    return to.Append('}');
                default:
                    return to.Append("null");
            }
        }

        private static StringBuilder WriteString(StringBuilder to, string value)
        {
            to.Append('"');
            for (int i = 0; i < value.Length; i++)
            {
                char c = value[i];
                if (c == '"' || c == '\\') to.Append('\\').Append(c);
                else if (char.IsSurrogatePair(value, i)) to.Append(c).Append(value[++i]);
                else if (c < ' ' || char.IsSurrogate(c)) to.Append("\\u").Append(((int)c).ToString("x4", CultureInfo.InvariantCulture));
                else to.Append(c);
            }
            return to.Append('"');
        }

        private JsonValue ReadValue(int depth)
        {
            SkipSpace();
            if (Take('"')) return ReadString();
            if (Take('[')) return ReadList(depth + 1);
            if (Take('{')) return ReadMap(depth + 1);
            if (Take("null")) return JsonValue.Null;
            if (Take("true")) return true;
            if (Take("false")) return false;
            int start = at;
            Take('-');
            if (!Take('0')) SkipDigits("a value");
            if (Take('.')) SkipDigits("a digit");
            if (Take('e') || Take('E'))
            {
                if (!Take('+')) Take('-');
                SkipDigits("a digit");
            }
            return new JsonValue(JsonKind.Number, text.Substring(start, at - start));
        }

        private JsonValue ReadList(int depth)
        {
            var items = new List<JsonValue>();
            for (bool more = Begin(depth, ']'); more; more = Continue(']')) items.Add(ReadValue(depth));
            return new JsonValue(JsonKind.List, items.AsReadOnly());
        }

        private JsonValue ReadMap(int depth)
        {
            var members = new Dictionary<string, JsonValue>();
            for (bool more = Begin(depth, '}'); more; more = Continue('}'))
            {
                Require('"');
                string name = ReadString();
                Require(':');
                members[name] = ReadValue(depth);
            }
            return new JsonValue(JsonKind.Map, new ReadOnlyDictionary<string, JsonValue>(members));
        }

        private bool Begin(int depth, char close)
        {
            if (depth > MaxDepth) throw Expected($"at most {MaxDepth} levels of nesting");
            SkipSpace();
            return !Take(close);
        }

        private bool Continue(char close)
        {
            SkipSpace();
            if (Take(close)) return false;
            Require(',');
            return true;
        }

        private string ReadString()
        {
            StringBuilder? before = null; // only if there are escapes
            for (int start = at; ; start = at)
            {
                while (at < text.Length && text[at] >= ' ' && text[at] != '"' && text[at] != '\\') at++;
                int length = at - start;
                if (Take('"')) return before?.Append(text, start, length).ToString() ?? text.Substring(start, length);
                if (!Take('\\')) throw Expected("the end of the string");
                (before ??= new StringBuilder()).Append(text, start, length).Append(ReadEscape());
            }
        }

        private char ReadEscape()
        {
            if (!Take('u')) return Escaped[ReadOneOf(Escapes, "an escape")];
            int unit = 0;
            for (int i = 0; i < 4; i++)
            {
                int digit = ReadOneOf("0123456789abcdefABCDEF", "a hexadecimal digit");
                unit = (unit << 4) + (digit < 16 ? digit : digit - 6);
            }
            return (char)unit;
        }

        private int ReadOneOf(string choices, string what)
        {
            int index = at < text.Length ? choices.IndexOf(text[at]) : -1;
            if (index < 0) throw Expected(what);
            at++;
            return index;
        }

        private void SkipDigits(string what)
        {
            int start = at;
            while (at < text.Length && text[at] >= '0' && text[at] <= '9') at++;
            if (at == start) throw Expected(what);
        }

        private void SkipSpace()
        {
            while (at < text.Length && text[at] is ' ' or '\t' or '\n' or '\r') at++;
        }

        private void Require(char c)
        {
            SkipSpace();
            if (!Take(c)) throw Expected($"'{c}'");
        }

        private bool Take(char c)
        {
            if (at == text.Length || text[at] != c) return false;
            at++;
            return true;
        }

        private bool Take(string word)
        {
            if (string.CompareOrdinal(text, at, word, 0, word.Length) != 0) return false;
            at += word.Length;
            return true;
        }

        // The message quotes no input, which may hold a token.
        private FormatException Expected(string what) => new FormatException($"invalid JSON at offset {at}: expected {what}");
    }
}
