// The newest and the oldest versions of the libraries. `scripts/test/libraries.mjs` lists the others.
import { createRequire } from 'node:module';
import cookie from '@fastify/cookie';
import fastifySession from '@fastify/session';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import session from 'express-session';
import fastify from 'fastify';

const load = createRequire(import.meta.url);
const newest = { express, session, rateLimit, fastify, cookie, fastifySession };

export const libraries = {
  newest,
  beforeGenerations: (): typeof newest => ({ ...newest, fastifySession: load('fastify-session-11-1') }),
  oldest: (): typeof newest => ({
    express: load('oldest-express'),
    session: load('oldest-express-session'),
    rateLimit: load('oldest-express-rate-limit').rateLimit,
    fastify: load('oldest-fastify'),
    cookie: load('oldest-fastify-cookie'),
    fastifySession: load('oldest-fastify-session'),
  }),
};
