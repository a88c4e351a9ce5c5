// Creates a report of the public API for each documented entry point of each package.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CompilerState, Extractor, ExtractorConfig } from '@microsoft/api-extractor';
import { root } from '../bootstrap.mjs';
import { publicPackages } from './workspace.mjs';

const silent = { default: { logLevel: 'none' } };
const messageCallback = (message) => {
  message.handled = true;
};
const compilerOptions = {
  target: 'es2022',
  lib: ['es2023', 'esnext.disposable', 'dom'],
  module: 'nodenext',
  strict: true,
  skipLibCheck: true,
  types: ['node'],
  typeRoots: [join(root, 'packages/core/node_modules/@types')],
};

/** Returns the file name of a report. For `@paxakos/core` and `./memory`, it is `core-memory.api.md`. */
const reportName = (name, entryPoint) =>
  `${(name + entryPoint.slice(1)).replace('@paxakos/', '').replaceAll('/', '-')}.api.md`;

const configOf = ({ folder, manifest }, [entryPoint, target], scratch) =>
  ExtractorConfig.prepare({
    configObject: {
      projectFolder: folder,
      mainEntryPointFilePath: join(folder, target.types),
      compiler: { overrideTsconfig: { compilerOptions, files: [join(folder, target.types)] } },
      apiReport: {
        enabled: true,
        reportFileName: reportName(manifest.name, entryPoint),
        reportFolder: join(scratch, 'reports'),
        reportTempFolder: join(scratch, 'temporary'),
      },
      docModel: { enabled: false },
      dtsRollup: { enabled: false },
      tsdocMetadata: { enabled: false },
      newlineKind: 'lf',
      messages: { compilerMessageReporting: silent, extractorMessageReporting: silent, tsdocMessageReporting: silent },
    },
    configObjectFullPath: undefined,
    packageJson: manifest,
    packageJsonFullPath: join(folder, 'package.json'),
  });

/** Returns the reports as a map from file name to text. The packages must be built. */
export function apiReports() {
  const scratch = mkdtempSync(join(tmpdir(), 'paxakos-api-'));
  try {
    for (const name of ['reports', 'temporary']) mkdirSync(join(scratch, name));
    const configs = publicPackages.flatMap((each) =>
      Object.entries(each.manifest.exports)
        .filter(([path, target]) => target.types !== undefined && !path.includes('internal'))
        .map((entry) => configOf(each, entry, scratch)),
    );
    // Compiling takes most of the time, so all entry points share one compilation.
    const additionalEntryPoints = configs.map(({ mainEntryPointFilePath }) => mainEntryPointFilePath);
    const compilerState = CompilerState.create(configs[0], { additionalEntryPoints });
    for (const config of configs) Extractor.invoke(config, { compilerState, localBuild: true, messageCallback });
    const written = join(scratch, 'temporary');
    return new Map(readdirSync(written).map((name) => [name, readFileSync(join(written, name), 'utf8')]));
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
