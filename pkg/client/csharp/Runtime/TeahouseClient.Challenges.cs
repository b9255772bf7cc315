#nullable enable
using System;
using System.Threading;
using System.Threading.Tasks;

namespace Teahouse
{
    // Challenges to correspondence matches.
    public sealed partial class TeahouseClient
    {
        /// <summary>Another player has sent or changed a challenge. It may be lost; <see cref="MatchList.Challenges"/> is authoritative.</summary>
        public event EventHandler<ChallengeChange>? ChallengeChanged;

        /// <summary>Challenges players to a correspondence match, or creates a link. The match starts when the last of them accepts.</summary>
        public Task<Challenge> SendChallengeAsync(ChallengeRequest request, CancellationToken cancellationToken = default) =>
            CallChallenge("challenge.send", Required(request, nameof(request)).ToJson().With("key", Wire.Id(RandomId())), cancellationToken);

        /// <summary>Challenges the players of a finished match. If one of them has already done so, it accepts that challenge.</summary>
        public Task<Challenge> ChallengeRematchAsync(ulong match, CancellationToken cancellationToken = default) =>
            CallChallenge("match.rematch", JsonValue.Map(("key", Wire.Id(RandomId())), ("id", Wire.Id(match))), cancellationToken);

        /// <summary>Returns a challenge that names the player, or in which the player has a seat.</summary>
        public Task<Challenge> ShowChallengeAsync(ulong id, CancellationToken cancellationToken = default) => CallChallenge("challenge.show", ById(id), cancellationToken);

        /// <summary>Returns the challenge with this link.</summary>
        public Task<Challenge> ShowChallengeAsync(string link, CancellationToken cancellationToken = default) => CallChallenge("challenge.show", ByLink(link), cancellationToken);

        /// <summary>Accepts a challenge that names the player. The last seat starts the match.</summary>
        public Task<Challenge> AcceptChallengeAsync(ulong id, CancellationToken cancellationToken = default) => CallChallenge("challenge.accept", ById(id), cancellationToken);

        /// <summary>Takes a free seat in the challenge with this link. The last seat starts the match.</summary>
        public Task<Challenge> AcceptChallengeAsync(string link, CancellationToken cancellationToken = default) => CallChallenge("challenge.accept", ByLink(link), cancellationToken);

        /// <summary>Ends a challenge that names the player, or gives back a seat that was taken with the link. <see cref="ChallengeState.Started"/> means that it came too late.</summary>
        public Task<Challenge> DeclineChallengeAsync(ulong id, CancellationToken cancellationToken = default) => CallChallenge("challenge.decline", ById(id), cancellationToken);

        /// <summary>Ends the player's own challenge. <see cref="ChallengeState.Started"/> means that it came too late.</summary>
        public Task<Challenge> WithdrawChallengeAsync(ulong id, CancellationToken cancellationToken = default) => CallChallenge("challenge.withdraw", ById(id), cancellationToken);

        /// <summary>Removes a challenge from <see cref="MatchList.EndedChallenges"/>.</summary>
        public Task DismissChallengeAsync(ulong id, CancellationToken cancellationToken = default) => Call("challenge.dismiss", ById(id), _ => true, cancellationToken);

        private static JsonValue ById(ulong id) => JsonValue.Map(("id", Wire.Id(id)));

        private static JsonValue ByLink(string link) => JsonValue.Map(("link", Required(link, nameof(link))));

        private Task<Challenge> CallChallenge(string method, JsonValue request, CancellationToken cancellationToken) =>
            Call(method, request, reply => new Challenge(reply["challenge"]), cancellationToken);
    }
}
