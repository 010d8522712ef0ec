import type { Role } from '@safeguard/contracts';
import type { TimelineEntry } from './timeline-entry.js';
import { visibleEntry } from './timeline.service.js';

const entry: TimelineEntry = {
  id: 'a',
  source: 'act',
  kind: 'stop',
  recordedAt: '2026-03-01T00:00:00.000Z',
  happenedAt: '2026-03-01T00:00:00.000Z',
  whose: 'officer',
  organisation: 'authority-north',
  recordedBy: 'idp|olga',
  channel: 'account',
  document: 'file 7',
  reasons: 'free text',
  answers: [{ code: 'SG-33', text: 'more free text' }],
  changed: {},
  retracts: null,
  retractedBy: null,
};
const reader = (organisation: string, ...roles: Role[]) => ({ organisation, roles });

test('the authority sees the account, the reasons and the document', () => {
  expect(visibleEntry(entry, reader('authority-north', 'officer'))).toEqual(entry);
});

test('the monitor sees reasons of decisions, no other free text and no accounts of the authority', () => {
  expect(visibleEntry(entry, reader('monitor-rapporteur', 'monitor'))).toMatchObject({
    recordedBy: null,
    reasons: null,
    answers: null,
    document: null,
  });
  expect(visibleEntry({ ...entry, kind: 'refuse' }, reader('monitor-rapporteur', 'monitor'))).toMatchObject({
    recordedBy: null,
    reasons: 'free text',
  });
});

test.each(['representative', 'guardian', 'counsellor', 'dpo'] as const)(
  'the reasons for a journey change are hidden from the authority’s own %s',
  (role) => {
    expect(visibleEntry({ ...entry, kind: 'change-journey' }, reader('authority-north', role)).reasons).toBeNull();
  },
);

test('a representative sees the reasons, but a counsellor only what was done', () => {
  expect(visibleEntry(entry, reader('legal-aid', 'representative'))).toMatchObject({ reasons: 'free text', recordedBy: null });
  expect(visibleEntry(entry, reader('legal-aid', 'counsellor'))).toMatchObject({ reasons: null, document: null, kind: 'stop' });
});

test.each([
  ['officer', true],
  ['monitor', true],
  ['representative', true],
  ['counsellor', false],
  ['identifier', false],
] as const)('a %s can see which partner reported which danger: %s', (role, isRead) => {
  const changed = { organisation: 'ngo-village', safety: 'harmed' };
  const seen = visibleEntry({ ...entry, source: 'arrival', kind: 'arrival-concern', changed }, reader('anywhere', role));
  expect(seen.changed).toEqual(isRead ? changed : {});
  const found = { adverse: true, safety: 'harmed', retrafficking: 'confirmed', action: 'protection-transfer' };
  const visit = visibleEntry({ ...entry, source: 'arrival', kind: 'arrival-follow-up', changed: found }, reader('anywhere', role));
  expect(visit.changed).toEqual(isRead ? found : { adverse: true });
});

test.each(['guardian', 'representative', 'dpo'] as const)('the reasons for a legal hold are hidden from a %s', (role) => {
  for (const kind of ['hold-file', 'release-file'])
    expect(visibleEntry({ ...entry, kind }, reader('authority-north', role)).reasons).toBeNull();
});

test('the history hides facts, reviews and support that the case view hides from the reader', () => {
  const entries = [
    {
      ...entry,
      changed: { changed: ['disclosures', 'asylumStatus', 'travelWindow'], happenedAgain: ['gaveInformation', 'threatsReceived'] },
    },
    { ...entry, changed: { about: ['appealStatus'], repeated: ['asylumStatus:of-her-child'] } },
    { ...entry, source: 'review', changed: { revision: 2, level: 'high' } },
    { ...entry, source: 'support', changed: { revision: 2, services: ['SV-25'] } },
  ] as const;
  const seenBy = (role: 'counsellor' | 'representative') => entries.map((each) => visibleEntry(each, reader('legal-aid', role)).changed);
  expect(seenBy('representative')).toEqual(entries.map(({ changed }) => changed));
  expect(seenBy('counsellor')).toEqual([
    { changed: ['travelWindow'], happenedAgain: ['threatsReceived'] },
    { about: [], repeated: [] },
    { revision: 2 },
    { revision: 2 },
  ]);
});
