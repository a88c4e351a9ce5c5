// Pairs of declarations, before and after a change. `./moved.js` exports a class `A` with a private field.

/** Changes that break programs, each with the message that the comparison must give. */
export const breaks = {
  'a removed export': ['export const a: 1; export const b: 1;', 'export const a: 1;', / b: is no longer exported/],
  'a class that is exported only as a type': [
    "export { A } from './moved.js';",
    "export type { A } from './moved.js';",
    /only as a type/,
  ],
  'a module that is exported only as types': [
    "export * from './moved.js';",
    "export type * from './moved.js';",
    /only as a type/,
  ],
  'a removed option': ['export interface A { a?: 1; b?: 1 }', 'export interface A { a?: 1 }', /A\.b: is removed/],
  'a removed member of a type that is not exported': [
    'interface A { a: 1 } export function f(): Promise<A>;',
    'interface A { b: 1 } export function f(): Promise<A>;',
    /A\.a: is removed/,
  ],
  'an option that has become required': [
    'export interface A { a?: 1 } export function f(a: A): void;',
    'export interface A { a: 1 } export function f(a: A): void;',
    /has become required/,
  ],
  'a new required option': [
    'export function f(a: { a: 1 }): void;',
    'export function f(a: { a: 1; b: 1 }): void;',
    /f\(a\)\.b: is new and required/,
  ],
  'a new method that programs must implement': [
    'interface A<T> { a(): T } export function f(a: A<1>): void;',
    'interface A<T> { a(): T; b(): T } export function f(a: A<1>): void;',
    /A\.b: is new and required/,
  ],
  'a narrowed union': ["export type A = 'a' | 'b';", "export type A = 'a';", /no longer one of its values/],
  'a removed event': [
    "export type A = { type: 'a' } | { type: 'b' };",
    "export type A = { type: 'a' } | { type: 'c' };",
    /no longer one of its values/,
  ],
  'a removed field of an event': [
    "export type A = { type: 'a'; a: 1 } | { type: 'b'; a: 1 };",
    "export type A = { type: 'a' } | { type: 'b'; a: 1 };",
    /A\.a: is removed/,
  ],
  'a narrowed parameter of a method': [
    'export interface A { f(a: string): void }',
    "export interface A { f(a: 'a'): void }",
    /A\.f\(a\)/,
  ],
  'a parameter that needs a mutable array': [
    'export function f(a: readonly 1[]): void;',
    'export function f(a: 1[]): void;',
    /f\(a\)/,
  ],
  'a new required parameter': [
    'export function f(a: 1): void;',
    'export function f(a: 1, b: 1): void;',
    /needs more arguments/,
  ],
  'a removed parameter': [
    'export function f(a: 1, b?: 1): void;',
    'export function f(a: 1): void;',
    /f\(b\): is removed/,
  ],
  'a removed overload': [
    'export function f(a: 1): 1; export function f(a: 2): 2;',
    'export function f(a: 1): 1;',
    /f\(a\)/,
  ],
  'a result that may be missing': [
    'export function f(): Promise<string>;',
    'export function f(): Promise<string | undefined>;',
    /may now be undefined/,
  ],
  'a result that has become a promise': [
    'export function f(): number;',
    'export function f(): Promise<number>;',
    /f\(\)/,
  ],
  'a removed static member': ['export class A { static a: 1 }', 'export class A {}', /A\.a: is removed/],
  'a private constructor': [
    'export class A { constructor() }',
    'export class A { private constructor() }',
    /can no longer be called/,
  ],
  'a narrowed constraint': ['export type A<T extends 1 | 2> = T[];', 'export type A<T extends 1> = T[];', /A<T>/],
  'a new required type parameter': [
    'export type A<T> = T[];',
    'export type A<T, U> = [T, U];',
    /number of type arguments/,
  ],
  'a removed part of a generic type': [
    "type On<F, K> = F extends K ? { a: K } : unknown; export type A<F> = On<F, 'a'> & On<F, 'b'>;",
    "type On<F, K> = F extends K ? { a: K } : unknown; export type A<F> = On<F, 'a'>;",
    /A/,
  ],
  'a removed member in a branch': [
    'export type A<F> = F extends 1 ? { a: 1 } : 2;',
    'export type A<F> = F extends 1 ? { b: 1 } : 2;',
    /A\.a: is removed/,
  ],
  'a narrowed mapped type': [
    'export type A<T> = { [K in keyof T]: true | T[K] };',
    'export type A<T> = { [K in keyof T]: T[K] };',
    /no longer one of its values/,
  ],
  'an option that is omitted': [
    "interface B { a: 1; b: 1; c: 1 } export type A = Omit<B, 'a'>;",
    "interface B { a: 1; b: 1; c: 1 } export type A = Omit<B, 'a' | 'b'>;",
    /A\.b: is removed/,
  ],
};

/** Changes that break no program that follows the manual. The manual shows each name but `hidden`. */
export const harmless = {
  'a removed export that the manual does not show': [
    'export const a: 1; export const hidden: 1;',
    'export const a: 1;',
  ],
  'a removed member that the manual does not show': [
    'export interface A { a: 1; hidden: 1 }',
    'export interface A { a: 1 }',
  ],
  'a removed literal that the manual does not show': ["export type A = 'a' | 'hidden';", "export type A = 'a';"],
  'a removed event that the manual does not show': [
    "export type A = { type: 'a' } | { type: 'hidden' };",
    "export type A = { type: 'a' };",
  ],
  'a removed member that was deprecated': [
    'export interface A { a: 1;\n/** @deprecated */ b: 1 }',
    'export interface A { a: 1 }',
  ],
  'a new method of an interface': ['export interface A { a(): 1 }', 'export interface A { a(): 1; b(): 1 }'],
  'a member of a result that is no longer optional': [
    'export interface A { a?: 1 } export function f(): A;',
    'export interface A { a: 1 } export function f(): A;',
  ],
  'a new export': ['export const a: 1;', 'export const a: 1; export const b: 1;'],
  'a new optional member': ['export function f(a: { a: 1 }): void;', 'export function f(a: { a: 1; b?: 1 }): void;'],
  'a new member of a result': ['export function f(): { a: 1 };', 'export function f(): { a: 1; b: 1 };'],
  'a new member of the argument of a callback': [
    'export function f(a: (b: { a: 1 }) => void): void;',
    'export function f(a: (b: { a: 1; b: 1 }, c: 1) => void): void;',
  ],
  'an option that has become optional': [
    'export function f(a: { a: 1 }): void;',
    'export function f(a?: { a?: 1 }): void;',
  ],
  'a widened union': [
    "export type A = 'a' | 'b'; export function f(): A;",
    "export type A = 'a' | 'b' | 'c'; export function f(): A;",
  ],
  'a new event': ["export function f(): { type: 'a' };", "export function f(): { type: 'a' } | { type: 'b'; b: 1 };"],
  'a widened parameter': [
    "export function f(a: 'a', b: readonly 1[]): void;",
    'export function f(a: string | false, b: Iterable<1>): void;',
  ],
  'a new optional parameter': ['export class A { constructor(a: 1) }', 'export class A { constructor(a: 1, b?: 1) }'],
  'a new overload': [
    'export function f(a: string): 1;',
    "export function f(a: 'a'): 2; export function f(a: string): 1;",
  ],
  'a result instead of none': ['export function f(): void;', 'export function f(): number;'],
  'a new type parameter with a default': [
    'export interface A { a: string }',
    'export interface A<T extends string = string> { a: T }',
  ],
  'a new method in a subtype that paxakos returns': [
    'export interface A { a(): 1 } export function f(): A;',
    'export interface A { a(): 1 } export interface B extends A { b(): 1 } export function f(): B;',
  ],
  'a deprecation': ['export const a: 1;', '/** @deprecated */ export const a: 1;'],
  'a declaration that has moved': ['export class A { #private; a: 1 }', "export { A } from './moved.js';"],
  'members that have moved to a base': [
    'export interface A { a: 1; b: 1 }',
    'interface B { a: 1 } export type A = B & { b: 1 };',
  ],
  'an option that is required only for some type arguments': [
    'export function f<S>(a: { a: 1; b: S }): void;',
    'export function f<S>(a: { b: S } & NoInfer<S extends 1 ? { a?: 1 } : { a: 1 }>): void;',
  ],
  'a new part of a generic type': [
    "type On<F, K> = F extends K ? { a: K } : unknown; export type A<F> = On<F, 'a'>;",
    "type On<F, K> = F extends K ? { a: K } : unknown; export type A<F> = On<F, 'b'> & On<F, 'a'>;",
  ],
};
