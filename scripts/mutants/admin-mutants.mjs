// Bugs that let a request of the admin endpoint do or see too much.
import { mutantsOf } from './mutants-of.mjs';

const admin = 'packages/admin/src';
const guard = ['admin', 'faults/guard'];

export const adminMutants = [
  ...mutantsOf(
    'packages/cli/src/serve/client-rules.ts',
    [
      ['P14 a request that no rule matches is allowed', '?.allows === true', '?.allows !== false'],
      ['P14 a wider prefix gets around a denial', '!rule.allows && covers(asked, range)', 'false'],
      ['P14 a rule for a part allows the whole prefix', '!rule.allows && covers', 'covers'],
    ],
    ['cli', 'rules'],
  ),
  ...mutantsOf(
    'packages/link/src/member/client-policy.ts',
    [
      [
        'P14 a listing shows a denied item',
        'if (await screen.hides(access)) return false',
        'await screen.hides(access)',
      ],
      ['P14 a listing shows all if authorize begins to refuse all', 'if (screen.hasShownRefused)', 'if (false)'],
    ],
    ['coordination', 'screened-listings'],
  ),
  ...mutantsOf(
    `${admin}/http/guard.ts`,
    [
      ['P14 any admin token is accepted', 'timingSafeEqual(digestOf(sent), this.#digest)', 'true'],
      [
        'P14 an empty header counts as a wrong admin token',
        'headers[tokenHeader] || undefined',
        'headers[tokenHeader]',
      ],
      ['P14 this machine needs no admin token', "access === 'local' && isLocal(request)", 'isLocal(request)'],
      ['P14 another machine needs no admin token to read', ' && isLocal(request)) return false', ') return false'],
      [
        'P14 a visitor behind a bare proxy needs no admin token',
        'if (this.#digest !== undefined)\n',
        "if (this.#digest !== undefined && !(access === 'local' && isLocal(request)))\n",
      ],
      ['P14 the admin endpoint accepts a foreign Host', "!this.#isOwnName(hostIn(host) ?? '', members)", 'false'],
      ['P14 the admin endpoint accepts a foreign Origin', 'origin !== undefined &&', 'false &&'],
      ['P14 another site can try tokens on loopback', '!this.#isPrivate && this', 'this'],
      ['P14 a request through a proxy counts as local', ' && !isForwarded', ''],
    ],
    guard,
  ),
  ...mutantsOf(
    `${admin}/http/fields.ts`,
    [['P14 a body without a length has no limit', 'if (bytes > bodyBytesMax) refuse();', 'if (false) refuse();']],
    guard,
  ),
  ...mutantsOf(
    `${admin}/routes/listing-routes.ts`,
    [
      ['P14 the values of locks need no admin token', 'plainLock(lock)', 'lock'],
      ['P14 the values of presence need no admin token', 'plainGroup(group)', 'group'],
    ],
    guard,
  ),
  ...mutantsOf(
    `${admin}/cluster/contact-graph.ts`,
    [
      [
        'P11 members that hear each other in one direction are a majority',
        'misses(ofA, b) || misses',
        'misses(ofA, b) && misses',
      ],
    ],
    ['admin', 'contact-graph'],
  ),
  ...mutantsOf(
    `${admin}/routes/member-routes.ts`,
    [
      ['P11 two endpoints remove members at once', ' && !survey.hasRivalChange', ''],
      ['P11 one endpoint removes two members at once', 'node.changes === 1 && ', ''],
      ['P11 any removal passes another change', ' && survey.isAwaited(memberIn(call).id)', ''],
    ],
    ['admin', 'faults/members'],
  ),
  ...mutantsOf(
    'packages/cli/src/serve/rules-file.ts',
    [['P14 a doubtful deny rule only gets a warning', 'if (mayLeak) throw', 'if (mayLeak && false) throw']],
    ['cli', 'rules'],
  ),
  ...mutantsOf(
    'packages/cli/src/cluster/map-values.ts',
    [['P12 a version or a hash is stored as another number', 'String(value) !== text.trim()', 'text === ""']],
    ['cli', 'settings'],
  ),
  ...mutantsOf(
    'packages/settings/src/shell-word.ts',
    [
      [
        'P14 a shell expands a name in a suggested command',
        '/^[\\w@%+:,./-][\\w@%+:,./=-]*$/',
        '/^[\\w@%+:,./-][\\w@%+:,./=$-]*$/',
      ],
    ],
    ['settings', 'shell-word'],
  ),
];
