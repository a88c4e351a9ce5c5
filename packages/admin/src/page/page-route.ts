import { createHash } from 'node:crypto';
import type { Route } from '../http/route.ts';
import { pageScript } from './page-script.ts';
import { pageStyle } from './page-style.ts';

/** The page contains no data, so anyone may load it. It is one file, so it works below any path. */
const html = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>paxakos</title>
<link rel="icon" href="data:,">
<style>${pageStyle}</style>
<header><h1 id="name">paxakos</h1><span id="where"></span><span id="live" class="chip" role="status">connecting</span><span id="session" hidden></span></header>
<noscript>This page needs JavaScript. The same data is at api/overview.</noscript>
<p id="notice" role="alert" hidden></p>
<form id="login" hidden>
<label for="token" class="soft">Values and buttons appear only with the admin token.</label><span id="wrong" role="alert" hidden></span>
<input id="token" type="password" autocomplete="off" placeholder="Token" required><button>Unlock</button>
</form>
<main id="main">
<section id="summary" hidden></section>
<section id="view" hidden></section>
<div id="cards">
<section id="problems" hidden></section>
<section id="members" hidden></section>
<section id="locks" hidden></section>
<section id="elections" hidden></section>
<section id="schedules" hidden></section>
<section id="jobs" hidden></section>
<section id="presence" hidden></section>
<section id="maps" hidden></section>
<section id="processes" hidden></section>
<section id="recent" hidden></section>
</div>
</main>
<dialog id="dialog" aria-labelledby="question"></dialog>
<div id="toast" role="status"></div>
<script type="module">${pageScript}</script>
</html>
`;

const hashOf = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

export function pageRoute(): Route {
  const policy = [
    "default-src 'none'",
    `script-src ${hashOf(pageScript)}`,
    `style-src ${hashOf(pageStyle)}`,
    "connect-src 'self'",
    'img-src data:',
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
  ].join('; ');
  return {
    method: 'GET',
    path: '/',
    access: 'open',
    answer: ({ reply }) => reply.text(200, 'text/html; charset=utf-8', html, { 'content-security-policy': policy }),
  };
}
