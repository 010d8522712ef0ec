import type { RunningSystem } from '../faults/running-system.js';

interface World {
  readonly system: RunningSystem;
  readonly send: (
    user: string,
    method: string,
    path: string,
    body?: object | string,
    headers?: Record<string, string>,
  ) => Promise<{ status: number; body: never }>;
  /** An identity made of the canary values. */
  readonly identity: object;
  readonly word: string;
}

/** Writes the canary into every free text of a referral, reads it back, and returns the link that was handed out. */
export async function writeReferralCanaries({ system, send, identity, word }: World): Promise<string> {
  const reasons = `She says that ${word} kept her passport.`;
  const done = async (user: string, method: string, path: string, body?: object): Promise<Record<string, string>> => {
    const answer = await send(user, method, path, body);
    expect([path, answer.status < 300 ? 'done' : answer.body]).toEqual([path, 'done']);
    return answer.body;
  };
  const form = { encounteredAt: new Date().toISOString(), ageGroup: 'adult', identity, summary: reasons };
  await done('fiona.responder', 'POST', '/api/referral-drafts', { form });
  await done('fiona.responder', 'POST', '/api/referrals', { ...form, consent: 'refused' });
  await send('fiona.responder', 'POST', '/api/referrals', { ...form, consent: word, screening: { confinement: word } });
  const { referralId = '' } = await done('fiona.responder', 'POST', '/api/referrals', {
    ...form,
    consent: 'unable',
    unableReasons: reasons,
    emergencyBed: { personAgrees: true, callback: word },
  });
  const file = `/api/referrals/${referralId}`;

  const [, claims = ''] = (await system.token('rita.representative')).split('.');
  const { iss, sub } = JSON.parse(Buffer.from(claims, 'base64url').toString()) as { iss: string; sub: string };
  const today = new Date().toISOString().slice(0, 10);
  const conference = { participants: ['identifier', 'ngo'], personHeard: true, representativeHeard: true, conclusion: reasons };
  const positions = ['a', 'b', 'c'].map((letter) => ({ member: `${word} ${letter}`, vote: 'against', reasons }));
  for (const [user, path, body] of [
    ['ida.identifier', 'invitations', { userId: `${iss}|${sub}`, role: 'representative', reasons }],
    ['ida.identifier', 'decisions', { step: 'status', outcome: 'negative', reasons, positions, document: word }],
    ['ida.identifier', 'conferences', { ...conference, tasks: [{ task: reasons, owner: 'ngo', dueOn: today }] }],
    ['ida.identifier', 'answer-links', { step: 'status', body: 'law-enforcement', asks: 'decision', subject: word }],
    ['ida.identifier', 'notes', { kind: 'call', text: `A note on ${word}.` }],
    ['rita.representative', 'details', { identity }],
    ['rita.representative', 'guardian', { name: word, appointedOn: today, appointedBy: 'court', document: word }],
    ['rita.representative', 'challenges', { type: 'review', reasons }],
    ['rita.representative', 'urgent-needs', { needs: ['danger'], reasons }],
    ['rita.representative', 'urgent-help', { needs: ['danger'], reasons }],
    ['rita.representative', 'whereabouts', { isMissing: true, reasons }],
    ['rita.representative', 'offences', { category: 'other', compelled: true, status: 'charged', description: reasons }],
  ] as const)
    await done(user, 'POST', `${file}/${path}`, body);

  const pdfContent = `%PDF-1.7\n% ${word}\n${' '.repeat(1_000)}%%EOF\n`;
  const named = { 'content-type': 'application/pdf', 'content-disposition': `attachment; filename="${word}.pdf"` };
  const { fileId } = (await send('ida.identifier', 'POST', `${file}/files`, pdfContent, named)).body;
  const headers = { authorization: `Bearer ${await system.token('rita.representative')}` };
  expect(await (await fetch(`${system.address}${file}/files/${String(fileId)}`, { headers })).text()).toBe(pdfContent);
  for (const list of ['files', 'notes']) {
    expect(JSON.stringify(await done('ida.identifier', 'GET', `${file}/${list}`))).toContain(word);
    expect(JSON.stringify(await done('mona.monitor', 'GET', `${file}/${list}`))).not.toContain(word);
    expect((await send('olga.officer', 'GET', `${file}/${list}`)).status).toBe(403);
  }

  const { answerLinks } = (await done('ida.identifier', 'GET', file)) as unknown as { answerLinks: { path: string }[] };
  const link = answerLinks[0]?.path ?? '';
  const answer = new URLSearchParams({ outcome: 'positive', reasons, signedBy: word });
  expect((await fetch(`${system.address}${link}`, { method: 'POST', body: answer })).status).toBe(200);

  expect(JSON.stringify(await done('ida.identifier', 'POST', '/api/referrals/search', { text: `${word} 1931-02-17` }))).toContain(word);
  expect(JSON.stringify(await done('dina.dpo', 'GET', `${file}/export`))).toContain(reasons);
  expect(JSON.stringify(await done('mona.monitor', 'GET', file))).not.toContain(word);
  return link;
}
