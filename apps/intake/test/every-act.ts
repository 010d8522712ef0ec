import { randomUUID } from 'node:crypto';
import type { DemoUserName } from '@safeguard/identity';
import { SIGNED } from '@safeguard/testing';
import request from 'supertest';
import type { Response } from 'supertest';
import { APPROVE, REASONS, REFUSE } from './acting-intake.js';
import type { ActingIntake } from './acting-intake.js';
import { act, addPerson, dayFromNow } from './case-file.js';
import type { CaseFile } from './case-file.js';
import { pdf } from './file-services.js';
import { EIGHT, safeguards } from './standing.js';

type Answer = Response['body'];
type Said = Readonly<Record<string, Answer>>;
interface Line {
  readonly does: string;
  readonly send: (said: Said) => Promise<Response>;
}

const WHY = { reasons: REASONS };
const PERSON = { names: [{ full: 'Canary Voltolini' }], birthDate: '1990' };
const RECORD = { kind: 'EV-03', outcome: 'favourable', basis: 'shown', issuerRole: 'partner', validFrom: dayFromNow(-10) };
const OUTSIDE = { by: 'police', knownThrough: 'partner', account: 'Put on a plane in the night.' };
const LEG = {
  ...{ from: 'VIE', fromCountry: 'AT', departsLocal: `${dayFromNow(22)}T08:00`, departsZone: 'Europe/Vienna', carrier: 'XX 1' },
  ...{ to: 'LOS', toCountry: 'NG', arrivesLocal: `${dayFromNow(22)}T16:00`, arrivesZone: 'Africa/Lagos' },
  contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
};
const AWAITED = { place: 'ACC', scheduledArrivalAt: `${dayFromNow(2)}T00:00:00Z` };

/** Two counsellings on different days, as a lift asks for them. */
async function counselled({ acts, outside }: ActingIntake, { returnId }: CaseFile): Promise<string[]> {
  const ids = [randomUUID(), randomUUID()];
  await outside.query(
    `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, valid_until, act_id)
     SELECT $1, e.id, 1, 'EV-13', 'favourable', 'issued', 'counsellor', e.valid_from, guard_now()::date + 50, $2 FROM unnest($3::uuid[], $4::date[]) e (id, valid_from)`,
    [returnId, await act(acts, returnId, 'add-evidence'), ids, [dayFromNow(-10), dayFromNow(-3)]],
  );
  return ids;
}

/**
 * Everything that people do to a case, and every way to read one, each once and with a body that is taken: in this order, for one
 * needs what another left. But for a departure, which takes weeks and is in `whole-life.spec.ts`.
 */
export async function everyAct(intake: ActingIntake): Promise<readonly Line[]> {
  const { acts, issuer } = intake;
  const partyId = randomUUID();
  await acts.query(`INSERT INTO party (party_id, organisation, kind, created_at) VALUES ($1, 'authority-north', 'family', guard_now())`, [
    partyId,
  ]);
  const [ready, high, apart, refused] = [
    await intake.given({ confirmed: EIGHT }),
    await intake.given({ level: 'high' }),
    await intake.given({ partyId }),
    await intake.given(),
  ];
  const indebted = await intake.given({ safeguards: safeguards({ open: ['SG-04'] }) });
  const unlisted = await intake.given();
  const { rows: withoutAccount } = await intake.outside.query(
    'UPDATE support_confirmation SET by_liaison = true WHERE return_id = $1 RETURNING partner_id',
    [unlisted.returnId],
  );
  const counselling = await counselled(intake, indebted);
  const nameless = await addPerson(acts, ready);
  const [earlier, later] = [await intake.given(), await intake.given()];
  await addPerson(acts, earlier, 4711);
  await addPerson(acts, later, 4711);
  const { body: registered } = await intake.post('olga.officer', '/api/returns', {
    facts: { yearsAway: 2, lgbti: 'yes', nationalities: ['AL'], destinationCountry: 'AL' },
    persons: [{ identity: PERSON }],
  });
  // Who has signed in can be named a deputy, and takes a case over.
  for (const user of ['omar.officer', 'oskar.officer'] as const) await intake.get(user, '/api/returns');

  const account = (user: DemoUserName): string => `${issuer.issuers[0]?.issuer ?? ''}|${user}`;
  const on = ({ caseRef }: Pick<CaseFile, 'caseRef'>, path = ''): string => `/api/returns/${caseRef}${path}`;
  const first = (path = ''): string => on(registered, path);
  type Of<T> = T | ((said: Said) => T);
  const of = <T>(value: Of<T>, said: Said): T => (typeof value === 'function' ? (value as (said: Said) => T)(said) : value);
  const line = (
    does: string,
    user: DemoUserName,
    path: Of<string>,
    body: Of<object>,
    revision: number | null = 1,
    method = 'post',
  ): Line => ({
    does,
    send: (said) => intake.send(method as 'post', user, of(path, said), of(body, said), revision === null ? {} : { revision }),
  });
  const read = (does: string, user: DemoUserName, path: Of<string>): Line => ({ does, send: (said) => intake.get(user, of(path, said)) });
  const upload = (does: string, path: Of<string>): Line => ({
    does,
    send: async (said) =>
      request(intake.app.getHttpServer())
        .post(of(path, said))
        .set('authorization', `Bearer ${await issuer.token('olga.officer')}`)
        .set('content-type', 'application/pdf')
        .send(pdf(randomUUID())),
  });
  const child = { role: 'accompanying', relation: 'child', identity: { names: [{ full: 'Child Voltolini' }], birthDate: '2021' } };
  const another = { role: 'principal', identity: { names: [{ full: 'Somebody Else' }], birthDate: '1971' } };
  const consent = { personRef: nameless, given: true, ...SIGNED };
  const asking = { kinds: ['EV-17'], issuerRole: 'physician', language: 'fr', email: 'ada@practice.example', dueOn: dayFromNow(5) };
  const asked = (path: string) => (said: Said) => on(ready, `/evidence-requests/${said['ask for evidence'].requestId}/${path}`);
  const called = (path: string) => (said: Said) => first(`/document-calls/${said['call for a document'].callId}/${path}`);
  const journey = (said: Said): string => `/api/journeys/${said['plan a journey'].journeyId}`;
  const draft =
    (path = '') =>
    (said: Said) =>
      on(said['begin a draft'], path);
  const lena = { userId: 'https://issuer.example|lena', role: 'representative' };
  const lift = { safeguard: 'SG-04', requestDocument: 'letter 12', representativeHeard: 'By phone on Monday, note on file.', counselling };

  return [
    line('say that nobody knows', 'olga.officer', first(), { asked: ['threatsReceived'] }, 1, 'patch'),
    line('revise', 'olga.officer', first(), { facts: { yearsAway: 3 } }, 1, 'patch'),
    line('name a child', 'olga.officer', first(), { persons: [{ role: 'principal' }, child] }, 2, 'patch'),
    line('put somebody else in her place', 'sara.senior', first(), { persons: [another] }, 3, 'patch'),
    line('add evidence', 'olga.officer', first('/evidence'), { evidence: [RECORD, { ...RECORD, kind: 'EV-04' }] }, null),
    line('take evidence back', 'olga.officer', (said) => first(`/evidence/${said['add evidence'].evidenceIds[0]}/retraction`), WHY, 5),
    upload('file a document', first('/files')),
    line(
      'file it on another case',
      'olga.officer',
      (said) => first(`/files/${said['file a document'].fileId}/attachments`),
      { cases: [{ caseRef: refused.caseRef }] },
      null,
    ),
    line(
      'call for a document',
      'mona.monitor',
      first('/document-calls'),
      (said) => ({ evidenceId: said['add evidence'].evidenceIds[1], ...WHY }),
      null,
    ),
    upload('supply it', called('copy?redacted=true')),
    line('withdraw the copy', 'olga.officer', called('withdrawal'), WHY, null),
    line('assign an officer', 'olga.officer', first('/assignment'), { officer: account('olga.officer') }, 6, 'put'),
    line('assign a team', 'olga.officer', first('/assignment'), { team: 'returns-2' }, 6, 'put'),
    line(
      'name a deputy',
      'olga.officer',
      first('/deputy'),
      { deputy: account('omar.officer'), from: dayFromNow(5), until: dayFromNow(9) },
      6,
      'put',
    ),
    line('invite', 'olga.officer', first('/access'), lena, null),
    line('end the invitation', 'sara.senior', first('/access/end'), lena, null),
    line('open in an emergency', 'mona.monitor', first('/emergency-access'), WHY, null),

    line(
      'ask for evidence',
      'olga.officer',
      on(ready, '/evidence-requests'),
      { ...asking, persons: [{ personRef: nameless, label: 'patient 4711' }] },
      null,
    ),
    line('ask again', 'olga.officer', asked('reminder'), {}, null),
    line('end the request', 'olga.officer', asked('end'), {}, null),
    line('plan a journey', 'olga.officer', '/api/journeys', { legs: [LEG], returns: [ready.caseRef] }, null),
    read('read the travel timeline', 'olga.officer', on(ready, '/travel')),
    line(
      'plan a journey with another receiver',
      'olga.officer',
      '/api/journeys',
      { legs: [{ ...LEG, contact: { ...LEG.contact, reason: 'The partner has no car.' } }], returns: [unlisted.caseRef] },
      null,
    ),
    line(
      'telephone a partner',
      'olga.officer',
      on(unlisted, '/handover/calls'),
      (said) => ({
        ...{ journeyId: said['plan a journey with another receiver'].journeyId, version: 1, partnerId: withoutAccount[0].partner_id },
        ...{ result: 'passed-on', spokeTo: 'Duty desk', receiver: 'accepted' },
      }),
      null,
    ),
    line(
      'change it',
      'olga.officer',
      journey,
      { returns: [ready.caseRef, high.caseRef], reason: 'She travels with her sister.' },
      1,
      'patch',
    ),
    line('cancel it', 'olga.officer', journey, { reason: 'The carrier cancelled the flight.' }, 2, 'delete'),
    line('choose a service', 'olga.officer', on(ready, '/service-choices'), {
      service: 'SV-16',
      choice: 'accepted',
      document: 'Form 7 of the file',
    }),
    line('approve', 'olga.officer', on(ready, '/decision'), APPROVE),
    line('tell her', 'olga.officer', on(ready, '/notified'), {
      told: ['person'],
      language: 'fr',
      understood: true,
      copyHandedOver: true,
      interpreter: 'register 14',
    }),
    line('check again', 'omar.officer', on(ready, '/rechecks'), { kind: 'fitness', outcome: 'holds', document: 'Certificate 4' }),
    line('stop', 'mona.monitor', on(ready, '/stop'), { reasons: 'Her uncle waits for her at the airport.' }, null),
    line('end the stop', 'sara.senior', on(ready, '/stop/end'), WHY),
    line('re-confirm', 'omar.officer', on(ready, '/reconfirmation'), WHY),
    line('object', 'mona.monitor', on(ready, '/objections'), { grounds: REASONS }, null),
    line(
      'put the objection aside',
      'selim.senior',
      (said) => `/api/objections/${said['object'].objectionId}/resolution`,
      { outcome: 'dismissed', ...WHY },
      null,
    ),
    line(
      're-confirm several',
      'omar.officer',
      '/api/returns/reconfirmations',
      { returns: [{ caseRef: ready.caseRef, revision: 1, ...WHY }] },
      null,
    ),
    read('read the case', 'olga.officer', on(ready)),
    read('read the letter', 'olga.officer', on(ready, '/letter?purpose=safeguard-review')),
    read('read what happened', 'olga.officer', on(ready, '/timeline')),
    read('read when she could leave', 'olga.officer', on(ready, '/departure')),
    line('consent', 'olga.officer', on(ready, '/consents'), { ...consent, code: 'CN-02', interpreter: 'register 14' }, null),
    line('take the consent back', 'olga.officer', on(ready, '/consents'), { ...consent, code: 'CN-01', given: false }, null),

    line('propose', 'olga.officer', on(high, '/decision'), APPROVE),
    read('read the proposal', 'sara.senior', on(high, '/decision')),
    line('ask back', 'sara.senior', on(high, '/decision/question'), { question: 'Who meets her when the flight is late?' }),
    line('answer', 'olga.officer', on(high, '/decision'), {
      ...APPROVE,
      answers: [{ code: 'question', text: 'The duty desk of the partner waits.' }],
    }),
    line('approve as the second', 'sara.senior', on(high, '/second-approval'), WHY),
    line('left by other hands', 'olga.officer', on(high, '/departure-outside'), OUTSIDE, null),
    line('diverted', 'olga.officer', on(high, '/diverted'), { reasons: 'Weather.', ...AWAITED }, null),
    line('turned back', 'olga.officer', on(high, '/turned-back'), { reasons: 'Came back.' }, null),
    line('left once more', 'olga.officer', on(high, '/departure-outside'), OUTSIDE, null),
    line('entry refused', 'olga.officer', on(high, '/entry-refused'), { reasons: 'Came back.' }, null),
    line('left a third time', 'olga.officer', on(high, '/departure-outside'), OUTSIDE, null),
    line('departure aborted', 'olga.officer', on(high, '/departure-aborted'), { reasons: 'Came back.' }, null),

    line('lift', 'sara.senior', on(indebted, '/lift'), { ...lift, ...WHY }),
    line('lift as the second', 'selim.senior', on(indebted, '/lift/second'), { safeguard: 'SG-04', ...WHY }),
    line('tie a family', 'olga.officer', on(apart, '/family'), { with: indebted.caseRef, ...WHY }, null),
    line('name a parent', 'sara.senior', on(apart, '/separation'), { parent: indebted.caseRef, separates: false, ...WHY }),
    line('let a family travel apart', 'sara.senior', on(apart, '/separation'), WHY),
    line('take somebody out of a family', 'sara.senior', on(apart, '/family/removal'), { remove: indebted.caseRef, ...WHY }),
    read('read the later file', 'sara.senior', on(later)),
    line('look at the earlier file', 'sara.senior', on(later, '/earlier-files/review'), (said) => ({
      files: said['read the later file'].relatedFiles.map(({ fileRef, outcome, questions }: Answer) => ({ fileRef, outcome, questions })),
      ...WHY,
    })),
    read('read the identity matches', 'olga.officer', on(later, '/identity-matches')),
    ...(['different', 'same'] as const).map((answer) =>
      line(
        `answer an identity match: ${answer}`,
        'olga.officer',
        (said) => on(later, `/identity-matches/${said['read the identity matches'].items[0].matchId}/decision`),
        { answer, ...WHY },
        null,
      ),
    ),
    line('refuse', 'omar.officer', on(refused, '/decision'), REFUSE),
    line(
      'take the refusal back',
      'sara.senior',
      on(refused, '/retraction'),
      (said) => ({ actId: said['refuse'].actId, reason: 'wrong-details', explanation: REASONS }),
      null,
    ),
    line('withdraw', 'olga.officer', on(refused, '/withdrawal'), { by: 'authority', ...WHY }),
    line('close', 'olga.officer', on(refused, '/closing'), { reason: 'withdrawn', explanation: REASONS }),
    line('hold the file', 'dina.dpo', on(refused, '/legal-hold'), { isHeld: true, ...WHY }, null),
    line('release it', 'dina.dpo', on(refused, '/legal-hold'), { isHeld: false, ...WHY }, null),
    line('hand over', 'sara.senior', on(apart, '/hand-over'), { to: 'authority-south', ...WHY }),

    line('begin a draft', 'olga.officer', '/api/returns', { draft: true, persons: [{ identity: PERSON }] }, null),
    line(
      'change the draft',
      'olga.officer',
      draft('/draft'),
      { facts: { destinationCountry: 'AL' }, persons: [{ identity: PERSON }] },
      null,
      'put',
    ),
    read('read the draft', 'olga.officer', draft()),
    line('submit it', 'olga.officer', draft('/submission'), {}, null),
  ];
}
