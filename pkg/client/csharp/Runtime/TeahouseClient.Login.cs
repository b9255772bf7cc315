#nullable enable
using System;
using System.Security.Cryptography;
using System.Threading;
using System.Threading.Tasks;
using Teahouse.Engine;

namespace Teahouse
{
    // Logins and the token. Each login closes the session before it.
    public sealed partial class TeahouseClient
    {
        private const string Subprotocol = "teahouse.v1.json";
        private const double SlowLinkMs = 60_000; // see ClientOptions.LoginTimeout

        private Action<TeahouseException?>? loggingIn;
        private bool endExpected; // or reported already
        private string? token;
        private bool tokenUnsaved;

        /// <summary>
        /// The cluster has ended the session, for example with <see cref="Code.Superseded"/> because the player has logged in elsewhere.
        /// Call <see cref="ResumeAsync"/> to take it back, but only if the player asks.
        /// </summary>
        public event EventHandler<TeahouseException>? SessionEnded;

        /// <summary>The player's id; 0 before a login.</summary>
        public ulong Player { get; private set; }

        /// <summary>The player's name.</summary>
        public string Name { get; private set; } = "";

        /// <summary>Continues as the player whose token is saved, at any table that the player has. Returns false if there is no valid token.</summary>
        /// <exception cref="RefusedException"><see cref="Code.LoggedOut"/> during a ban, after which the token may be valid again.</exception>
        public Task<bool> ResumeAsync(CancellationToken cancellationToken = default) =>
            SavedToken() is string saved ? LogIn(saved, default, cancellationToken) : Task.FromResult(false);

        /// <summary>Creates a guest, whose token replaces the saved one. An empty name is generated.</summary>
        public Task LoginAsGuestAsync(string name = "", CancellationToken cancellationToken = default) =>
            LogIn("", ("auth.guest", JsonValue.Map(("name", Required(name, nameof(name))))), cancellationToken);

        /// <summary>Logs in to an account.</summary>
        public Task LoginAsync(string name, string password, CancellationToken cancellationToken = default) =>
            LogIn("", ("auth.login", Credentials(name, password)), cancellationToken);

        /// <summary>Creates an account and logs in. With <paramref name="link"/>, the guest whose token is saved becomes the account.</summary>
        public Task RegisterAsync(string name, string password, bool link = false, CancellationToken cancellationToken = default) =>
            LogIn("", ("auth.register", Linked(Credentials(name, password), link)), cancellationToken);

        /// <summary>Logs in with an OIDC provider's ID token. With <paramref name="link"/>, the player whose token is saved gets this identity.</summary>
        public Task LoginWithOidcAsync(string idToken, bool link = false, CancellationToken cancellationToken = default) =>
            LogIn("", ("auth.oidc", Linked(JsonValue.Map(("idToken", Required(idToken, nameof(idToken)))), link)), cancellationToken);

        /// <summary>Revokes the login and deletes the saved token. A guest cannot return, and resigns any correspondence matches.</summary>
        public Task LogoutAsync(CancellationToken cancellationToken = default) => Ask<bool>((protocol, done) =>
            protocol.Call("auth.logout", 0, Wire.Empty, true, _ => true, (error, _) =>
            {
                if (error != null && protocol.Error?.Code != Code.LoggedOut) done(error, false);
                else protocol.Timers.After(0, () => // not in the middle of the engine's work
                {
                    Close("the player has logged out");
                    (token, tokenUnsaved) = (null, true);
                    done(null, true);
                });
            }).Cancel, cancellationToken);

        private static JsonValue Credentials(string name, string password) =>
            JsonValue.Map(("name", Required(name, nameof(name))), ("password", Required(password, nameof(password))));

        private static byte[] RandomBytes(int count)
        {
            byte[] bytes = new byte[count];
            using var generator = RandomNumberGenerator.Create();
            generator.GetBytes(bytes);
            return bytes;
        }

        private static ulong RandomId() => BitConverter.ToUInt64(RandomBytes(8), 0) | 1;

        private JsonValue Linked(JsonValue request, bool link) =>
            link ? request.With("token", SavedToken() ?? throw new InvalidOperationException("there is no saved token, and so no player to link")) : request;

        private Task<bool> LogIn(string saved, (string, JsonValue) firstLogin, CancellationToken cancellationToken) => Begin<bool>(done =>
        {
            Close("another login has replaced the session");
            var session = driver.Session = new Session(new Settings
            {
                Open = listener => options.Socket != null
                    ? options.Socket(url, Subprotocol, driver.Guard(listener))
                    : new DefaultSocket(url, Subprotocol, driver.Guard(listener), options.MaxMessageBytes, pin, Rotation),
                Overlap = options.Socket == null,
                Random = new Random((int)(RandomId() >> 33)).NextDouble,
                Clock = driver.Clock.Now,
                Failed = Failed,
                Noticed = Noticed,
                    SignalsDropped = Dropped,
                    ViewDeltas = options.ViewDeltas,
                Program = options.Program,
                Token = saved,
                FirstLogin = firstLogin,
                Device = RandomId(),
                MaxMessageBytes = options.MaxMessageBytes,
            }, driver.Clock.Now());
            endExpected = false;
            loggingIn = error =>
            {
                bool invalid = saved != "" && (error?.Code is Code.TokenInvalid or Code.TokenExpired
                    || (error?.Code == Code.LoggedOut && !error.Detail.StartsWith("banned", StringComparison.Ordinal)));
                done(invalid ? null : error, error == null);
            };
            void GiveUp()
            {
                var last = session.LastFailure;
                if (session.Protocol.Generation > 0) return;
                session.Stop(last is RefusedException or ProtocolException ? last : new ConnectionException($"no login at {url.Authority}: {last?.Detail ?? "timed out"}", last));
            }
            session.Timers.After(options.LoginTimeout.TotalMilliseconds, () =>
            {
                if (options.ChosenLoginTimeout == null && session.Line is { Opened: true }) session.Timers.After(SlowLinkMs, GiveUp);
                else GiveUp();
            });
            return () => Close("the login was canceled");
        }, cancellationToken);

        /// <summary>Ends the session at the client's own wish.</summary>
        private void Close(string why)
        {
            if (driver.Session is not Session session) return;
            endExpected = true;
            session.Stop(new RefusedException(Code.NotLoggedIn, why));
            AdoptToken();
            ReportLogin(session.Protocol);
            CloseTables(session.Protocol.Error!);
            driver.Session = null;
        }

        private void ReportLogin(Protocol protocol)
        {
            if (protocol.Generation > 0 || protocol.Error != null)
            {
                loggingIn?.Invoke(protocol.Generation > 0 ? null : protocol.Error);
                loggingIn = null;
            }
            if (protocol.Generation == 0 || protocol.Error is not TeahouseException why || endExpected) return;
            endExpected = true;
            Raise(() => SessionEnded?.Invoke(this, why));
        }

        private string? SavedToken()
        {
            var (current, known) = (options.TokenStore == null, (string?)null);
            driver.Do(() =>
            {
                AdoptToken();
                (current, known) = (current || tokenUnsaved, token);
            });
            return (current ? known : options.TokenStore!.Load()) is { Length: > 0 } saved ? saved : null;
        }

        private void AdoptToken()
        {
            if (driver.Session?.Protocol is { Generation: > 0, Token: { Length: > 0 } newest } && newest != token) (token, tokenUnsaved) = (newest, true);
        }

        private Action? TokenToSave()
        {
            AdoptToken();
            if (!tokenUnsaved) return null;
            tokenUnsaved = false;
            string? saving = token;
            return () =>
            {
                try
                {
                    options.TokenStore?.Save(saving);
                }
                catch (Exception cause)
                {
                    if (!disposed) Error?.Invoke(this, cause);
                }
            };
        }
    }
}
