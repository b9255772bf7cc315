using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading.Tasks;

namespace Teahouse.Tests
{
    internal sealed class MemoryStore : ITokenStore
    {
        public string Token { get; set; }
        public Action Saving { get; set; }

        public string Load() => Token;

        public void Save(string token)
        {
            Saving?.Invoke();
            Token = token;
        }
    }

    /// <summary>A polled client with fake sockets and a fake clock, as in WebGL: everything happens on the test's thread.</summary>
    internal sealed class Rig : IDisposable
    {
        public const string Opened = "{'opened':{'game':'quiz','json':true,'seats':[{'player':'7','name':'Ann'},{'name':'bot'}]}}";

        private ulong number;

        public Rig(Action<ClientOptions> change = null)
        {
            var options = new ClientOptions { Polled = true, TokenStore = Store, Clock = new SystemClock(() => (Awake, Awake + Asleep)) };
            options.Socket = (_, _, listener) =>
            {
                Sockets.Add(new FakeSocket(listener));
                return Socket;
            };
            change?.Invoke(options);
            Client = new TeahouseClient("http://127.0.0.1:1", options);
            Client.StateChanged += (_, state) => Log.Add(state.ToString());
            Client.Error += (_, error) => Log.Add(error.GetType().Name);
            Client.SessionEnded += (_, error) => Log.Add($"ended:{error.Code}");
            Client.ViewChanged += (_, table) => Log.Add($"view:{table.View}");
            Client.Prompted += (_, prompt) => Log.Add($"prompt:{prompt.Number}");
            Client.RoundEnded += (_, table) => Log.Add($"over:{table.Ending}");
            Client.TableLost += (_, error) => Log.Add($"lost:{error.Code}");
        }

        public TeahouseClient Client { get; }
        public MemoryStore Store { get; } = new MemoryStore();
        public List<FakeSocket> Sockets { get; } = new List<FakeSocket>();
        public FakeSocket Socket => Sockets.Last();
        public List<string> Log { get; } = new List<string>();
        public double Awake { get; set; }
        public double Asleep { get; set; }
        public IEnumerable<JsonValue> Calls => Socket.Sent.Select(message => message["call"]).Where(call => !call.IsNull);

        public static Rig Online(string login = "")
        {
            var rig = new Rig();
            rig.Client.LoginAsGuestAsync();
            rig.Accept(login);
            rig.Log.Clear();
            return rig;
        }

        /// <summary>At table 9, after its first event.</summary>
        public static Rig Seated()
        {
            var rig = Online(",'table':'9'");
            rig.Reply("table.attach", "{'nextNumber':'1','lastEvent':'1'}");
            rig.Events(Opened);
            return rig;
        }

        public void Dispose() => Client.Dispose();

        /// <summary>Waits for the next connection, and welcomes it.</summary>
        public void Greet()
        {
            for (int i = 0; i < 600 && Socket.Closed; i++) Pass(10);
            Socket.Listener.OnOpen();
            Say(FakeSocket.Welcome);
        }

        public void Accept(string login = "")
        {
            Greet();
            Reply(Calls.Last()["method"].AsString(), $"{{'player':'7','name':'Ann','token':'t{Sockets.Count}'{login}}}");
        }

        public void Say(string message)
        {
            Socket.Say(message);
            Client.Update();
        }

        public JsonValue Call(string method) => Calls.LastOrDefault(call => call["method"].AsString() == method) ?? throw new InvalidOperationException($"no call of {method}");

        public void Reply(string method, string payload = "{}", string code = "OK", string detail = "") =>
            Say($"{{'reply':{{'id':{Call(method)["id"]},'code':'{code}','detail':'{detail}','payload':{payload}}}}}");

        public void Notice(string payload) => Say($"{{'push':{{'kind':'NOTICE','payload':{payload}}}}}");

        public void Push(ulong table, ulong at, string payload, string kind = "EVENT", long timeMs = 0) =>
            Say($"{{'push':{{'kind':'{kind}','table':{table},'number':{at},'timeMs':{timeMs},'payload':{payload}}}}}");

        public void Events(params string[] payloads) => Array.ForEach(payloads, payload => Push(9, ++number, payload));

        public void Pass(double ms)
        {
            Awake += ms;
            Client.Update();
        }

        public void Expect(string log)
        {
            Check.Items(log.Replace('\'', '"'), Log, "events");
            Log.Clear();
        }

        public static T Result<T>(Task<T> task) => task.IsCompleted ? task.GetAwaiter().GetResult() : throw new InvalidOperationException("the task is still open");

        public static void Failed<T>(Code code, Task task) where T : TeahouseException =>
            Check.That(task.Exception?.InnerException is T error && error.Code == code, $"got {task.Status} {task.Exception?.InnerException}, want {typeof(T).Name} {code}");
    }
}
