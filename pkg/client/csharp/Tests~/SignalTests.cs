using System;
using System.Linq;
using System.Text;
using Teahouse.Engine;
using static Teahouse.Tests.Check;
using static Teahouse.Tests.Rig;

namespace Teahouse.Tests
{
    /// <summary>Signals, spent prompts and view deltas, as a game sees them.</summary>
    internal static class SignalTests
    {
        public static void SignalsKeepTheirOrderAndEndWithTheHand()
        {
            using var rig = Playing();
            rig.Say("{'signal':{'seat':1,'value':[1],'number':'1','series':'3'}}");
            rig.Events("{'handStarted':{'hand':2}}", "{'game':{'n':2}}");
            rig.Socket.Say("{'signal':{'seat':1,'value':null}}");
            rig.Socket.Say("{'signal':{'seat':1,'clear':true,'number':'2'}}");
            rig.Say("{'signalsDropped':{'reason':'KEPT_FULL','count':4}}");
            rig.Expect("1:[1]:True cleared:1 view:{'n':2} KeptFull:4 1:null:False cleared:1");
        }

        public static void Sending()
        {
            using var rig = Playing();
            var (nothing, tooLong) = (rig.Client.SignalAsync(JsonValue.Null, keep: true), rig.Client.SignalAsync(new string('茶', 341)));
            rig.Events("{'handStarted':{'hand':2}}");
            That(Result(nothing) && rig.Socket.Sent.Last()["signal"] is var sent && sent.Members.ContainsKey("value") && sent["after"].AsInt32() == 3, "null is a value");
            Failed<RefusedException>(Code.BadRequest, tooLong);
            rig.Expect("cleared:0");
            using var outside = Online();
            var lonely = outside.Client.SignalAsync(1);
            outside.Pass(0);
            That(!Result(lonely), "there is no table");
        }

        public static void SignalsWaitForTheirPongAndMovesDoNot()
        {
            using var rig = Playing();
            int Fill()
            {
                var all = Enumerable.Range(0, 100).Select(_ => rig.Client.SignalAsync(new string('x', 958))).ToList();
                rig.Pass(0);
                return all.Count(Result);
            }
            rig.Events("{'prompt':{}}");
            Equal(64, Fill());
            var moves = Enumerable.Range(0, 3).Select(move => rig.Client.MoveAsync(rig.Client.Table.Prompt, move)).ToList();
            rig.Reply("table.move");
            Items("True False False", moves.Select(Result), "moves for one prompt");
            rig.Pass(100);
            Equal(0, Fill());
            rig.Pass(1000);
            rig.Say("{'pong':{}}");
            Equal(16, Fill(), "after a late Pong");
        }

        public static void KeptSignalsWithoutRoomAreFetchedAgain()
        {
            using var rig = Playing();
            void Replay()
            {
                for (int i = 1; i <= 40; i++) rig.Socket.Say($"{{'signal':{{'seat':1,'value':{i},'number':{i},'series':3,'padding':'{new string('x', 60_000)}'}}}}");
                rig.Pass(0);
            }
            Replay();
            That(rig.Log.Count < 40, "the buffer has no limit");
            rig.Reply("table.attach", "{'nextNumber':'1','lastEvent':'3'}");
            Replay();
            rig.Expect(string.Join(" ", Enumerable.Range(1, 40).Select(i => $"1:{i}:True")));
        }

        public static void ViewDeltas()
        {
            using var rig = Playing();
            That(rig.Socket.Sent[0]["hello"]["jsonDeltas"].AsBool(), "deltas are the default");
            const string Start = "{'push':{'coding':'BASE','kind':'EVENT','table':9,'payload':{'game':{'n':'茶";
            byte[] Rest(int number) => Encoding.UTF8.GetBytes($"\"}}}},\"number\":{number}}}}}");
            byte start = (byte)Encoding.UTF8.GetByteCount(Start), rest = (byte)Rest(5).Length;
            void Send(params byte[][] delta) => rig.Say($"{{'push':{{'coding':'DELTA','payload':'{Convert.ToBase64String(delta.SelectMany(part => part).ToArray())}'}}}}");
            rig.Say(Start + Encoding.UTF8.GetString(Rest(4)));
            Send(new byte[] { (byte)(start + 1 + rest), 0, start, 0, (byte)(1 + rest), (byte)'a' }, Rest(5), new byte[] { 0 });
            Send(new byte[] { (byte)(start + 1 + rest), 0, (byte)(start + 1), 0, rest }, Rest(6), new byte[] { 0 });
            Equal("茶a", rig.Client.Table.View["n"].AsString());
            Send(new byte[] { 9 });
            Items("view view view ProtocolException Reconnecting", rig.Log.Select(line => line.Split(':')[0]));
            using var whole = new Rig(options => options.ViewDeltas = false);
            whole.Client.LoginAsGuestAsync();
            whole.Greet();
            That(!whole.Socket.Sent[0]["hello"]["jsonDeltas"].AsBool(), "the option is ignored");
        }

        public static void DamagedDeltasAreRefused()
        {
            byte[] old = { 1, 2 }, delta = { 6, 1, 3, 5, 1, 0, 0 };
            Items("3 2 3 2 3 2", Delta.Patch(old, delta, 6), "a copy that overlaps its output");
            Throws<FormatException>(() => Delta.Patch(old, delta, 5), "above the limit");
            var random = new Random(1);
            for (int i = 0; i < 2000; i++)
            {
                byte[] damaged = delta.Take(random.Next(delta.Length + 1)).Select(one => random.Next(4) == 0 ? (byte)random.Next(256) : one).ToArray();
                try
                {
                    Equal(damaged.FirstOrDefault() & 127, Delta.Patch(old, damaged, 99).Length);
                }
                catch (FormatException)
                {
                    // Any other exception fails the test.
                }
            }
        }

        /// <summary>In the first hand at table 9, after three events.</summary>
        private static Rig Playing()
        {
            var rig = Seated();
            rig.Events("{'handStarted':{'hand':1}}", "{'game':{'n':1}}");
            rig.Log.Clear();
            rig.Client.SignalReceived += (_, signal) => rig.Log.Add($"{signal.Seat}:{signal.Value}:{signal.IsKept}");
            rig.Client.SignalsCleared += (_, seat) => rig.Log.Add($"cleared:{seat}");
            rig.Client.SignalsDropped += (_, dropped) => rig.Log.Add($"{dropped.Reason}:{dropped.Count}");
            return rig;
        }
    }
}
