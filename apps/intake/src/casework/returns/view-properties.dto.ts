import { SERVICE_CODES } from '@safeguard/contracts';

export const DAY = { format: 'date', type: String } as const;
export const TIME = { format: 'date-time', type: String } as const;
export const SERVICES_OF = { enum: SERVICE_CODES, isArray: true, enumName: 'ServiceCode' } as const;
export const YOUR_TURN = {
  description:
    "Whether the caller must act next. Officers' tasks fall to those responsible for the case, other tasks to everyone in the " +
    'role. Always false for a user who held a conflicting role on the case',
} as const;
export const CASE_NUMBER = {
  example: 'R-4821-0937-5512',
  description: 'The number that people read and search for. Use `caseRef` as the key: in rare cases two returns share a number',
} as const;
export const RECORD = { type: 'object', additionalProperties: true } as const;
