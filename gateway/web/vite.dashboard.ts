// The operators' dashboard: a page of its own, which players never load.
import { svelte } from "@sveltejs/vite-plugin-svelte";
import { defineConfig } from "vite";

export default defineConfig({
  root: "dashboard",
  publicDir: false,
  plugins: [svelte({ configFile: "../svelte.config.js" })],
  build: { target: "es2022", assetsInlineLimit: 0, modulePreload: { polyfill: false }, sourcemap: false, outDir: "dist", emptyOutDir: true },
});
