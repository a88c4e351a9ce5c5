/** Code that the packages of paxakos share. It can change in any release. */

export {
  errorCodes,
  errorOfWire,
  isEntryRefusal,
  readCodeUnits,
  readWireError,
  type WireError,
  wireErrorOf,
  writeCodeUnits,
  writeWireError,
} from './wire-error.ts';
