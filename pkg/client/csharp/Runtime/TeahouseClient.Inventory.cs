#nullable enable
using System.Threading;
using System.Threading.Tasks;

namespace Teahouse
{
    // The JSON object that a game keeps for the player.
    public sealed partial class TeahouseClient
    {
        /// <summary>Returns the player's inventory in a game.</summary>
        public Task<JsonValue> GetInventoryAsync(string game, CancellationToken cancellationToken = default) =>
            Call("inventory.get", JsonValue.Map(("game", Required(game, nameof(game)))), reply => reply["json"], cancellationToken);

        /// <summary>Sends a request, such as a purchase, to the game's change function, and returns the new inventory. It takes effect at most once.</summary>
        /// <exception cref="RefusedException"><see cref="Code.AppRefused"/> with the game's reason, if it rejects the request.</exception>
        public Task<JsonValue> ChangeInventoryAsync(string game, JsonValue request, CancellationToken cancellationToken = default) =>
            ChangeInventoryAsync(game, request, Wire.Id(RandomId()).AsString(), cancellationToken);

        /// <summary>
        /// Sends a request under the caller's idempotency key, of 1 to 255 bytes. After a cancellation or an <see cref="OutcomeUnknownException"/>,
        /// repeat it with the same key: the calls take effect once between them.
        /// </summary>
        public Task<JsonValue> ChangeInventoryAsync(string game, JsonValue request, string idempotencyKey, CancellationToken cancellationToken = default)
        {
            var keyed = JsonValue.Map(
                ("game", Required(game, nameof(game))), ("json", Required(request, nameof(request))), ("idempotencyKey", Required(idempotencyKey, nameof(idempotencyKey))));
            return Call("inventory.change", keyed, reply => reply["json"], cancellationToken);
        }
    }
}
