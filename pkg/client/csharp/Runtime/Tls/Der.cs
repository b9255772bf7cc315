#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;

namespace Teahouse.Tls
{
    /// <summary>One element in the DER encoding, which .NET Standard cannot read. Readers throw FormatException.</summary>
    internal sealed class Der
    {
        private Der(byte[] whole, int header) => (Whole, Content) = (whole, whole.Skip(header).ToArray());

        /// <summary>The element with its tag and length.</summary>
        public byte[] Whole { get; }

        public byte[] Content { get; }
        public byte Tag => Whole[0];

        /// <summary>Whether the element is an INTEGER that is not negative, in its shortest form.</summary>
        public bool IsUnsigned
        {
            get
            {
                bool padded = Content.Length > 1 && Content[0] == 0 && Content[1] < 0x80;
                return Tag == 0x02 && Content.Length > 0 && Content[0] < 0x80 && !padded;
            }
        }

        /// <summary>Returns the members of a SEQUENCE that fills the bytes.</summary>
        public static List<Der> Sequence(byte[] bytes)
        {
            var outer = Split(bytes);
            return outer.Count == 1 && outer[0].Tag == 0x30 ? Split(outer[0].Content) : throw new FormatException("expected a DER sequence");
        }

        public static List<Der> Split(byte[] bytes)
        {
            var elements = new List<Der>();
            for (int at = 0; at < bytes.Length;)
            {
                byte Byte(int offset) => at + offset < bytes.Length ? bytes[at + offset] : throw new FormatException("a DER element is cut off");
                var (header, length) = Byte(1) switch
                {
                    < 0x80 => (2, Byte(1)),
                    0x81 when Byte(2) >= 0x80 => (3, Byte(2)),
                    0x82 when Byte(2) > 0 => (4, Byte(2) << 8 | Byte(3)),
                    _ => throw new FormatException("a DER element has an unsupported length"),
                };
                Byte(header + length - 1);
                byte[] whole = new byte[header + length];
                Array.Copy(bytes, at, whole, 0, whole.Length);
                elements.Add(new Der(whole, header));
                at += whole.Length;
            }
            return elements;
        }
    }
}
