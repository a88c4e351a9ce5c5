export { type KeyvStore, keyvStore } from './keyv-store.ts';
export { type RateLimitStore, type RateLimitStoreOptions, rateLimitStore } from './rate-limit-store.ts';
export { type SessionStore, type SessionStoreOptions, sessionStore } from './session-store.ts';
export type { StoreMap } from './store-map.ts';
export type { StoreOptions } from './store-options.ts';
