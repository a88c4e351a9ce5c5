import { curveKeyPair, type ZmqTransport, zmqTransport } from '@paxakos/transport-zmq';

// Each node has its own key pair, which is created once. The secret key stays with its node, and every node lists all public
// keys.
const [a, b, c] = [curveKeyPair(), curveKeyPair(), curveKeyPair()];
const peers: Record<string, string> = { a: a.publicKey, b: b.publicKey, c: c.publicKey };

// The transport of node a. Without `bind`, it listens at the address of the node.
export const transport: ZmqTransport = zmqTransport({ bind: 'tcp://0.0.0.0:7000', curve: { ...a, peers } });

// Before node d starts, add its public key on every running node. The transport reads this object on each use.
peers.d = curveKeyPair().publicKey;
