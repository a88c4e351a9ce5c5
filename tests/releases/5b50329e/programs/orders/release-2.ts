import { z } from 'zod';
import { serveOrders } from './desk.ts';

const order = z.object({ name: z.string(), status: z.string(), address: z.string().default('pick-up') });

await serveOrders(order, (name, address) => ({ name, status: 'new', address }));
