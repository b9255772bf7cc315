#nullable enable
using System;

namespace Teahouse.Engine
{
    /// <summary>View deltas, as pkg/wire/protocol/connection.md describes them.</summary>
    internal static class Delta
    {
        /// <summary>Applies a delta. Throws FormatException if it is damaged, or if its result would be longer than the limit.</summary>
        public static byte[] Patch(byte[] old, byte[] delta, int limit)
        {
            int at = 0, size = 0;
            int Number(long most)
            {
                long value = 0;
                for (int shift = 0; at < delta.Length && shift < 35; shift += 7)
                {
                    value |= (long)(delta[at] & 127) << shift;
                    if (value > most) break;
                    if (delta[at++] < 128) return (int)value;
                }
                throw Damaged();
            }
            byte[] result = new byte[Number(limit)];
            while (true)
            {
                int literal = Number(result.Length - size);
                if (literal > delta.Length - at) throw Damaged();
                Array.Copy(delta, at, result, size, literal);
                (at, size) = (at + literal, size + literal);
                int end = size + Number(result.Length - size);
                if (end == size) break;
                for (int from = Number(old.Length + size - 1L); size < end; from++) // byte by byte, because a copy may overlap its own output
                {
                    result[size++] = from < old.Length ? old[from] : result[from - old.Length];
                }
            }
            return size == result.Length && at == delta.Length ? result : throw Damaged();
        }

        private static FormatException Damaged() => new FormatException("its view delta is damaged, or yields too long a message");
    }
}
