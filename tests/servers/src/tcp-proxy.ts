/// <reference lib="esnext.disposable" preserve="true" />
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { Flow, type FlowSettings } from './flow.ts';

/** A proxy in front of a server. It can break, freeze, delay and slow down connections. */
export class TcpProxy implements AsyncDisposable {
  #target: number;
  readonly #server: Server;
  readonly #pairs = new Map<readonly [client: Socket, upstream: Socket], readonly Flow[]>();
  readonly #settings: FlowSettings = { isHeld: false, delayMs: 0, bytesPerSecond: Number.POSITIVE_INFINITY };
  #isCut = false;

  /** Starts a proxy on loopback for the server at the port `target`. */
  static async start(target: number): Promise<TcpProxy> {
    const proxy = new TcpProxy(target);
    proxy.#server.listen(0, '127.0.0.1');
    await once(proxy.#server, 'listening');
    return proxy;
  }

  private constructor(target: number) {
    this.#target = target;
    this.#server = createServer((client) => this.#join(client));
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** Breaks all connections, and refuses new ones until `mend`. */
  cut(): void {
    this.#isCut = true;
    for (const pair of this.#pairs.keys()) for (const socket of pair) reset(socket);
  }

  /** Keeps all connections open, but forwards no data in either direction, like a network that loses every packet. */
  hold(): void {
    this.#set({ isHeld: true });
  }

  /** Undoes `cut` and `hold`. */
  mend(): void {
    this.#isCut = false;
    this.#set({ isHeld: false });
  }

  /** Sends new connections to the server at another port, like a name that moves. Existing connections stay where they are. */
  retarget(port: number): void {
    this.#target = port;
  }

  /** Delays all data in each direction by this time, in ms. */
  delay(delayMs: number): void {
    this.#set({ delayMs });
  }

  /** Limits the rate in each direction of each connection. */
  limitRate(bytesPerSecond: number): void {
    this.#set({ bytesPerSecond });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.cut();
    this.#server.close();
    await once(this.#server, 'close');
  }

  #join(client: Socket): void {
    if (this.#isCut) {
      reset(client);
      return;
    }
    const upstream = connect({ host: '127.0.0.1', port: this.#target });
    const pair = [client, upstream] as const;
    this.#pairs.set(pair, [new Flow(client, upstream, this.#settings), new Flow(upstream, client, this.#settings)]);
    for (const [from, to] of [pair, [upstream, client] as const]) {
      from.setNoDelay(true);
      from.on('error', () => {}); // 'close' follows
      from.on('close', () => {
        this.#pairs.delete(pair);
        to.destroy();
      });
    }
  }

  #set(settings: Partial<FlowSettings>): void {
    Object.assign(this.#settings, settings);
    for (const flows of this.#pairs.values()) for (const flow of flows) flow.update();
  }
}

/**
 * Resets a socket. Does nothing if the socket is already shutting down, because Node.js would then never close it, and the
 * process would not exit.
 */
function reset(socket: Socket): void {
  if (socket.writableEnded) socket.destroy();
  else socket.resetAndDestroy();
}
