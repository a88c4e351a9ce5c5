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
  # The root has the same name and version, so that an installation from git gives `paxakos`.
  paxakos: link:packages/paxakos
