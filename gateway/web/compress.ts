import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { brotliCompressSync, constants } from "node:zlib";
import type { Plugin } from "vite";

/** Writes FILE.br for the first load: the page and the assets that it names. The gateway has no Brotli encoder, and uses gzip for the rest. */
export function precompressed(): Plugin {
  let dir = "";
  return {
    name: "precompressed",
    apply: "build",
    configResolved(config) {
      dir = resolve(config.root, config.build.outDir);
    },
    closeBundle() {
      if (!existsSync(join(dir, "index.html"))) return; // a test has built states.html
      const page = readFileSync(join(dir, "index.html"), "utf8");
      const assets = page.match(/assets\/[^"]+/g) ?? [];
      for (const name of ["index.html", ...assets]) {
        const path = join(dir, name);
        const data = readFileSync(path);
        writeFileSync(`${path}.br`, brotliCompressSync(data, { params: { [constants.BROTLI_PARAM_SIZE_HINT]: data.length } }));
      }
    },
  };
}
