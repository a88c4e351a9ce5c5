packages:
  - packages/*
  - packages/decorations/*
  - examples
  - scripts
  - bench
  - playground
  - site
  - tests/*
# The pinned pnpm is brought in by scripts/dev.mjs; pnpm itself must not try to switch versions.
pmOnFail: ignore
# Their binaries are inside their packages: no dependency runs a build script.
allowBuilds:
  cbor-extract: false
  esbuild: false
  msgpackr-extract: false
  protobufjs: false
  zeromq: false
# AVA does not use this optional peer. Without the override, the Rollup of the site would become a part of AVA in each package.
overrides:
  "@rollup/pluginutils>rollup": "-"
  # The suite of Keyv imports none of these. It gets its test functions from its caller.
  "@keyv/test-suite>sqlite3": "-"
  "@keyv/test-suite>vitest": "-"
  "@keyv/test-suite>@vitest/coverage-v8": "-"
  # It also gets Keyv 5 from its caller, so the version of this peer does not matter.
  "@keyv/test-suite>keyv": "*"
  # The root has the same name and version, so that an installation from git gives `paxakos`.
  paxakos: link:packages/paxakos
# `pnpm add` writes a new dependency into the catalog, with its exact version.
catalogMode: strict
saveExact: true
# The latest release of each dependency.
catalog:
  "@arethetypeswrong/core": 0.18.5
  "@ava/typescript": 7.0.0
  "@exodus/bytes": 1.16.0
  "@fastify/cookie": 11.1.6
  "@fastify/session": 11.2.2
  "@fontsource-variable/inter": 6.0.3
  "@keyv/test-suite": 2.1.2
  "@mermaid-js/tiny": 12.4.0
  "@microsoft/api-extractor": 7.61.4
  "@nats-io/kv": 3.4.0
  "@nats-io/transport-node": 3.5.0
  "@nestjs/common": 12.9.0
  "@nestjs/core": 12.9.0
  "@nestjs/platform-fastify": 12.7.3
  "@observablehq/plot": 0.6.19
  "@opentelemetry/api": 1.10.0
  "@opentelemetry/context-async-hooks": 3.2.0
  "@opentelemetry/sdk-trace-base": 2.12.2
  "@sinonjs/fake-timers": 16.0.1
  "@types/express": 5.0.6
  "@types/express-session": 1.19.0
  "@types/node": 26.6.13
  "@types/proper-lockfile": 4.1.4
  ava: 8.6.1
  bullmq: 6.9.14
  cache-manager: 8.0.1
  cbor-x: 1.6.12
  cborg: 7.0.1
  commander: 15.1.0
  connect-redis: 11.0.0
  croner: 11.2.3
  esbuild: 0.28.2
  etcd3: 1.1.2
  express: 5.3.0
  express-rate-limit: 8.7.6
  express-session: 1.19.0
  fast-check: 5.0.1
  fastify: 5.12.10
  groupmq: 1.1.0
  ignore: 7.0.21
  ioredis: 6.2.0
  jsonc-parser: 3.3.1
  keyv: 6.3.0
  knip: 6.63.0
  linkedom: 0.18.15
  markdown-it: 15.3.0
  msgpackr: 2.1.6
  nats: 2.29.3
  node-sqlite3-wasm: 0.8.62
  oxc-parser: 0.166.0
  p-limit: 7.3.3
  pino: 10.4.0
  playwright-core: 1.66.1
  pm2: 7.1.5
  porter2: 2.0.0
  preact: 11.3.1
  prom-client: 15.1.3
  proper-lockfile: 4.1.2
  publint: 0.3.25
  rate-limit-redis: 6.0.2
  redis: 6.4.0
  redlock: 5.0.0-beta.2
  reflect-metadata: 0.2.2
  rolldown: 1.6.0
  rxjs: 7.8.2
  selfsigned: 5.5.0
  signal-exit: 4.1.0
  sirv: 3.0.2
  superjson: 2.2.7
  tap-parser: 18.3.4
  tar: 8.2.9
  tsx: 4.23.18
  typedoc: 0.28.20
  typedoc-plugin-markdown: 4.14.2
  typescript: 7.1.2
  vite: 8.4.6
  vitepress: 1.6.4
  vue: 3.5.49
  winston: 3.19.0
  yaml: 2.9.1
  zeromq: 6.8.0
  zod: 4.7.4
catalogs:
  # The versions that other dependencies need. The aliases are for tests of compatibility.
  older:
    # The benchmark uses @nats-io/kv, whose latest release takes only a connection of its own version.
    "@nats-io/jetstream": 3.4.0
    "@nats-io/transport-node": 3.4.0
    fastify-session-11-1: npm:@fastify/session@11.1.3
    keyv-5: npm:keyv@5.6.0
    oldest-express: npm:express@4.18.2
    oldest-express-rate-limit: npm:express-rate-limit@7.0.0
    oldest-express-session: npm:express-session@1.17.3
    oldest-fastify: npm:fastify@4.28.1
    oldest-fastify-cookie: npm:@fastify/cookie@9.4.0
    oldest-fastify-session: npm:@fastify/session@10.9.0
    oldest-keyv: npm:keyv@5.0.0
    oldest-typescript: npm:typescript@5.6.2
    signal-exit-3: npm:signal-exit@3.0.7
    # typedoc needs the JavaScript API of the compiler, which TypeScript 7 lacks.
    typescript: 6.0.3
    zod-3.24: npm:zod@3.24.0
    zod-3.25: npm:zod@3.25.76
    zod-4.0: npm:zod@4.0.0
    zod-4.1: npm:zod@4.1.13
    zod-4.2: npm:zod@4.2.1
    zod-4.3: npm:zod@4.3.6
    zod-4.4: npm:zod@4.4.3
    zod-4.5: npm:zod@4.5.4
    zod-4.6: npm:zod@4.6.7
