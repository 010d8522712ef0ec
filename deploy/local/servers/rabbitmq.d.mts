import type { ChildProcess } from 'node:child_process';

/** What is needed to reach a broker's administration; plain data. */
export type BrokerControl =
  | { managementUrl: string }
  | { managementUrl?: never; erlCall: string; erlangBin: string; node: string; home: string; epmdPort: number; user: string };

export interface Broker {
  readonly process: ChildProcess;
  readonly port: number;
  readonly url: string;
  readonly control: BrokerControl;
  /** Resolves when the broker's process has ended, for whatever reason. */
  readonly ended: Promise<void>;
  /** Clean stop of broker and epmd. */
  stop(): Promise<void>;
  /** SIGKILL, as in a crash. */
  kill(): Promise<void>;
}

export function startBroker(options: {
  dataDir: string;
  amqpPort?: number;
  epmdPort?: number;
  user?: string;
  password?: string;
  onProgress?: (text: string) => void;
  /** Fail instead of taking another port: for a restart under the address others know. */
  samePort?: boolean;
  /** For a cluster: this node's name, and the control of the first node. */
  node?: string;
  joins?: BrokerControl;
  erlangFlags?: readonly string[];
  /** Serves the management API on loopback, as the broker under Compose does. */
  managementPort?: number;
}): Promise<Broker>;
export function endLeftoverBroker(dataDir: string): Promise<void>;
export function testControl(env?: NodeJS.ProcessEnv): BrokerControl;
export function createVhost(name: string, control?: BrokerControl): Promise<void>;
export function deleteVhost(name: string, control?: BrokerControl): Promise<void>;
export function evaluate(control: BrokerControl, expression: string): Promise<string>;
export function healLeaderlessQueues(control: BrokerControl): Promise<string>;
