// The calls of a handler are a part of its entry's effect, which must be the same in each release and in each replay. So a rule for these calls
// changes only with the format of the maps.
import { InvalidError } from '@paxakos/core/contracts';
import { headsVersion, wideLimitsVersion } from '../entries/map-entry.ts';
import { rawAsObjectCodec } from '../entries/recipe-codec.ts';
import {
  type ChangeJob,
  dataBytesMax,
  encodeData,
  type JobPlanner,
  jobPlanner,
  type PlanOptions,
} from './job-plans.ts';
import { isDate } from './point-in-time.ts';

/** The limit of a job's data below format 10. */
const narrowDataBytesMax = 16 * 1024;
const reason = 'because this cluster does not write format 11 yet';

/** Returns `plan` and `cancel` for the handlers of maps in this format. */
export function handlerPlanner(format: number, write: ChangeJob): JobPlanner {
  if (format >= headsVersion) return jobPlanner(write);
  const bytesMax = format < wideLimitsVersion ? narrowDataBytesMax : dataBytesMax;
  const { plan, cancel } = jobPlanner(write, undefined, (head, data) => {
    encodeData(data, bytesMax, rawAsObjectCodec);
    return rawAsObjectCodec.encode({ ...head, data });
  });
  return { plan: (kind, key, options = {}) => plan(kind, key, asBelowFormat11(options)), cancel };
}

/** Below format 11, each object but a `Date` counts as options, `at` must be a `Date`, and `if` does not exist. */
function asBelowFormat11(options: PlanOptions): PlanOptions {
  if (typeof options !== 'object' || options === null || isDate(options)) return options;
  const { at, data, group } = options;
  if (Object.keys(options).includes('if')) throw new InvalidError('plan.if', options.if, `leave it out, ${reason}`);
  if (at === undefined || isDate(at)) return { ...options, at, data, group };
  throw new InvalidError('plan.at', at, `pass a valid Date, ${reason}`);
}
