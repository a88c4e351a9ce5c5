import type { NodeBuilder } from '@paxakos/core';
import type { TestState } from '@paxakos/testing';
import { type FeatureApis, loadFeatures } from '../src/index.ts';

export type Apis = FeatureApis<object>;

const decorations = await loadFeatures<TestState>({});

/** Adds the default features of `startNode`. */
export const decorate = (builder: NodeBuilder<TestState, object>): NodeBuilder<TestState, Apis> =>
  decorations.reduce((below, decoration) => below.with(decoration as never) as never, builder) as never;
