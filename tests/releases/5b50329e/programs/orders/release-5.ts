import { z } from 'zod';
import { serveOrders } from './desk.ts';

// Delete `name` and the transform once no stored order has that field.
const order = z
  .object({
    buyer: z.string(),
    name: z.string().optional(),
    status: z.string(),
    address: z.string().default('pick-up'),
  })
  .transform(({ name: _name, ...rest }) => rest);

await serveOrders(order, (buyer, address) => ({ buyer, status: 'new', address }));
