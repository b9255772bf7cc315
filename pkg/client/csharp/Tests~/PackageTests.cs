using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;
using static Teahouse.Tests.Check;

namespace Teahouse.Tests
{
    internal static class PackageTests
    {
        // Unity ignores a package's file that has no .meta file. To add one, copy a neighbor's and give it a random guid.
        public static void UnitySeesOnlyTheLibrary()
        {
            static IEnumerable<string> Visible(string directory) => Directory.GetFileSystemEntries(directory)
                .Where(path => Path.GetFileName(path)[0] != '.' && path.Last() != '~')
                .SelectMany(path => Directory.Exists(path) ? Visible(path).Append(path) : new[] { path });
            var files = Visible(".").ToLookup(path => Path.GetExtension(path) == ".meta");
            var wanted = files[false].Select(path => path + ".meta").ToList();
            Items("", wanted.Except(files[true]), "missing");
            Items("", files[true].Except(wanted), "left over");
            var guids = wanted.Select(path => Regex.Match(File.ReadAllText(path), "^guid: ([0-9a-f]{32})$", RegexOptions.Multiline)).Where(guid => guid.Success);
            Equal(wanted.Count, guids.Select(guid => guid.Value).Distinct().Count(), "distinct guids");
            Items("", files[false].Where(path => Path.GetExtension(path) is ".cs" or ".dll" && !path.StartsWith("./Runtime/", StringComparison.Ordinal)), "code outside the assembly");
            Equal("Teahouse", JsonValue.Parse(File.ReadAllText("Runtime/Teahouse.asmdef"))["name"].AsString());
            static string Version(string directory) => JsonValue.Parse(File.ReadAllText($"{directory}/package.json"))["version"].AsString();
            Equal(Version("../../../gateway/web/kit"), Version("."), "the version");
        }

        public static void EngineIsPureAndNothingGeneratesCode()
        {
            static IEnumerable<string> Uses(string directory, string pattern) => Directory.GetFiles(directory, "*.cs", SearchOption.AllDirectories)
                .SelectMany(path => Regex.Matches(File.ReadAllText(path), pattern).Cast<Match>().Select(use => $"{path}:{use.Value}"));
            Items("", new[] { "Engine", "Json", "Model" }.SelectMany(name => Uses($"Runtime/{name}", @"System\.(Threading|Net|IO|Diagnostics|Security)|(DateTime|DateTimeOffset)\.\w*Now|new Random|Environment\.|SystemClock")));
            Items("", Uses("Runtime", @"System\.Reflection|Linq\.Expressions|RegularExpressions|\bdynamic\b"));
            Items("", Uses("Runtime", @"\.Get(Property|Method|Field)\(|Activator\.").Where(use => !use.StartsWith("Runtime/Tls/PlatformTrust.cs:", StringComparison.Ordinal)), "reflection");
        }
    }
}
