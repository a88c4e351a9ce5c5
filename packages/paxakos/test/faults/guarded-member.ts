// A member module that keeps its clients from the key `secret`.
import { type ClientRequest, defineMember } from '../../src/index.ts';

export const authorize = ({ key }: ClientRequest): boolean => key !== 'secret';

export const member = defineMember({ maps: { config: true }, authorize });
