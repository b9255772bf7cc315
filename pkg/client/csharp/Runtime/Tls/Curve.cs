#nullable enable
using System;
using System.Linq;

namespace Teahouse.Tls
{
    /// <summary>Verifies ECDSA signatures on a NIST curve, because Mono has no ECDsa. It handles no secret, so its timing does not matter.</summary>
    internal sealed class Curve
    {
        public static readonly Curve P256 = new Curve(
            p: "ffffffff00000001000000000000000000000000ffffffffffffffffffffffff",
            b: "5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604b",
            gx: "6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296",
            gy: "4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5",
            n: "ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551");

        public static readonly Curve P384 = new Curve(
            p: "fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffeffffffff0000000000000000ffffffff",
            b: "b3312fa7e23ee7e4988e056be3f82d19181d9c6efe8141120314088f5013875ac656398d8a2ed19d2a85c8edd3ec2aef",
            gx: "aa87ca22be8b05378eb1c71ef320ad746e1d3b628ba79b9859f741e082542a385502f25dbf55296c3a545e3872760ab7",
            gy: "3617de4a96262c6f5d9e98bf9292dc29f8f41dbd289a147ce9da3113b5f0b8c00a60b1ce1d7e819d7a431d7c90ea0e5f",
            n: "ffffffffffffffffffffffffffffffffffffffffffffffffc7634d81f4372ddf581a0db248b0a77aecec196accc52973");

        private readonly Residue.Prime p, n; // the curve is y² = x³ - 3x + b modulo p, and has n points
        private readonly Residue b, three;
        private readonly (Residue X, Residue Y, Residue Z) generator;
        private readonly int size; // of p and n, in bytes

        private Curve(string p, string b, string gx, string gy, string n)
        {
            static uint[] Hex(string digits) => Enumerable.Range(1, digits.Length / 8).Select(i => Convert.ToUInt32(digits.Substring(digits.Length - 8 * i, 8), 16)).ToArray();
            (this.p, this.n) = (new Residue.Prime(Hex(p)), new Residue.Prime(Hex(n)));
            (this.b, three) = (this.p.Of(Hex(b)), this.p.Of(3));
            generator = (this.p.Of(Hex(gx)), this.p.Of(Hex(gy)), this.p.Of(1));
            size = p.Length / 2;
        }

        /// <summary>The key is an uncompressed point, and the signature a DER sequence of r and s.</summary>
        public bool Verify(byte[] key, byte[] hash, byte[] signature)
        {
            var numbers = Der.Sequence(signature);
            if (key.Length != 1 + 2 * size || key[0] != 4 || numbers.Count != 2 || !numbers.TrueForAll(number => number.IsUnsigned)) return false;
            var (x, y) = (p.Of(Words(key, 1)), p.Of(Words(key, 1 + size)));
            bool onCurve = (x * x * x - three * x + b - y * y).IsZero;
            if (!onCurve || Scalar(numbers[0].Content) is not { } r || Scalar(numbers[1].Content) is not { } s) return false;

            var inverse = s.Inverse();
            var (u, v) = ((n.Of(Words(hash, 0)) * inverse).Words, (r * inverse).Words);
            var sum = (X: p.Of(0), Y: p.Of(1), Z: p.Of(0)); // becomes u times the generator, plus v times the key
            for (int bit = 8 * size - 1; bit >= 0; bit--)
            {
                sum = Add(sum, sum);
                if (Residue.Bit(u, bit)) sum = Add(sum, generator);
                if (Residue.Bit(v, bit)) sum = Add(sum, (x, y, generator.Z));
            }
            return !sum.Z.IsZero && (n.Of((sum.X * sum.Z.Inverse()).Words) - r).IsZero;
        }

        /// <summary>Reads a DER integer from 1 to n - 1. Any other is null.</summary>
        private Residue? Scalar(byte[] integer)
        {
            byte[] digits = integer.SkipWhile(digit => digit == 0).ToArray();
            uint[] words = Words(digits, 0);
            var scalar = n.Of(words);
            return digits.Length <= size && !scalar.IsZero && scalar.Words.SequenceEqual(words) ? scalar : null;
        }

        /// <summary>Reads an unsigned big-endian number of at most size bytes.</summary>
        private uint[] Words(byte[] bytes, int start)
        {
            uint[] words = new uint[size / 4];
            int count = Math.Min(size, bytes.Length - start);
            for (int i = 0; i < count; i++) words[i / 4] |= (uint)bytes[start + count - 1 - i] << (8 * (i % 4));
            return words;
        }

        /// <summary>The complete addition law in projective coordinates. It has no special case for doubling or for the point at infinity.</summary>
        private (Residue X, Residue Y, Residue Z) Add((Residue X, Residue Y, Residue Z) one, (Residue X, Residue Y, Residue Z) two)
        {
            var (xx, yy, zz) = (one.X * two.X, one.Y * two.Y, one.Z * two.Z);
            var xy = one.X * two.Y + two.X * one.Y;
            var yz = one.Y * two.Z + two.Y * one.Z;
            var xz = one.X * two.Z + two.X * one.Z;
            var u = three * (b * zz - xz);
            var v = three * (b * xz - xx - three * zz);
            var w = three * (xx - zz);
            return (xy * (yy - u) - yz * v, w * v + (yy + u) * (yy - u), yz * (yy + u) + xy * w);
        }
    }
}
