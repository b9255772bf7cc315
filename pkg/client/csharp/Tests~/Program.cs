using System;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.Diagnostics;
using System.Globalization;
using System.IO;
using System.Linq;
using System.Reflection;
using System.Text.RegularExpressions;
using System.Threading;
using System.Threading.Tasks;

namespace Teahouse.Tests
{
    /// <summary>
    /// Runs the public static methods of the classes named *Tests whose full name matches the argument; by default all but ClusterTests.
    /// The working directory must be the package's. There is no test framework, because the tests run on Mono too and need no package source.
    /// </summary>
    internal static class Program
    {
        private static int Main(string[] args)
        {
            // Its letter case, decimal comma and minus sign differ from the protocol's.
            var culture = new CultureInfo("tr-TR");
            culture.NumberFormat.NegativeSign = "\u2212";
            CultureInfo.DefaultThreadCurrentCulture = CultureInfo.CurrentCulture = culture;
            var (passed, failed) = (0, 0);
            foreach (var test in typeof(Program).Assembly.GetTypes().Where(type => type.Name.EndsWith("Tests", StringComparison.Ordinal))
                .SelectMany(type => type.GetMethods(BindingFlags.Public | BindingFlags.Static)))
            {
                string name = $"{test.DeclaringType.Name}.{test.Name}";
                if (!Regex.IsMatch(name, args.FirstOrDefault() ?? "^(?!Cluster)")) continue;
                var took = Stopwatch.StartNew();
                try
                {
                    MainThread.Run(() => test.Invoke(null, null) as Task ?? Task.CompletedTask);
                    Console.WriteLine($"ok {name} ({took.ElapsedMilliseconds} ms)");
                    passed++;
                }
                catch (Exception failure)
                {
                    Console.WriteLine($"FAIL {name}: {(failure as TargetInvocationException)?.InnerException ?? failure}");
                    failed++;
                }
            }
            Console.WriteLine($"{passed} passed, {failed} failed");
            return failed == 0 && passed > 0 ? 0 : 1;
        }
    }

    /// <summary>A game engine's main thread.</summary>
    internal sealed class MainThread : SynchronizationContext
    {
        private readonly BlockingCollection<Action> posted = new BlockingCollection<Action>();

        public static void Run(Func<Task> test)
        {
            var main = new MainThread();
            SetSynchronizationContext(main);
            var (task, took) = (test(), Stopwatch.StartNew());
            while (!task.IsCompleted)
            {
                if (took.Elapsed > TimeSpan.FromMinutes(2)) throw new TimeoutException("the test hangs");
                if (main.posted.TryTake(out var action, 20)) action();
            }
            task.GetAwaiter().GetResult();
        }

        public override void Post(SendOrPostCallback d, object state) => posted.Add(() => d(state));

        public bool RunOne()
        {
            if (!posted.TryTake(out var action)) return false;
            action();
            return true;
        }
    }

    internal static class Check
    {
        public static void That(bool holds, string what)
        {
            if (!holds) throw new InvalidOperationException(what);
        }

        public static void Equal<T>(T want, T got, string what = "") => That(EqualityComparer<T>.Default.Equals(want, got), $"{what}: got {got}, want {want}");

        public static void Items<T>(string want, IEnumerable<T> got, string what = "") =>
            Equal(want, string.Join(" ", got.Select(item => Convert.ToString(item, CultureInfo.InvariantCulture))), what);

        public static T Throws<T>(Action action, string what = "") where T : Exception
        {
            try
            {
                action();
            }
            catch (T expected)
            {
                return expected;
            }
            throw new InvalidOperationException($"{what}: no {typeof(T).Name}");
        }

        public static async Task<T> Fails<T>(Code code, Task task) where T : TeahouseException
        {
            await Task.WhenAny(task);
            var error = Throws<T>(() => task.GetAwaiter().GetResult(), code.ToString());
            Equal(code, error.Code, error.Message);
            return error;
        }

        public static async Task Until(Func<bool> holds, string what)
        {
            for (var took = Stopwatch.StartNew(); !holds(); await Task.Delay(5)) That(took.Elapsed.TotalSeconds < 60, $"timed out waiting for {what}");
        }

        /// <summary>Parses JSON that has single quotes in place of double ones.</summary>
        public static JsonValue Json(string text) => JsonValue.Parse(text.Replace('\'', '"'));

        public static JsonValue Vector(string name) => JsonValue.Parse(File.ReadAllText(Path.Combine("../../wire/vectors", name)));
    }
}
