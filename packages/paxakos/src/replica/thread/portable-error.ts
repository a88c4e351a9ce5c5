// Serialises errors for `postMessage`, which would lose their class and their fields.

import {
  DecorationError,
  IdentityError,
  InvalidError,
  isPaxakosError,
  OutdatedError,
  PaxakosError,
  StorageError,
  TransportError,
} from '@paxakos/core';
import { isError, reasonOf, thrownText } from '@paxakos/core/internal';
import { StateEditedError } from '@paxakos/errors';

export interface PortableError {
  readonly name: string;
  readonly message: string;
  readonly isOwn: boolean;
  /** The stack, and each field of the error that is a string, a number or a boolean, such as `code`. */
  readonly fields: object;
  readonly cause: PortableError | undefined;
}

const causesMax = 4;

export function portableOf(thrown: unknown, depth = 0): PortableError {
  const error = isError(thrown) ? thrown : new Error(thrownText(thrown));
  const { name, stack, cause } = error;
  const plain = Object.entries(error).filter(([, value]) => ['string', 'number', 'boolean'].includes(typeof value));
  return {
    name,
    message: reasonOf(error),
    isOwn: isPaxakosError(error),
    fields: { ...Object.fromEntries(plain), stack },
    cause: cause === undefined || depth >= causesMax ? undefined : portableOf(cause, depth + 1),
  };
}

export function errorOf({ name, message, isOwn, fields, cause }: PortableError): Error {
  const options = cause && { cause: errorOf(cause) };
  if (!isOwn) return Object.assign(new Error(message, options), fields);
  const classes = {
    DecorationError,
    IdentityError,
    InvalidError,
    OutdatedError,
    StateEditedError,
    StorageError,
    TransportError,
  };
  const kind = classes[name as keyof typeof classes] ?? PaxakosError;
  return Object.assign(Reflect.construct(PaxakosError, ['', message, options], kind) as Error, fields);
}
