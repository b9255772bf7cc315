#nullable enable
namespace Teahouse.Engine
{
    /// <summary>Which rejections of a resent call say nothing about its earlier attempts. pkg/wire/doubt.go makes the same decisions.</summary>
    internal static class Doubt
    {
        /// <summary>The server recognizes the repeat of a numbered call before it judges the request.</summary>
        public static bool Remains(string method, Code code, bool numbered) => Writes(method) && code switch
        {
            Code.TableGone => method != "table.leave", // which has then reached its goal
            // The server has not looked at the request.
            Code.Internal or Code.UnknownMethod or Code.LevelLow or Code.Superseded or Code.LoggedOut or Code.NotSeated => true,
            // These may have become true since an earlier attempt, or through it.
            Code.NotFound or Code.NoAccount or Code.LoginWrong or Code.Muted or Code.AtTable or Code.NoTicket or Code.NoRoom or Code.ChallengeGone
                or Code.QueueUnknown or Code.HandsUnknown or Code.RulesInvalid => !numbered,
            _ => false,
        };

        private static bool Writes(string method) => !Reads.Has(method) && method is not ("table.attach" or "table.watch");
    }
}
