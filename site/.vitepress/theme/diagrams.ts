import scriptUrl from '@mermaid-js/tiny/dist/mermaid.tiny.js?url';

declare const mermaid: {
  initialize(options: object): void;
  render(id: string, source: string): Promise<{ readonly svg: string }>;
};

/** At this scale, the text has 11 px. */
const scaleMin = 0.7;

let loading: Promise<unknown> | undefined;
let drawn = 0;

/** Mermaid is large, so only a page with a diagram loads it. */
const load = (): Promise<unknown> =>
  new Promise((onload) =>
    document.head.append(Object.assign(document.createElement('script'), { src: scriptUrl, onload })),
  );

/** Draws the Mermaid diagrams of the page. A diagram that Mermaid cannot draw keeps showing its source. */
export async function drawDiagrams(isDark: boolean): Promise<void> {
  const diagrams = document.querySelectorAll<HTMLElement>('.diagram');
  if (diagrams.length === 0) return;
  loading ??= load();
  await Promise.all([loading, document.fonts.ready]);
  mermaid.initialize({
    startOnLoad: false,
    suppressErrorRendering: true,
    look: 'classic',
    fontFamily: 'Inter, sans-serif',
    sequence: { width: 90, actorMargin: 10, diagramMarginX: 2, height: 40, mirrorActors: false },
    flowchart: { nodeSpacing: 24, rankSpacing: 36, wrappingWidth: 220 },
    themeVariables: { noteTextColor: '#fff' },
    theme: isDark ? 'dark' : 'neutral',
  });
  for (const diagram of diagrams) {
    drawn += 1;
    const picture = await mermaid.render(`diagram-${drawn}`, diagram.dataset.source ?? '').catch(console.warn);
    if (!picture) continue;
    diagram.innerHTML = picture.svg;
    // On a phone, a wide diagram scrolls before its text becomes too small.
    const svg = diagram.querySelector('svg');
    if (svg !== null) svg.style.minWidth = `${svg.viewBox.baseVal.width * scaleMin}px`;
  }
}
