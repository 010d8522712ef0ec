import { validateSync } from 'class-validator';
import { IsInstant } from './is-instant.js';

class Arrival {
  @IsInstant() at!: string;
}

const isAccepted = (at: string): boolean => validateSync(Object.assign(new Arrival(), { at })).length === 0;

test.each(['2027-01-04T16:30Z', '2027-01-04T20:30:00+04:00', '2027-01-04T20:30:00.000+0400'])('%s is a valid instant', (at) => {
  expect([isAccepted(at), new Date(at).toISOString()]).toEqual([true, '2027-01-04T16:30:00.000Z']);
});

test.each(['2027-01-04', '2027-01-04T20:30', '2027-W01-1T10:00Z', '2027-004T10:00Z', '20270104T1000Z', '2027-02-30T10:00Z'])(
  '%s is not an instant',
  (at) => {
    expect(isAccepted(at)).toBe(false);
  },
);

test.each(['0000-01-04T10:00Z', '0202-01-04T10:00Z', '9999-12-31T23:00-05:00', '2027-01-04T10:00+16:00'])(
  '%s is rejected as a typing error',
  (at) => {
    expect(isAccepted(at)).toBe(false);
  },
);
