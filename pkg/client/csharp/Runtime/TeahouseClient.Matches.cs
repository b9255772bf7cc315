#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading;
using System.Threading.Tasks;
using Teahouse.Engine;

namespace Teahouse
{
    // Correspondence matches.
    public sealed partial class TeahouseClient
    {
        private ulong wanted; // the match that the game opened last; 0 after CloseMatch

        /// <summary>A correspondence match or ticket has changed. After a reconnect, or a notice named <c>missed</c>, list the matches again.</summary>
        public event EventHandler<MatchChange>? MatchChanged;

        /// <summary>A match that is not open in this client has a chat message, a draw is offered, or the player is out of a match that continues.</summary>
        public event EventHandler<MatchNews>? MatchNewsReceived;

        /// <summary>Lists the player's correspondence matches, unseen results, tickets and challenges.</summary>
        public Task<MatchList> ListMatchesAsync(CancellationToken cancellationToken = default) => Call("match.list", Wire.Empty, reply => new MatchList(reply), cancellationToken);

        /// <summary>Lists a page of finished matches, seen or not, from the newest. For the next page, pass the id of the last one.</summary>
        public Task<IReadOnlyList<MatchInfo>> ListFinishedMatchesAsync(ulong before = 0, CancellationToken cancellationToken = default) =>
            Call<IReadOnlyList<MatchInfo>>("match.list", JsonValue.Map(("finished", true), ("before", Wire.Id(before))), reply => new MatchList(reply).Matches, cancellationToken);

        /// <summary>Joins a correspondence queue and returns the ticket, which outlives the session.</summary>
        public Task<ulong> JoinMatchAsync(QueueRequest queue, CancellationToken cancellationToken = default)
        {
            if (Required(queue, nameof(queue)).Stake > 1) throw new ArgumentException("a correspondence match has no stake", nameof(queue));
            var request = JsonValue.Map(("key", Wire.Id(RandomId())), ("queue", queue.Queue), ("mode", queue.Mode), ("hands", queue.Hands));
            return Call("match.join", request, reply => reply["ticket"].AsUInt64(), cancellationToken);
        }

        /// <summary>Withdraws a correspondence ticket.</summary>
        /// <exception cref="RefusedException"><see cref="Code.NoTicket"/> if it has matched or ended, possibly by this call before a reconnect. The list shows which.</exception>
        public Task CancelMatchTicketAsync(ulong ticket, CancellationToken cancellationToken = default) =>
            Call("match.cancel", JsonValue.Map(("ticket", Wire.Id(ticket))), _ => true, cancellationToken);

        /// <summary>
        /// Makes a match the client's <see cref="Table"/>, and returns its current state. It is then played like a live table.
        /// A client follows one table at a time, so the player counts as disconnected from any other.
        /// </summary>
        /// <exception cref="RefusedException">
        /// <see cref="Code.NotFound"/>, <see cref="Code.TableGone"/> if it has finished, or <see cref="Code.TableUnavailable"/> during a restore.
        /// <see cref="Code.BadRequest"/> if <see cref="CloseMatch"/>, another match or a new live table came before it had loaded.
        /// </exception>
        public Task<Table> OpenMatchAsync(ulong match, CancellationToken cancellationToken = default) => Ask<Table>((protocol, done) =>
        {
            TableFeed? feed = null;
            ulong live = protocol.Lobby.Table;
            wanted = match;
            // The list has the match's table, which changes in a restore.
            var listing = protocol.Call("match.list", 0, Wire.Empty, true, reply => new MatchList(reply).Matches.FirstOrDefault(entry => entry.Id == match), (error, entry) =>
            {
                if (error != null) done(error, null!);
                else if (wanted != match || (protocol.Lobby.Table != 0 && protocol.Lobby.Table != live)) done(Seat.SwitchedAway(), null!);
                else if (entry == null) done(new RefusedException(Code.NotFound, "the player has no such match"), null!);
                else if (entry.State == MatchState.Finished) done(new RefusedException(Code.TableGone, "the match has finished"), null!);
                else if (entry.Table == 0) done(new RefusedException(Code.TableUnavailable, "the match is being restored"), null!);
                else
                {
                    feed = Sit(protocol, entry.Table);
                    feed.Seat.Match = match;
                    feed.Waiting += done;
                }
            });
            return () =>
            {
                listing.Cancel();
                if (feed != null && (feed.Waiting -= done) == null && feed.Shown == null) protocol.Seats.Detach(feed.Seat);
            };
        }, cancellationToken);

        /// <summary>Stops following the open match, and returns to the player's live table if there is one. A move that was sent is still resent.</summary>
        public void CloseMatch() => driver.Do(() =>
        {
            wanted = 0;
            if (driver.Session?.Protocol is not { } protocol) return;
            foreach (var feed in feeds.FindAll(feed => feed.Seat.Id != followed)) protocol.Seats.Detach(feed.Seat);
        });

        /// <summary>Returns the final state of a finished match, seen or not.</summary>
        public Task<Table> GetMatchResultAsync(ulong match, CancellationToken cancellationToken = default) =>
            Call("match.result", JsonValue.Map(("id", Wire.Id(match))), reply => new Table(match, driver.Clock.Now).FromSnapshot(reply["view"], 0), cancellationToken);

        /// <summary>Sends a chat message, once, to a match that is open or finished. It returns the message as the others see it.</summary>
        public Task<ChatMessage> SayInMatchAsync(ulong match, string text, CancellationToken cancellationToken = default)
        {
            if (string.IsNullOrEmpty(text)) throw new ArgumentException("a chat message needs text", nameof(text));
            return TalkInMatch(match, JsonValue.Map(("text", text), ("key", Wire.Id(RandomId()))), reply => new ChatMessage(reply["line"]), cancellationToken);
        }

        /// <summary>Returns a match's chat messages that follow a <see cref="ChatMessage.Number"/>, and marks them as read.</summary>
        public Task<IReadOnlyList<ChatMessage>> GetMatchChatAsync(ulong match, ulong after = 0, CancellationToken cancellationToken = default) =>
            TalkInMatch(match, JsonValue.Map(("after", Wire.Id(after))), reply => reply["lines"].Each(line => new ChatMessage(line)), cancellationToken);

        /// <summary>Removes a finished match from the player's list.</summary>
        public Task MarkMatchSeenAsync(ulong match, CancellationToken cancellationToken = default) =>
            Call("match.seen", JsonValue.Map(("id", Wire.Id(match))), _ => true, cancellationToken);

        private Task<T> TalkInMatch<T>(ulong match, JsonValue talk, Func<JsonValue, T> read, CancellationToken cancellationToken) =>
            Call("match.talk", JsonValue.Map(("id", Wire.Id(match)), ("talk", talk)), read, cancellationToken);
    }
}
