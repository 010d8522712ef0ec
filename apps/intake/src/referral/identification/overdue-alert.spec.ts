import { withOneOverdueAlert } from './overdue-alert.js';

const overdue = (subject: string, day: string) => ({ code: 'AL-52' as const, subject, dueAt: new Date(day), reasons: [subject] });

test('work that falls overdue later raises a new alert, which names all overdue work', () => {
  const [guardian, step] = [overdue('guardian-overdue', '2027-03-01'), overdue('step-overdue', '2027-03-05')];
  const [first] = withOneOverdueAlert([guardian]);
  const later = withOneOverdueAlert([guardian, step]);
  expect(later).toMatchObject([{ dueAt: guardian.dueAt, reasons: ['guardian-overdue', 'step-overdue'] }]);
  expect(later[0]?.subject).not.toBe(first?.subject);
});
