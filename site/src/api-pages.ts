import { Application, Converter, type Reflection, ReflectionKind } from 'typedoc';
import { ModuleRouter, type PluginOptions } from 'typedoc-plugin-markdown';
import { arrangeApiPages } from './api-layout.ts';
import type { Repository } from './repository.ts';

const layout: Partial<PluginOptions> = {
  entryFileName: 'index',
  excludeScopesInPaths: true,
  hideBreadcrumbs: true,
  hidePageHeader: true,
  useHTMLEncodedBrackets: true,
  // The links then do not depend on how VitePress spells the anchor of a heading.
  useHTMLAnchors: true,
  parametersFormat: 'table',
  interfacePropertiesFormat: 'table',
  classPropertiesFormat: 'table',
  typeAliasPropertiesFormat: 'table',
  typeDeclarationFormat: 'table',
  tableColumnSettings: { hideInherited: true, hideOverrides: true, hideSources: true, hideModifiers: true },
};

/** Typedoc also reserves a file for each export, so the type `Environment` would take the name of the page of `paxakos/internal/environment`. */
class EntryPointRouter extends ModuleRouter {
  override getIdealBaseName(reflection: Reflection): string {
    const name = super.getIdealBaseName(reflection);
    return reflection.kindOf([ReflectionKind.Module, ReflectionKind.Namespace]) ? name : `${name}.export`;
  }
}

/** Writes one page for each entry point. Typedoc reads the built declarations, which is quicker than to check the sources. */
export async function writeApiPages({ packages, root }: Repository, out: string): Promise<void> {
  // Typedoc describes a name where it meets the name first, and `paxakos` exports names of the other packages.
  const ordered = packages.toSorted((a, b) => Number(a.name === 'paxakos') - Number(b.name === 'paxakos'));
  const entryPoints = ordered.flatMap((each) => [...each.entryPoints]);
  const typedoc = await Application.bootstrapWithPlugins({
    ...layout,
    plugin: ['typedoc-plugin-markdown'],
    name: 'API',
    out,
    router: 'entry-point',
    entryPoints: entryPoints.map(([, path]) => path),
    tsconfig: `${root}/site/tsconfig.api.json`,
    readme: 'none',
    disableSources: true,
    excludeExternals: true,
    skipErrorChecking: true,
    logLevel: 'Error',
  });
  typedoc.renderer.defineRouter('entry-point', EntryPointRouter);
  // Typedoc would name a module after its file.
  typedoc.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
    if (reflection.parent !== context.project) return;
    const file = context.getSymbolFromReflection(reflection)?.declarations?.[0]?.getSourceFile().fileName;
    reflection.name = entryPoints.find(([, path]) => path === file)?.[0] ?? reflection.name;
  });
  const project = await typedoc.convert();
  if (project === undefined) throw new Error('typedoc cannot read the declarations: run "npm run build"');
  await typedoc.generateOutputs(project);
  arrangeApiPages(out);
}
