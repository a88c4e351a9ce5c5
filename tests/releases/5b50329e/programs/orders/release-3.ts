import { z } from 'zod';
import { serveOrders } from './desk.ts';

// Old processes still need `name`, and still create orders without `buyer`.
const order = z
  .object({
    name: z.string(),
    buyer: z.string().optional(),
    status: z.string(),
    address: z.string().default('pick-up'),
  })
  .transform((value) => ({ ...value, buyer: value.buyer ?? value.name }));

await serveOrders(order, (buyer, address) => ({ name: buyer, buyer, status: 'new', address }));
