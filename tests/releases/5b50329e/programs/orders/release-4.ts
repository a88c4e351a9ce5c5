import { z } from 'zod';
import { serveOrders } from './desk.ts';

// The default keeps `name` in new orders, for as long as release 3 may run.
const order = z.object({
  buyer: z.string(),
  name: z.string().default(''),
  status: z.string(),
  address: z.string().default('pick-up'),
});

await serveOrders(order, (buyer, address) => ({ buyer, status: 'new', address }));
