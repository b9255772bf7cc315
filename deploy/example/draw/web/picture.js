// The picture: the drawer's strokes go out as kept signals, and all pages paint them.

/** @typedef {[colour: string, ...coordinates: number[]]} Stroke A colour, and then x and y of each point. */

const SEND_EVERY_MS = 50;

/**
 * Connects a canvas to the signals of the player's table. The player can draw while the canvas has the class "mine".
 * @param {import("./teahouse.js").GameClient<unknown, never>} client
 * @param {HTMLCanvasElement} canvas
 * @param {() => string} colour
 * @returns {() => void} A function that clears the picture for everybody.
 */
export function sharePicture(client, canvas, colour) {
  const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  Object.assign(pen, { lineWidth: 6, lineCap: "round", lineJoin: "round" });
  const wipe = () => pen.clearRect(0, 0, canvas.width, canvas.height);

  /** @param {Stroke} stroke */
  function paint([style, ...coordinates]) {
    pen.strokeStyle = style;
    pen.beginPath();
    for (let i = 0; i < coordinates.length; i += 2) pen.lineTo(coordinates[i], coordinates[i + 1]);
    pen.stroke();
  }

  // After a reload the kept signals arrive again, the drawer's own too. The next hand clears them.
  client.on("signal", (value) => {
    if (isStroke(value)) paint(value);
  });
  client.on("signalsCleared", wipe);

  /** @type {number[]} The last point that was sent and the points since then, while the pointer is down. */
  let trail = [];

  function send() {
    if (trail.length <= 2) return;
    const stroke = /** @type {Stroke} */ ([colour(), ...trail]);
    trail = trail.slice(-2);
    if (client.signal(stroke, { keep: true })) paint(stroke); // a sender does not get its own live signals
  }

  /** @param {PointerEvent} event */
  function pointOf({ offsetX, offsetY }) {
    const scale = canvas.width / canvas.clientWidth;
    return [Math.round(offsetX * scale), Math.round(offsetY * scale)];
  }

  canvas.onpointerdown = (event) => {
    if (!canvas.classList.contains("mine")) return;
    canvas.setPointerCapture(event.pointerId);
    const [x, y] = pointOf(event);
    trail = [x, y, x + 1, y]; // a tap makes a dot
  };
  canvas.onpointermove = (event) => {
    if (trail.length > 0) trail.push(...pointOf(event));
  };
  canvas.onlostpointercapture = () => {
    send();
    trail = [];
  };
  setInterval(send, SEND_EVERY_MS);

  return () => {
    if (client.clearSignals()) wipe();
  };
}

/**
 * No rules have checked a signal, so another player's client may have sent any JSON.
 * @param {unknown} value
 * @returns {value is Stroke}
 */
function isStroke(value) {
  return Array.isArray(value) && typeof value[0] === "string" && value.slice(1).every(Number.isFinite);
}
