// A member module that keeps its clients from the key `secret`.
import { defineMember } from '../../src/index.ts';

export const member = defineMember({ maps: { config: true }, authorize: ({ key }) => key !== 'secret' });
