import { z } from 'zod';
import { serveOrders } from './desk.ts';

const order = z.object({ name: z.string(), status: z.string() });

await serveOrders(order, (name) => ({ name, status: 'new' }));
