import { decorationNames, environmentChoices, nodeIds, optionChoices } from './settings.ts';

const readLevels = ['stale', 'linearizable', 'lease', 'laxLease'] as const;

/** Everything that a user can do, with all values of each argument. No action contains free text or an unbounded number. */
const grammar = {
  append: [nodeIds],
  appendAhead: [nodeIds],
  appendInvalid: [nodeIds],
  appendAsClient: [],
  setKey: [nodeIds],
  joinGroup: [nodeIds],
  schedule: [nodeIds],
  read: [nodeIds, readLevels],
  lock: [nodeIds],
  unlock: [nodeIds],
  kill: [nodeIds],
  stop: [nodeIds],
  pause: [nodeIds],
  resume: [nodeIds],
  restart: [nodeIds],
  wipe: [nodeIds],
  add: [nodeIds],
  remove: [nodeIds],
  transfer: [nodeIds],
  takeSnapshot: [nodeIds],
  installSnapshot: [nodeIds],
  corrupt: [nodeIds],
  verify: [nodeIds],
  cut: [nodeIds, nodeIds],
  mend: [nodeIds, nodeIds],
  isolate: [nodeIds],
  split: [],
  heal: [],
  on: [decorationNames],
  off: [decorationNames],
  load: [environmentChoices.load],
  delay: [environmentChoices.delay],
  loss: [environmentChoices.loss],
  chunkBytes: [optionChoices.chunkBytes],
  chunksInFlightMax: [optionChoices.chunksInFlightMax],
  stalledMs: [optionChoices.stalledMs],
  everyRounds: [optionChoices.everyRounds],
  intervalMs: [optionChoices.intervalMs],
} as const;

type Grammar = typeof grammar;
type OneOfEach<Lists> = { [At in keyof Lists]: Lists[At] extends readonly (infer Value)[] ? Value : never };

export type ActionKind = keyof Grammar;
export type ArgumentsOf<Kind extends ActionKind> = OneOfEach<Grammar[Kind]>;
/** A kind and its arguments, such as `['cut', 'a', 'b']`. */
export type Action = { [Kind in ActionKind]: readonly [Kind, ...ArgumentsOf<Kind>] }[ActionKind];

/** An action at a whole millisecond of the run. */
export interface TimedAction {
  readonly at: number;
  readonly action: Action;
}

export const actionKinds = Object.keys(grammar) as readonly ActionKind[];

/** Returns the values that each argument of a kind can have. */
export const choicesOf = (kind: ActionKind): readonly (readonly (string | number)[])[] => grammar[kind];

/** A node reads its decorations and their options only when it starts. */
export const restartsAll = ([kind]: Action): boolean => kind === 'on' || kind === 'off' || kind in optionChoices;

/** Returns the action that these words spell, or `undefined` if there is none. */
export function actionOf([first, ...words]: readonly string[]): Action | undefined {
  const kind = actionKinds.find((each) => each === first);
  if (kind === undefined || words.length !== choicesOf(kind).length) return undefined;
  const values = choicesOf(kind).map((choices, at) => choices.find((choice) => String(choice) === words[at]));
  return values.includes(undefined) ? undefined : ([kind, ...values] as unknown as Action);
}
