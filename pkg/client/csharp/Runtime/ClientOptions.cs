#nullable enable
using System;
using System.Threading;

namespace Teahouse
{
    /// <summary>Keeps the session token between runs. The token is a secret: it logs in as the player.</summary>
    public interface ITokenStore
    {
        /// <summary>Returns the saved token, or null. It is called on the thread that logs in.</summary>
        string? Load();

        /// <summary>Replaces the saved token; null deletes it. It is called where events are raised, and by Dispose.</summary>
        void Save(string? token);
    }

    /// <summary>The settings of a <see cref="TeahouseClient"/>, which reads them once.</summary>
    public sealed class ClientOptions
    {
        /// <summary>Where the token is saved. By default it lasts only as long as the client.</summary>
        public ITokenStore? TokenStore { get; set; }

        /// <summary>
        /// Where events are raised. The default is the context of the thread that creates the options, which in Unity and Godot is the
        /// main thread's. Without a context, events are raised on the thread pool, one at a time.
        /// </summary>
        public SynchronizationContext? Context { get; set; } = SynchronizationContext.Current;

        /// <summary>
        /// Runs timers, raises events and completes tasks only in <see cref="TeahouseClient.Update"/>. Set it where there are no
        /// threads, as in WebGL, or if the game loop has no <see cref="SynchronizationContext"/>.
        /// </summary>
        public bool Polled { get; set; }

        /// <summary>Replaces the default socket, which uses ClientWebSocket.</summary>
        public SocketFactory? Socket { get; set; }

        /// <summary>
        /// One or more CA certificates as PEM text. The client then trusts only these, instead of the system's, and uses no proxy.
        /// It needs an https or wss URL and the default socket.
        /// </summary>
        public string? CertificateAuthority { get; set; }

        /// <summary>
        /// How long a login keeps trying. Once logged in, the client reconnects without a limit. The default is 30 seconds,
        /// and 60 more if a gateway has begun to answer by then.
        /// </summary>
        public TimeSpan LoginTimeout
        {
            get => ChosenLoginTimeout ?? TimeSpan.FromSeconds(30);
            set => ChosenLoginTimeout = value;
        }

        /// <summary>The longest message that the client accepts. The default is 4 MiB, which holds the largest view.</summary>
        public int MaxMessageBytes { get; set; } = 4 << 20;

        /// <summary>Receive only the changes of a view where that saves bytes. Events have whole views either way. The default is true.</summary>
        public bool ViewDeltas { get; set; } = true;

        /// <summary>The name and version of your program, for the operator's logs.</summary>
        public string Program { get; set; } = "teahouse-csharp";

        internal SystemClock? Clock { get; set; }

        internal TimeSpan? ChosenLoginTimeout { get; private set; }

        internal ClientOptions Copy() => (ClientOptions)MemberwiseClone();
    }
}
