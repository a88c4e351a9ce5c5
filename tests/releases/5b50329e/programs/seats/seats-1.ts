export { member } from '../shop/seats.ts';
