import { svelte } from "@sveltejs/vite-plugin-svelte";
import { defineConfig } from "vitest/config";
import { precompressed } from "./compress.ts";

export default defineConfig({
  plugins: [svelte(), precompressed()],
  build: {
    target: "es2022",
    assetsInlineLimit: 0, // data: URLs are not 'self'
    modulePreload: { polyfill: false }, // it would be an inline script
    sourcemap: false,
    // The first load is one script, which compresses better than its parts. The protocol's messages load later.
    rolldownOptions: { output: { codeSplitting: { includeDependenciesRecursively: false, groups: [{ name: "first", tags: ["$initial"], test: (id) => !/_pb\.ts$|@bufbuild|proto\/wire/.test(id) }] } } },
  },
  server: {
    // npm run dev beside a cluster: go run ./deploy/local
    proxy: {
      "/api": "http://127.0.0.1:7700",
      "/clips": "http://127.0.0.1:7700",
      "/ws": { target: "ws://127.0.0.1:7700", ws: true },
    },
  },
  test: { testTimeout: 120_000, include: ["src/**/*.test.ts", "dashboard/*.test.ts", "test/**/*.test.ts", "kit/**/*.test.ts"] },
});
