#nullable enable
using System;
using System.Collections.Generic;
using System.Threading;
using System.Threading.Tasks;
using Teahouse.Engine;

namespace Teahouse
{
    // The table's events, and moves.
    public sealed partial class TeahouseClient
    {
        private readonly List<TableFeed> feeds = new List<TableFeed>(); // more than one only during a switch
        private ulong followed; // the last live table that the client attached to by itself
        private ulong followedTicket; // the one announced by then; another means a new stay, possibly at the same open table
        private ulong unreadable; // a table whose events are malformed, to which the client does not return by itself
        private bool tablesClosed; // with their session, which Table does not show yet

        /// <summary>Raised for each event of the table, once and in order, including those fetched after a reconnect.</summary>
        public event EventHandler<TableEvent>? EventReceived;

        /// <summary><see cref="Table"/> has changed. While the client catches up, only the last state is reported.</summary>
        public event EventHandler<Table?>? TableChanged;

        /// <summary>The seat's view has changed. While the client catches up, only the last view is reported.</summary>
        public event EventHandler<Table>? ViewChanged;

        /// <summary>The player may move. An open prompt is reported once, even across reconnects.</summary>
        public event EventHandler<Prompt>? Prompted;

        /// <summary>The round is over for this player. The client leaves the table by itself.</summary>
        public event EventHandler<Table>? RoundEnded;

        /// <summary>A round that the player has left with a finished seat is over. It may be lost; <c>account.hands</c> has the place too.</summary>
        public event EventHandler<RoundResult>? RoundResultReceived;

        /// <summary>The table's events have stopped without a result. If it had a correspondence match, open that again.</summary>
        public event EventHandler<TeahouseException>? TableLost;

        /// <summary>The table that the client follows, or null. A finished one stays until the next.</summary>
        public Table? Table { get; private set; }

        /// <summary>Answers a prompt. The move is resent until its outcome is known, and counts once. Returns false if the prompt closed first.</summary>
        /// <exception cref="RefusedException">The game rejected the move. The prompt stays open.</exception>
        public Task<bool> MoveAsync(Prompt prompt, JsonValue move, CancellationToken cancellationToken = default) =>
            Answer(prompt, "move", Required(move, nameof(move)), cancellationToken);

        /// <summary>Is <see cref="MoveAsync"/> for a protobuf game, such as mahjong or gomoku.</summary>
        public Task<bool> MoveBinaryAsync(Prompt prompt, byte[] move, CancellationToken cancellationToken = default) =>
            Answer(prompt, "moveBase64", Convert.ToBase64String(Required(move, nameof(move))), cancellationToken);

        /// <summary>Gives up the round or match at <see cref="Table"/>. <see cref="RoundEnded"/> follows.</summary>
        public Task ResignAsync(CancellationToken cancellationToken = default) => Move(Table?.Id ?? 0, JsonValue.Map(("resign", true)), cancellationToken);

        /// <summary>Lets a bot move for the player at <see cref="Table"/>, or stops that.</summary>
        public Task SetAutoPlayAsync(bool on, CancellationToken cancellationToken = default) =>
            Move(Table?.Id ?? 0, JsonValue.Map(("autoPlay", on ? "AUTO_ON" : "AUTO_OFF")), cancellationToken);

        /// <summary>Tells <see cref="Table"/> that its next hand need not wait for this player.</summary>
        public Task SkipPauseAsync(CancellationToken cancellationToken = default) => Move(Table?.Id ?? 0, JsonValue.Map(("ready", Table?.Hand + 1 ?? 0)), cancellationToken);

        /// <summary>Offers to end the hand at <see cref="Table"/> with equal scores, or accepts an open offer. It affects no clock and no prompt.</summary>
        /// <exception cref="RefusedException"><see cref="Code.NotOffered"/> if that is not possible now. The same holds for the next five methods.</exception>
        public Task OfferDrawAsync(CancellationToken cancellationToken = default) => Act("OFFER_DRAW", cancellationToken);

        /// <summary>Agrees to the open <see cref="Table.DrawOffer"/>.</summary>
        public Task AcceptDrawAsync(CancellationToken cancellationToken = default) => Act("ACCEPT_DRAW", cancellationToken);

        /// <summary>Declines the open offer, or withdraws the player's own.</summary>
        public Task DeclineDrawAsync(CancellationToken cancellationToken = default) => Act("DECLINE_DRAW", cancellationToken);

        /// <summary>Voids the round before the player's first move.</summary>
        public Task AbortAsync(CancellationToken cancellationToken = default) => Act("ABORT", cancellationToken);

        /// <summary>Keeps the player's chair at an open table, but skips the next hands.</summary>
        public Task SitOutAsync(CancellationToken cancellationToken = default) => Act("SIT_OUT", cancellationToken);

        /// <summary>Undoes <see cref="SitOutAsync"/>.</summary>
        public Task SitInAsync(CancellationToken cancellationToken = default) => Act("SIT_IN", cancellationToken);

        /// <summary>Takes the offer in <see cref="Teahouse.Table.IsMoveOffered"/>: gives up the chair and its total. The client follows the next table by itself.</summary>
        public Task ChangeTableAsync(CancellationToken cancellationToken = default) => Act("MOVE_TABLE", cancellationToken);

        /// <summary>
        /// Leaves an open table, or a finished seat, whose place follows in <see cref="RoundResultReceived"/>. <see cref="RoundEnded"/> is not raised.
        /// The task completes once the player can queue again. Canceling it only stops the wait.
        /// </summary>
        /// <exception cref="RefusedException"><see cref="Code.NotOver"/> if the player would have to resign.</exception>
        public Task LeaveTableAsync(CancellationToken cancellationToken = default)
        {
            ulong table = Table?.Id ?? 0;
            return Ask<bool>((_, done) =>
            {
                var feed = feeds.Find(other => other.Seat.Id == table && other.Seat.Error == null);
                if (feed == null) done(null, true);
                else if (!feed.Seat.MayLeave) done(new RefusedException(Code.NotOver, "the player's seat is still in the round"), false);
                else
                {
                    feed.LeftEarly = feed.Shown?.IsOver != true;
                    feed.Seat.Leave(error => done(error, true));
                }
                return null;
            }, cancellationToken);
        }

        private Task<bool> Act(string action, CancellationToken cancellationToken) => Move(Table?.Id ?? 0, JsonValue.Map(("action", action)), cancellationToken);

        private Task<bool> Answer(Prompt prompt, string field, JsonValue move, CancellationToken cancellationToken) =>
            Move(Required(prompt, nameof(prompt)).TableId, JsonValue.Map(("prompt", Wire.Id(prompt.Number)), (field, move)), cancellationToken);

        private Task<bool> Move(ulong table, JsonValue request, CancellationToken cancellationToken) => Ask<bool>((protocol, done) =>
        {
            void Report(TeahouseException? error) => done(error?.Code == Code.PromptGone ? null : error, error == null);
            if (protocol.Seats.Find(table) is Seat seat) return seat.Move(request, (error, _) => Report(error)).Cancel;
            bool over = Table?.Id == table && Table.IsOver;
            Report(over ? new RefusedException(Code.PromptGone, "") : new RefusedException(Code.NotSeated, "the client is not at this table"));
            return null;
        }, cancellationToken);

        private TableFeed Sit(Protocol protocol, ulong table)
        {
            var seat = protocol.Seats.Use(table);
            var feed = feeds.Find(other => other.Seat == seat) ?? new TableFeed(seat);
            feeds.Remove(feed);
            feeds.Add(feed);
            return feed;
        }

        /// <summary>Raises what follows from the next event. The others stay in the engine's bounded buffer until the game has seen it.</summary>
        private void ShowTables(Protocol? protocol)
        {
            if (protocol == null) return;
            foreach (var feed in feeds.ToArray())
            {
                if (ShowSignal(feed)) return;
                var next = feed.Seat.Receive();
                if (next != null)
                {
                    feed.Last = next;
                    Raise(() => EventReceived?.Invoke(this, next));
                }
                var current = feed.Last is { } last && last.Number >= feed.Seat.Newest ? last.Table : null;
                bool back = Table != feed.Shown && feed.Seat == protocol.Seats.Current && feed.Seat.Attached; // another table was shown during a switch
                if (feed.LeftEarly) current = null;
                if (current != null && (current != feed.Shown || back)) Show(feed, current);
                if (next != null) return;
                if (protocol.Error != null) feed.Release(protocol.Error);
                else if (feed.Seat.Error != null) Remove(feed, feed.Seat.Error);
                else if (current != null) ShowPrompt(feed, current);
            }
            // A new live table takes over from an open match, because its clock runs.
            ulong live = protocol.Lobby.Table;
            bool unfollowed = live != followed || protocol.Lobby.Announced != followedTicket || protocol.Seats.Current == null;
            if (live == 0 || live == unreadable || protocol.Error != null || !unfollowed) return;
            (followed, followedTicket) = (live, protocol.Lobby.Announced);
            Sit(protocol, live);
        }

        private void Show(TableFeed feed, Table table)
        {
            var before = feed.Shown;
            var drawn = Table == before ? before?.View : null;
            if (Table != before) feed.Prompted = 0;
            Table = feed.Shown = table;
            FollowHand(feed);
            Raise(() => TableChanged?.Invoke(this, table));
            bool reseating = table.IsOpen && table.View.IsNull; // the deal follows
            if (table.View != (drawn ?? JsonValue.Null) && !reseating) Raise(() => ViewChanged?.Invoke(this, table));
            if (table.IsOver && before?.IsOver != true) Raise(() => RoundEnded?.Invoke(this, table));
            if (table.IsReleased && before?.IsReleased != true)
            {
                feed.Release(null);
                feed.Seat.Leave(_ => { });
            }
            // The deal waits for each seat's nonce, which keeps the table from choosing it alone. A refusal means that it came too late.
            if (table.Committed > Math.Max(table.Hand, before?.Committed ?? 0) && !table.IsOver)
            {
                feed.Seat.Move(JsonValue.Map(("hand", table.Committed), ("nonce", Convert.ToBase64String(RandomBytes(16)))), (_, _) => { });
            }
        }

        private void ShowPrompt(TableFeed feed, Table table)
        {
            if (!feed.Seat.Attached) return; // the prompt may have closed meanwhile
            feed.Release(null);
            if (table.Prompt is not Prompt prompt || prompt.Number == feed.Prompted) return;
            feed.Prompted = prompt.Number;
            Raise(() => Prompted?.Invoke(this, prompt));
        }

        private void Remove(TableFeed feed, TeahouseException why)
        {
            feeds.Remove(feed);
            if (why is ProtocolException) unreadable = feed.Seat.Id;
            bool over = feed.Shown?.IsOver == true;
            if (!over && Table == feed.Shown) ClearTable();
            if (!feed.Release(why) && !feed.Seat.Quit && !over) Raise(() => TableLost?.Invoke(this, why));
        }

        private void ClearTable()
        {
            if (Table != null) Raise(() => TableChanged?.Invoke(this, null));
            (Table, tablesClosed) = (null, false);
            FollowHand(null);
        }

        private void CloseTables(TeahouseException why)
        {
            feeds.ForEach(feed => feed.Release(why));
            feeds.Clear();
            (followed, unreadable, tablesClosed) = (0, 0, true);
        }
    }
}
