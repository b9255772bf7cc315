// Records the demonstration for the README: people play, a node is killed in the dashboard, and what it has cost is read there. 15 seconds as one animated SVG, which
// every page shows that shows pictures. bash deploy/tools/record.sh runs it:
//
//   node kit/run.js tools/demonstration.ts DASHBOARD-URL FILE
import { writeFile } from "node:fs/promises";
import { launch, open } from "../test/browser/browser.ts";

const [url, file] = process.argv.slice(2) as [string, string];
const [width, height, strip, scale] = [1440, 960, 54, 0.78];
const [seconds, every] = [15, 0.5];

const browser = await launch();
const { page } = await open(browser, { size: `${width}x${height}`, theme: "night", language: "en" });
await page.goto(url);
await page.getByText("leads").first().waitFor();
await page.waitForTimeout(3000); // until the lines have something to show
const eye = await page.context().newCDPSession(page);

const frames: string[] = [];
const says: string[] = [];
let saying = "Players connect through one address. Every table is replicated on three nodes.";
const acts: [number, () => Promise<unknown>][] = [
  [2, async () => {
    saying = "Killing node-2 with kill -9 while hands are in progress.";
    const box = (await page.locator('[data-name="node-2"] .danger').boundingBox())!;
    await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
    await page.mouse.down();
  }],
  [3.5, async () => {
    saying = "Other nodes take over its tables. No player is disconnected and no move is lost.";
    await page.mouse.up();
    await page.mouse.move(5, height - 5);
  }],
  [8.5, async () => {
    saying = "node-2 restarts and catches up.";
    await page.getByRole("button", { name: "Start node-2" }).click();
    await page.mouse.move(5, height - 5);
  }],
  [12, async () => (saying = "Try it: go run ./deploy/local")],
];
const began = Date.now();
for (let at = 0; at < seconds; at += every) {
  while (acts[0] && acts[0][0] <= at) await acts.shift()![1]();
  await new Promise((done) => setTimeout(done, Math.max(0, began + at * 1000 - Date.now())));
  frames.push(((await eye.send("Page.captureScreenshot", { format: "webp", quality: 40, clip: { x: 0, y: 0, width, height, scale } })) as { data: string }).data);
  says.push(saying);
}
await browser.close();

// A frame is seen for its own part of the time. The negative delay has the first one there at once.
const part = (100 * every) / seconds;
const images = frames.map((data, i) => {
  const delay = `style="animation-delay:${(i * every - seconds).toFixed(1)}s"`;
  return `<g ${delay}${i === frames.length - 1 ? ' class="last"' : ""}><image width="${width}" height="${height}" href="data:image/webp;base64,${data}"/><text x="20" y="${height + 36}">${says[i]}</text></g>`;
});
await writeFile(
  file,
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height + strip}" role="img" aria-label="The dashboard: node-2 is killed, the other nodes take over its tables, and it rejoins">
<style>g{visibility:hidden;animation:f ${seconds}s step-end infinite}@keyframes f{0%{visibility:visible}${part.toFixed(4)}%{visibility:hidden}}text{font:600 24px system-ui,sans-serif;fill:#f4ecd8}@media(prefers-reduced-motion:reduce){g{animation:none}.last{visibility:visible}}</style>
<rect width="100%" height="100%" fill="#17130e"/>
${images.join("\n")}
</svg>
`,
);
console.log(`${file}: ${frames.length} pictures`);
