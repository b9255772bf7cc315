#nullable enable
using System.Collections.Generic;

namespace Teahouse.Engine
{
    /// <summary>Skips the kept signals that the client has, and holds the others until the events before them have been read.</summary>
    internal sealed class Heard
    {
        private const int MaxUnreadBytes = 2 << 20; // of whole messages; signals that are not kept may use half of it

        private readonly Dictionary<int, (ulong Series, ulong Number)> marks = new Dictionary<int, (ulong, ulong)>(); // the last kept signal or clear of each seat
        private readonly Queue<(Signal Signal, long Position, int Size)> unread = new Queue<(Signal, long, int)>();
        private int bytes;

        public bool Empty => unread.Count == 0;

        public void BeginHand() => marks.Clear();

        /// <summary>Takes a signal that follows so many events. Returns false if there is no room for it.</summary>
        public bool Add(Signal signal, (ulong Series, ulong Number) mark, long position, int size)
        {
            bool numbered = mark.Number != 0;
            if (numbered && marks.TryGetValue(signal.Seat, out var last) && mark.CompareTo(last) <= 0) return true;
            if (bytes + size > (numbered ? MaxUnreadBytes : MaxUnreadBytes / 2)) return false;
            if (numbered) marks[signal.Seat] = mark;
            unread.Enqueue((signal, position, size));
            bytes += size;
            return true;
        }

        /// <summary>Removes the oldest signal, unless it follows more events than have been read.</summary>
        public Signal? Next(long read)
        {
            if (Empty || unread.Peek().Position > read) return null;
            var (signal, _, size) = unread.Dequeue();
            bytes -= size;
            return signal;
        }
    }
}
