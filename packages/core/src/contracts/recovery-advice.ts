const restore = 'restore the latest backup with paxakos restore FILE --data DIRECTORY';
const guide = 'follow the guide "Recover from lost disks"';

/**
 * Returns advice on how to recover a node whose data is damaged or gone. The advice never deletes data, and always states its condition, because
 * `voters` comes from the options, which may be outdated. Without `voters`, the advice covers clusters of every size.
 */
export function recoveryAdvice(voters?: number): string {
  if (voters === undefined)
    return (
      `If this node is the only voter, move the directory aside, and ${restore}. If other voters have their data, move it aside, and start ` +
      'the node on an empty one; if they are no majority, as one of two, then run paxakos force-active'
    );
  if (voters <= 1)
    return (
      `The options name no other voter that could replace the data. Move the directory aside, and ${restore}. ` +
      `If you have added members since, list them in the members option, and ${guide} instead`
    );
  if (voters === 2)
    return (
      'If the other voter runs with its data, move the directory aside, start this node on an empty one, and then run ' +
      `paxakos force-active or call forceActive() for it, because one of two voters is no majority. Otherwise, ${restore}`
    );
  return (
    'If a majority of the voters runs with its data, move the directory aside, and start this node on an empty one: it rejoins the cluster. ' +
    `Otherwise, ${guide}`
  );
}
