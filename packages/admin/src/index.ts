export { type Admin, type AdminDecoration, type AdminNeeds, admin } from './admin.ts';
export type { AdminOptions } from './admin-options.ts';
export type * from './answers.ts';
export type * from './requests.ts';
