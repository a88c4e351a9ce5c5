import { loadLocalAdmin } from '../bus/load-package.ts';
import { packageOf } from '../packages/package-of.ts';

// These types repeat those of `@paxakos/admin`, because the compiler must accept `paxakos` without that package.

/** The `admin` option of `startNode`. */
export interface AdminOptions {
  /** The port to listen on; 0 for any free one. Without it, nothing listens, and the application mounts `node.admin.handler`. */
  readonly port?: number | undefined;
  /** The address to listen at; by default `127.0.0.1`. Any address but loopback needs `token`. */
  readonly host?: string | undefined;
  /** The secret for changes, values and backups. */
  readonly token?: string | undefined;
  /** Further names that the `Host` header may have. */
  readonly allowedHosts?: readonly string[] | undefined;
  /** The path below which the routes lie. */
  readonly basePath?: string | undefined;
}

/** The API that the `admin` option adds: `node.admin`. */
export interface Admin {
  /** The address of the status page; `undefined` without `port`. */
  readonly url: string | undefined;
  /** Answers a request of `node:http` or Express. */
  handler(this: void, request: object, response: object, next?: () => void): void;
}

/** The result of `admin()` from `@paxakos/admin`. */
export interface AdminDecoration {
  readonly name: 'admin';
  readonly metricsPackage: object;
  listen(this: void): Promise<void>;
  close(this: void): Promise<void>;
}

/** The values that the `admin` option accepts. */
export type AdminSetting = AdminOptions | AdminDecoration | false | undefined;

/** Makes the compiler refuse unknown fields in `A`, the value of the `admin` option. */
export type AdminOption<A> = A extends AdminDecoration | false | undefined
  ? unknown
  : { readonly [Name in Exclude<keyof A, keyof AdminOptions>]: never };

/** The API that the `admin` option adds to a node if its value is `A`. If the compiler does not know whether the option is on, the API is optional. */
export type AdminApi<A> = [A] extends [false | undefined]
  ? unknown
  : [A] extends [true | object]
    ? { readonly admin: Admin }
    : { readonly admin?: Admin };

/**
 * Loads the minimal admin decoration, which serves only the commands `paxakos … --data`. A replica that hosts the member
 * uses it if the option `admin` is off.
 */
export async function loadOperatorAdmin(): Promise<object | undefined> {
  return ((await loadLocalAdmin()) as { localAdmin(): object } | undefined)?.localAdmin();
}

/** Resolves to the decoration for a value of the `admin` option. Loads `@paxakos/admin` only if the value is an object with options. */
export async function loadAdmin(setting: AdminSetting): Promise<AdminDecoration | undefined> {
  if (setting === undefined || setting === false) return undefined;
  if (typeof (setting as Partial<AdminDecoration> | null)?.listen === 'function') return setting as AdminDecoration;
  const { admin } = (await packageOf('admin')) as { admin(this: void, options: unknown): AdminDecoration };
  return admin(setting);
}
