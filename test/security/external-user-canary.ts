import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Browser, SoftwareAuthenticator, until } from '@safeguard/testing';
import { accept } from '../e2e/invitations.js';
import type { RunningSystem } from '../faults/running-system.js';

type Send = (
  user: string,
  method: string,
  path: string,
  body?: object | string,
  headers?: Record<string, string>,
) => Promise<{ readonly status: number; readonly body: never }>;

export interface World {
  readonly system: RunningSystem;
  readonly send: Send;
  readonly caseRef: string;
  readonly personRef: string;
  /** The canary, which must not leak anywhere. */
  readonly word: string;
  /** A mailbox name that may appear only in e-mails sent to that mailbox. */
  readonly mailbox: string;
  readonly dueOn: string;
}

/** Returns such links in the e-mails that `npm start` has saved. */
export function mailedLinks({ system }: World, link: RegExp): string[] {
  const folder = join(system.folder, 'mail');
  return readdirSync(folder)
    .filter((name) => name.endsWith('.html'))
    .flatMap((name) => link.exec(readFileSync(join(folder, name), 'utf8'))?.[0] ?? []);
}

const mailedLink = (world: World, link: RegExp): Promise<string> =>
  until(() => Promise.resolve(mailedLinks(world, link)[0]), 60_000, String(link));

/** Uploads and reads a document, has a physician sign by link, and has an invited lawyer join. Returns the links that were sent. */
export async function writeExternalUserCanaries(world: World): Promise<string[]> {
  const { system, send, caseRef, personRef, word, mailbox, dueOn } = world;
  const path = `/api/returns/${caseRef}`;
  const pdfContent = `%PDF-1.7\n% ${word}\n${' '.repeat(1_000)}%%EOF\n`;
  const named = { 'content-type': 'application/pdf', 'content-disposition': `attachment; filename="${word}.pdf"` };
  const uploaded = await send('olga.officer', 'POST', `${path}/files`, pdfContent, named);
  expect(uploaded.status).toBe(201);
  const { fileId } = uploaded.body as { fileId: string };
  const authorization = `Bearer ${await system.token('olga.officer')}`;
  const read = await fetch(`${system.address}${path}/files/${fileId}?purpose=safeguard-review`, { headers: { authorization } });
  expect(await read.text()).toBe(pdfContent);

  const asked = { kinds: ['EV-17'], issuerRole: 'physician', language: 'en', dueOn, email: `${mailbox}@practice.example` };
  const persons = [{ personRef, label: `patient ${word}` }];
  expect((await send('olga.officer', 'POST', `${path}/evidence-requests`, { ...asked, persons })).status).toBe(201);
  const toSign = await mailedLink(world, /\/api\/evidence-links\/[\w.~-]+/);
  expect(await (await fetch(`${system.address}${toSign}`)).text()).toContain(word);
  const form = new FormData();
  const today = new Date().toISOString().slice(0, 10);
  const signed = { outcome: 'favourable', date: today, person: personRef, name: `Dr. ${word}`, body: word, register: `MED ${word}` };
  for (const [field, value] of Object.entries({ ...signed, independent: 'yes', truth: 'yes' })) form.set(field, value);
  form.set('file', new Blob([pdfContent]), `${word}.pdf`);
  const answered = await fetch(`${system.address}${toSign}`, { method: 'POST', body: form });
  expect(answered.status).toBe(200);

  const lawyer = { roles: ['representative'], organisation: 'law-firm', caseRef, name: word, email: `${mailbox}@law.example` };
  expect((await send('olga.officer', 'POST', '/api/invitations', lawyer)).status).toBe(201);
  const toJoin = await mailedLink(world, /http[^\s"<]+\/invitation\/[\w.~-]+/);
  await accept(toJoin, word, new Browser(), new SoftwareAuthenticator());
  return [toSign, toJoin];
}
