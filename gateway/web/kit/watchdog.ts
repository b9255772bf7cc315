// Tells bench where a slow or hanging player script spends its time.

import { Worker } from "node:worker_threads";
import { REPLIES } from "./pipes";

// Only another thread can stop a busy one. This one does so after four looks in a row that have found it busy. It is text, so that
// bundlers leave it alone.
const WATCHDOG = `
const { Session } = process.getBuiltinModule("node:inspector");
const { writeSync } = process.getBuiltinModule("node:fs");
const { busy, replies } = process.getBuiltinModule("node:worker_threads").workerData;
const files = new Map();
let looks = 0;
let session;
let restsUntil = 0; // because a stack costs the script time

function report({ params }) {
  const line = ({ functionName, location: at }) => "at " + (functionName || "<anonymous>") + " (" + files.get(at.scriptId) + ":" + (at.lineNumber + 1) + ")";
  if (Atomics.load(busy, 0)) writeSync(replies, JSON.stringify({ stack: params.callFrames.slice(0, 10).map(line).join("\\n") }) + "\\n");
  session.disconnect();
  session = undefined;
}

setInterval(() => {
  looks = Atomics.load(busy, 0) ? looks + 1 : 0;
  if (looks < 4 || session || performance.now() < restsUntil) return;
  restsUntil = performance.now() + 4000;
  session = new Session();
  session.connectToMainThread();
  session.on("Debugger.scriptParsed", ({ params }) => files.set(params.scriptId, params.url));
  session.once("Debugger.paused", report);
  session.post("Debugger.enable");
  session.post("Debugger.pause");
}, 200);
`;

/** Returns answer, watched by a thread that reports its stack while it keeps the process busy. */
export function watchForSlowness(answer: (line: string) => string): typeof answer {
  const busy = new Int32Array(new SharedArrayBuffer(4));
  const watchdog = new Worker(WATCHDOG, { eval: true, execArgv: [], workerData: { busy, replies: REPLIES } });
  watchdog.on("error", (error) => console.error("stacks of slow calls are not available:", error)).unref();
  return (line) => {
    Atomics.store(busy, 0, 1);
    const reply = answer(line);
    Atomics.store(busy, 0, 0);
    return reply;
  };
}
