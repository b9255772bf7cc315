// The playground adds this script to the page in each frame. It leads the page's login and WebSocket to the frame's seat,
// whichever gateway the page names.
(() => {
  const seat = window.frameElement?.getAttribute("data-seat") ?? "";
  if (!seat) {
    location.replace("/_playground/");
    return;
  }
  const token = sessionStorage.getItem("teahouse.playground") ?? "";
  const player = { player: window.frameElement?.getAttribute("data-player"), name: window.frameElement?.getAttribute("data-name") };
  // The spectator's links lead to the lobby, from which there is no way back.
  if (seat === "-1") addEventListener("click", (event) => event.target instanceof Element && event.target.closest("a") && event.preventDefault());

  Reflect.deleteProperty(window, "BroadcastChannel"); // a seat shares no session with the same seat in another tab

  window.WebSocket = class extends WebSocket {
    /** @param {string | URL} url @param {string | string[]} [protocols] */
    constructor(url, protocols) {
      const gateway = [protocols ?? []].flat().some((protocol) => protocol.startsWith("teahouse."));
      super(gateway ? `ws://${location.host}/_playground/ws?${new URLSearchParams({ seat, token })}` : url, protocols);
    }
  };

  const send = window.fetch.bind(window);
  window.fetch = async (request, options) => {
    const { pathname } = new URL(request instanceof Request ? request.url : request, document.baseURI);
    if (pathname === "/api/v1/auth/options") return Response.json({ guest: true, disabled: ["chat", "friends", "clips", "daily", "ladder", "mahjong", "gomoku", "deadlines"] });
    if (pathname.startsWith("/api/v1/auth/")) return Response.json({ ...player, guest: true });
    if (pathname.startsWith("/api/v1/")) {
      const problem = { status: 404, code: "UNKNOWN_METHOD", detail: "the playground has only its table", request: "A".repeat(26) }; // clients trust only a gateway's format
      return Response.json(problem, { status: 404 });
    }
    return send(request, options);
  };
})();
