import { readFileSync } from 'node:fs';
import { defineConfig } from 'vite';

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

/** Without the site, the manual is its index in the repository. */
const manualFile = (command) =>
  command === 'serve' ? `/@fs${new URL('../docs/README.md', import.meta.url).pathname}` : '../../docs/README.md';

export default defineConfig(({ command }) => ({
  base: './',
  define: { 'import.meta.env.MANUAL_URL': JSON.stringify(process.env.PAXAKOS_MANUAL_URL ?? manualFile(command)) },
  plugins: [classicScript, fontLicense],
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
}));
