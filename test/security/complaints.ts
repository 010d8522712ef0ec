import { randomUUID } from 'node:crypto';
import type { TestSystem } from '../e2e/test-system.js';
import type { RunningSystem } from '../faults/running-system.js';
import type { Resources } from './resource.js';

/** Creates a card, and a complaint that belongs to an organisation in which the permission tests have monitors. */
export async function complaintResources(system: TestSystem, caseRef: string): Promise<Resources> {
  const post = async (path: string, body: object): Promise<Record<string, string>> => {
    const answer = await system.send('mona.monitor', 'post', path, body);
    if (answer.status >= 300) throw new Error(`${path}: ${JSON.stringify(answer.body)}`);
    return answer.body as Record<string, string>;
  };
  const { persons } = (await system.get('olga.officer', `/api/returns/${caseRef}`)).body as { persons: { personRef: string }[] };
  const { cardId = '' } = await post(`/api/returns/${caseRef}/cards`, { personRef: persons[0]?.personRef });
  const { complaintId = '' } = await post('/api/complaints', { authority: 'authority-north', subject: 'partner', text: 'Nobody met me.' });
  await post(`/api/complaints/${complaintId}/entries`, { kind: 'note', text: 'Called back.' });
  await system.rows('intake', `UPDATE complaint SET body = 'elsewhere' WHERE complaint_id = $1`, [complaintId]);
  const [note] = await system.rows<{ id: string }>(
    'intake',
    `SELECT entry_id AS id FROM complaint_entry WHERE complaint_id = $1 AND kind = 'note'`,
    [complaintId],
  );
  return [
    [/\/cards\/\{cardId\}/, { of: { authority: 'authority-north' }, at: { caseRef, cardId } }],
    [/^GET \/api\/complaints$|\/complaints\/\{/, { of: { oversight: 'elsewhere' }, at: { complaintId, entryId: note?.id ?? '' } }],
  ];
}

interface World {
  readonly system: RunningSystem;
  readonly send: (user: string, method: string, path: string, body?: object) => Promise<{ status: number; body: never }>;
  readonly caseRef: string;
  readonly personRef: string;
  readonly word: string;
}

/** Writes the canary into every text of a complaint and an urgent request. Returns the codes that were handed out. */
export async function writeComplaintCanaries({ system, send, caseRef, personRef, word }: World): Promise<string[]> {
  const text = `${word} took my passport, and I am afraid.`;
  const done = async (user: string, method: string, path: string, body?: object): Promise<Record<string, string>> => {
    const answer = await send(user, method, path, body);
    expect([path, answer.status < 300 ? 'done' : answer.body]).toEqual([path, 'done']);
    return answer.body;
  };
  const submit = async (fields: Record<string, string>): Promise<string> => {
    const body = new URLSearchParams({ ...fields, text, token: randomUUID() });
    const answer = await fetch(`${system.address}/api/info`, { method: 'POST', body });
    expect(answer.status).toBe(200);
    return answer.text();
  };
  const { code = '' } = await done('olga.officer', 'POST', `/api/returns/${caseRef}/cards`, { personRef, pin: '402719' });
  await submit({ code, step: 'send-urgent' });
  const receipt = /(?:\d{4} ){4}\d{4}/.exec(await submit({ code, step: 'send-complaint', subject: 'officer', contact: word }))?.[0] ?? '';
  await submit({ code: receipt, step: 'send-message' });

  const list = async (query: string) =>
    ((await done('mona.monitor', 'GET', `/api/complaints${query}`)) as unknown as { items: Record<string, string>[] }).items;
  const own = await list(`?sameCardAs=${(await list('')).find((item) => item['caseRef'] === caseRef)?.['complaintId'] ?? ''}`);
  expect(own).toHaveLength(2);
  for (const { complaintId = '' } of own) {
    const path = `/api/complaints/${complaintId}`;
    for (const kind of ['reply', 'note', 'consent']) await done('mona.monitor', 'POST', `${path}/entries`, { kind, text });
    await done('mona.monitor', 'POST', `${path}/closing`, { outcome: 'referred', reasons: text });
    expect(JSON.stringify(await done('mona.monitor', 'GET', path))).toContain(text);
    const ofServices = ['intake', 'notification'].map((service) => `/api/audit/${service}/entries?limit=200`);
    for (const seen of [`/api/returns/${caseRef}/subject-export`, '/api/alerts', ...ofServices])
      expect(JSON.stringify(await done('dina.dpo', 'GET', seen))).not.toMatch(new RegExp(`${complaintId}|${text}|"AL-59"|"AL-60"`));
  }
  return [code, receipt].flatMap((each) => [each, each.replaceAll(' ', '')]);
}
