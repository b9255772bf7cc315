#nullable enable
using System;
using System.Collections.Generic;

namespace Teahouse.Engine
{
    /// <summary>The engine's only notion of time. Its owner sets Now and fires what is due. All times are milliseconds.</summary>
    internal sealed class Timers
    {
        private readonly List<Entry> entries = new List<Entry>(); // by time, then in order of creation

        public double Now { get; set; }

        public double Next => entries.Count > 0 ? entries[0].At : double.PositiveInfinity;

        public Entry After(double ms, Action fire)
        {
            var entry = new Entry(Now + ms, fire);
            entries.Insert(entries.FindLastIndex(other => other.At <= entry.At) + 1, entry);
            return entry;
        }

        public void Cancel(Entry? entry) => entries.Remove(entry!);

        public bool FireNext()
        {
            if (Next > Now) return false;
            var entry = entries[0];
            entries.RemoveAt(0);
            entry.Fire();
            return true;
        }

        internal sealed class Entry
        {
            public Entry(double at, Action fire) => (At, Fire) = (at, fire);

            public double At { get; }
            public Action Fire { get; }
        }
    }
}
