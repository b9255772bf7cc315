// Builds the npm package into dist, which is committed; ../build.sh runs it. dist/teahouse.js has no imports, so a page can load it without a bundler.
// Tests pass another directory as the argument, which gets no type declarations.
import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const kit = fileURLToPath(new URL(".", import.meta.url));
const [web, dist] = [join(kit, ".."), resolve(process.argv[2] ?? join(kit, "dist"))];
const run = (program, ...args) => execFileSync(program, args, { cwd: web, stdio: "inherit" });

if (!existsSync(join(web, "node_modules/vite"))) run("npm", "ci", "--include=dev", "--prefix", web);
const { build } = await import("vite");
const experimental = { attachDebugInfo: "none" }; // its comments have paths that differ between checkouts
if (!process.argv[2]) rmSync(dist, { recursive: true, force: true });
for (const [entry, name] of [["index.ts", "teahouse.js"], ["node.ts", "node.js"], ["transport.ts", "transport.js"]]) {
  await build({
    configFile: false, root: kit, logLevel: "error",
    build: {
      target: "es2022", outDir: dist, emptyOutDir: false, minify: name === "teahouse.js",
      lib: { entry, formats: ["es"], fileName: () => name },
      rolldownOptions: { experimental, external: ["ws", /^node:/], output: { codeSplitting: false } },
    },
  });
}
// One build, so that the entry points share the class Reject.
await build({
  configFile: false, root: kit, logLevel: "error",
  build: {
    target: "es2022", outDir: dist, emptyOutDir: false, minify: false,
    lib: { entry: ["worker.ts", "boardgame.ts", "resolve.ts"], formats: ["es"] },
    rolldownOptions: { experimental, external: [/^node:/] },
  },
});

if (process.argv[2]) process.exit();

const types = join(dist, "types");
run(process.execPath, "node_modules/typescript/bin/tsc", "--ignoreConfig", "kit/index.ts", "kit/worker.ts", "kit/boardgame.ts", "kit/transport.ts",
  "--declaration", "--emitDeclarationOnly", "--noCheck", "--strict", "--target", "es2023", "--module", "preserve", "--rootDir", ".", "--outDir", types);
// TypeScript's node16 module resolution needs file extensions in imports.
for (const name of readdirSync(types, { recursive: true }).filter((f) => f.endsWith(".d.ts"))) {
  const file = join(types, name);
  writeFileSync(file, readFileSync(file, "utf8").replace(/((?:from |import\()"\.[^"]*?)(?:\.js)?"/g, '$1.js"'));
}
copyFileSync(join(web, "../../LICENSE"), join(dist, "LICENSE"));
