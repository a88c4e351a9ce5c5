// A member module with a decoration whose loop throws.
import { defineDecoration, defineMember } from '../src/index.ts';

const audit = defineDecoration()({
  name: 'audit',
  install({ poll }) {
    poll(() => {
      throw new Error('boom');
    });
    return {};
  },
});

export const member = defineMember({ decorations: [audit] });
