/** The part of the options of `startNode` that says where a process stands in its cluster. */
export interface ClusterOptions {
  readonly id: string;
  readonly members: readonly string[];
  readonly transport: string;
  readonly storage: string;
}

/** Reads the options from the environment. With the defaults, three processes on one machine only need an id each. */
export function clusterOptions(example: string): ClusterOptions {
  const { PAXAKOS_ID: id = 'a', PAXAKOS_BUS: transport = 'tcp://a@127.0.0.1:7401,b@127.0.0.1:7402,c@127.0.0.1:7403' } =
    process.env;
  return { id, members: ['a', 'b', 'c'], transport, storage: `data/${example}/${id}` };
}
