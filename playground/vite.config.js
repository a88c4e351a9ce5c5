import { readFileSync } from 'node:fs';
import { defineConfig } from 'vite';
import { plainManual, plainManualUrl } from './plain-manual.js';

/** Browsers refuse modules from `file:` URLs. With a classic script, the page needs no server at all. */
const classicScript = {
  name: 'classic-script',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler: (html) => html.replace('type="module"', 'defer').replaceAll(' crossorigin', ''),
  },
};

/** Vite lists the licences of scripts only. */
const fontLicense = {
  name: 'font-license',
  generateBundle() {
    const source = readFileSync(new URL('node_modules/@fontsource-variable/inter/LICENSE', import.meta.url));
    this.emitFile({ type: 'asset', fileName: 'font-license.txt', source });
  },
};

const manualOfSite = process.env.PAXAKOS_MANUAL_URL;

export default defineConfig({
  base: './',
  define: { 'import.meta.env.MANUAL_URL': JSON.stringify(manualOfSite ?? plainManualUrl) },
  plugins: [classicScript, fontLicense, manualOfSite === undefined && plainManual],
  // All dependencies are ES modules. If Vite bundled them, it would reload the page during the first visit.
  optimizeDeps: { noDiscovery: true },
  build: {
    // The font becomes a part of the style sheet, so the text does not move when it arrives.
    assetsInlineLimit: 65_536,
    cssCodeSplit: false,
    modulePreload: false,
    chunkSizeWarningLimit: 1_000,
    license: { fileName: 'licenses.md' },
    rolldownOptions: {
      // Errors take their names from their classes.
      output: { format: 'iife', keepNames: true },
      // Only Vite's own code for preloading mentions it, and one file has nothing to preload.
      transform: { define: { 'import.meta': '{}' } },
    },
  },
});
