// Goal: the manual agrees with itself on facts that several pages state, and the README names the platforms. Method: search the pages.
import test from 'ava';
import { root } from '../bootstrap.mjs';
import { repositoryFiles } from '../tidy/files.mjs';

const files = repositoryFiles(root);

test('the guides and the reference say that the lock of a dead process expires after 11 s', (t) => {
  const pages = [...files].filter(([path]) =>
    /^(README|docs\/(guides\/|reference\/|how-it-works|tutorial)).*\.md$/.test(path),
  );
  const expiry = /(?<=(?:expires?|stalled jobs|cut off \||by default),? after (?:about )?)(\d+|ten) (s|seconds)\b/g;
  const times = pages.flatMap(([, text]) => text.match(expiry) ?? []);
  t.deepEqual([...new Set(times)], ['11 s']);
});

test('the README says whether Windows works', (t) => {
  t.regex(files.get('README.md'), /Windows is not supported/);
});
