import type { Route } from '../http/route.ts';
import { pageRoute } from '../page/page-route.ts';
import { backupRoute } from './backup-route.ts';
import { jobBatchRoutes } from './job-batches.ts';
import { listingRoutes } from './listing-routes.ts';
import { lockRoutes } from './lock-routes.ts';
import { mapRoutes } from './map-routes.ts';
import { mapTransferRoutes } from './map-transfer-routes.ts';
import { memberRoutes } from './member-routes.ts';
import { probeRoutes } from './probe-routes.ts';
import { recipeRoutes } from './recipe-routes.ts';
import { stateRoutes } from './state-routes.ts';

/** Returns the routes for one node. */
export function allRoutes(): readonly Route[] {
  return [
    pageRoute(),
    ...probeRoutes,
    ...memberRoutes,
    ...listingRoutes,
    ...jobBatchRoutes,
    ...recipeRoutes,
    ...lockRoutes(),
    ...mapRoutes,
    ...mapTransferRoutes,
    ...stateRoutes,
    backupRoute,
  ];
}
