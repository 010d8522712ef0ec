import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from '@safeguard/testing';
import { evaluate } from '../../deploy/local/servers/rabbitmq.mjs';
import { ownBroker } from '../../deploy/local/servers/servers.mjs';

const DECLARE = `rabbit_amqqueue:declare(rabbit_misc:r(<<"safeguard">>, queue, <<"young">>), true, false,
  [{<<"x-queue-type">>, longstr, <<"quorum">>}], none, <<"test">>), mnesia:sync_log().`;
/** Simulates a kill in a queue's first second: the broker knows the queue, but Raft has no state for it. */
const FORGET = 'ra:force_delete_server(quorum_queues, {safeguard_young, node()}).';
const ROLE = 'ets:lookup_element(ra_state, safeguard_young, 2).';

test('a queue declared just before a kill -9 of the broker gets a leader again', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'safeguard-leaderless-'));
  const { keeper, control } = await ownBroker({ rabbitmq: folder }, 'invented');
  try {
    for (const expression of [DECLARE, FORGET]) expect(await evaluate(control, expression)).toBe('ok');
    const killed = keeper.current;
    killed?.process.kill('SIGKILL');
    const restarted = await until(() => keeper.current !== killed && keeper.current, 300_000);
    await until(async () => (await evaluate(restarted.control, ROLE)) === 'leader', 30_000, 'a leader');
  } finally {
    await keeper.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}, 660_000);
