using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Threading;
using System.Threading.Tasks;
using static Teahouse.Tests.Check;
using static Teahouse.Tests.Rig;

namespace Teahouse.Tests
{
    internal static class SessionTests
    {
        public static void AcceptsGatewayUrls()
        {
            foreach (var (given, want) in new[] { ("http://a:1", "ws://a:1/ws"), ("HTTPS://a/", "wss://a/ws"), ("wss://a/game/ws?x=1", "wss://a/game/ws?x=1"), ("ws://[::1]:2/game/", "ws://[::1]:2/game/ws") })
            {
                string got = null;
                using var client = new TeahouseClient(given, new ClientOptions { Polled = true, Socket = (url, protocol, _) => throw new IOException(got = $"{url} {protocol}") });
                client.LoginAsGuestAsync();
                Equal($"{want} teahouse.v1.json", got);
            }
            foreach (string url in new[] { null, "", "localhost:7700", "127.0.0.1:7700", "/ws", "tcp://a:1" }) Throws<ArgumentException>(() => new TeahouseClient(url).Dispose(), url);
        }

        public static void LeavesDeadGatewaysAndWaitsForDistantOnes()
        {
            const double dead = 1e9, refuses = 0;
            foreach (var (overlap, seconds, want) in new[]
            {
                (true, new[] { 32.0 }, 32), (true, new[] { dead, dead, dead, 1 }, 31), (true, new[] { dead, 20 }, 30), (true, new[] { dead, refuses, 1 }, 11),
                (false, new[] { dead, dead, 1 }, 21), (false, new[] { 32.0 }, 52),
            })
            {
                var sockets = new List<(FakeSocket Socket, double Takes, double Due)>();
                double now = 0;
                var session = new Engine.Session(new Engine.Settings
                {
                    Overlap = overlap,
                    Random = () => 0,
                    Token = "t",
                    Open = listener =>
                    {
                        double takes = seconds[sockets.Count % seconds.Length];
                        sockets.Add((new FakeSocket(listener), takes, now + takes * 1000));
                        return sockets.Last().Socket;
                    },
                }, now);
                while (!session.Line.Opened && now < 100_000)
                {
                    session.Timers.Now = now += 100;
                    session.Settle();
                    foreach (var (socket, takes, _) in sockets.Where(one => !one.Socket.Closed && one.Due <= now).ToList())
                    {
                        if (takes == refuses) socket.Listener.OnClose(null);
                        else socket.Listener.OnOpen();
                    }
                }
                Equal(want, (int)(now / 1000));
                Equal(1, sockets.Count(one => !one.Socket.Closed));
            }
        }

        public static void FinishesALoginThatIsUnderWayAtTheDefaultTimeout()
        {
            using var rig = new Rig();
            var login = rig.Client.LoginAsGuestAsync();
            for (int i = 0; i < 280; i++) rig.Pass(100);
            rig.Socket.Listener.OnOpen();
            rig.Pass(0);
            rig.Pass(7000);
            rig.Say(FakeSocket.Welcome);
            rig.Pass(7000);
            rig.Reply("auth.guest", "{'player':'7','token':'t'}");
            Equal(TaskStatus.RanToCompletion, login.Status);
        }

        public static void SavesEachTokenAndHidesIt()
        {
            using var rig = Online();
            rig.Client.NoticeReceived += (_, notice) => rig.Log.Add(notice.ToString());
            Equal("t1", rig.Store.Token);
            rig.Notice("{'renewed':{'token':'t2'}}");
            Equal("t2", rig.Store.Token);
            rig.Store.Saving = () => throw new IOException("disk full");
            rig.Notice("{'renewed':{'token':'t3'}}");
            rig.Expect("IOException");
            rig.Store.Saving = null;
            rig.Socket.Say("{'push':{'kind':'NOTICE','payload':{'renewed':{'token':'t4'}}}}"); // and no frame follows
            rig.Client.Dispose();
            Equal("t4", rig.Store.Token);
        }

        public static void ResumeReportsAnInvalidTokenAndKeepsIt()
        {
            using var rig = new Rig();
            That(!Result(rig.Client.ResumeAsync()) && rig.Sockets.Count == 0, "there is no token");
            Throws<InvalidOperationException>(() => rig.Client.RegisterAsync("a", "b", link: true));
            rig.Store.Token = "old";
            foreach (var (code, detail) in new[] { ("TOKEN_INVALID", ""), ("LOGGED_OUT", ""), ("LOGGED_OUT", "banned indefinitely") })
            {
                var resumed = rig.Client.ResumeAsync();
                rig.Greet();
                rig.Reply("auth.resume", "null", code, detail);
                if (detail.Length == 0) That(!Result(resumed), code);
                else Failed<RefusedException>(Code.LoggedOut, resumed);
                rig.Expect("Connecting Offline");
            }
            Equal("old", rig.Store.Token);
        }

        public static void LoginTimesOutOrIsCanceled()
        {
            using var rig = new Rig();
            var login = rig.Client.LoginAsGuestAsync();
            for (int i = 0; i < 31; i++) rig.Pass(1000);
            Failed<ConnectionException>(Code.Unavailable, login);
            using var cancel = new CancellationTokenSource();
            login = rig.Client.LoginAsGuestAsync("", cancel.Token);
            cancel.Cancel();
            rig.Pass(60_000);
            That(login.IsCanceled && rig.Sockets.All(socket => socket.Closed) && rig.Client.State == ConnectionState.Offline, "it has stopped");
            var call = rig.Client.ListQueuesAsync();
            rig.Pass(0);
            Failed<RefusedException>(Code.NotLoggedIn, call);
        }

        public static void LogoutWhoseReplyIsLost()
        {
            using var rig = Online();
            var logout = rig.Client.LogoutAsync();
            rig.Socket.Listener.OnClose(null);
            rig.Greet();
            rig.Reply("auth.resume", "null", "LOGGED_OUT");
            That(logout.Status == TaskStatus.RanToCompletion && rig.Store.Token == null && rig.Client.Player == 0, "it has logged out");
            rig.Expect("ConnectionException Reconnecting Offline");
        }

        public static void DisposeFailsOpenCallsWithoutEvents()
        {
            var rig = Online();
            var sent = rig.Client.AppAsync("buy");
            var (first, waiting) = (rig.Client.JoinQueueAsync("a"), rig.Client.JoinQueueAsync("b"));
            rig.Dispose();
            rig.Dispose();
            Failed<OutcomeUnknownException>(Code.OutcomeUnknown, sent);
            Failed<OutcomeUnknownException>(Code.OutcomeUnknown, first);
            Failed<RefusedException>(Code.NotLoggedIn, waiting);
            rig.Expect("");
            That(rig.Socket.Closed, "the socket is closed");
            Throws<ObjectDisposedException>(() => rig.Client.ListQueuesAsync());
        }

        public static void LimitsCalls()
        {
            using var rig = Online();
            var large = rig.Client.AppAsync("large", new string('x', 70_000));
            var calls = Enumerable.Range(0, 1025).Select(_ => rig.Client.ListQueuesAsync()).ToArray();
            rig.Pass(0);
            Failed<RefusedException>(Code.FrameTooLong, large);
            Failed<RefusedException>(Code.Busy, calls[1024]);
            Equal(1 + 32, rig.Calls.Count());
            rig.Reply("queue.list", "null", "OF_A_LATER_VERSION");
            Failed<RefusedException>(Code.Unrecognized, calls[31]);
            Equal(1 + 33, rig.Calls.Count());
        }

        public static void ASlowLinkIsKeptUntilItStalls()
        {
            using var rig = Online();
            string text = new string('茶', 80_000);
            for (int round = 0; round < 2; round++)
            {
                var call = rig.Client.AppAsync("large");
                rig.Pass(0);
                string reply = $"{{'reply':{{'id':{rig.Call("app.large")["id"]},'payload':{{'json':'{text}'}}}}}}";
                for (int at = 0; at < reply.Length; at += 2730)
                {
                    for (int i = 0; i < 4; i++) rig.Pass(512);
                    rig.Say(at + 2730 < reply.Length ? "+" + reply.Substring(at, 2730) : "." + reply.Substring(at));
                }
                That(Result(call).AsString() == text, "the reply is whole");
            }
            rig.Say("+{");
            rig.Expect("");
            for (int i = 0; i < 27; i++) rig.Pass(500);
            That(rig.Sockets[0].Closed, "a stalled connection is given up");
        }

        public static void PartsCountTowardTheLimit()
        {
            using var rig = new Rig(options => options.MaxMessageBytes = 100_000);
            rig.Client.LoginAsGuestAsync();
            rig.Accept();
            for (int i = 0; i < 13; i++) rig.Say("+" + new string('x', 8000));
            That(rig.Sockets[0].Closed && rig.Log.Contains(nameof(ProtocolException)), "the connection has ended");
        }

        public static void ResumesAfterTheDeviceSlept()
        {
            using var rig = Seated();
            rig.Events("{'prompt':{'limitMs':7200000}}");
            rig.Asleep += 3_600_000;
            rig.Pass(0);
            That(rig.Socket.Closed, "the old connection is given up at once");
            Equal(TimeSpan.FromHours(1), rig.Client.Table.Prompt.Time.Total);
            rig.Accept(",'table':'9'");
            Equal(2, rig.Call("table.attach")["payload"]["lastEvent"].AsInt32());
            rig.Reply("table.attach", "{'nextNumber':'1','lastEvent':'2'}");
            rig.Expect("prompt:2 ConnectionException Reconnecting Online");
            rig.Asleep -= 86_400_000; // the user sets the clock back
            rig.Pass(1000);
            That(rig.Client.Table.Prompt.Time.Total < TimeSpan.FromHours(1), "time does not go back");
        }

        public static void WakeProbesAndSkipsTheBackoff()
        {
            using var rig = Online();
            rig.Client.Wake();
            for (int i = 0; i < 10; i++) rig.Pass(500);
            That(rig.Sockets[0].Closed, "a dead connection is found within 5 s");
            rig.Greet();
            rig.Say("{'bye':{'code':'SERVER_FULL','reconnect':true,'afterMs':2000}}");
            rig.Client.Wake();
            rig.Pass(1999);
            That(rig.Socket.Closed, "the gateway's delay holds");
            rig.Pass(1);
            rig.Socket.Listener.OnClose(null);
            rig.Client.Wake();
            That(!rig.Socket.Closed, "the client's own backoff does not");
        }

        public static void SocketThatThrowsIsReplaced()
        {
            using var rig = Online();
            rig.Socket.Broken = new IOException();
            var queues = rig.Client.ListQueuesAsync();
            rig.Accept();
            rig.Reply("queue.list", "{'queues':[{'name':'a'}],'correspondence':[{'name':'b'}]}");
            Items("a:False b:True", Result(queues).Select(queue => $"{queue.Name}:{queue.IsCorrespondence}"));
        }

        public static void StalledGameLosesNoticesAndIsTold()
        {
            using var rig = Online();
            rig.Client.NoticeReceived += (_, notice) => rig.Log.Add(notice.Members.Keys.Single());
            for (int i = 0; i < 3000; i++) rig.Socket.Say("{'push':{'kind':'NOTICE','payload':{'news':{}}}}");
            for (int i = 0; i < 20; i++) rig.Pass(0);
            Equal((1024, "missed"), (rig.Log.Count(name => name == "news"), rig.Log.Last()));
        }

        public static void HandlerThatThrowsStopsNothing()
        {
            var context = new MainThread();
            using var rig = new Rig(options => (options.Polled, options.Context) = (false, context));
            rig.Client.NoticeReceived += (_, _) => throw new IOException();
            var login = rig.Client.LoginAsGuestAsync();
            rig.Accept();
            That(!login.IsCompleted && rig.Log.Count == 0 && rig.Store.Token == null, "nothing happens outside the context");
            rig.Socket.Say("{'push':{'kind':'NOTICE','payload':{'news':{}}}}");
            Throws<IOException>(() => context.RunOne());
            That(context.RunOne() && login.IsCompleted, "the other callbacks follow");
            rig.Expect("Online");
        }

        public static void MalformedMessagesBackOffAndFailTheirCall()
        {
            using var rig = Online();
            var list = rig.Client.ListMatchesAsync();
            for (int i = 0; i < 3; i++)
            {
                That(!list.IsCompleted, "it is resent");
                rig.Reply("match.list", "{'matches':[{'id':'x'}]}");
                rig.Accept();
                rig.Expect("ProtocolException Reconnecting Online");
            }
            Failed<OutcomeUnknownException>(Code.OutcomeUnknown, list);
            double before = rig.Awake;
            for (int i = 0; i < 30; i++)
            {
                rig.Say("garbage");
                rig.Accept();
            }
            That(rig.Awake - before > 20_000, "successful logins do not reset the backoff");
        }
    }
}
