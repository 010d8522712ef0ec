import {
  AttentionCleared,
  AttentionRaised,
  messageOf,
  ReturnApproved,
  ReturnDeparted,
  ReturnHourChanged,
  ReturnRevised,
  ReturnSupportChecked,
  ReturnSuspended,
} from '@safeguard/contracts';
import request from 'supertest';
import { COORDINATOR, BASELINE_SERVICES, facts, OTHER, PartnerHarness, TODAY } from '../../../test/harness.js';
import { TEXTS } from '../../links/texts.js';
import { LetterService } from '../../links/letter.service.js';

let service: PartnerHarness;
beforeAll(async () => {
  service = await PartnerHarness.start();
  await service.watch(AttentionRaised);
  await service.watch(AttentionCleared);
});
afterAll(() => service.stop());

const NOON = '2027-03-23T10:00:00.000Z';
const EVENING = '2027-03-23T17:30:00.000Z';
const mailed = new Set<string>();
/** The e-mails written since the last call, by recipient. */
async function newMails(): Promise<Record<string, string>> {
  const ids = (await service.rows<{ id: string }>('SELECT letter_id AS id FROM letter'))
    .map(({ id }) => id)
    .filter((id) => !mailed.has(id));
  for (const id of ids) mailed.add(id);
  const letters = await Promise.all(ids.map((id) => service.app.get(LetterService).text(id)));
  return Object.fromEntries(letters.map(({ address, text }) => [address?.split('@')[0], text]));
}

/** The partner Harbour leads, and Lighthouse provides the service `ofLighthouse`. */
async function confirmedCase(ofLighthouse: string) {
  service.clock.set(`${TODAY}T09:00:00.000Z`);
  await service.emptyDirectory();
  const rest = BASELINE_SERVICES.filter((code) => code !== ofLighthouse);
  const partner = (name: string) => ({ contactEmail: `${name}@example.org`, languages: ['en'], interpreterPaid: true });
  await service.partner('ngo-harbour', { partner: partner('harbour'), services: rest });
  await service.partner('ngo-lighthouse', { partner: partner('lighthouse'), services: [ofLighthouse] });
  const message = facts();
  const { caseRef, authority } = message;
  const { requestId } = await service.requested(message);
  await service.confirm(COORDINATOR, requestId, { services: rest });
  await service.confirm(OTHER, requestId, { services: [ofLighthouse] });
  await newMails();
  let version = 1;
  const send = async (event: (fields: { caseRef: string; authority: string; at: string }) => object) => {
    service.clock.advance({ minutes: 1 });
    await service.send(event({ caseRef, authority, at: service.clock.now().toISOString() }));
    await service.settled();
  };
  const about = () => ({ revision: 1, version: (version += 1), destinationCountry: 'MD' });
  const removal = { departedAt: `${TODAY}T09:00:00.000Z`, scheduledArrivalAt: null, outside: true, child: false, level: null };
  return {
    caseRef,
    book: (arrivesAt: string, more = {}) =>
      send((of) => messageOf(ReturnHourChanged, { ...of, arrivesAt, timeZone: 'Europe/Chisinau', ...more })),
    share: (arrivalShared: boolean, supportPaused = false) =>
      send((of) => messageOf(ReturnSupportChecked, { ...of, ...about(), supportPaused, arrivalShared })),
    suspend: () => send((of) => messageOf(ReturnSuspended, { ...of, ...about(), causes: ['G-11'] })),
    approve: () =>
      send((of) => messageOf(ReturnApproved, { ...of, ...about(), outcomeDigest: 'a'.repeat(64), level: 'standard' as const })),
    move: (earliest: string, latest: string) =>
      service.requested(messageOf(ReturnRevised, { ...message, revision: 2, travelWindow: { earliest, latest } })),
    read: async () => (await service.call(COORDINATOR, 'get', `/api/support-requests/${requestId}`)).body,
    questions: () => service.published(AttentionRaised, (alert) => alert.caseRef === caseRef && alert.reasons.includes('new-hour')),
    remove: () => send((of) => messageOf(ReturnDeparted, { ...of, ...about(), ...removal })),
  };
}
const booked = async (user = OTHER) =>
  ((await service.call(user, 'get', '/api/support-requests?booked=true')).body.items as { bookedArrival: object }[]).map(
    (each) => each.bookedArrival,
  );

test('the lead and the receiving partner learn each booked time, but only after approval and consent', async () => {
  const { caseRef, book, share } = await confirmedCase('SV-01');
  await book(NOON, { first: true });
  expect([await newMails(), await booked(), await booked(COORDINATOR)]).toEqual([{}, [], []]);

  await share(true);
  const mails = await newMails();
  const noon = expect.stringMatching(/23 March 2027.*12:00 \(Europe\/Chisinau\)/);
  expect(mails).toEqual({ harbour: noon, lighthouse: noon });
  const link = /\{application\}(\S+)/.exec(mails['lighthouse']!)![1]!;
  expect((await request(service.app.getHttpServer()).get(link)).text).toEqual(noon);
  expect(await booked()).toEqual([{ arrivesAt: NOON, timeZone: 'Europe/Chisinau' }]);
  expect(service.published(AttentionRaised, (alert) => alert.caseRef === caseRef && alert.code === 'AL-66')).toHaveLength(2);
  await share(true);
  expect(await newMails()).toEqual({});

  await book(EVENING);
  expect(await newMails()).toEqual({ harbour: expect.stringContaining('19:30'), lighthouse: expect.stringContaining('19:30') });
  await book(EVENING, { cancelled: true });
  expect((await newMails())['lighthouse']).toContain(TEXTS.en.unbooked);
  expect(await booked()).toEqual([]);
});

test('a partner that neither leads nor receives learns no time, and a pause or a removal hides it again', async () => {
  const { book, share, remove } = await confirmedCase('SV-16');
  await share(true);
  await book(NOON, { first: true });
  expect([Object.keys(await newMails()), await booked()]).toEqual([['harbour'], []]);
  await share(false, true);
  expect([(await newMails())['harbour'], await booked(COORDINATOR)]).toEqual([expect.stringContaining(TEXTS.en.paused), []]);
  await share(true);
  expect(await booked(COORDINATOR)).toHaveLength(1);
  await remove();
  expect(await service.rows('SELECT FROM offer WHERE arrives_at IS NOT NULL')).toEqual([]);
});

const awaitingResponse = async () => (await service.call(COORDINATOR, 'get', '/api/support-requests?open=true')).body.items.length;

test('no acceptance of an arrival time is requested during a suspension, and a removal still reaches the partner', async () => {
  const { book, suspend, approve, remove, read, questions } = await confirmedCase('SV-16');
  await book(NOON);
  await approve();
  expect([questions().length, await awaitingResponse()]).toEqual([1, 1]);

  await suspend();
  await service.expectPublished(AttentionCleared, ({ dedupeKey }) => dedupeKey === questions()[0]!.dedupeKey);
  await book(EVENING);
  expect(await read()).toMatchObject({ travelSuspended: true, arrivalHour: null });
  expect([questions().length, await awaitingResponse()]).toEqual([1, 0]);

  await approve();
  expect(await read()).toMatchObject({ travelSuspended: false, arrivalHour: { state: 'asked' } });
  expect([questions().length, await awaitingResponse()]).toEqual([2, 1]);

  await suspend();
  await newMails();
  await remove();
  expect(await read()).toMatchObject({ travelSuspended: false, hasLeft: true, scheduledArrivalAt: expect.any(String) });
  expect(await newMails()).toHaveProperty('harbour');
});

test('a booking whose local day is outside the current travel dates is neither shown nor sent for acceptance', async () => {
  const { book, share, suspend, approve, move, read, questions } = await confirmedCase('SV-16');
  await share(true);
  await book(EVENING);
  expect(await booked(COORDINATOR)).toHaveLength(1);
  await suspend();
  await move('2027-03-24', '2027-03-24');
  await approve();
  await share(true);
  expect(await read()).toMatchObject({ bookedArrival: null, arrivalHour: null });
  expect([await booked(COORDINATOR), await awaitingResponse(), questions().length]).toEqual([[], 0, 1]);

  const afterLocalMidnight = '2027-03-23T22:30:00.000Z';
  await book(afterLocalMidnight);
  expect(await read()).toMatchObject({ bookedArrival: { arrivesAt: afterLocalMidnight }, arrivalHour: { state: 'asked' } });
  expect(questions()).toHaveLength(2);
});
